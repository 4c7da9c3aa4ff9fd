package kip1279

// Code is the name of a Kafka error code.
type Code string

// The results of validating a request or a batch.
const (
	OK                       Code = "NONE"
	UnknownTopicOrPartition  Code = "UNKNOWN_TOPIC_OR_PARTITION"
	InvalidMirrorState       Code = "INVALID_CLUSTER_MIRROR_STATE"
	TopicAlreadyInMirror     Code = "TOPIC_ALREADY_IN_CLUSTER_MIRROR"
	TopicNotInMirror         Code = "TOPIC_NOT_IN_CLUSTER_MIRROR"
	TopicAlreadyPaused       Code = "MIRROR_TOPIC_ALREADY_PAUSED"
	TopicNotPaused           Code = "MIRROR_TOPIC_NOT_PAUSED"
	TopicBeingStopped        Code = "MIRROR_TOPIC_BEING_STOPPED"
	TopicNotStopped          Code = "MIRROR_TOPIC_NOT_STOPPED"
	InvalidProducerEpoch     Code = "INVALID_PRODUCER_EPOCH"
	OutOfOrderSequenceNumber Code = "OUT_OF_ORDER_SEQUENCE_NUMBER"
	InvalidTxnState          Code = "INVALID_TXN_STATE"
)
