package linearize

import (
	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// CrossCheck gives the operations of clients, brokers and admins to porcupine, which searches for an order that a sequential
// specification allows. There are three kinds of object: a partition's log on one cluster, an entry of __mirror_state, and a
// topic's desired state. A failure violates the property cross-check.
//
// Each object's history is judged in windows. They are limited in size and not in search time, so that a verdict does not
// depend on the machine.
type CrossCheck struct {
	Topology ledger.Topology
	// KeepsEveryViolation lifts the bound of [property.KeptViolations] on the verdict.
	KeepsEveryViolation bool

	partitions []*partition            // in the order in which they were first seen
	byName     map[uint32][]*partition // the same, by id.Partition.Word
	entries    []*crossEntry
	intents    []*crossIntent
	created    map[topicOn]id.Duration // when its first partition was registered
	deleted    []topicOn
	sources    map[mirrorOf]id.Cluster
	removed    map[mirrorOf]uint64      // the event that last deleted each mirror
	forgotten  map[transactionalID]bool // a fault outside the fault model has removed some of its state
	anomaly    []Anomaly
	pictures   []*Picture // of the first anomalies
	counts     CrossCounts
	replay     map[id.Node]id.Duration // by metadata log: when it was started again
}

// Anomaly is a window for whose operations porcupine found no order.
type Anomaly struct {
	Object   string // B/t-0; mirror m of B/t-0; topic t on B
	Sentence string
	Events   [2]uint64 // the indexes of the events at which the window begins and ends
	log      bool      // the object is a log, which consumers read
	subject  about.Subject
}

// CrossCounts say how much was cross-checked.
type CrossCounts struct {
	Windows    uint64 // that were judged
	Operations uint64 // in them
	NotChecked uint64 // windows that were too large
}

type mirrorOf struct {
	cluster id.Cluster
	mirror  id.Mirror
}

// topicOn is a topic on one cluster.
type topicOn struct {
	cluster id.Cluster
	topic   id.Topic
}

// NewCrossCheck watches every object of a run.
func NewCrossCheck(t ledger.Topology) *CrossCheck {
	if t.Names == nil {
		t.Names = &id.Names{}
	}
	return &CrossCheck{
		Topology:  t,
		byName:    map[uint32][]*partition{},
		created:   map[topicOn]id.Duration{},
		sources:   map[mirrorOf]id.Cluster{},
		removed:   map[mirrorOf]uint64{},
		forgotten: map[transactionalID]bool{},
		replay:    map[id.Node]id.Duration{},
	}
}

// Observe takes in the next event of the history.
func (c *CrossCheck) Observe(e *event.Event) {
	switch group, cl := e.Kind.Group(), c.cluster(e.Node); {
	case group == event.ClientEvents:
		c.observeClient(e)
	case group == event.AdminEvents:
		c.observeAdmin(e)
	case cl == ledger.NoCluster:
	case group == event.MirrorEvents:
		c.observeState(cl, e)
	case group == event.ReplicaEvents:
		c.observeReplica(cl, e)
	case group == event.MetadataEvents:
		c.observeMetadata(cl, e)
	case e.Kind == event.Crashed:
		losesWrites := typed.AsCrashed(e).Cause.LosesWrites()
		for _, p := range c.partitions {
			if r := p.replicas[e.Node]; r != nil {
				r.leads, r.powerLost = nil, r.powerLost || losesWrites
			}
		}
	case e.Kind == event.Started && typed.AsStarted(e).Incarnation > 1:
		c.replay[e.Node] = e.At
	}
}

// Finish judges the windows that are still open, and answers all anomalies, oldest first, and the counts. Call it once,
// after the last event; end is its index.
func (c *CrossCheck) Finish(end uint64) ([]Anomaly, CrossCounts) {
	for _, p := range c.partitions {
		for _, in := range p.incarnations {
			c.closeLog(in.log, end)
		}
	}
	for _, o := range c.entries {
		c.closeEntry(o, end)
	}
	for _, o := range c.intents {
		c.closeIntent(o, end)
	}
	return c.anomaly, c.counts
}

// Verdict is Finish as a verdict of the run on the property cross-check: its occasions are the windows.
func (c *CrossCheck) Verdict(end uint64) (property.Verdict, CrossCounts) {
	anomalies, counts := c.Finish(end)
	v := property.Verdict{Property: property.Crossed.String(), Occasions: counts.Windows, Count: uint64(len(anomalies))}
	if !c.KeepsEveryViolation {
		anomalies = anomalies[:min(len(anomalies), property.KeptViolations)]
	}
	for _, a := range anomalies {
		harm := property.Hazard
		if a.log {
			harm = property.ConsumersAffected
		}
		facts := [2]string{"the operations on " + a.Object + " completed", "no sequential order explains their results"}
		x := a.subject.Violation(a.Sentence, facts, a.Events)
		x.Harm = harm
		v.Violations = append(v.Violations, x)
	}
	switch {
	case len(anomalies) > 0:
		v.Status = property.Violated
	case counts.Windows == 0:
		v.Status = property.NotExercised
	}
	return v, counts
}

// Pictures are those of the first anomalies that Finish or Verdict has answered, in their order.
func (c *CrossCheck) Pictures() []*Picture { return c.pictures }

func (c *CrossCheck) cluster(n id.Node) id.Cluster {
	if int(n) < len(c.Topology.Cluster) {
		return c.Topology.Cluster[n]
	}
	return ledger.NoCluster
}

func (c *CrossCheck) observeMetadata(cl id.Cluster, e *event.Event) {
	if at, again := c.replay[e.Node]; again && at == e.At {
		return // a metadata log that starts again writes all that it holds into the history once more
	}
	switch e.Kind {
	case event.PartitionChanged:
		c.partition(cl, e.Partition).changed(typed.AsPartitionChanged(e), e.Index)
		topic := topicOn{cl, e.Partition.Topic}
		if _, known := c.created[topic]; !known {
			c.created[topic] = e.At
		}
	case event.IntentChanged:
		c.intentChanged(c.intent(cl, e.Partition.Topic), e)
	case event.MirrorCreated:
		c.sources[mirrorOf{cl, e.Mirror}] = typed.AsMirrorCreated(e).Source
	case event.MirrorRemoved:
		c.removed[mirrorOf{cl, e.Mirror}] = e.Index
	case event.TopicRemoved:
		c.deleted = append(c.deleted, topicOn{cl, e.Partition.Topic})
		for _, p := range c.partitions {
			if p.cluster == cl && p.id.Topic == e.Partition.Topic {
				p.deleted, p.leader = e.Index, id.None
			}
		}
		c.intentRemoved(c.intent(cl, e.Partition.Topic), e)
	}
}
