package timeline

import (
	"cmp"
	"slices"
	"strings"

	"mirrorsim/checkers/ledger"
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/point"
	"mirrorsim/scenarios/format"
)

// FaultSteps is the fault steps of a run as they concern one partition. It answers for any past moment, from the steps' own times, and is
// valid until the next event.
type FaultSteps struct {
	log       *Log
	steps     *TopicSteps
	lag       *Lag
	ledger    *ledger.Ledger
	scenario  *format.Scenario
	names     *id.Names
	partition id.Partition
	hasHalted bool                  // see Faults.hasHalted
	faultAt   map[outageQuery]*Step // the results of OutageAt, which every lost record asks for
}

// outageQuery has the arguments of OutageAt.
type outageQuery struct {
	at   Moment
	a, b id.Cluster
}

// LongestFetch is for how long a mirror may wait for a slow source before that counts as an outage: Kafka's request.timeout.ms.
const LongestFetch = 30 * id.Second

// OutageAt returns the step whose fault separates two clusters at m, or nil. It counts a fault of some brokers only if it takes them all
// down, or cuts a link to the other cluster. It does not count one through which the mirror on cluster b has gone on fetching.
func (fs *FaultSteps) OutageAt(m Moment, a, b id.Cluster) *Step {
	query := outageQuery{m, a, b}
	fault, known := fs.faultAt[query]
	if !known {
		fault = fs.findOutage(m, a, b)
		fs.faultAt[query] = fault
	}
	return fault
}

func (fs *FaultSteps) findOutage(m Moment, a, b id.Cluster) *Step {
	var down []string
	for i := range fs.log.Steps {
		s := &fs.log.Steps[i]
		f, ok := s.Do.(*format.Fault)
		if !ok || s.Order > m.Order || s.Time+f.In > m.Time || fs.Healed(s, f, m) {
			continue
		}
		target, k := f.Plan.Fault.Target, f.Plan.Fault.Kind
		ends := []string{fs.clusterOf(target.Node), fs.clusterOf(target.Peer)}
		cuts := k == faults.Cut || k == faults.Delay
		separates := cuts && a != b && slices.Contains(ends, fs.names.Cluster(a)) && slices.Contains(ends, fs.names.Cluster(b))
		silences := fs.Kills(k) || k == faults.Shutdown || k == faults.Pause || k == faults.Isolate && a != b
		if target.Peer == "" && (silences || cuts) {
			down = append(down, target.Node)
			separates = fs.allDown(a, down) || fs.allDown(b, down)
		}
		if separates && !fs.copiedThrough(s, f, a, b, m) {
			return s
		}
	}
	return nil
}

// OutageSince is like OutageAt, but goes back through overlapping faults, as far as the one that was in force at an earlier moment.
func (fs *FaultSteps) OutageSince(earlier, m Moment, a, b id.Cluster) *Step {
	fault := fs.OutageAt(m, a, b)
	if fault == nil || fault.Order < earlier.Order {
		return fault
	}
	return cmp.Or(fs.OutageSince(earlier, Moment{fault.Order - 1, fault.Time}, a, b), fault)
}

// copiedThrough reports whether cluster c was still copying from source at m, despite the fault f of step s. A fetch shows that only if
// the time at which the fault struck is known.
func (fs *FaultSteps) copiedThrough(s *Step, f *format.Fault, source, c id.Cluster, m Moment) bool {
	struck := s.Time + f.In
	if f.Plan.Fault.Kind == faults.Delay && m.Time-struck < LongestFetch {
		return true
	}
	return f.Plan.When.Point == point.None && fs.lag.copiedBetween(fs.partition, source, c, struck, m.Time)
}

func (fs *FaultSteps) allDown(c id.Cluster, down []string) bool {
	for n, replica := range fs.ledger.Seek(fs.partition).Replicas {
		if replica != nil && fs.ledger.Cluster(id.Node(n)) == c && !slices.Contains(down, fs.names.Node(id.Node(n))) {
			return slices.Contains(down, fs.names.Cluster(c))
		}
	}
	return slices.ContainsFunc(down, func(name string) bool { return fs.clusterOf(name) == fs.names.Cluster(c) })
}

// Healed reports whether the fault of step s has ended by m.
func (fs *FaultSteps) Healed(s *Step, fault *format.Fault, m Moment) bool {
	f := &fault.Plan.Fault
	heal := fs.steps.First(s.Moment, Is(func(a *format.Fault) bool {
		t := a.Plan.Fault.Target
		covers := func(name string) bool { return name != "" && (t.Node == name || t.Node == fs.clusterOf(name)) }
		return a.Plan.Fault.Kind == faults.Heal && (t == f.Target || t.Peer == "" && (covers(f.Target.Node) || covers(f.Target.Peer)))
	}))
	return heal != nil && heal.Order < m.Order || f.For > 0 && s.Time+fault.In+f.For < m.Time
}

