package host

import (
	"math/bits"
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/internal/plain"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/mirror/internal/metasync"
	"mirrorsim/model/point"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// responded handles a response, if an attempt in flight waits for it.
func (p partition) responded(from id.Node, correlation uint32, body wire.Body) {
	if res, ok := body.(*wire.MetadataResponse); ok && p.source.newest.Synced(p.mirror, res, p.Env.Env) {
		return
	}
	i := slices.IndexFunc(p.calls, func(c call) bool { return c.inFlight && c.Kind != leader.Sleep && c.correlation == correlation })
	if i < 0 {
		return
	}
	switch c := &p.calls[i]; res := body.(type) {
	case *wire.ReadMirrorStatesResponse:
		p.stateRead(c, res)
	case *wire.WriteMirrorStatesResponse:
		p.written(c, res)
	case *wire.LastMirroredPositionResponse:
		switch {
		case c.Kind == leader.LookUpOwn:
			p.lookedUpOwn(c, res)
		case metasync.NeedsDescribeConfigs(res, p.Env.Env):
			c.pending = metasync.DescribeConfigs(from, res, p.expect(c, from, p.Settings.FetchTimeout), p.Env.Env)
		default:
			p.lookedUp(c, from, res)
		}
	case *wire.MetadataResponse:
		p.sourceFound(c, res)
	case *wire.FetchResponse:
		// This broker's earlier fetches as a follower have correlation ids of their own.
		if (c.Kind == leader.Fetch || c.Kind == leader.Refill) && from == c.to {
			p.fetchResponded(c, p.source.newest.Screen(from, res))
		}
	case *wire.BumpLeaderEpochResponse:
		if res.Code != wire.OK { // success shows in the metadata
			p.backOff(c)
		}
	case *wire.LowerOffsetsResponse:
		p.offsetsLowered(c, res)
	}
}

func (p partition) stateRead(c *call, res *wire.ReadMirrorStatesResponse) {
	returned := typed.StateReadReturned{Partition: p.id, Mirror: p.mirror, Op: p.op(res.Correlation), Code: res.Code}
	if res.Code == wire.OK {
		returned.State = res.State.State
		returned.StateEpoch = res.State.StateEpoch
		returned.Run = res.State.Run
	}
	p.Out.Report(returned.Pack())
	if res.Code != wire.OK {
		p.backOff(c)
		return
	}
	in := leader.Input{Kind: c.Kind, Record: plainRecord(&res.State)}
	if res.HasPosition {
		in.LME, in.LMERun = &kip1279.LME{Epoch: res.Position.Epoch, Offset: res.Position.Offset}, res.Position.Run
	}
	p.answer(in)
}

func (p partition) written(c *call, res *wire.WriteMirrorStatesResponse) {
	if c.Kind == leader.WriteState {
		p.Out.Report(typed.StateWriteReturned{
			Partition:  p.id,
			Mirror:     p.mirror,
			Op:         p.op(res.Correlation),
			State:      plain.RecordState(c.Record.State),
			StateEpoch: res.Stored.StateEpoch,
			Code:       res.Code,
		}.Pack())
	} else {
		p.Out.Report(typed.PositionWriteReturned{Partition: p.id, Mirror: p.mirror, Op: p.op(res.Correlation), Code: res.Code}.Pack())
	}
	switch {
	case res.Code == wire.OK && c.Kind == leader.WriteLME:
		p.stopRequestDone(c)
		p.answer(leader.Input{Kind: c.Kind, LME: &kip1279.LME{Epoch: res.Stored.Epoch, Offset: res.Stored.Offset}})
	case res.Code == wire.OK:
		if plain.State(res.Stored.State) == c.Record.State {
			p.backOffs = 0
		}
		p.answer(leader.Input{Kind: c.Kind, Record: plainRecord(&res.Stored)}, point.StateStored)
	case res.Code.Retriable() && res.Code != wire.FencedLeaderEpoch:
		p.backOff(c)
	default:
		p.answer(leader.Input{Kind: c.Kind, Rejected: true})
	}
}

func (p partition) lookedUpOwn(c *call, res *wire.LastMirroredPositionResponse) {
	if res.Code != wire.OK {
		p.backOff(c)
		return
	}
	p.Out.Report(typed.PositionRecalled{
		Partition: p.id,
		Mirror:    p.mirror,
		Epoch:     res.Epoch,
		Offset:    res.Offset,
		Found:     res.Found,
	}.Pack())
	p.answer(leader.Input{Kind: c.Kind, LME: foundLME(res)})
}

func (p partition) lookedUp(c *call, from id.Node, res *wire.LastMirroredPositionResponse) {
	unmodified := res.Code == wire.UnsupportedVersion
	if unmodified { // a source without mirroring has no LME
		res = &wire.LastMirroredPositionResponse{Cluster: res.Cluster, LeaderEpoch: res.LeaderEpoch,
			Epoch: record.NoPosition, Offset: record.NoPosition, Configs: res.Configs}
	}
	p.Out.Report(typed.LookupReturned{
		Partition: p.id,
		Mirror:    p.mirror,
		Source:    from,
		Epoch:     res.Epoch,
		Offset:    res.Offset,
		Code:      res.Code,
		Found:     res.Found,
	}.Pack())
	failure := p.sourceAnswered(res.Cluster, res.Code == wire.UnknownTopicOrPartition, res.Lacks)
	if failure == "" && res.Code == wire.InvalidClusterMirrorState {
		failure = leader.ReverseActive
	}
	switch {
	case failure != "":
		p.answer(leader.Input{Kind: c.Kind, Failure: failure})
	case res.Code != wire.OK:
		p.backOff(c)
	case p.AwaitsConfigs(p.mirror, res, p.Env.Env):
		if unmodified {
			p.source.turn-- // ask the same broker again: without versions, two that disagree would undo each other's configs forever
		}
		p.backOff(c)
	default:
		p.seen.alignmentDue = p.seen.state == record.Preparing
		in := leader.Input{Kind: c.Kind, LME: foundLME(res), SourceEpoch: max(res.LeaderEpoch, 0), SourceNumber: res.ClusterNumber}
		p.answer(in, point.LookupAnswered)
	}
}

func foundLME(res *wire.LastMirroredPositionResponse) *kip1279.LME {
	if !res.Found {
		return nil
	}
	return &kip1279.LME{Epoch: res.Epoch, Offset: res.Offset}
}

func (p partition) sourceFound(c *call, res *wire.MetadataResponse) {
	unknown := res.Code == wire.UnknownTopicOrPartition
	noTopic := unknown && res.Partitions == 0
	noPartition := unknown && !noTopic && !p.Config.ReportsMissingPartition()
	switch failure := p.sourceAnswered(res.Cluster, noTopic, noPartition); {
	case failure != "":
		p.answer(leader.Input{Kind: c.Kind, Failure: failure})
	case res.Code != wire.OK, res.LeaderEpoch < c.Epoch, !p.source.newest.Admit(res, p.Env.Env): // no leader, or stale metadata
		p.backOff(c)
	default:
		p.source.leader, p.source.leaderEpoch = res.Leader, res.LeaderEpoch
		p.seen.newSource = true
		p.answer(leader.Input{Kind: c.Kind, SourceEpoch: res.LeaderEpoch})
	}
}

func (p partition) offsetsLowered(c *call, res *wire.LowerOffsetsResponse) {
	if res.Code == wire.OK {
		c.acked |= 1 << res.Groups.Index
	}
	if bits.OnesCount64(c.acked) == int(p.Image.GroupTopic.Partitions) {
		p.answer(leader.Input{Kind: c.Kind})
	}
}
