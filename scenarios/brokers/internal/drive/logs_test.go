package drive

import (
	"context"
	"errors"
	"testing"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// offsetsBroker gives one answer to every ListOffsets request.
type offsetsBroker kmsg.ListOffsetsResponseTopicPartition

func (b offsetsBroker) Request(context.Context, kmsg.Request) (kmsg.Response, error) {
	topic := kmsg.ListOffsetsResponseTopic{Partitions: []kmsg.ListOffsetsResponseTopicPartition{kmsg.ListOffsetsResponseTopicPartition(b)}}
	return &kmsg.ListOffsetsResponse{Topics: []kmsg.ListOffsetsResponseTopic{topic}}, nil
}

func TestLogStartReturnsThePartitionsError(t *testing.T) {
	p := &partition{topic: "t"}
	if start, err := p.logStart(t.Context(), offsetsBroker{Offset: 7}); start != 7 || err != nil {
		t.Errorf("got %d and %v, want 7", start, err)
	}
	follower := offsetsBroker{Offset: -1, ErrorCode: kerr.NotLeaderForPartition.Code}
	if _, err := p.logStart(t.Context(), follower); !errors.Is(err, kerr.NotLeaderForPartition) {
		t.Errorf("got %v, want the partition's error", err)
	}
}
