package sim

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/sim/choice"
)

// Every case asks for the shortest hold and the longest echo. A request gets only those that a real sender could cause.
func TestOnlyABrokersOwnRequestsStraggle(t *testing.T) {
	const (
		onTime = ms
		held   = onTime + 250*ms
		echoed = held + 56*id.Second
	)
	asked := []choice.Deviation{
		{Key: choice.Key{Label: choice.NetHold, Subject: choice.Pair(0, 1)}, Value: 1},
		{Key: choice.Key{Label: choice.NetEcho, Subject: choice.Pair(0, 1)}, Value: 32},
	}
	noteAny := func(_ *scripted, in node.Input, out *node.Effects) {
		if in.Body != nil {
			out.Report(typed.Appended{}.Pack())
		}
	}
	write := func(r record.MirrorState) wire.Body { return &wire.WriteMirrorStatesRequest{Record: r} }
	for _, c := range []struct {
		name    string
		request wire.Body
		want    []arrival
	}{
		{"a state write is retried", write(record.MirrorState{Kind: record.MirrorPartitionState}), []arrival{{At: held}, {At: echoed}}},
		{"an ISR change is retried", &wire.AlterPartitionRequest{}, []arrival{{At: held}, {At: echoed}}},
		{"an LME write is not always retried", write(record.MirrorState{Kind: record.LastMirroredEpochs}), []arrival{{At: held}}},
		{"a sync is not retried", &wire.CreateAclsRequest{Mirror: 1}, []arrival{{At: held}}},
		{"an operator's request", &wire.CreateAclsRequest{}, []arrival{{At: onTime}}},
		{"a consumer's commit", &wire.OffsetCommitRequest{}, []arrival{{At: onTime}}},
		{"a read", &wire.ReadMirrorStatesRequest{}, []arrival{{At: onTime}}},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := wired(choice.Replay(asked, nil), Network{}, nodes(relay, noteAny)...)
			w.Inject(0, c.request)
			finish(t, w)
			if diff := cmp.Diff(c.want, arrivals(w)); diff != "" {
				t.Error(diff)
			}
		})
	}
}
