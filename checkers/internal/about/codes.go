package about

import (
	"strconv"

	"mirrorsim/model/wire"
)

// CodeName returns Kafka's name for an error code that the checkers treat specially, and the model's number for any other.
func CodeName(code wire.Code) string {
	switch code {
	case wire.OK, wire.OffsetOutOfRange, wire.RequestTimedOut, wire.OutOfOrderSequenceNumber, wire.InvalidProducerEpoch,
		wire.UnknownProducerId, wire.ReadOnlyTopic, wire.TopicAlreadyInClusterMirror, wire.TopicNotInClusterMirror,
		wire.InvalidClusterMirrorState:
		return code.String()
	}
	return "model error code " + strconv.Itoa(int(code))
}
