// Package linearize checks with porcupine that client operations, mirror state writes and admin requests are
// linearizable. It folds the events itself, so a bug in the ledger cannot hide a violation from it.
// The entry point is [NewCrossCheck].
//
// When a mirror's truncation, an unclean election or a power loss removes committed records, the check continues on a branch
// of the log that keeps all the others. Deposed leaders are judged against their old branch. A recreated topic starts a new
// log. Each response is compared with the damage that its own cluster had when it arrived, so later damage excuses nothing.
//
// # When porcupine is called
//
// A history is judged in windows. The operations of a window are first tried in the order in which they were recorded, and
// porcupine searches only if that order is not a linearization. Every violation is therefore porcupine's verdict, but not every
// pass. A test checks that the shortcut accepts no window that porcupine rejects.
//
// In practice the recorded order of a log already fits, and porcupine orders most windows of the mirror state and the desired
// state.
//
// # Limits
//
//   - A window of a mirror state or desired state is skipped, and counted, if operations in flight keep it open beyond
//     300 operations or 10 clients. A size limit, unlike a timeout, gives the same verdict on every machine.
//   - Whether a read_committed response hides the right transactions is not judged once the partition has been compacted.
//   - State reads by a deposed leader, or by one that may not know of a deletion of the mirror or topic, are ignored.
//   - Empty fetch responses are ignored, because a new leader's high watermark may lag.
//   - Writes with acks=0 or acks=1, and writes with no response, count only if the log turns out to contain them.
//
// Under source-deleted=stop, a leader stops a topic that it finds missing on the source. The check accepts such a stop only if the source
// had not created the topic by the latest start, or has ever deleted it.
package linearize
