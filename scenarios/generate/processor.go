package generate

import (
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// This file adds an exactly-once application to a generated scenario.
//
// The application gets output topics that are declared like its input topic, and that the operator's requests usually name with it. It is
// started again and again on the cluster that was promoted last, so it meets failovers at any stage, often with an old instance still
// running. It also leaves, crashes and is fenced, its transactional requests are lost, late or repeated, and its coordinators move.

// applicationDraw returns one of n equally likely numbers, from 0 to n-1.
type applicationDraw func(n int) int

// applicationPass adds one processor to a scenario.
type applicationPass struct {
	s       *format.Scenario
	client  string
	input   string
	outputs []string
	draw    applicationDraw
	active  string // the cluster that the steps so far have promoted last
	left    string // the cluster that it was asked to leave before the previous timed step, or ""
}

// addApplication adds a processor of the input topic of s. One time in four it adds a second one, of that topic or of the first one's
// results.
func addApplication(s *format.Scenario, input string, draw applicationDraw) {
	first := &applicationPass{s: s, client: "app", input: input, draw: draw}
	first.outputs = applicationChoice(first, []string{"out"}, []string{"out"}, []string{"out", "sum"})
	first.add()
	if first.oneIn(4) {
		second := &applicationPass{s: s, client: "app2", input: applicationChoice(first, input, "out"), outputs: []string{"report"}, draw: draw}
		second.add()
	}
}

// add declares the processor and inserts its steps. It starts on the cluster where its input is declared first.
func (p *applicationPass) add() {
	s := p.s
	home := s.Topics[slices.IndexFunc(s.Topics, func(t format.Topic) bool { return t.Name == p.input })].On
	p.active = home
	s.Clients = append(s.Clients, format.Client{Name: p.client, Kind: format.Processor, On: home})
	p.declareOutputs()
	var steps []format.Step
	started := false
	for _, step := range s.Steps {
		if step.When.Kind == format.At { // no step waits for the one before it, so an insertion delays nothing
			for _, act := range p.draft(!started) {
				steps = append(steps, format.Step{When: step.When, Do: act})
			}
			started = true
		}
		p.follow(&step)
		steps = append(steps, step)
	}
	s.Steps = steps
}

func (p *applicationPass) oneIn(n int) bool { return p.draw(n) == n-1 }

func applicationChoice[T any](p *applicationPass, values ...T) T { return values[p.draw(len(values))] }

// declareOutputs declares each output wherever the input is declared, with its size and placement but default configs.
func (p *applicationPass) declareOutputs() {
	for _, t := range p.s.Topics {
		if t.Name != p.input {
			continue
		}
		for _, t.Name = range p.outputs {
			t.Configs = nil
			p.s.Topics = append(p.s.Topics, t)
		}
	}
}

// follow notes a promotion of the input, and usually extends a request about the input to the outputs.
func (p *applicationPass) follow(step *format.Step) {
	a, ok := step.Do.(*format.Operate)
	if !ok || !slices.Contains(a.Topics, p.input) {
		return
	}
	if a.Request == format.StopTopics {
		p.active = p.s.FindMirror(a.Mirror).To
	}
	if !p.oneIn(20) {
		extended := *a
		extended.Topics = slices.Concat(a.Topics, p.outputs)
		step.Do = &extended
	}
}

// draft returns the actions, often none, that go before one timed step.
func (p *applicationPass) draft(first bool) (acts []format.Act) {
	if p.left != "" && p.oneIn(2) {
		acts = p.resetOffset(p.left)
	}
	p.left = ""
	if first || len(acts) > 0 || p.oneIn(5) {
		acts = append(acts, p.start()...)
	}
	if p.oneIn(6) {
		acts = append(acts, p.disturbance())
	}
	return acts
}

// resetOffset moves the processor's committed offset of one partition, back or forward. That is refused if it is still in its group.
func (p *applicationPass) resetOffset(cluster string) []format.Act {
	input := p.inputOn(cluster)
	if input == nil {
		return nil
	}
	partition := format.TP{Cluster: cluster, Topic: p.input, Partition: p.draw(input.Partitions)}
	return []format.Act{&format.ResetOffset{Client: p.client, Partition: partition, To: int64(applicationChoice(p, 0, p.draw(8), p.draw(40)))}}
}

// inputOn returns the declaration of the input on a cluster that has it from the beginning, or nil.
func (p *applicationPass) inputOn(cluster string) *format.Topic {
	if i := slices.IndexFunc(p.s.Topics, func(t format.Topic) bool { return t.Name == p.input && t.On == cluster && !t.Absent }); i >= 0 {
		return &p.s.Topics[i]
	}
	return nil
}

// start has the application process the input on the active cluster, if that has the topic from the beginning. That changes nothing
// where it is running.
func (p *applicationPass) start() (acts []format.Act) {
	input := p.inputOn(p.active)
	if input == nil {
		return nil
	}
	from := format.TP{Cluster: p.active, Topic: p.input, Partition: format.AllPartitions}
	if !p.oneIn(4) {
		return []format.Act{&format.Process{Client: p.client, From: from, To: p.outputs}}
	}
	for from.Partition = range input.Partitions {
		acts = append(acts, &format.Process{Client: p.client, From: from, To: p.outputs})
	}
	return acts
}

// disturbance returns an action that interrupts the application or its transactions.
func (p *applicationPass) disturbance() format.Act {
	on := applicationChoice(p, p.active, p.active, "A", "B")
	elsewhere := on
	if on == p.s.Clients[len(p.s.Clients)-1].On {
		elsewhere = ""
	}
	coordinator := format.TP{Cluster: on, Topic: applicationChoice(p, format.GroupTopic, format.TransactionTopic)}
	f := faults.Fault{Target: faults.Target{Node: p.client}}
	switch p.draw(7) {
	case 0:
		p.left = on
		return &format.Leave{Client: p.client, On: elsewhere}
	case 1:
		return &format.Elect{Partition: coordinator}
	case 2:
		return &format.Compact{Partition: coordinator}
	case 3:
		f.Kind, f.Target.Peer = faults.FenceProducer, elsewhere
	case 4:
		f.Kind, f.For = faults.Crash, 100*id.Millisecond
	default:
		f.Kind, f.Nth = applicationChoice(p, faults.Drop, faults.Late, faults.Twice), uint32(1+p.draw(3))
		f.API = applicationChoice(p, wire.TxnOffsetCommit, wire.AddOffsetsToTxn, wire.EndTxn, wire.Produce) + wire.API(p.draw(2))
		if f.Kind != faults.Drop {
			f.Amount = int64(applicationChoice(p, 20*id.Millisecond, id.Second, 20*id.Second))
		}
	}
	return &format.Fault{Plan: faults.Planned{Fault: f}}
}
