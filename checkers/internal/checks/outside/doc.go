// Package outside judges a run as its users see it, in the manner of Jepsen's Kafka workload. Its input is the calls of clients and
// operators with their results, the injected faults, and a final read of everything. It sees no broker's events.
//
// [Check] works on a whole history. A point in time is a position in that history. Although it runs at the end, only damage up to
// [Anomaly.Observed] can excuse an anomaly.
//
// # The final read
//
// The step "live read-back" reads through the client protocol: topics, configs, ACLs, group offsets, DescribeMirrors, and each log at
// both isolation levels. It repeats until the mirrors have caught up, for at most five refresh intervals plus the session and
// transaction timeouts after the last client operation. Then it moves the coordinators, elects each in-sync replica and reads again.
//
//   - An acknowledged record must survive only if its partition has not been a mirror's destination since.
//   - The last stable offset must reach the high watermark on a writable log, and on a copy whose source has no open transaction.
//     Followers are not held to this while a producer has left a transaction on the partition unfinished, nor for records that arrived
//     after the previous replica was read.
//   - Configs and ACLs are not promised to converge while clusters mirror each other.
//   - A log that cannot be read back is skipped. So are scenarios with an initial state, explore, and histories without
//     recording-started.
package outside
