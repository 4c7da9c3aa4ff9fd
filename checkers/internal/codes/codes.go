package codes

import "strconv"

// The error codes, acks and the api that the checkers know by value: events carry model/wire's numbers, and a checker sees
// events only. A test holds them against that package.
const (
	OK                          = 0
	OffsetOutOfRange            = 11
	RequestTimedOut             = 6
	OutOfOrderSequenceNumber    = 14
	InvalidProducerEpoch        = 15
	UnknownProducerID           = 16
	ReadOnlyTopic               = 19
	TopicAlreadyInClusterMirror = 24
	TopicNotInClusterMirror     = 25
	InvalidClusterMirrorState   = 26

	ActionStop    = 1 // To of AdminCalled
	ActionRecover = 4

	APIDeleteMirror    = 16 // To of AdminCalled, where it is no action
	APIDescribeMirrors = 18

	APIElectLeaders                = 10
	APIAlterPartitionReassignments = 106

	AcksNone = 0
	AcksAll  = 255 // -1 in eight bits
)

// Name returns Kafka's name for one of the error codes above, and the model's number for any other.
func Name(code uint8) string {
	if int(code) < len(names) && names[code] != "" {
		return names[code]
	}
	return "model error code " + strconv.Itoa(int(code))
}

var names = [...]string{
	OK:                          "NONE",
	OffsetOutOfRange:            "OFFSET_OUT_OF_RANGE",
	RequestTimedOut:             "REQUEST_TIMED_OUT",
	OutOfOrderSequenceNumber:    "OUT_OF_ORDER_SEQUENCE_NUMBER",
	InvalidProducerEpoch:        "INVALID_PRODUCER_EPOCH",
	UnknownProducerID:           "UNKNOWN_PRODUCER_ID",
	ReadOnlyTopic:               "READ_ONLY_TOPIC",
	TopicAlreadyInClusterMirror: "TOPIC_ALREADY_IN_CLUSTER_MIRROR",
	TopicNotInClusterMirror:     "TOPIC_NOT_IN_CLUSTER_MIRROR",
	InvalidClusterMirrorState:   "INVALID_CLUSTER_MIRROR_STATE",
}
