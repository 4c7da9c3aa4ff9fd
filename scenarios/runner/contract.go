package runner

import (
	"slices"
	"strings"

	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/assert"
	"mirrorsim/model/id"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
)

// breach is how a leader under test has ended a run. It is immutable.
type breach struct {
	assert.Breach
	node     id.Node
	verdicts []property.Verdict // at that moment
}

// Breached keeps the verdicts so far. Whatever the checkers miss later is missing only because the run was cut short.
func (w *watch) Breached(n id.Node, b assert.Breach) {
	if w.breach == nil {
		w.breach = &breach{b, n, w.suite.Verdicts()}
	}
}

// Hung reports whether a leader under test gave no answer in time. Such a run is inconclusive.
func (r *Result) Hung() bool { return r.Breach != nil && r.Breach.Hang }

// judgeContract adds the verdict on LeaderContract, if the run has a leader under test. After a breach only the earlier violations
// stand, and every other property is undecided. After a hang all are.
func (s *runState) judgeContract(res *Result) {
	if s.config.Leader == nil {
		return
	}
	v := property.Verdict{Property: LeaderContract, Occasions: 1}
	b := s.watch().breach
	if b == nil {
		if !s.watch().led {
			v.Status, v.Occasions = property.NotExercised, 0
		}
		res.Verdicts = append(res.Verdicts, v)
		return
	}
	for i, x := range res.Verdicts {
		res.Verdicts[i] = property.Verdict{Property: x.Property, Status: property.Unknown, Occasions: x.Occasions}
		earlier := func(e property.Verdict) bool { return e.Property == x.Property && e.Status == property.Violated }
		if k := slices.IndexFunc(b.verdicts, earlier); k >= 0 && !b.Hang {
			res.Verdicts[i] = b.verdicts[k]
		}
	}
	message := strings.TrimSpace("on " + s.Names.Node(b.node) + ", " + b.Error())
	if b.Hang {
		v.Status, v.Why, res.Failures = property.Unknown, message, nil
	} else {
		v.Status, v.Count = property.Violated, 1
		c := s.Cluster[b.node]
		detail := symptom.Detail{Symptom: symptom.FailedAssertion, Cluster: c, Peer: c, Brokers: id.SetOf(b.node), Client: id.None,
			Offset: -1, Epoch: -1, Key: -1, Transaction: -1}
		v.Violations = []property.Violation{
			{Sentence: message, Site: property.Site{Check: b.Text}, Harm: property.Assertion.Harm(), Detail: detail},
		}
	}
	res.Verdicts, res.Breach = append(res.Verdicts, v), &b.Breach
}

// leaseLeader puts the machines of the run and its forks under one lease, and under the monitor of the KIP's text. It must precede Boot.
func (s *runState) leaseLeader() *protocol.Lease {
	lease := &protocol.Lease{}
	if original := s.config.Leader; original != nil {
		leased := *original
		leased.New = func(rules kip1279.Revision) leader.Machine {
			m := original.New(rules)
			if tenant, ok := m.(protocol.Tenant); ok {
				tenant.Join(lease)
			}
			return s.monitored(m, original.Revision)
		}
		s.config.Leader = &leased
	}
	return lease
}
