package outcome

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// Trace has the facts after each step of a script.
type Trace []Facts

// Prediction is a simulated run of a script.
type Prediction struct {
	Initial  Facts // before the first step
	Trace    Trace
	Violated []string // properties
	Worst    string   // the most harmful violation, in words
	Symptom  string   // the violation of the scenario's first wrong line for Revision that the run shows, or else the most harmful
	Warnings []string // such as a request that was refused
	Topology ledger.Topology
	Declared []event.Event // the topics and mirrors that the run starts with, for the outside view

	Assigned map[*format.Consume][]format.TP // the partitions that each consume step of the script reads
}

// probe is a condition that looks at the run and is met at once.
type probe func(format.View)

// AppendText implements format.Condition.
func (probe) AppendText(dst []byte) []byte { return append(dst, "quiet"...) }

// Met implements format.Condition.
func (p probe) Met(v format.View) (string, bool) {
	p(v)
	return "", true
}

// quietAfter returns how long the model runs after an action: longer than the back-off in FAILED, and after a fault longer than
// replica.lag.time.max.ms. It is a whole number of sync intervals.
func quietAfter(a format.Act) id.Duration {
	if _, fault := a.(*format.Fault); fault {
		return 50 * id.Second
	}
	return 22 * id.Second
}

// declarations are the events that tell the outside view what a run starts with.
var declarations = []event.Kind{event.RecordingStarted, event.TopicValue, event.ConfigValue, event.MirrorValue, event.MirrorIncludes}

// Predict runs the script on the model. It returns context.Canceled if options.Stop ends the run.
func (x *Script) Predict(options runner.Options) (*Prediction, error) {
	p, paced := &Prediction{Trace: make(Trace, len(x.Steps)), Assigned: map[*format.Consume][]format.TP{}}, *x.Scenario
	paced.Steps, paced.Expect, paced.Settings = nil, nil, x.settings
	paced.Clusters = slices.Clone(paced.Clusters)
	for i := range paced.Clusters {
		paced.Clusters[i].NoAutoCreate = true // as on the brokers that it is compared with
	}
	add := func(a format.Act) { paced.Steps = append(paced.Steps, format.Step{Do: a}) }
	var ledger *checkers.Ledger
	add(&format.Wait{For: 10300 * id.Millisecond}) // between two syncs
	add(&format.Until{Cond: probe(func(v format.View) { p.Initial = x.observe(v, ledger) })})
	for i, step := range x.Steps {
		if a, ok := step.Do.(*format.Consume); ok {
			add(&format.Until{Cond: probe(func(v format.View) { p.Assigned[a] = a.Partitions(v) })})
		}
		paced.Steps = append(paced.Steps, step)
		number := len(paced.Steps)
		add(&format.Wait{For: quietAfter(step.Do)})
		// A partition that keeps failing passes through other states on each retry. Its quiet point is FAILED.
		for _, tp := range x.Partitions {
			add(&format.Until{Cond: notRetrying{tp}, Within: quietAfter(step.Do), OrGoOn: true})
		}
		add(&format.Until{Cond: probe(func(v format.View) {
			p.Trace[i] = x.observe(v, ledger)
			if code, ok := v.Code(number); ok && code != wire.OK {
				p.Trace[i].SetResult(step.Do, code.String())
			}
		})})
	}
	if last := x.Scenario.Steps[len(x.Scenario.Steps)-1].Do; last.Keyword() == "live" {
		add(last)
	}
	onStep := func(v runner.View, note runner.Note) {
		if _, begins := note.(runner.StepBegun); begins {
			ledger = v.Ledger()
		}
	}
	onEvent := func(_ runner.View, e *event.Event) {
		if ledger == nil && slices.Contains(declarations, e.Kind) {
			p.Declared = append(p.Declared, *e)
		}
	}
	options.CrossCheck = true
	result, err := diagnose.Run(&paced, options.With(runner.Hooks{OnEvent: onEvent, OnStep: onStep}))
	if err != nil {
		return nil, err
	}
	if result.Stopped {
		return nil, context.Canceled
	}
	if len(result.Failures) > 0 {
		return nil, fmt.Errorf("scenario %s: the model does not complete %q: %s", paced.Name, result.Failures[0].Text, result.Failures[0].Got)
	}
	p.Violated, p.Topology = result.ViolatedProperties(), result.Ledger.Topology
	var worst property.Violation
	for _, v := range result.Verdicts {
		if v.Status == property.Violated && (p.Worst == "" || v.Violations[0].Harm > worst.Harm) {
			worst = v.Violations[0]
			p.Worst = fmt.Sprintf("%s (%v): %s", v.Property, worst.Harm, worst.Sentence)
		}
	}
	p.Symptom = cmp.Or(x.ownViolation(result.Result), worst.Sentence)
	p.Warnings = x.unexpected(result)
	return p, nil
}

