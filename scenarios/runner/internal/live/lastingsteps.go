package live

import (
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
)

// This file continues a run with a fault that one broker of each cluster keeps. Writes, mirroring, a failover and a failback must
// still finish.
//
// It performs only ordinary steps, and judges nothing itself. When a step does not finish, it goes straight to the last one, a live step
// with keep-faults. That heals the run's other faults and decides whether the wait was justified. The steps can therefore be written into
// a scenario, where they fail in the same way.

// LastingRun is what a lasting fault needs of a run.
type LastingRun interface {
	layout.Run
	// Perform makes an action the run's next step, in place of those that remain. It returns when the step is over. finished says that it
	// has completed in time, and code is the first error of its requests.
	Perform(format.Act) (code wire.Code, finished bool)
}

const (
	// patience is how long a step waits. It allows for a sync that asks the faulty broker, and the next one.
	patience = 3 * id.Minute
	// writeAttempts is one more than the timeouts in a row after which the ledger demands a write.
	writeAttempts = 5
	// mostPartitions bounds the work in a scenario with a large topic.
	mostPartitions = 3
)

// TryLasting gives fault f to the victims, switches one mirrored topic over and back, and ends with the liveness phase.
func TryLasting(run LastingRun, f faults.LastingKind, victims id.Set) {
	live := &format.Live{KeepFaults: true}
	for broker := range id.Node(run.Layout().Brokers) {
		if !victims.Has(broker) {
			live.Core = append(live.Core, run.Layout().Names.Node(broker))
			continue
		}
		for _, fault := range faultsOn(run, f, broker) {
			run.Perform(&format.Fault{Plan: faults.Planned{Fault: fault}})
		}
	}
	if d, found := latestMirroring(run); found {
		// The clusters may work as if nothing had happened until a session expires.
		run.Perform(&format.Wait{For: run.Layout().Settings.BrokerHeartbeat + run.Layout().Settings.BrokerSession})
		switchover{run, d}.switchOverAndBack()
	}
	run.Perform(live)
}

// switchover performs the steps that change the direction of a topic.
type switchover struct {
	LastingRun
	direction
}

// direction is a topic between two clusters, of which standby is the one that mirrors or is to mirror next.
type direction struct {
	topic               id.Topic
	production, standby id.Cluster
}

// latestMirroring returns the topic and the direction of the latest accepted start, stop, pause or resume that still stands.
func latestMirroring(run layout.Run) (s direction, found bool) {
	l, latest := run.Ledger(), uint64(0)
	for _, topic := range l.Metadata.Topics {
		for n, desired := range topic.Desired {
			c := id.Cluster(n)
			source, exists := l.Metadata.Source(c, topic.Mirror[c])
			if desired == record.WantNone || !exists || topic.DesiredBy[c] < latest {
				continue
			}
			s, found, latest = direction{topic.ID, source, c}, true, topic.DesiredBy[c]
			if desired == record.WantStopped {
				s.production, s.standby = c, source
			}
		}
	}
	return s, found
}

// switchOverAndBack has one failover and one failback, in the order that the topic's state allows. It ends at the first step that does
// not finish, or if the topic is in a state in which an operator would not go on.
func (s switchover) switchOverAndBack() {
	for range 2 {
		if !s.write() {
			return
		}
		if s.follows(s.standby) {
			if !s.catchUp() || !s.failOver() {
				return
			}
			s.production, s.standby = s.standby, s.production
		} else if !s.failBack() {
			return
		}
	}
	if s.write() && s.follows(s.standby) {
		s.catchUp()
	}
}

func (s switchover) desired(c id.Cluster) record.Desired {
	return s.Ledger().Desired(c, id.Partition{Topic: s.topic})
}

// follows reports whether the topic is a read-only copy on cluster c.
func (s switchover) follows(c id.Cluster) bool {
	return s.desired(c) == record.WantMirroring || s.desired(c) == record.WantPaused
}

func (s switchover) partitions(c id.Cluster) []format.TP { return firstPartitions(s, s.topic, c) }

