package runner

import (
	"fmt"
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// consumption is one partition of a consume step.
type consumption struct {
	of        *format.Step
	step      int
	client    id.Node
	cluster   id.Cluster
	partition id.Partition
	code      wire.Code // the error with which the consumer has stopped there, or OK
}

// consumerMoved credits an error to the step that last assigned the partition.
func (w *watch) consumerMoved(client id.Node, moved typed.ConsumerMoved) {
	if moved.Code == wire.OK {
		return
	}
	for i, x := range slices.Backward(w.consumed) {
		if x.client == client && x.cluster == moved.Cluster && x.partition == moved.Partition {
			w.consumed = slices.Clone(w.consumed)
			w.consumed[i].code = moved.Code
			return
		}
	}
}

// reviewConsumers warns of a consumer that has stopped with an error, unless the scenario expects that error.
func (r *Execution) reviewConsumers() {
	for _, x := range r.watch().consumed {
		expected := func(e format.ErrorIs) bool { return e.Step == x.step && e.Code == x.code }
		if x.code == wire.OK || x.of == nil || expects(r, expected) {
			continue
		}
		r.review.warn(RequestFailed, x.of.Line, string(x.of.Do.AppendText(nil)),
			fmt.Sprintf("stopped with %v on %s, and reads no more there", x.code, r.Names.Partition(x.partition)),
			fmt.Sprintf("give it a valid offset or another reset=, or end the scenario with `expect error %d=%v`", x.step, x.code))
	}
}

// lastConsume is when a client's latest consume step began, and how many records the client had read by then.
type lastConsume struct {
	at   id.Duration
	read int64
}

// hadNoTimeToRead reports whether a count of a client's reads says nothing yet of its latest consume step.
func (r *Execution) hadNoTimeToRead(client string) (vacuous bool, why, remedy string) {
	const enough = id.Second // to join a group, fetch its offset and get the first records
	last := r.review.consumed[client]
	vacuous = r.World.Now()-last.at < enough && view{r}.Read(client) == last.read
	return vacuous, client + " has had no time to read since its last `consume`", "put `until read` or `wait 1s` before it"
}
