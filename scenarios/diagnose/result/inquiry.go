package result

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/format"
)

// The types of the timeline that every cause is made from.
type (
	step   = timeline.Step
	entry  = timeline.Entry
	moment = timeline.Moment
)

// inquiry looks up the steps and the entries of a timeline that concern one partition. Each subject that explains a harm embeds it.
type inquiry struct {
	*timeline.Records
	names   *id.Names
	ledger  *ledger.Ledger
	report  *ledger.LossReport
	topicID id.Topic
	topic   string // as steps name it

	// A history has none of these.
	timeline *timeline.Timeline
	log      *timeline.Log
	scenario *format.Scenario
	steps    *timeline.TopicSteps
	faults   *timeline.FaultSteps
	ofTopic  timeline.List[entry]
	ofPart   timeline.List[entry]
}

func newInquiry(l *ledger.Ledger, tl *timeline.Timeline, r *ledger.LossReport) *inquiry {
	p := r.Partition
	q := &inquiry{Records: timeline.NewRecords(tl, r), names: l.Topology.Names, ledger: l, report: r,
		topicID: p.Topic, topic: l.Topology.Names.BaseName(p.Topic)}
	if tl != nil {
		q.timeline, q.log, q.scenario = tl, tl.Log, tl.Run.Layout().Scenario
		q.steps, q.faults, q.ofTopic, q.ofPart = tl.StepsOf(p.Topic), tl.FaultStepsOf(p), tl.Log.Topics[p.Topic], tl.Log.Parts[p]
	}
	return q
}

// producer returns the step that made a write, or nil.
func (q *inquiry) producer(w *entry) *step {
	client, ok := q.writer(w)
	if !ok {
		return nil
	}
	produces := timeline.Is(func(a *format.Produce) bool { return a.Client == client && q.isPartition(a.To, w.Cluster) })
	processes := timeline.Is(func(a *format.Process) bool {
		return a.Client == client && a.From.Cluster == q.name(w.Cluster) && slices.Contains(a.To, q.topic)
	})
	return q.steps.Last(w.Moment, func(s *step) bool { return produces(s) || processes(s) })
}

func (q *inquiry) isPartition(tp format.TP, c id.Cluster) bool {
	return tp.Cluster == q.name(c) && q.steps.HasTopic([]string{tp.Topic}) &&
		(tp.Partition == format.AllPartitions || tp.Partition == int(q.report.Partition.Index))
}

func (q *inquiry) name(c id.Cluster) string { return q.names.Cluster(c) }

// removal returns the first entry of a kind after m that removed an offset from cluster c, or nil.
func (q *inquiry) removal(k timeline.Kind, c id.Cluster, offset int64, m moment) *entry {
	return q.ofPart.First(m, func(x *entry) bool { return k.On(c)(x) && x.From <= offset && offset < x.To })
}

// behind returns the step that led to a change of the desired state: its request, or else the step that was under way.
func (q *inquiry) behind(change *entry) *step {
	request := format.StartTopics
	switch change.Desired {
	case record.WantStopped:
		request = format.StopTopics
	case record.WantPaused:
		request = format.PauseTopics
	}
	s := q.steps.Last(change.Moment, q.steps.Request(request, change.Cluster))
	earlier := q.ofTopic.Last(change.Moment, timeline.DesiredChanged.On(change.Cluster))
	if s != nil && (earlier == nil || earlier.Order < s.Order) {
		return s
	}
	return cmp.Or(q.steps.Last(change.Moment, func(s *step) bool {
		switch a := s.Do.(type) {
		case *format.ConfigMirror:
			return a.Topics && q.steps.MirrorOn(a.Mirror, change.Cluster) != nil
		case *format.DeleteTopics:
			return q.steps.HasTopic(a.Topics)
		}
		return false
	}), q.log.During(change.Moment))
}

// promotionAfter returns the first step after m that promotes cluster c, and the moment at which its mirror ended. It may return nil.
func (q *inquiry) promotionAfter(m moment, c id.Cluster) (*step, moment) {
	named := timeline.Is(func(a *format.Production) bool { return a.On == q.name(c) && q.steps.HasTopic(a.Topics) })
	if change := q.ofTopic.First(m, timeline.Desired(record.WantStopped, c)); change != nil {
		return q.behind(change), change.Moment
	}
	s := cmp.Or(q.acceptedStop(m, c, func(t id.Topic) bool { return t == q.report.Partition.Topic }), q.steps.First(m, named))
	if s == nil && q.ofTopic.Last(q.log.End(), timeline.DesiredChanged.On(c)) == nil { // the topic moves with the others of its mirror
		s = q.acceptedStop(m, c, func(id.Topic) bool { return true })
	}
	if s == nil {
		return nil, moment{}
	}
	return s, s.Moment
}

