// Package logdir reads the files in a Kafka broker's log directory: segments in record batch format v2 with any
// compression codec, checkpoint files, and the states and LMEs in __mirror_state. It never writes.
//
// A [Reader] streams a partition of any size. For a small one:
//
//	batches, err := logdir.ReadAll("kafka-logs/orders-0")
//
// The decoder reads MIRROR_PID_RESET in the formats of both the July 2026 prototype and the later fork. The model's __mirror_state
// follows Apache Kafka's schema files, but is not checked against a broker. Its other internal topics use a layout of their own.
package logdir
