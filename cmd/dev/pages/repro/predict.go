package repro

import (
	"fmt"
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// snapshot is what the tools can see once the model has settled after a step.
type snapshot struct {
	result     wire.Code
	read       []string // the values that a consume step printed, if it read one partition
	partitions map[format.TP]partition
}

// partition is the zero value if the partition does not exist.
type partition struct {
	exists    bool
	leader    string // "" if there is none
	isr       int
	state     record.State
	end       int64            // the high watermark
	visible   []string         // the values that a read_committed consumer gets
	replicas  [][]string       // the values in each broker's log
	committed map[string]int64 // by group
}

// pacing matches the preamble's broker configs. Commands are slow, so nothing may expire between them.
var pacing = []format.Set{{Key: "transaction-timeout", Token: "2h"}, {Key: "failure-attempts", Token: "1000"},
	{Key: "failure-retry-max", Token: "16s"}, {Key: "metadata-refresh", Token: "2s"}}

// settleTime is longer than a broker's session, replica.lag.time.max.ms and the back-off in FAILED.
const settleTime = 50 * id.Second

// look is a condition that inspects the run and is met at once.
type look func(format.View)

// AppendText implements format.Condition.
func (look) AppendText(dst []byte) []byte { return append(dst, "quiet"...) }

// Met implements format.Condition.
func (f look) Met(v format.View) (string, bool) {
	f(v)
	return "", true
}

// prediction has a snapshot before the first step, and one after each step.
type prediction struct {
	*script
	snapshots []snapshot
	values    map[record.Record]string // of the acknowledged records, except those of kafka-producer-perf-test.sh
	polled    []record.Record          // by any consumer, since the last snapshot
}

func (p *prediction) last() snapshot { return p.snapshots[len(p.snapshots)-1] }

// predict runs the script on the model.
func (x *script) predict(revision string, options []format.Set) (*prediction, error) {
	p := &prediction{script: x, values: map[record.Record]string{}}
	paced := *x.Scenario
	paced.Revision, paced.Sets, paced.Settings = revision, options, slices.Concat(x.Settings, pacing)
	paced.Steps, paced.Expect, paced.Wrong = nil, nil, nil
	add := func(a format.Act) { paced.Steps = append(paced.Steps, format.Step{Do: a}) }
	add(&format.Wait{For: settleTime})
	add(&format.Until{Cond: look(func(v format.View) { p.snapshots = append(p.snapshots, snapshot{partitions: p.partitionsIn(v)}) })})
	for i, step := range x.steps {
		add(withDuration(step.Do))
		number := len(paced.Steps)
		add(&format.Wait{For: settleTime})
		add(&format.Until{Cond: look(func(v format.View) { p.observe(v, i, number) })})
		if a, ok := step.Do.(*format.Consume); ok && x.IsGroup(a.Client) {
			add(&format.Leave{Client: a.Client, On: a.From.Cluster})
		}
	}
	result, err := runner.Run(&paced, runner.Options{Invariants: []runner.Invariant{{Name: "polls", Check: p.notePoll}}})
	if err != nil {
		return nil, err
	}
	if len(result.Failures) > 0 {
		return nil, fmt.Errorf("the model does not complete %q: %s", result.Failures[0].Text, result.Failures[0].Got)
	}
	return p, nil
}

func (p *prediction) notePoll(_ *checkers.Ledger, e *event.Event) error {
	if e.Kind != event.BatchPolled {
		return nil
	}
	if b := typed.AsBatchPolled(e).Batch; b.IsData() {
		p.polled = append(p.polled, b.Records...)
	}
	return nil
}

// withDuration gives a shutdown the duration that the model requires. A heal ends it sooner.
func withDuration(a format.Act) format.Act {
	if f, ok := a.(*format.Fault); ok && f.Plan.Fault.Kind == faults.Shutdown {
		timed := *f
		timed.Plan.Fault.For = 100 * settleTime
		return &timed
	}
	return a
}

// observe takes the snapshot after step i, which has the given number in the paced scenario.
func (p *prediction) observe(v format.View, i, number int) {
	var now snapshot
	now.result, _ = v.Code(number)
	a, writes := p.steps[i].Do.(*format.Produce)
	if writes && now.result == wire.OK && (p.client(a.Client).Kind == format.Producer || p.usesProgram()) {
		log, _ := v.Log(a.To)
		written := records(log, log.End)
		for n, value := range p.script.values(i) {
			p.values[written[len(written)-a.Count+n]] = value
		}
	}
	now.partitions = p.partitionsIn(v)
	now.read, p.polled = p.named(p.polled), nil
	p.snapshots = append(p.snapshots, now)
}

func (p *prediction) partitionsIn(v format.View) map[format.TP]partition {
	all := map[format.TP]partition{}
	for _, tp := range p.partitions {
		now := partition{state: v.State(tp), committed: map[string]int64{}}
		if _, now.exists = v.LeaderEpoch(tp); !now.exists {
			continue
		}
		now.isr, _ = v.ISR(tp)
		if log, ok := v.Log(tp); ok {
			now.leader, now.end, now.visible = log.Node, log.HighWatermark, p.named(records(withoutAborted(log), log.LastStable))
		}
		for i, c := 0, p.cluster(tp.Cluster); i < c.Brokers; i++ {
			log, _ := v.Log(format.TP{Cluster: tp.Cluster, Topic: tp.Topic, Partition: tp.Partition, Node: c.Node(i)})
			now.replicas = append(now.replicas, p.named(records(log, log.End)))
		}
		for _, c := range p.Clients {
			if offset, _, ok := v.Committed(c.Name, tp); ok {
				now.committed[c.Name] = offset
			}
		}
		all[tp] = now
	}
	return all
}

// records returns the data records from the log start offset up to end.
func records(log format.Log, end int64) (list []record.Record) {
	for _, b := range log.Batches {
		for i, r := range b.Records {
			if b.IsData() && log.Start <= b.OffsetOf(i) && b.OffsetOf(i) < end {
				list = append(list, r)
			}
		}
	}
	return list
}

func withoutAborted(log format.Log) format.Log {
	var kept []*record.Batch
	aborted := map[int64]bool{} // by producer, according to its next marker
	for _, b := range slices.Backward(log.Batches) {
		if !b.IsData() {
			aborted[b.ProducerID] = b.Control == record.Abort
		}
		if !b.Transactional || !aborted[b.ProducerID] {
			kept = append(kept, b)
		}
	}
	slices.Reverse(kept)
	log.Batches = kept
	return log
}

// named leaves out the records that have no value.
func (p *prediction) named(list []record.Record) (values []string) {
	for _, r := range list {
		if value, ok := p.values[r]; ok {
			values = append(values, value)
		}
	}
	return values
}