// acceptedStop returns the first step after m whose stop cluster c has accepted for a topic that counts, or nil. A refused stop promotes
// nothing.
func (q *inquiry) acceptedStop(m moment, c id.Cluster, counts func(id.Topic) bool) (s *step) {
	stops := timeline.Is(func(a *format.Operate) bool {
		return a.Request == format.StopTopics && q.steps.MirrorOn(a.Mirror, c) != nil
	})
	accepted := q.log.Stops.First(m, func(e *entry) bool {
		s = q.log.Steps.Last(e.Moment, stops) // its effect can be on another topic
		return e.Cluster == c && counts(e.Topic) && s != nil && s.Order > m.Order
	})
	if accepted == nil {
		return nil
	}
	return s
}

// lastPromotion returns the last step that promoted cluster c, or nil.
func (q *inquiry) lastPromotion(c id.Cluster) *step {
	if change := q.ofTopic.Last(q.log.End(), timeline.Desired(record.WantStopped, c)); change != nil {
		return q.behind(change)
	}
	return nil
}

// sole returns the only candidate for a cause. It returns nil if the facts leave several, or none.
func sole(candidates []*step) *step {
	if len(candidates) == 0 || slices.ContainsFunc(candidates, func(s *step) bool { return s.Step != candidates[0].Step }) {
		return nil
	}
	return candidates[0]
}

// latest returns the last of some faults that have acted together, or nil.
func latest(together []*step) *step {
	if len(together) == 0 {
		return nil
	}
	return together[len(together)-1]
}

// partitionOn returns the partition as a step names it on cluster c.
func (q *inquiry) partitionOn(c id.Cluster) format.TP {
	return format.TP{Cluster: q.name(c), Topic: q.topic, Partition: int(q.report.Partition.Index)}
}

// writer returns the client that sent the batch of a write. ok is false for a record of an initial log.
func (q *inquiry) writer(w *entry) (client string, ok bool) {
	send := q.ofPart.Last(w.Moment, func(e *entry) bool {
		return e.Kind == timeline.Sent && len(e.Batch.Records) > 0 && slices.Contains(w.Batch.Records, e.Batch.Records[0])
	})
	if send == nil {
		return "", false
	}
	return q.names.Node(send.Group), true
}

// stopInForce returns the stop that has ended the topic's mirroring on cluster c by m. It returns nil if a start has followed.
func (q *inquiry) stopInForce(c id.Cluster, m moment) *entry {
	stop := q.ofTopic.Last(m, timeline.Desired(record.WantStopped, c))
	if start := q.ofTopic.Last(m, timeline.Desired(record.WantMirroring, c)); stop != nil && start != nil && start.Order > stop.Order {
		return nil
	}
	return stop
}

// pauseAt returns the first pause since the topic was last mirroring on cluster c before m, or nil. A request can be repeated.
func (q *inquiry) pauseAt(c id.Cluster, m moment) *entry {
	var since moment
	if mirroring := q.ofTopic.Last(m, timeline.Desired(record.WantMirroring, c)); mirroring != nil {
		since = mirroring.Moment
	}
	if pause := q.ofTopic.First(since, timeline.Desired(record.WantPaused, c)); pause != nil && pause.Order < m.Order {
		return pause
	}
	return nil
}

// existedOn reports whether cluster c had topic t at m. The timeline lacks the initial state, so the next change decides that, or else
// the final state.
func (q *inquiry) existedOn(t id.Topic, c id.Cluster, m moment) bool {
	next := q.log.Topics[t].First(m, func(e *entry) bool { return timeline.TopicCreated.On(c)(e) || timeline.TopicRemoved.On(c)(e) })
	if next != nil {
		return next.Kind == timeline.TopicRemoved
	}
	pt := q.ledger.Seek(id.Partition{Topic: t})
	return pt != nil && pt.In[c].Registered
}

func (q *inquiry) syncInterval() timeline.SyncInterval {
	return timeline.SyncInterval(q.ledger.Topology.MetadataRefresh)
}