// clusterOf returns the cluster of a broker or a controller. Any other name is returned as it is: a client is no part of a cluster.
func (fs *FaultSteps) clusterOf(name string) string {
	if n := slices.Index(fs.names.Nodes, name); n >= 0 && !fs.isClient(name) {
		return fs.names.Cluster(fs.ledger.Cluster(id.Node(n)))
	}
	return name
}

// isClient reports whether a name is that of a declared client, or of a cluster's admin client.
func (fs *FaultSteps) isClient(name string) bool {
	return slices.ContainsFunc(fs.scenario.Clients, func(c format.Client) bool { return c.Name == name }) ||
		slices.ContainsFunc(fs.scenario.Clusters, func(c format.Cluster) bool { return c.Admin() == name })
}

// isServerFault reports whether a step begins a fault that is not aimed at a client.
func (fs *FaultSteps) isServerFault(s *Step) bool {
	a, ok := s.Do.(*format.Fault)
	if !ok {
		return false
	}
	f := a.Plan.Fault
	return f.Kind != faults.Heal && !fs.isClient(f.Target.Node) && !fs.isClient(f.Target.Peer)
}

// Between returns the matching steps with such a fault that was in force at some time between two moments, in the order of the run.
func (fs *FaultSteps) Between(from, to Moment, match func(*Step) bool) (found []*Step) {
	for i := range fs.log.Steps {
		s := &fs.log.Steps[i]
		if !fs.isServerFault(s) || s.Order > to.Order {
			continue
		}
		if f := s.Do.(*format.Fault); s.Time+f.In <= to.Time && !fs.Healed(s, f, from) && match(s) {
			found = append(found, s)
		}
	}
	return found
}

// Touches reports whether the fault of step s, if it was due by m, is aimed at cluster c or at a link to it.
func (fs *FaultSteps) Touches(s *Step, c id.Cluster, m Moment) bool {
	return fs.FaultOn(s, c, m) != nil || fs.clusterOf(s.Do.(*format.Fault).Plan.Fault.Target.Peer) == fs.names.Cluster(c)
}

// TakesDown reports whether step s has a fault that was due by m, and that can put a node of cluster c out of service.
func (fs *FaultSteps) TakesDown(s *Step, c id.Cluster, m Moment) bool {
	f := fs.FaultOn(s, c, m)
	return f != nil && (fs.Kills(f.Kind) || slices.Contains([]faults.Kind{faults.Shutdown, faults.DiskError, faults.Pause, faults.Cut},
		f.Kind))
}

// Kills reports whether a fault of kind k ends its target's process in this run without a controlled shutdown.
func (fs *FaultSteps) Kills(k faults.Kind) bool {
	return k.Downs() || k == faults.DiskFull && fs.hasHalted
}

// FaultOn returns the fault of step s, if it was due by m and its target can be on cluster c. Otherwise it returns nil.
func (fs *FaultSteps) FaultOn(s *Step, c id.Cluster, m Moment) *faults.Fault {
	a, ok := s.Do.(*format.Fault)
	if !ok || s.Time+a.In > m.Time {
		return nil
	}
	f := &a.Plan.Fault
	isThere := f.Target.Role != "" || fs.clusterOf(f.Target.Node) == fs.names.Cluster(c)
	if partition, ok := f.Target.Leader(); ok {
		isThere = strings.HasPrefix(partition, fs.names.Cluster(c)+"/")
	}
	if !isThere {
		return nil
	}
	return f
}

// Onset returns the moment at which the fault of a step was due. With `in`, that is later than the step.
func (fs *FaultSteps) Onset(fault *Step) Moment {
	m := Moment{fault.Order, fault.Time + fault.Do.(*format.Fault).In}
	if earlier := fs.log.Steps.Last(fs.log.End(), func(s *Step) bool { return s.Time < m.Time }); earlier != nil {
		m.Order = max(m.Order, earlier.Order)
	}
	for _, entries := range []List[Entry]{fs.log.Topics[fs.partition.Topic], fs.log.Parts[fs.partition], fs.log.Groups} {
		if earlier := entries.Last(fs.log.End(), func(e *Entry) bool { return e.Time < m.Time }); earlier != nil {
			m.Order = max(m.Order, earlier.Order)
		}
	}
	return m
}
