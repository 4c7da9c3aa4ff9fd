package mirror

import (
	"encoding/binary"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/replica"
)

// Clone returns a deep copy. find returns the copy's replica of a partition.
func (m *Manager) Clone(find func(id.Partition) *replica.Replica) Manager {
	c := *m
	c.partitions = make([]*partition, len(m.partitions))
	for i, p := range m.partitions {
		q := new(*p)
		q.replica, q.offsets.acked, q.store.queue = find(p.id), slices.Clone(p.offsets.acked), slices.Clone(p.store.queue)
		if p.activity != nil {
			q.activity = p.activity.clone()
		}
		c.partitions[i] = q
	}
	c.yielded, c.strays = slices.Clone(m.yielded), cloneStrays(m.strays, find)
	c.gathers = make([]*gather, len(m.gathers))
	for i, g := range m.gathers {
		c.gathers[i] = g.clone()
	}
	c.syncer, c.hosts = m.syncer.Clone(), m.hosts.Clone(find)
	return c
}

func (r *stateRead) clone() activity       { return new(*r) }
func (t *transition) clone() activity      { return new(*t) }
func (a *alignment) clone() activity       { return new(*a) }
func (f *fencing) clone() activity         { return new(*f) }
func (r *uncleanRecovery) clone() activity { return new(*r) }
func (s *stop) clone() activity            { return new(*s) }
func (r retryInPlace) clone() activity     { return r }

// AppendState appends everything that the manager's future depends on, except correlation ids.
func (m *Manager) AppendState(dst []byte) []byte {
	for _, p := range m.partitions {
		dst = p.appendState(dst)
	}
	dst = appendInts(dst, int64(m.fences))
	for _, s := range m.strays {
		dst = appendInts(dst, int64(s.stored.Partition.Word()), int64(s.stored.State), int64(s.stored.StateEpoch), int64(s.stored.Attempts))
		dst = appendInts(dst, s.fetch.Offset, int64(s.fetch.LastFetchedEpoch), int64(s.source), int64(s.sourceEpoch))
	}
	for _, x := range m.yielded {
		if p := m.find(x); p != nil && p.wait.on == onFailpoint {
			dst = appendInts(dst, int64(x.Word()), int64(p.wait.failpoint))
		}
	}
	return m.syncer.AppendState(m.appendGathers(m.hosts.AppendState(dst)))
}

func (p *partition) appendState(dst []byte) []byte {
	run, f, o := &p.run, &p.fetcher, &p.offsets
	dst = append(dst, byte(p.mirror), byte(p.desired), byte(p.state), byte(p.failure.from), byte(p.failure.reason), byte(f.source),
		byte(p.wait.on), p.wait.attempts, byte(f.wait.on), f.wait.attempts, byte(p.store.wait.on), p.store.wait.attempts,
		p.source.turn, p.source.timeouts, p.source.missedSyncs,
		flags(p.known, p.entered, p.writable, p.store.fenced, p.failure.retryDue, run.verified, run.aligned, run.hasLME),
		flags(f.running, f.stale, f.hasHW, o.due, o.truncated, o.firstRun, p.divergence != nil, p.activity != nil),
		flags(run.intact))
	dst = appendInts(dst, int64(p.id.Word()), int64(p.store.epoch), int64(run.number), run.sourceCreatedAt, int64(run.lme.Epoch),
		run.lme.Offset, p.store.alignedEnd, int64(p.bumps.awaited), int64(p.bumps.background), int64(p.failure.count),
		int64(p.failure.recovery), int64(f.epoch), f.sourceHW, o.token, int64(len(o.acked)), int64(len(p.store.queue)),
		int64(p.source.noTopic), int64(p.source.noPartition), int64(run.sourceEpoch))
	for _, acked := range o.acked {
		dst = append(dst, flags(acked))
	}
	for _, r := range p.store.queue {
		dst = append(dst, byte(r.State), byte(r.Reason), flags(r.Agreed, r.LogIntact))
		dst = appendInts(dst, int64(r.Attempts), int64(r.Run), int64(r.Recovery), r.SourceCreatedAt, r.Aligned, int64(r.SourceEpoch))
	}
	dst = p.newest.AppendState(p.side.AppendState(dst))
	if d := p.divergence; d != nil {
		dst = appendInts(dst, d.offset, d.sourceStart)
	}
	if p.activity != nil {
		dst = p.activity.appendState(dst)
	}
	return dst
}

// Each activity starts with a letter of its own.

func (r *stateRead) appendState(dst []byte) []byte       { return append(dst, 'r', flags(r.invalidate)) }
func (f *fencing) appendState(dst []byte) []byte         { return append(dst, 'f', flags(f.hasTarget)) }
func (r *uncleanRecovery) appendState(dst []byte) []byte { return append(dst, 'u', flags(r.truncated)) }
func (retryInPlace) appendState(dst []byte) []byte       { return append(dst, 'i') }

func (t *transition) appendState(dst []byte) []byte {
	dst = append(dst, 't', byte(t.to), flags(t.stored, t.resume != nil))
	if t.resume != nil {
		dst = t.resume.appendState(dst)
	}
	return dst
}

func (a *alignment) appendState(dst []byte) []byte {
	dst = a.pending.AppendState(append(dst, 'a', byte(a.step), flags(a.hasLocal, a.hasLME)))
	return appendInts(dst, int64(a.local.Epoch), a.local.Offset, int64(a.lme.Epoch), a.lme.Offset, int64(a.sourceEpoch))
}

func (s *stop) appendState(dst []byte) []byte {
	return appendInts(append(dst, 's', byte(s.pending), flags(s.rerun, s.fenced)), int64(s.index), int64(s.lme.Epoch), s.lme.Offset, s.end)
}

func appendInts(dst []byte, values ...int64) []byte {
	for _, v := range values {
		dst = binary.AppendVarint(dst, v)
	}
	return dst
}

func flags(bits ...bool) byte {
	var f byte
	for i, b := range bits {
		f |= id.Bit(b) << i
	}
	return f
}
