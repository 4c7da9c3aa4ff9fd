// Package delivery judges a consumer group by the records that it has received, against the records below its position.
//
// A record is identified by its offset and contents, so it is the same on every cluster. Whenever a leader accepts the group's
// position, or its member commits it, each record below that position in the leader's log must be one of these:
//
//   - Received, on any cluster, or consumed before the history began.
//   - Waived: it lay below the offset at which the group began, it existed when an operator set an offset above it, or compaction or
//     retention had removed it when the group came to it.
//   - Aborted in that log. It is judged again if a truncation ever undoes that.
//
// Any other record is a [Skip], even if its transaction is still open. How the group came to its position does not decide that.
// It decides only the skip's [Cause].
//
//	var g delivery.Group
//	g.Moved(logOfA, 0)     // the group begins at offset 0
//	g.Receive(batch, 0)    // offsets 0 to 2
//	g.Accepted(logOfB, 5)  // finds that offsets 3 and 4 were skipped
//
// A consumer without a group is judged in the same way. If it starts at an offset that it keeps itself, [Group.Seek] decides what the
// application had read before.
//
// Package ledger feeds a Group from the history, and decides which skips are losses.
package delivery
