package mechanism

import (
	"slices"

	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
	"mirrorsim/sim"
)

// Occurred repeats a run that has failure p, and returns the sorted names of the findings whose evidence precedes p.
// An unmet expectation has no evidence.
func Occurred(s *format.Scenario, o runner.Options, p runner.Problem) ([]string, error) {
	scene, err := sceneOf(s, o, p)
	if scene == nil {
		return nil, err
	}
	return scene.findings(), nil
}

func (s *scene) findings() (names []string) {
	sites := s.sites()
	for name, facts := range evidence {
		if slices.ContainsFunc(sites, all(facts...)) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// sceneOf repeats a run and returns the scene of its violation p. It returns nil if p is no violation of that run.
func sceneOf(s *format.Scenario, o runner.Options, p runner.Problem) (*scene, error) {
	if p.Property == runner.Expectation {
		return nil, nil
	}
	rec := &recorder{problem: p}
	rec.property = slices.IndexFunc(property.Properties(), func(x property.Property) bool { return x.ID == p.Property })
	o.Tap = rec
	r, err := runner.Run(s, o.With(runner.Hooks{OnEvent: rec.observe}))
	if err != nil {
		return nil, err
	}
	v, found := p.Identity.In(r.Verdicts, p.Property)
	if !found {
		return nil, nil
	}
	scene := newScene(rec.history, r.Ledger, p.Property, v, rec.complete)
	scene.clusters, scene.deliveries = s.Clusters, rec.deliveries
	return scene, nil
}

// recorder keeps the events of a run up to the one that reveals a problem. If only the end of the run reveals it, it keeps all.
type recorder struct {
	problem    runner.Problem
	property   int    // the number of its property; -1 for a custom invariant
	violations uint64 // of that property so far
	history    events
	complete   bool

	deliveries []delivery
}

// Before implements [sim.Tap].
func (*recorder) Before(id.Duration) {}

// Ended implements [sim.Tap].
func (rec *recorder) Ended(m sim.Message) {
	switch m.Body.(type) {
	case *wire.DescribeConfigsResponse, *wire.DescribeAclsResponse, *wire.IncrementalAlterConfigsRequest,
		*wire.OffsetFetchResponse, *wire.OffsetCommitRequest, *wire.AlterPartitionRequest, *wire.AlterPartitionResponse:
		if !rec.complete && m.Lost == "" {
			rec.deliveries = append(rec.deliveries, delivery{sent: m.Sent, at: m.At, from: m.From, to: m.To, body: m.Body})
		}
	}
}

func (rec *recorder) observe(v runner.View, e *event.Event) {
	if rec.complete {
		return
	}
	rec.history = append(rec.history, *e)
	if !v.Booted() || rec.property < 0 {
		return
	}
	if n := v.Suite().Count(property.ID(rec.property)); n != rec.violations {
		rec.violations = n
		_, rec.complete = rec.problem.Identity.In(v.Suite().Verdicts(), rec.problem.Property)
	}
}
