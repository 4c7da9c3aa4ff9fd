package main

import (
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// cause is something that can excuse or suspend a check, added to a scenario in a place where it has nothing to do with the bug.
type cause struct {
	name string
	// add returns s with the cause, or nil if s has no place for it.
	add func(s format.Scenario) *format.Scenario
	// withoutEffect returns s with the same steps but nothing to excuse. It is nil if the cause does not disturb a schedule.
	withoutEffect func(s format.Scenario) *format.Scenario
}

var causes = []cause{
	{name: "lost-record", add: loseARecordFirst, withoutEffect: replaceDisksFirst},
	{name: "slow-broker", add: slowDownBrokers},
	{name: "cut-link", add: cutUnusedLinks},
}

// prelude is how much later the steps of a scenario begin after its disks were replaced.
const prelude = id.Minute

// stagger is the time between two disk replacements. It is at least a heartbeat interval, so that the sessions expire in the same order.
const stagger = 4 * id.Second

func faultStep(f faults.Fault) format.Step {
	return format.Step{Do: &format.Fault{Plan: faults.Planned{Fault: f}}}
}

// brokersOf returns the names of the brokers of the cluster with that index.
func brokersOf(s *format.Scenario, cluster int) []string {
	names := s.Nodes()
	for _, earlier := range s.Clusters[:cluster] {
		names = names[earlier.Brokers:]
	}
	return names[:s.Clusters[cluster].Brokers]
}

// firstTopic returns the first user topic that exists when the run begins, or nil.
func firstTopic(s *format.Scenario) *format.Topic {
	for i := range s.Topics {
		if t := &s.Topics[i]; !t.Absent && !slices.Contains([]string{format.StateTopic, format.GroupTopic, format.TransactionTopic}, t.Name) {
			return t
		}
	}
	return nil
}

// replaceDisksFirst gives every broker of the first topic's cluster an empty disk, and runs the steps a minute later. An initial state
// would not survive that.
func replaceDisksFirst(s format.Scenario) *format.Scenario {
	topic := firstTopic(&s)
	if topic == nil || len(s.Initial.Logs)+len(s.Initial.Offsets) > 0 {
		return nil
	}
	var steps []format.Step
	brokers := brokersOf(&s, slices.IndexFunc(s.Clusters, func(c format.Cluster) bool { return c.Name == topic.On }))
	// The last broker whose session expires leads again, so the brokers go down in reverse order. They all return together.
	for i, broker := range slices.Backward(brokers) {
		downtime := id.Duration(i)*stagger + id.Second
		step := faultStep(faults.Fault{Kind: faults.EmptyDisk, Target: faults.Target{Node: broker}, For: downtime})
		step.When = format.When{Kind: format.At, Time: 3*id.Second + id.Duration(len(steps))*stagger}
		steps = append(steps, step)
	}
	resume := faultStep(faults.Fault{Kind: faults.Heal, Target: faults.Target{Node: topic.On}}) // it has nothing left to heal
	resume.When = format.When{Kind: format.At, Time: prelude}
	steps = append(steps, resume)
	for _, step := range s.Steps {
		if step.When.Kind == format.At {
			step.When.Time += prelude
		}
		steps = append(steps, step)
	}
	s.Steps = steps
	s.Clients = append(slices.Clone(s.Clients), format.Client{Name: "bystander", Kind: format.Producer, On: topic.On, Plain: true})
	return &s
}

// loseARecordFirst is replaceDisksFirst after another producer has written one record, with a key of its own.
func loseARecordFirst(s format.Scenario) *format.Scenario {
	lossy := replaceDisksFirst(s)
	if lossy == nil {
		return nil
	}
	topic := firstTopic(lossy)
	write := &format.Produce{Client: "bystander", To: format.TP{Cluster: topic.On, Topic: topic.Name}, Count: 1, Acks: wire.AcksAll,
		PID: -1, Batch: 1, Key: 900}
	lossy.Steps = slices.Insert(lossy.Steps, 0, format.Step{Do: write})
	return lossy
}

// slowDownBrokers makes the last broker of each cluster, and its disk, one microsecond slower for the whole run.
func slowDownBrokers(s format.Scenario) *format.Scenario {
	var steps []format.Step
	for i := range s.Clusters {
		broker := faults.Target{Node: brokersOf(&s, i)[s.Clusters[i].Brokers-1]}
		for _, kind := range []faults.Kind{faults.Slow, faults.DiskSlow} {
			steps = append(steps, faultStep(faults.Fault{Kind: kind, Target: broker, Amount: int64(id.Microsecond)}))
		}
	}
	s.Steps = slices.Concat(steps, s.Steps)
	if _, isLive := s.Steps[len(s.Steps)-1].Do.(*format.Live); !isLive { // a slow broker has yet to handle the last step
		s.Steps = append(s.Steps, format.Step{Do: &format.Wait{For: id.Millisecond}})
	}
	return &s
}

// cutUnusedLinks cuts links that carry no message for the whole run: from each cluster's metadata log to its admin client, and from its
// first broker to the next cluster's controller.
func cutUnusedLinks(s format.Scenario) *format.Scenario {
	var steps []format.Step
	cut := func(from, to string) {
		steps = append(steps, faultStep(faults.Fault{Kind: faults.Cut, Target: faults.Target{Node: from, Peer: to}}))
	}
	for i := range s.Clusters {
		cut(s.Clusters[i].Log(), s.Clusters[i].Admin())
		if next := (i + 1) % len(s.Clusters); next != i {
			cut(brokersOf(&s, i)[0], s.Clusters[next].Controller(0))
		}
	}
	s.Steps = slices.Concat(steps, s.Steps)
	return &s
}
