// Package kafkalog reads the files in a Kafka broker's log directory: segments in record batch format v2 with any
// compression codec, checkpoint files, and the positions stored in __mirror_state. It never writes.
//
// A [Reader] streams a partition of any size. For a small one:
//
//	batches, err := kafkalog.ReadAll("kafka-logs/orders-0")
package kafkalog
