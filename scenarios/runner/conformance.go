package runner

import (
	"fmt"

	"mirrorsim/model/assert"
	"mirrorsim/model/id"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/runner/internal/kiptext"
)

// monitoredMachine compares a leader under test with the KIP's text and the options that it has declared. It changes no input or output.
type monitoredMachine struct {
	inner   leader.Machine
	monitor kiptext.Monitor
	config  *leader.Config
	run     *runState
}

func (m *monitoredMachine) Step(in leader.Input) leader.Output {
	out := m.inner.Step(in)
	r := m.run
	inFork := r.World != nil && !r.World.Busy() // a fork is discarded, or else the run repeats its steps
	if inFork || r.Result.Nonconformance != "" {
		return out
	}
	if in.Kind == leader.Elected {
		m.config = in.Config
	}
	err := m.monitor.Observe(in, out)
	r.Result.UsedFreedom = r.Result.UsedFreedom || m.monitor.UsedFreedom()
	if err != nil {
		var now id.Duration
		if r.World != nil { // which it is not while the nodes boot
			now = r.World.Now()
		}
		node := id.Node(m.config.Node)
		r.Result.Nonconformance = fmt.Sprintf("at %s, the leader of %s/%s-%d on %s %v",
			narrate.Timestamp(now), r.Names.Cluster(r.Cluster[node]), m.config.Topic, m.config.Partition, r.Names.Node(node), err)
	}
	return out
}

func (m *monitoredMachine) Clone() leader.Machine {
	clone := *m
	clone.inner = m.inner.Clone()
	return &clone
}

// LastExchange implements assert.Witness.
func (m *monitoredMachine) LastExchange() string {
	if witness, ok := m.inner.(assert.Witness); ok {
		return witness.LastExchange()
	}
	return ""
}

// monitored returns m under a monitor if the revision is one of the KIP's texts. A nil machine stays nil, for the host to report.
func (s *runState) monitored(m leader.Machine, revision string) leader.Machine {
	if m == nil || !protocol.KIPLeader().Implements(revision) {
		return m
	}
	return &monitoredMachine{inner: m, monitor: kiptext.NewMonitor(revision, &s.config), run: s}
}
