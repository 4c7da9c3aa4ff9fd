package application

import (
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// client is the application's name.
const client = "app"

// Draw returns one of n equally likely numbers, from 0 to n-1.
type Draw func(n int) int

// pass adds the application to one scenario.
type pass struct {
	s       *format.Scenario
	input   string
	outputs []string
	draw    Draw
	active  string // the cluster that the steps so far have promoted last
}

// Add adds an application that processes the input topic of s. The topic's first declaration is on the cluster where it starts.
func Add(s *format.Scenario, input string, draw Draw) {
	home := s.Topics[slices.IndexFunc(s.Topics, func(t format.Topic) bool { return t.Name == input })].On
	p := &pass{s: s, input: input, draw: draw, active: home}
	p.outputs = oneOf(p, []string{"out"}, []string{"out"}, []string{"out", "sum"})
	s.Clients = append(s.Clients, format.Client{Name: client, Kind: format.Processor, On: home})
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

func (p *pass) oneIn(n int) bool { return p.draw(n) == n-1 }

func oneOf[T any](p *pass, values ...T) T { return values[p.draw(len(values))] }

// declareOutputs declares each output wherever the input is declared, with its size and placement but default configs.
func (p *pass) declareOutputs() {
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
func (p *pass) follow(step *format.Step) {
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
func (p *pass) draft(first bool) (acts []format.Act) {
	if first || p.oneIn(5) {
		acts = p.start()
	}
	if p.oneIn(6) {
		acts = append(acts, p.disturbance())
	}
	return acts
}

// start has the application process the input on the active cluster, if that has the topic from the beginning. That changes nothing
// where it is running.
func (p *pass) start() (acts []format.Act) {
	i := slices.IndexFunc(p.s.Topics, func(t format.Topic) bool { return t.Name == p.input && t.On == p.active && !t.Absent })
	if i < 0 {
		return nil
	}
	from := format.TP{Cluster: p.active, Topic: p.input, Partition: format.AllPartitions}
	if !p.oneIn(4) {
		return []format.Act{&format.Process{Client: client, From: from, To: p.outputs}}
	}
	for from.Partition = range p.s.Topics[i].Partitions {
		acts = append(acts, &format.Process{Client: client, From: from, To: p.outputs})
	}
	return acts
}

// disturbance returns an action that interrupts the application or its transactions.
func (p *pass) disturbance() format.Act {
	on := oneOf(p, p.active, p.active, "A", "B")
	elsewhere := on
	if on == p.s.Clients[len(p.s.Clients)-1].On {
		elsewhere = ""
	}
	coordinator := format.TP{Cluster: on, Topic: oneOf(p, format.GroupTopic, format.TransactionTopic)}
	f := faults.Fault{Target: faults.Target{Node: client}}
	switch p.draw(7) {
	case 0:
		return &format.Leave{Client: client, On: elsewhere}
	case 1:
		return &format.Elect{Partition: coordinator}
	case 2:
		return &format.Compact{Partition: coordinator}
	case 3:
		f.Kind, f.Target.Peer = faults.FenceProducer, elsewhere
	case 4:
		f.Kind, f.For = faults.Crash, 100*id.Millisecond
	default:
		f.Kind, f.Nth = oneOf(p, faults.Drop, faults.Late, faults.Twice), uint32(1+p.draw(3))
		f.API = oneOf(p, wire.TxnOffsetCommit, wire.AddOffsetsToTxn, wire.EndTxn, wire.Produce) + wire.API(p.draw(2))
		if f.Kind != faults.Drop {
			f.Amount = int64(oneOf(p, 20*id.Millisecond, id.Second, 20*id.Second))
		}
	}
	return &format.Fault{Plan: faults.Planned{Fault: f}}
}
