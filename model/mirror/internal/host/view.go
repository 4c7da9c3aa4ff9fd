package host

import (
	"math"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/internal/plain"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// shownMetadata is the part of the view whose change is an input.
type shownMetadata struct {
	desired         record.Desired
	leaderEpoch     int32
	recovery        int32
	unclean, tiered bool
}

func (p partition) metadata() shownMetadata {
	m := p.shown // stands while the topic is leaving the image or this mirror, until the broker says so
	m.leaderEpoch = p.replica.LeaderEpoch()
	if t := p.Image.Topic(p.id.Topic); t != nil && t.Desired != record.WantNone && t.Mirror == p.mirror {
		m.desired, m.recovery, m.unclean, m.tiered = t.Desired, t.Recovery, t.MirrorUnclean, t.RemoteStorage
	}
	return m
}

// view returns values that share no memory with the log.
func (p partition) view() leader.View {
	log := p.replica.Log
	bounds := log.View()
	bounds.Epochs = slices.Clone(bounds.Epochs)
	tailStart := log.Start()
	if b := log.LastDataBatch(); b != nil {
		tailStart = max(tailStart, b.Base)
	}
	return leader.View{
		Desired:     plain.Desired(p.shown.desired),
		LeaderEpoch: p.shown.leaderEpoch,
		Recovery:    p.shown.recovery,
		Unclean:     p.shown.unclean,
		Tiered:      p.shown.tiered,
		Replication: p.replication(),
		Log:         bounds,
		LastStable:  log.LastStable(),
		Tail:        headers(log.Read(tailStart, math.MaxInt64, math.MaxInt32)),
		Open:        log.OpenTransactions(),
	}
}

func (p partition) replication() leader.Replication {
	r, env := p.replica, p.Env.Env
	return leader.Replication{
		Committed:    r.Log.HighWatermark() == r.Log.End(),
		MinISR:       r.Refusal(env) != wire.NotEnoughReplicas,
		ISRFetched:   !r.AwaitsTruncation(env),
		ISRTruncated: r.Laggard(protocol.WaitISR, env) == id.None,
		AllTruncated: r.Laggard(protocol.WaitAll, env) == id.None,
	}
}

func headers(batches []*record.Batch) []kip1279.Batch {
	if len(batches) == 0 {
		return nil
	}
	list := make([]kip1279.Batch, len(batches))
	for i, b := range batches {
		list[i] = plain.Header(b)
	}
	return list
}

// newRecord returns the fields that state and LME records share. It drops those that the revision does not store.
func (p partition) newRecord(r *leader.Record) record.MirrorState {
	s := record.MirrorState{
		Mirror: p.mirror, Partition: p.id, Life: p.Image.Life(p.mirror, p.id.Topic),
		LeaderEpoch: r.LeaderEpoch, StateEpoch: r.StateEpoch,
		Run: r.Run, Agreed: r.Aligned, SourceCreatedAt: r.SourceCreatedAt, Aligned: record.NoPosition,
	}
	if p.Config.StoresSourceEpoch() {
		s.SourceEpoch = r.SourceEpoch
	}
	return s
}

func (p partition) stateRecord(r *leader.Record) record.MirrorState {
	s := p.newRecord(r)
	s.Kind, s.State = record.MirrorPartitionState, plain.RecordState(r.State)
	s.Attempts, s.Recovery = r.Attempts, r.Recovery
	s.LogIntact = r.Intact && p.Config.KeepsLocalTransactions()
	s.Reason, _ = record.ParseReason(string(r.Reason))
	return s
}

func (p partition) lmeRecord(r *leader.Record, lme kip1279.LME) record.MirrorState {
	s := p.newRecord(r)
	s.Kind, s.Epoch, s.Offset = record.LastMirroredEpochs, lme.Epoch, lme.Offset
	return s
}

// plainRecord is the inverse of stateRecord.
func plainRecord(s *record.MirrorState) *leader.Record {
	r := &leader.Record{
		State: plain.State(s.State), Previous: plain.State(s.Previous),
		LeaderEpoch: s.LeaderEpoch, StateEpoch: s.StateEpoch,
		Run: s.Run, Aligned: s.Agreed, Intact: s.LogIntact, SourceEpoch: s.SourceEpoch, SourceCreatedAt: s.SourceCreatedAt,
		Attempts: s.Attempts, Recovery: s.Recovery,
	}
	if s.Reason != record.NoReason {
		r.Reason = leader.Reason(s.Reason.Token())
	}
	return r
}
