// Package kafkatool reads the saved output of kafka-topics --describe, kafka-get-offsets, kafka-consumer-groups --describe,
// kafka-streams-groups --describe and kafka-cluster-mirrors --describe, and the leader-epoch-checkpoint files of a cluster,
// into a snapshot.
//
//	cluster, err := kafkatool.Read([]string{"east", "/var/lib/kafka/data"})
//
// # Omissions in saved output
//
//   - kafka-consumer-groups omits streams groups. That is an unknown in the plan, until the output of "kafka-streams-groups --describe
//     --all-groups --verbose" is added.
//   - kafka-streams-groups omits groups without members, and the offsets of repartition topics. That is an unknown too. A listed streams
//     group counts as active, and its missing offsets are unknown.
//   - Share groups are an unknown if the cluster has __share_group_state.
//   - A config that kafka-topics does not print is taken to have Kafka's default. A missing retention.ms gets a note; compare
//     "kafka-configs --describe --all" on both clusters.
//
// Prompts and other text are skipped, a tool's error message becomes an unknown, and a damaged row is refused. So are counts that leave
// over 1,000 partitions without a row. Where files disagree about a log end, the highest counts.
//
// # Shortened names
//
// The table of kafka-cluster-mirrors shortens a topic's name to 40 characters and a mirror's to 30, as ...SUFFIX. A topic's name is
// restored from the cluster's topics; if several fit, its state is not known. A mirror's name is restored from JSON output of the same
// cluster. If no full name fits, the plan keeps the short one with a note. If several fit, it is an unknown.
package kafkatool
