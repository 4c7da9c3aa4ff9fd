package replica

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// A mirror's truncation can replace a transaction's marker and keep its records, so a deposed leader can have the opposite outcome at the
// same offsets and leader epochs. A group member that has rejoined after the truncation must not read there, and no offset shows that it
// did. So a leader catches up with the metadata log before it returns records to a read_committed consumer at a new position
// (offset-reclamp=all-and-fence).
//
// A fetch that continues the last response needs no confirmation. Its consumer took its position before any truncation that this leader
// has missed, and the lowering of that truncation fences its generation.

// reader is a read_committed consumer that has not taken a new position since it last fetched records.
type reader struct {
	client id.Node
	held   *wire.FetchRequest // waits for the confirmation; nil if none does
	next   int64              // where the last response ended; only valid if held is nil
}

// HeldRead is a fetch that waits until the broker has caught up with the metadata log. The broker then calls [Replica.ReleaseRead].
type HeldRead struct {
	From    id.Node
	Request *wire.FetchRequest
}

// answerOrHold sends res, unless it has the first records for a read_committed consumer's position.
func (r *Replica) answerOrHold(to id.Node, req *wire.FetchRequest, res *wire.FetchResponse, env *Env) {
	if !req.ReadCommitted || req.Mirror || len(res.Batches) == 0 || !env.Config.FencesOffsets() {
		r.answer(to, req, res, env)
		return
	}
	if slices.Contains(r.readers, reader{client: to, next: req.FetchOffset}) {
		r.answerReader(to, req, res, env)
		return
	}
	r.forgetReader(to)
	r.readers = append(r.readers, reader{client: to, held: req})
	env.HeldReads = append(env.HeldReads, HeldRead{to, req})
}

// ReleaseRead answers a held fetch from the log as it is now, unless its consumer has taken another position since.
func (r *Replica) ReleaseRead(x HeldRead, env *Env) {
	if slices.Contains(r.readers, reader{client: x.From, held: x.Request}) {
		r.answerReader(x.From, x.Request, r.read(x.From, x.Request, new(wire.FetchResponse), env), env)
	}
}

// answerReader sends res, and notes where a fetch continues it.
func (r *Replica) answerReader(to id.Node, req *wire.FetchRequest, res *wire.FetchResponse, env *Env) {
	r.forgetReader(to)
	if n := len(res.Batches); n > 0 {
		r.readers = append(r.readers, reader{client: to, next: res.Batches[n-1].Last + 1})
	}
	r.answer(to, req, res, env)
}

// forgetReader is called when a consumer takes a position: it validates one, resets one, or opens a fetch session.
func (r *Replica) forgetReader(client id.Node) {
	r.readers = slices.DeleteFunc(r.readers, func(x reader) bool { return x.client == client })
}

// dropReaders ends a leadership. The held fetches get the error of a replica that does not lead.
func (r *Replica) dropReaders(env *Env) {
	for _, x := range r.readers {
		if x.held != nil {
			r.answer(x.client, x.held, r.read(x.client, x.held, new(wire.FetchResponse), env), env)
		}
	}
	r.readers = nil
}
