package codes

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

	ActionStop = 1 // To of AdminCalled

	APIDeleteMirror = 16 // To of AdminCalled, where it is no action

	AcksNone = 0
	AcksAll  = 255 // -1 in eight bits
)
