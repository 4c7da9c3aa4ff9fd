package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/processing"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// This file passes the events of processors to package processing. processorlogs.go shows it the logs.

// foldProcessors applies an event, after the rest of the ledger has.
func (rs *Records) foldProcessors(e *event.Event) {
	switch e.Kind {
	case event.ProcessorAssigned:
		if rs.Processor(e.Node) == nil {
			rs.apps = append(rs.apps, processing.App{Client: e.Node})
		}
	case event.FetchAnswered:
		if fetch := typed.AsFetchAnswered(e); fetch.Code == wire.OffsetOutOfRange && rs.Processor(fetch.To) != nil {
			rs.Processor(fetch.To).OutOfRange(rs.ledger.Cluster(e.Node), fetch.Partition)
		}
	case event.IntentChanged, event.TopicRemoved, event.OffsetStored, event.ConsumerMoved:
		aboutTopic := e.Kind == event.IntentChanged || e.Kind == event.TopicRemoved
		for i := range rs.apps {
			app := &rs.apps[i]
			if overwrites(e, app) {
				app.TakeResumption(rs.ledger.Cluster(e.Node), e.Partition)
			}
			app.EndStays(func(s processing.Stay) bool {
				concerned := aboutTopic || e.Partition == s.Partition
				overwritten := overwrites(e, app) && rs.ledger.Cluster(e.Node) == s.Cluster
				return s.Overtaken || concerned && (!rs.isLocal(app, s.Cluster, s.Partition) || overwritten)
			})
		}
	}
	if app := rs.Processor(e.Node); app != nil && rs.ledger.inTopology(e) {
		rs.foldProcessor(app, e)
	}
}

// Processor returns the processor that a client runs, or nil.
func (rs *Records) Processor(client id.Node) *processing.App {
	for i := range rs.apps {
		if rs.apps[i].Client == client {
			return &rs.apps[i]
		}
	}
	return nil
}

// foldProcessor applies an event of the application's own client.
func (rs *Records) foldProcessor(app *processing.App, e *event.Event) {
	l := rs.ledger
	switch x := typed.Unpack(e).(type) {
	case typed.ProcessorAssigned:
		app.Assign(x.Cluster, x.Partition, l.Topology.Names.BaseName(x.Output), x.WholeTopic)
		if earlier := l.Groups.seekGroup(app.Client, x.Partition).delivery.Earlier(); len(earlier) > 0 {
			app.Begin(x.Partition, func() processing.Past { return processing.Past{Inputs: earlier, Processed: true} })
		}
	case typed.OffsetFetched:
		app.TakeResumption(x.Cluster, x.Partition)
		if rs.isLocal(app, x.Cluster, x.Partition) {
			app.BeginStay(x.Cluster, x.Partition, x.Offset)
		} else {
			app.Resumed(x.Cluster, x.Partition, x.Offset)
		}
	case typed.ConsumerRead:
		rs.beginStayAtRead(app, x)
	case typed.ConsumerMoved:
		if x.Position >= 0 {
			app.Begin(x.Partition, func() processing.Past { return pastOf(l.addPart(x.Partition), x.Position) })
			app.Positioned(x.Partition)
			app.Moved(x.Cluster, x.Partition, x.Position, l.addPart(x.Partition).In[x.Cluster].highestStart)
		}
	case typed.BatchProcessed:
		if x.Batch != nil {
			app.Process(x.Cluster, x.Partition, x.Batch, x.From, x.FirstValue)
		}
	case typed.BatchSent:
		app.Sent(x.Op, x.Partition, x.Batch)
	case typed.ProduceReturned:
		if x.Code == wire.OK {
			app.Acknowledged(x.Op, x.BaseOffset)
		}
	case typed.TransactionCalled:
		app.Committing()
	case typed.TransactionReturned:
		app.Ended(x.Cluster, x.Code)
	case typed.OffsetValue:
		if x.Stage == event.Acknowledged {
			app.OffsetCommitted(x.Cluster, x.Partition, x.Offset)
		}
	}
}

// beginStayAtRead begins the stay of an application that fetched its offset while a mirror ran, and first reads after the stop.
func (rs *Records) beginStayAtRead(app *processing.App, read typed.ConsumerRead) {
	offset, ok := app.TakeResumption(read.Cluster, read.Partition)
	if ok && (offset < 0 || offset == read.From) && rs.isLocal(app, read.Cluster, read.Partition) {
		app.BeginStay(read.Cluster, read.Partition, offset)
		app.Moved(read.Cluster, read.Partition, read.From, rs.ledger.addPart(read.Partition).In[read.Cluster].highestStart)
	}
}

// pastOf returns the records that pt has had below an offset so far.
func pastOf(pt *Part, offset int64) (past processing.Past) {
	for _, w := range pt.book.Below(offset) {
		past.Inputs = append(past.Inputs, w.ID())
	}
	return past
}

// supersededIn returns the records of pt that a read has passed without receiving them, because newer values had replaced them.
func supersededIn(pt *Part, read typed.ConsumerRead, received []*record.Batch) (keys []book.Key) {
	writes := pt.book.Between(read.From, read.To)
	for i := range writes {
		w := &writes[i]
		delivers := func(b *record.Batch) bool { return (&Entry{Now: b}).HoldsAt(w.Offset) }
		if w.SupersededFor(read.Cluster) && !slices.ContainsFunc(received, delivers) {
			keys = append(keys, w.ID())
		}
	}
	return keys
}

// overwrites reports whether in e somebody other than the application stores its offset of e's partition.
func overwrites(e *event.Event, app *processing.App) bool {
	if e.Kind != event.OffsetStored {
		return false
	}
	stored := typed.AsOffsetStored(e)
	return stored.Group == app.Client && (stored.Origin != record.CommitMember || stored.Tombstone)
}

// PartsOfProcessor returns the input p and the partitions of its output topics that cluster c has. ok is false if c lacks one of these
// topics.
func (rs *Records) PartsOfProcessor(app *processing.App, c id.Cluster, p id.Partition) (parts []*Part, ok bool) {
	l := rs.ledger
	outputs := app.Outputs(p)
	missing := slices.Clone(outputs)
	var topic id.Topic
	var name string
	for _, pt := range l.Parts {
		if pt.ID.Topic != topic {
			topic, name = pt.ID.Topic, l.Topology.Names.BaseName(pt.ID.Topic)
		}
		if pt.In[c].Registered && (pt.ID == p || slices.Contains(outputs, name)) {
			parts = append(parts, pt)
			missing = slices.DeleteFunc(missing, func(output string) bool { return output == name })
		}
	}
	return parts, len(missing) == 0 && slices.Contains(parts, l.Seek(p))
}

// isLocal reports whether cluster c has the input p and its outputs, and neither mirrors nor has been asked to mirror any of them.
func (rs *Records) isLocal(app *processing.App, c id.Cluster, p id.Partition) bool {
	parts, ok := rs.PartsOfProcessor(app, c, p)
	return ok && !slices.ContainsFunc(parts, func(pt *Part) bool { return pt.In[c].Mirrored || mirrors(rs.ledger.Topic(pt).Desired[c]) })
}
