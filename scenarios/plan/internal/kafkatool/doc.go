// Package kafkatool reads the saved output of kafka-topics --describe, kafka-get-offsets, kafka-consumer-groups --describe,
// kafka-streams-groups --describe and kafka-cluster-mirrors --describe, and the leader-epoch-checkpoint files of a cluster,
// into a snapshot.
//
//	cluster, err := kafkatool.Read([]string{"east", "/var/lib/kafka/data"})
package kafkatool
