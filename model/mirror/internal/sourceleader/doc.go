// Package sourceleader implements source-leader=synced, for the built-in leader and for the host of any other.
//
// A source leader that has lost its controller never learns that it was replaced. It keeps answering fetches without an error, so a
// fetcher has no reason to leave it. Each metadata sync therefore asks the source who leads the partition. A [Tracker] keeps the newest
// answer, and turns the responses of any other broker into the FENCED_LEADER_EPOCH that this broker would send if it knew.
//
//	res = tracker.Screen(from, res)
//
// The fetcher thus moves by its ordinary error handling, in whatever state a pause or a stop has put it.
package sourceleader
