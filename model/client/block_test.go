package client

import (
	"slices"
	"testing"

	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// warm returns a producer that has metadata of tp, and nothing to send.
func warm(t *testing.T) *driver {
	t.Helper()
	d, batch := plainInFlight(t, 1)
	d.produced(batch, wire.OK, 0)
	d.lines = nil
	return d
}

func oneRecord(p id.Partition, disconnected bool) *wire.ProduceCommand {
	return &wire.ProduceCommand{Partition: p, Count: 1, Batch: 1, Acks: 1, ProducerID: -1, Disconnected: disconnected}
}

// deadlines returns for how long each delivery timer is armed, in ascending order.
func (d *driver) deadlines() (limits []id.Duration) {
	for _, op := range d.timers {
		if kind, _ := splitKind(op.Timer); kind == deliveryTimer {
			limits = append(limits, op.After)
		}
	}
	slices.Sort(limits)
	return limits
}

func (d *driver) wantDeadlines(want ...id.Duration) {
	d.t.Helper()
	if got := d.deadlines(); !slices.Equal(got, want) {
		d.t.Fatalf("the deadlines are %v, want %v", got, want)
	}
}

func TestSendBlocksOnlyWithoutMetadataOfItsTopic(t *testing.T) {
	otherTopic := id.Partition{Topic: id.NewTopic(0, 2)}
	for name, c := range map[string]struct {
		command *wire.ProduceCommand
		want    id.Duration
	}{
		"a known partition":   {oneRecord(tp, false), 2 * id.Minute},
		"a known topic":       {oneRecord(tp1, false), 2 * id.Minute},
		"a new topic":         {oneRecord(otherTopic, false), id.Minute},
		"no reachable broker": {oneRecord(tp, true), id.Minute},
	} {
		t.Run(name, func(t *testing.T) {
			d := warm(t)
			d.command(c.command)
			d.wantDeadlines(c.want)
		})
	}
}

func TestABlockedSendGivesUpWithoutSending(t *testing.T) {
	d := warm(t)
	d.command(oneRecord(tp, true))
	request[*wire.MetadataRequest](d, 1)
	d.fire(deliveryTimer)
	d.history("called op2 on 0/0 1 records as -1/-1@-1 acks 1", "returned op2 by 255 REQUEST_TIMED_OUT -1")
	d.fire(metadataTimer)
	d.fire(metadataRetryTimer)
	d.quiet()
}

func TestABlockedSendAsksEverySecondAndTakesASlowResponse(t *testing.T) {
	d := warm(t)
	d.command(oneRecord(tp, true))
	first := request[*wire.MetadataRequest](d, 1)
	if waited := d.fire(metadataTimer).After; waited != id.Second {
		t.Errorf("it asks again after %v", waited)
	}
	request[*wire.MetadataRequest](d, 0)
	d.answer(1, &wire.MetadataResponse{Partition: tp, Leader: 1, LeaderEpoch: 4, Correlation: first.Correlation})
	request[*wire.ProduceRequest](d, 1)
}

func TestTheDeliveryTimeoutStartsWithMetadataEvenWithoutALeader(t *testing.T) {
	d := warm(t)
	d.command(oneRecord(tp, true))
	d.command(oneRecord(tp, true))
	d.wantDeadlines(id.Minute, id.Minute)
	asked := request[*wire.MetadataRequest](d, 1)
	d.answer(1, &wire.MetadataResponse{
		Partition: tp, Code: wire.LeaderNotAvailable, Leader: id.None, LeaderEpoch: 4, Correlation: asked.Correlation,
	})
	d.wantDeadlines(2*id.Minute, 2*id.Minute)
}

func TestABatchThatWasAcceptedBeforeTheOutageKeepsItsDeliveryTimeout(t *testing.T) {
	d, _ := plainInFlight(t, 1)
	d.command(oneRecord(tp, true))
	d.wantDeadlines(id.Minute, 2*id.Minute)
}
