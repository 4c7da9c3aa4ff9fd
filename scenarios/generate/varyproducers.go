package generate

import (
	"slices"

	"mirrorsim/scenarios/format"
)

// longestTraffic is the most steps for which a generated producer keeps running. Each of them adds a batch to each of its partitions.
const longestTraffic = 8

// varyProducers spreads some writes over their topic, and in one run of four has a producer keep running for a few steps.
func (p *varyPass) varyProducers() {
	var writes []int
	for i, step := range p.s.Steps {
		if a, ok := step.Do.(*format.Produce); ok && a.PID < 0 && p.alwaysExists(a.To) {
			writes = append(writes, i)
		}
	}
	if len(writes) == 0 {
		return
	}
	if p.oneIn(2) {
		p.s.Steps[oneOf(p, writes...)].Do.(*format.Produce).To.Partition = format.AllPartitions
	}
	if p.oneIn(4) {
		p.keepRunning(oneOf(p, writes...))
	}
}

// keepRunning turns the write of one step into a running producer, and closes that before a later step that has a time.
func (p *varyPass) keepRunning(at int) {
	write := p.s.Steps[at].Do.(*format.Produce)
	running := &format.Produce{Client: write.Client, To: write.To, Acks: write.Acks, PID: -1, Batch: 1}
	if p.oneIn(4) {
		running.To.Topic, running.To.Partition = format.AllTopics, format.AllPartitions
	}
	p.s.Steps[at].Do = running
	end := min(at+1+p.draw(longestTraffic), len(p.s.Steps)-1)
	// There is such a step, because the liveness phase has a time.
	end += slices.IndexFunc(p.s.Steps[end:], func(step format.Step) bool { return step.When.Kind == format.At })
	leave := &format.Leave{Client: write.Client, On: write.To.Cluster}
	if home := slices.IndexFunc(p.s.Clients, func(c format.Client) bool { return c.Name == write.Client }); p.s.Clients[home].On == leave.On {
		leave.On = ""
	}
	p.s.Steps = slices.Insert(p.s.Steps, end, format.Step{When: p.s.Steps[end].When, Do: leave})
}
