package replica_test

import (
	"testing"

	"mirrorsim/model/id"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

func readCommitted(req *wire.FetchRequest) { req.ReadCommitted = true }

// confirmingLeader returns a leader of four records that returns one per fetch.
func confirmingLeader(t *testing.T) *host {
	t.Helper()
	l := newHost(t, a, spec{set: []string{"offset-reclamp=all-and-fence"}}).hold(t, "0-3@1").commit(4)
	l.settings.FetchMaxBatches = 1
	l.register(a, 2, a)
	return l
}

// heldRead returns the only fetch that the leader has held since the last call.
func (h *host) heldRead(t *testing.T) replica.HeldRead {
	t.Helper()
	held := h.env.HeldReads
	if len(held) != 1 {
		t.Fatalf("%d fetches are held, want 1", len(held))
	}
	h.env.HeldReads = nil
	return held[0]
}

func TestOnlyANewPositionIsConfirmed(t *testing.T) {
	validate := func(l *host) {
		l.OffsetForLeaderEpoch(client, &wire.OffsetForLeaderEpochRequest{CurrentLeaderEpoch: 2, LeaderEpoch: 1}, &l.env)
	}
	reset := func(l *host) { l.ListOffsets(client, &wire.ListOffsetsRequest{Earliest: true}, &l.env) }
	nothing := func(*host) {}
	for _, test := range []struct {
		name       string
		between    func(*host)
		offset     int64
		newSession bool
		held       bool
	}{
		{"the fetch continues the response", nothing, 1, false, false},
		{"the consumer has gone back", nothing, 0, false, true},
		{"it has validated its position", validate, 1, false, true},
		{"it has reset its position", reset, 1, false, true},
		{"another consumer has taken its place", nothing, 1, true, true},
	} {
		t.Run(test.name, func(t *testing.T) {
			l := confirmingLeader(t)
			equal(t, "first fetch held", l.fetch(id.None, 0, -1, readCommitted) == nil, true)
			l.ReleaseRead(l.heldRead(t), &l.env)
			equal(t, "batches", len(l.response().Batches), 1)
			test.between(l)
			res := l.fetch(id.None, test.offset, -1, readCommitted, func(req *wire.FetchRequest) { req.NewSession = test.newSession })
			equal(t, "held", res == nil, test.held)
		})
	}
}

func TestReadUncommittedIsNotConfirmed(t *testing.T) {
	equal(t, "answered", confirmingLeader(t).fetch(id.None, 0, -1) != nil, true)
}

func TestParkedReadIsConfirmedWhenItHasRecords(t *testing.T) {
	l := confirmingLeader(t)
	l.fetch(id.None, 4, -1, readCommitted)
	equal(t, "held while idle", len(l.env.HeldReads), 0)
	l.produce(1, 1)
	equal(t, "answered", l.response() != nil, false)
	equal(t, "held offset", l.heldRead(t).Request.FetchOffset, 4)
}

func TestDeposedLeaderRefusesAHeldRead(t *testing.T) {
	l := confirmingLeader(t)
	l.fetch(id.None, 0, -1, readCommitted)
	l.register(b, 3, b)
	equal(t, "code", l.response().Code, wire.NotLeaderOrFollower)
	l.ReleaseRead(l.heldRead(t), &l.env)
	equal(t, "answered twice", l.response() != nil, false)
}

func TestEarlierConfirmationDoesNotReleaseALaterRead(t *testing.T) {
	l := confirmingLeader(t)
	l.fetch(id.None, 0, -1, readCommitted)
	earlier := l.heldRead(t)
	l.fetch(id.None, 0, -1, readCommitted)
	l.ReleaseRead(earlier, &l.env)
	equal(t, "answered", l.response() != nil, false)
}
