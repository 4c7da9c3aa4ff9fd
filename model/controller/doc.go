// Package controller is the control plane of one cluster: the metadata log, a node of its own that stands for the
// replicated quorum log, and the controllers, of which the log makes one active at a time. Requests of brokers enter,
// records of the metadata log leave. Its quorum is not simulated message by message (section 1 of the design). Read
// log.go first, then controller.go, elections.go and partitions.go; the requests of section 2 are in mirrors.go,
// mirrortopics.go, starts.go, patterns.go, topics.go and newtopics.go, those of configs and ACLs in configs.go and acls.go.
//
// # Differences from Kafka
//
//   - Transactional ids and topic ids are synthetic, so they hash to other coordinator partitions than in Kafka.
//   - A topic's min-isr= in a scenario acts as a broker default, not as a topic config. A "config" step with the same value therefore
//     counts as a change and clears the eligible leader replicas (ELR). Kafka writes no record, and keeps the ELR, if the topic config
//     already has that value.
//   - Electing the last known leader is a clean election. Kafka's code counts it as unclean and marks the partition RECOVERING, which
//     the new leader clears without any recovery. The leader, epoch and ISR are the same, and mirroring does not read the mark. The
//     checkers excuse losses after an unclean election, so counting this one as unclean would hide some losses.
//
// # Repeated requests
//
// With repeat-request=all-numbered, every mirror request except a config change takes effect at most once. Some results, such as
// refusals, are not recorded in any topic's desired state. The controller keeps the last 32 of those, and rejects an older request with
// INVALID_REQUEST.
//
// # Elections and reassignments
//
// Every leader change adds 1 to the leader epoch. Replicas that leave an ISR below min.insync.replicas stay eligible until they restart
// uncleanly (KIP-966). If the ISR is empty, the controller elects an eligible replica. If there is none, it elects the last known leader.
//
// A reassignment adds the new replicas, and removes the old ones in a new leader epoch once the new ones are in the ISR. As in Kafka
// 4.4.0's code, a reassignment never completes if it only reverts an unfinished one.
package controller
