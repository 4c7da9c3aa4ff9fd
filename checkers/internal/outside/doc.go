// Package outside judges a run as its users see it, in the manner of Jepsen's Kafka workload. Its input is the calls of clients and
// operators with their results, the injected faults, and a final read of everything. It sees no broker's events.
//
// [Check] works on a whole history. A point in time is a position in that history.
package outside
