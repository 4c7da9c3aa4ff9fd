package runner

import (
	"fmt"

	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// reviewConsumers warns of a consumer that has stopped with an error, unless the scenario expects that error.
func (r *Execution) reviewConsumers() {
	for _, x := range r.watch().calls.Assignments() {
		expected := func(e format.ErrorIs) bool { return e.Step == x.Number && e.Code == x.Code }
		if x.Code == wire.OK || x.Step == nil || expects(r, expected) {
			continue
		}
		r.review.warn(RequestFailed, x.Step.Line, string(x.Step.Do.AppendText(nil)),
			fmt.Sprintf("stopped with %v on %s, and reads no more there", x.Code, r.Names.Partition(x.Partition)),
			fmt.Sprintf("give it a valid offset or another reset=, or end the scenario with `expect error %d=%v`", x.Number, x.Code))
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
