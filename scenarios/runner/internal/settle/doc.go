// Package settle knows which consumer groups, and which consumers with from=, have yet to show where they go on reading.
//
// A group skips records only once a leader has accepted a fetch at its new position. A first position is not enough, because the fetch
// may be refused and the position reset. A run with a loss expectation or from= therefore goes on until no reader is unsettled.
//
//	readers.Observe(cluster, e) // for every event
//	waiting := readers.Unsettled()
package settle