// firstPartitions returns the first partitions of a topic on cluster c, if its name there still stands for it.
func firstPartitions(run layout.Run, topic id.Topic, c id.Cluster) (list []format.TP) {
	for index := range mostPartitions {
		p := id.Partition{Topic: topic, Index: uint16(index)}
		if pt := run.Ledger().Seek(p); pt == nil || !pt.In[c].Registered {
			break
		}
		tp := run.Layout().NameOf(c, p)
		if _, named := run.Partition(tp); named == p {
			list = append(list, tp)
		}
	}
	return list
}

// write has production acknowledge a record in each partition, if it has a producer and is not a copy itself.
func (s switchover) write() (finished bool) {
	clients := s.Layout().Scenario.Clients
	i := slices.IndexFunc(clients, func(c format.Client) bool {
		return c.Kind == format.Producer && c.On == s.Layout().Names.Cluster(s.production)
	})
	if i < 0 || s.follows(s.production) {
		return true
	}
	for _, tp := range s.partitions(s.production) {
		code := wire.RequestTimedOut
		for attempt := 0; attempt < writeAttempts && code == wire.RequestTimedOut; attempt++ {
			write := &format.Produce{Client: clients[i].Name, To: tp, Count: 1, Acks: wire.AcksAll, PID: -1, Batch: 1}
			if code, finished = s.Perform(write); !finished {
				return false
			}
		}
		if code != wire.OK {
			return false
		}
	}
	return true
}

func (s switchover) await(condition format.Condition) (met bool) {
	_, met = s.Perform(&format.Until{Cond: condition, Within: patience, OrGoOn: true})
	return met
}

// catchUp waits until a running mirror has what production has committed. Its own lag would not show a deposed source.
func (s switchover) catchUp() (finished bool) {
	if s.desired(s.standby) != record.WantMirroring {
		return true
	}
	for _, tp := range s.partitions(s.standby) {
		_, p := s.Partition(tp)
		source := s.Ledger().Logs.OfLeader(s.Ledger().Seek(p), s.production)
		if source == nil {
			return false
		}
		copied := format.OffsetIs{Which: format.HighWatermark, TP: tp, N: source.HighWatermark, AtLeast: true}
		if !s.await(format.StateIs{TP: tp, State: record.Mirroring}) || !s.await(format.Becomes{Expectation: copied}) {
			return false
		}
	}
	return true
}

// request sends a request about the topic to a mirror of the standby, and reports whether it was accepted.
func (s switchover) request(request format.Request, mirror id.Mirror) (accepted bool) {
	names := s.Layout().Names
	ref := format.MirrorRef{Cluster: names.Cluster(s.standby), Name: names.Mirror(mirror)}
	code, finished := s.Perform(&format.Operate{Request: request, Topics: []string{s.Layout().TopicName(s.topic)}, Mirror: ref})
	return finished && code == wire.OK
}

func (s switchover) failOver() (finished bool) {
	if len(s.partitions(s.standby)) == 0 {
		return false
	}
	topic := s.Ledger().Metadata.Topics[s.Ledger().Seek(id.Partition{Topic: s.topic}).Topic]
	if !s.request(format.StopTopics, topic.Mirror[s.standby]) {
		return false
	}
	for _, tp := range s.partitions(s.standby) {
		if !s.await(format.StateIs{TP: tp, State: record.Stopped}) {
			return false
		}
	}
	s.Perform(&format.Wait{For: s.Layout().Settings.FetchTimeout}) // the leaders learn of STOPPED after it is committed
	return true
}

// failBack makes the standby mirror production, if it has a mirror for that.
func (s switchover) failBack() (finished bool) {
	layout := s.Layout()
	if len(s.partitions(s.production)) == 0 || s.follows(s.production) {
		return false
	}
	for _, declared := range layout.Scenario.Mirrors {
		mirror := layout.Mirror[declared.Name]
		source, exists := s.Ledger().Metadata.Source(s.standby, mirror)
		if layout.ClusterOf(declared.To) == s.standby && exists && source == s.production {
			return s.request(format.StartTopics, mirror) && s.catchUp()
		}
	}
	return false
}
