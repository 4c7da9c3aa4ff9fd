package group

import (
	"encoding/binary"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// A member that rejoins after a truncation can read the truncated records again, from a deposed leader. A consumer finds that out when it
// validates its position, but a transaction has published its results by then. So the coordinator validates a transaction's offset at the
// partition's leader before it stores it (offset-reclamp=all-and-fence). A truncation after that raises the group's generation.

// validation is a transaction's offset that waits for the partition's leader. A client has at most one for each partition.
type validation struct {
	client      id.Node
	request     *wire.TxnOffsetCommitRequest
	correlation uint32
}

func (v validation) timer() node.Timer {
	return node.Timer{Kind: TimerValidate, Partition: v.request.Partition, Peer: v.client}
}

func (v validation) refuse(code wire.Code, env *replica.Env) {
	reply{v.client, v.request}.answer(code, env)
}

func (v validation) appendState(dst []byte) []byte {
	dst = append(dst, byte(v.client))
	for _, w := range v.request.Words(nil) {
		dst = binary.AppendUvarint(dst, w)
	}
	return dst
}

// Start is called when the broker boots; first is below the correlations of this start.
func (c *Coordinator) Start(first uint32) { c.sequence = first }

// HoldTxnCommit asks the partition's leader whether it has the record before a transaction's offset, and reports whether it has taken the
// request. Only a record from before the leader epoch of the last lowering needs that: no leader that a lowering has deposed has any other.
func (c *Coordinator) HoldTxnCommit(from id.Node, req *wire.TxnOffsetCommitRequest, env *replica.Env) bool {
	if !env.Config.FencesOffsets() {
		return false
	}
	s, code := c.route(req.Group, env)
	if code == wire.OK {
		code = s.find(req.Group).admits(req.Member, req.Generation)
	}
	if code != wire.OK { // this coordinator may not know the fence of the request's generation
		reply{from, req}.answer(code, env)
		return true
	}
	p := env.Image.Partition(req.Partition)
	if p == nil {
		return false
	}
	loweredIn := s.fenceEpoch(req.Partition, env.Image.Topic(req.Partition.Topic).CreatedAt)
	if req.Epoch < 0 || req.Epoch >= loweredIn {
		return false
	}
	if p.Leader == id.None || p.LeaderEpoch < loweredIn {
		reply{from, req}.answer(wire.CoordinatorNotAvailable, env)
		return true
	}
	c.AbandonValidation(req.Partition, from, env)
	c.sequence++
	v := validation{from, req, c.sequence}
	c.validations = append(c.validations, v)
	env.Out.Send(p.Leader, &wire.OffsetForLeaderEpochRequest{Partition: req.Partition, CurrentLeaderEpoch: p.LeaderEpoch,
		LeaderEpoch: req.Epoch, Position: req.Offset, Correlation: v.correlation})
	env.Out.Await(v.timer(), p.Leader, env.Settings.RetryBackoffMax)
	return true
}

// Validated takes the leader's response. It returns the request to go on with and its client, or nil if there is none.
func (c *Coordinator) Validated(res *wire.OffsetForLeaderEpochResponse, env *replica.Env) (id.Node, *wire.TxnOffsetCommitRequest) {
	v, found := c.takeValidation(func(v validation) bool { return v.correlation == res.Correlation }, env)
	switch {
	case !found:
	case res.Code == wire.OK:
		return v.client, v.request
	case res.Code == wire.OffsetOutOfRange: // the application aborts, and resumes from the committed offset
		v.refuse(wire.IllegalGeneration, env)
	default:
		v.refuse(wire.CoordinatorNotAvailable, env)
	}
	return id.None, nil
}

// AbandonValidation stops waiting for the leader of p, and has the client try again.
func (c *Coordinator) AbandonValidation(p id.Partition, client id.Node, env *replica.Env) {
	if v, found := c.takeValidation(func(v validation) bool { return v.client == client && v.request.Partition == p }, env); found {
		v.refuse(wire.CoordinatorNotAvailable, env)
	}
}

// takeValidation removes the validation that matches, and cancels its timer.
func (c *Coordinator) takeValidation(matches func(validation) bool, env *replica.Env) (v validation, found bool) {
	i := slices.IndexFunc(c.validations, matches)
	if i < 0 {
		return validation{}, false
	}
	v = c.validations[i]
	c.validations = slices.Delete(c.validations, i, i+1)
	env.Out.Cancel(v.timer())
	return v, true
}
