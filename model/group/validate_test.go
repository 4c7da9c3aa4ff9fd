package group_test

import (
	"testing"

	"mirrorsim/model/group"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

const loweredIn = 5

// newLoweredRig returns a coordinator whose member has joined after a lowering of orders in leader epoch loweredIn. Its
// image has orders in leaderEpoch.
func newLoweredRig(t *testing.T, leaderEpoch int32) (*rig, member) {
	r := newRig(t, self)
	r.env.Config.OffsetReclamp = protocol.ReclampFenced
	r.Lower(client, &wire.LowerOffsetsRequest{Groups: offsets, Partition: orders, All: true, Token: loweredIn << 32,
		CreatedAt: r.env.Image.Topic(orders.Topic).CreatedAt}, r.replica, r.env)
	r.leadOrders(leaderEpoch)
	return r, r.join(1)
}

func (r *rig) leadOrders(epoch int32) {
	r.env.Image.Apply(&record.PartitionRecord{Partition: orders, Replicas: []id.Node{follower}, ISR: id.SetOf(follower), Leader: follower,
		LeaderEpoch: epoch, PartitionEpoch: epoch})
}

func (r *rig) holdTxnCommit(m member, epoch int32) bool {
	return r.HoldTxnCommit(client, &wire.TxnOffsetCommitRequest{Group: billing, Member: m.Member, Generation: m.Generation,
		Partition: orders, Offset: 7, Epoch: epoch}, r.env)
}

func TestLeaderValidatesAnOffsetFromBeforeTheLowering(t *testing.T) {
	for leaderSays, clientGets := range map[wire.Code]wire.Code{
		wire.OK:                  wire.OK,
		wire.OffsetOutOfRange:    wire.IllegalGeneration,
		wire.NotLeaderOrFollower: wire.CoordinatorNotAvailable,
	} {
		r, m := newLoweredRig(t, loweredIn)
		equal(t, "held", r.holdTxnCommit(m, loweredIn-1), true)
		asked := *r.env.Out.Sends[len(r.env.Out.Sends)-1].Body.(*wire.OffsetForLeaderEpochRequest)
		equal(t, "request", asked, wire.OffsetForLeaderEpochRequest{Partition: orders, CurrentLeaderEpoch: loweredIn,
			LeaderEpoch: loweredIn - 1, Position: 7, Correlation: asked.Correlation})
		_, released := r.Validated(&wire.OffsetForLeaderEpochResponse{Code: leaderSays, Correlation: asked.Correlation}, r.env)
		equal(t, "released", released != nil, clientGets == wire.OK)
		equal(t, "timer", r.armed(group.TimerValidate), false)
		if clientGets != wire.OK {
			equal(t, "refusal", response[*wire.TxnOffsetCommitResponse](r).Code, clientGets)
		}
	}
}

func TestOffsetFromAfterTheLoweringIsNotHeld(t *testing.T) {
	r, m := newLoweredRig(t, loweredIn)
	equal(t, "held", r.holdTxnCommit(m, loweredIn), false)
}

func TestDeposedLeaderIsNotAsked(t *testing.T) {
	r, m := newLoweredRig(t, loweredIn-1)
	r.holdTxnCommit(m, loweredIn-1)
	equal(t, "refusal", response[*wire.TxnOffsetCommitResponse](r).Code, wire.CoordinatorNotAvailable)
}

func TestLateValidationIsIgnored(t *testing.T) {
	r, m := newLoweredRig(t, loweredIn)
	r.holdTxnCommit(m, loweredIn-1)
	asked := r.env.Out.Sends[len(r.env.Out.Sends)-1].Body.(*wire.OffsetForLeaderEpochRequest)
	r.AbandonValidation(orders, client, r.env)
	equal(t, "refusal", response[*wire.TxnOffsetCommitResponse](r).Code, wire.CoordinatorNotAvailable)
	r.holdTxnCommit(m, loweredIn-1)
	_, released := r.Validated(&wire.OffsetForLeaderEpochResponse{Correlation: asked.Correlation}, r.env)
	equal(t, "released", released != nil, false)
}