// unexpected returns the warnings about the scenario's lines, except for a request that is expected to fail.
func (x *Script) unexpected(result *diagnose.Diagnosis) (warnings []string) {
	for _, w := range result.Warnings {
		if w.Line > 0 && !slices.ContainsFunc(x.Scenario.Expect, func(e format.Expect) bool {
			want, ok := e.Do.(format.ErrorIs)
			return ok && want.Code != wire.OK && x.Scenario.Steps[want.Step-1].Line == w.Line
		}) {
			warnings = append(warnings, fmt.Sprintf("line %d: %s: %s", w.Line, w.Text, w.Problem))
		}
	}
	return warnings
}

// ownViolation describes the first violation in result that the scenario was written to show, or returns "".
func (x *Script) ownViolation(result *runner.Result) string {
	for _, w := range x.Scenario.Wrong {
		for _, v := range result.Verdicts {
			if w.Revision == Revision && w.Property == v.Property && v.Status == property.Violated {
				return v.Violations[0].Sentence
			}
		}
	}
	return ""
}

// notRetrying is the condition that a partition is not in the middle of a retry from FAILED.
type notRetrying struct{ format.TP }

// Met implements format.Condition.
func (c notRetrying) Met(v format.View) (string, bool) {
	_, attempts := v.Failure(c.TP)
	return "", attempts <= 0 || v.State(c.TP) == record.Failed
}

func (x *Script) observe(v format.View, l *checkers.Ledger) Facts {
	f := Facts{}
	for _, c := range x.Scenario.Clients {
		f.AddReads(c.Name, v.Read(c.Name))
	}
	for _, tp := range x.Partitions {
		log, ok := v.Log(tp)
		if !ok {
			continue
		}
		p := &Partition{Log: log, State: v.State(tp), LME: -1, Groups: map[string]int64{}, Configs: map[record.ConfigKey]string{}}
		if epoch, _, ok := v.Position(tp); ok {
			p.LME = epoch
		}
		cluster, partition := Locate(l.Topology.Names, tp)
		isr := l.ISR(cluster, partition)
		p.ISR = isr.Len()
		for i := range x.Cluster(tp.Cluster).Brokers {
			n := id.Node(slices.Index(l.Topology.Names.Nodes, x.Cluster(tp.Cluster).Node(i)))
			if replica := l.Log(n, partition); isr.Has(n) && replica != nil {
				p.Replicas = append(p.Replicas, replica.Batches())
			}
		}
		for _, c := range x.Scenario.Clients {
			if offset, _, ok := v.Committed(c.Name, tp); ok {
				p.Groups[c.Name] = offset
			}
		}
		for _, key := range x.ConfigKeys() {
			p.Configs[key], _ = v.Config(tp.Cluster, tp.Topic, key)
		}
		f.AddPartition(tp, p)
	}
	return f
}

// ConfigKeys returns the topic configs that the script declares or changes.
func (x *Script) ConfigKeys() (keys []record.ConfigKey) {
	for key := range record.ConfigKey(record.ConfigKeys) {
		declared := slices.ContainsFunc(x.Scenario.Topics, func(t format.Topic) bool { return t.Configs[key.String()] != "" })
		if declared || Has(x.Steps, func(a *format.Config) bool { return a.Changes(key) }) {
			keys = append(keys, key)
		}
	}
	return keys
}

// Locate returns the model's ids of tp. In a script, only internal topics share a name.
func Locate(names *id.Names, tp format.TP) (id.Cluster, id.Partition) {
	p := id.Partition{Index: uint16(tp.Partition)}
	for topic, name := range names.Topics {
		if name == tp.Topic {
			p.Topic = max(p.Topic, topic)
		}
	}
	return id.Cluster(slices.Index(names.Clusters, tp.Cluster)), p
}
