package runner

import (
	"mirrorsim/model/client"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
)

// process starts a processor on each partition of the step. The results of partition n go to partition n of each output topic, modulo
// its size. If one of its topics does not exist, the step only warns.
func (r *performer) process(step int, a *format.Process) done {
	partitionsOf := func(tp format.TP) []format.TP {
		partitions := (&format.Consume{From: tp}).Partitions(r.judge.view())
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
		r.watchToChange().calls.Assign(calls.Assignment{Step: r.At.doing, Number: step, Client: r.Node[a.Client], Cluster: c, Partition: p})
		r.World.Inject(r.Node[a.Client], command)
	}
	r.audience.tell(Assigned{a.Client, inputs})
	return atOnce
}

// wakeProcessors has each stalled processor try again.
func (r *performer) wakeProcessors() {
	for n := id.Node(r.Brokers); int(n) < len(r.boots); n++ {
		if client.Stalled(r.World.Node(n)) {
			r.World.Inject(n, &wire.ProcessCommand{Wake: true})
		}
	}
}

func isExactlyOnce(e format.Expect) bool {
	_, ok := e.Do.(format.ExactlyOnce)
	return ok
}
