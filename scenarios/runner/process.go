package runner

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/client"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/expect"
)

// process starts a processor on each partition of the step. The results of partition n go to partition n of each output topic, modulo
// its size. If one of its topics does not exist, the step only warns.
func (r *Execution) process(step int, a *format.Process) done {
	partitionsOf := func(tp format.TP) []format.TP {
		partitions := (&format.Consume{From: tp}).Partitions(view{r})
		if len(partitions) == 0 {
			r.audience.tell(TopicMissing{a.Client, tp})
		}
		return partitions
	}
	var outputs [][]format.TP
	for _, topic := range a.To {
		partitions := partitionsOf(format.TP{Cluster: a.From.Cluster, Topic: topic, Partition: format.AllPartitions})
		if len(partitions) == 0 {
			return atOnce
		}
		outputs = append(outputs, partitions)
	}
	inputs := partitionsOf(a.From)
	for _, tp := range inputs {
		c, p := r.partition(tp)
		command := &wire.ProcessCommand{Cluster: c, Partition: p, WholeTopic: a.From.Partition == format.AllPartitions}
		for _, partitions := range outputs {
			_, output := r.partition(partitions[tp.Partition%len(partitions)])
			command.Outputs = append(command.Outputs, output)
		}
		r.watchToChange().calls.Assign(calls.Assignment{Step: r.doing, Number: step, Client: r.Node[a.Client], Cluster: c, Partition: p})
		r.World.Inject(r.Node[a.Client], command)
	}
	r.audience.tell(Assigned{a.Client, inputs})
	return atOnce
}

// wakeProcessors has each stalled processor try again.
func (r *Execution) wakeProcessors() {
	for n := id.Node(r.Brokers); int(n) < len(r.boots); n++ {
		if client.Stalled(r.World.Node(n)) {
			r.World.Inject(n, &wire.ProcessCommand{Wake: true})
		}
	}
}

// CheckResults returns what is wrong with a processor's results where production ends, unless e allows all of it.
func (v view) CheckResults(e format.ExactlyOnce) error {
	if !v.At.complete {
		return nil
	}
	for _, x := range v.Ledger().ProcessorReports() {
		if x.Client != v.Node[e.Client] {
			continue
		}
		exceeded := []bool{len(x.NoResult) > e.NoResult, len(x.Several) > e.Several, len(x.NoInput) > e.NoInput, x.Unreadable != ""}
		if !slices.Contains(exceeded, true) {
			return nil
		}
		return format.Mismatch{Name: fmt.Sprint(exceeded)}.Errorf("%s", x.Summary())
	}
	return format.Mismatch{Kind: format.FoundNothing}.Errorf("%s has processed nothing, because no `process` step has started it", e.Client)
}

// settleProcessors goes on after the last step until the processors have nothing left to do, for at most expect.SettleLimit. That is so
// once none of them waits for anything, or has read anything for a second.
func (r *Execution) settleProcessors() {
	isProcessor := func(c format.Client) bool { return c.Kind == format.Processor }
	settles := r.Settings.Settle == 1 && slices.ContainsFunc(r.Scenario.Clients, isProcessor)
	if !settles && !slices.ContainsFunc(r.Scenario.Expect, isExactlyOnce) {
		return
	}
	before := int64(-1)
	for end := r.World.Now() + expect.SettleLimit; r.World.Now() < end; {
		read, busy := r.processorActivity()
		if read == before && !busy {
			return
		}
		before = read
		from := r.World.Now()
		if r.until(never, from+id.Second); r.World.Now() == from { // the run has been cut short
			return
		}
	}
}

// processorActivity returns how many records the processors have read, and whether one has work left on a cluster.
func (r *Execution) processorActivity() (read int64, busy bool) {
	for _, c := range r.Scenario.Clients {
		if c.Kind == format.Processor {
			read += view{r}.Read(c.Name)
		}
	}
	r.World.Waits(func(n id.Node, _ string) bool {
		busy = slices.ContainsFunc(r.Scenario.Clients, func(c format.Client) bool { return c.Kind == format.Processor && r.Node[c.Name] == n })
		return !busy
	})
	unfinished := func(x ledger.ProcessorReport) bool { return len(x.NoResult) > 0 || x.Undecided > 0 }
	return read, busy || slices.ContainsFunc(r.Ledger().ProcessorReports(), unfinished)
}

func isExactlyOnce(e format.Expect) bool {
	_, ok := e.Do.(format.ExactlyOnce)
	return ok
}
