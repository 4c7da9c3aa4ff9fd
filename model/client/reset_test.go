package client

import (
	"testing"

	"mirrorsim/model/wire"
)

func TestResetToTheRefusedOffsetBacksOff(t *testing.T) {
	d := drive(t, NewConsumer(ConsumerSpec{Clusters: clusters, Settings: &settings}))
	d.command(&wire.ConsumeCommand{Cluster: 1, Partition: tp, ReadCommitted: true, Reset: wire.ResetLatest})
	d.leader(2, 3, 1)
	locate := func() {
		l := request[*wire.ListOffsetsRequest](d, 3)
		d.answer(3, &wire.ListOffsetsResponse{Partition: tp, Offset: 5, Correlation: l.Correlation})
	}
	locate()
	f := request[*wire.FetchRequest](d, 3)
	d.answer(3, &wire.FetchResponse{Partition: tp, Code: wire.OffsetOutOfRange, Correlation: f.Correlation})
	locate()
	if d.armed(retryTimer) <= 0 {
		t.Error("the consumer fetches the refused offset again without a back-off")
	}
}
