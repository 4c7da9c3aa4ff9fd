package host

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/leader"
	"mirrorsim/model/point"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// execute runs a command that takes effect at once, or starts a call.
func (p partition) execute(c leader.Command) {
	if err := p.checkTiming(&c); err != nil {
		p.breach(err)
	}
	p.cancel(c.Kind)
	log := p.replica.Log
	switch c.Kind {
	case leader.Cancel:
		p.cancel(c.Of)
	case leader.Restart:
		p.replica.RestartOwn(c.Offset, p.Env.Env)
	case leader.MoveStart:
		log.MoveStart(c.Offset, p.Out)
	case leader.StopTopic:
		p.send(p.Controller, &wire.MirrorTopicsRequest{Action: wire.StopMirrorTopics, Mirror: p.mirror, Topics: []id.Topic{p.id.Topic},
			Deleted: true, Client: p.Self, Correlation: p.NextCorrelation()})
	case leader.Truncate:
		end := log.End()
		p.truncate(c.Offset)
		p.reply(leader.Input{Kind: c.Kind, Removed: log.End() < end})
	case leader.Append:
		p.reply(p.append(c.Count))
	default:
		p.startCall(c)
	}
}

// truncate restores what a refill has read, and truncates. The cause follows from when the machine asks.
func (p partition) truncate(offset int64) {
	r, env := p.replica, p.Env.Env
	if offset >= r.Log.End() && p.seen.state == record.Mirroring { // only epoch cache entries go, which followers need not hear of
		r.Log.TruncateTo(r.Log.End(), r.LeaderEpoch(), event.Diverged, p.Out)
		return
	}
	p.mergeSideLog()
	offset = min(offset, r.Log.End())
	switch {
	case p.seen.alignmentDue:
		p.seen.alignmentDue = false
		r.TruncateOwn(offset, event.AlignedToLME, env)
		r.Report(event.ReportAligned, env)
		p.points = append(p.points, point.LogAligned)
	case p.seen.state == record.Stopping:
		p.seen.stop.endsTransactions = true
		r.TruncateOwn(offset, event.CutToLastStable, env)
	default:
		r.TruncateOwn(offset, event.Diverged, env)
	}
}

// append appends batches of the last fetch up to the first that fails, and returns the reply.
func (p partition) append(count int) leader.Input {
	in, before := leader.Input{Kind: leader.Append}, p.replica.Log.End()
	for _, b := range p.fetched.Batches[:count] {
		if in.Rejected = b.Base < p.replica.Log.End() && !p.replica.StartsInside(b); in.Rejected {
			break
		}
		if in.Failure = p.appendBatch(b); in.Failure != "" {
			break
		}
		p.busy = 0
	}
	p.replica.Log.FinishAppend(before)
	return in
}

func (p partition) appendBatch(b *record.Batch) leader.Reason {
	r, env := p.replica, p.Env.Env
	switch {
	case !b.Intact():
		return leader.CorruptBatch
	case p.DiskFull:
		return leader.StorageError
	case r.StartsInside(b):
		r.RestartOwn(b.Base, env)
	}
	r.PrepareCopy(b, p.fetched, env)
	r.AppendMirrored(b, env)
	if r.Log.End() <= b.Base {
		return leader.AppendRejected
	}
	return ""
}
