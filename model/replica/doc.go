// Package replica is ISR replication of one partition on one broker: the leader that answers fetches, raises the high
// watermark and asks the controller for ISR changes, and the follower that fetches, truncates where it diverges, and
// appends. Requests and answers enter, effects and completions leave. Read replica.go first, then leader.go, fetch.go,
// isr.go and follower.go; divergence.go is the rule that followers and mirror fetchers share, realign.go how a replica that
// was away finds where it diverges, marker.go the append of a transaction's end, confirm.go when a read waits for current metadata,
// state.go clones and encodes.
//
// As in Kafka, a follower is late if it lacks a record and has not caught up for replica-lag. One that has every record stays in the ISR
// until a write, a leader change or its fencing. The leader checks twice per replica-lag, and removes all late followers together.
//
// # Differences from Kafka
//
//   - A waiting acks=all request times out in the client, not in the broker.
//   - If a follower outside the ISR holds the high watermark back, the wait ends after replica.lag.time.max.ms, or when the controller
//     refuses to add it. By Kafka's code it lasts until the next write, or the next change of the partition or of a follower's log end.
//   - A lower min.insync.replicas ends a log alignment's wait for the minimum. By the July 2026 prototype's code, that takes a follower's
//     fetch or a change of the partition.
//   - A follower of a mirrored topic sends no last fetched epoch if its log is empty.
//   - A follower retries a rejected batch, where Kafka parks the partition until the next leader epoch. It stays behind either way.
//   - The model backs off in two cases where Kafka retries at once. One is a follower's out-of-range fetch, if the network latency is
//     zero. The other is a consumer whose offset reset returns the offset that was just refused.
package replica
