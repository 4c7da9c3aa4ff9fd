// Package kafkatool reads the saved output of kafka-topics --describe, kafka-get-offsets and kafka-consumer-groups --describe,
// and the leader-epoch-checkpoint files of a cluster.
//
//	cluster, err := kafkatool.Read([]string{"east", "/var/lib/kafka/data"})
package kafkatool
