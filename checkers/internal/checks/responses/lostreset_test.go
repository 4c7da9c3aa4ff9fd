package responses_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/wire"
)

// takenForOldHistory is B, stopped, that elects b1 with its log cut to end, and answers offset to a new producer. B's reset stands at 3.
func takenForOldHistory(cause event.ChangeCause, end, offset int64) []event.Event {
	b := Stopped()
	b.Truncate(B1, end, event.Diverged)
	b.Elect(ClusterB, B1, cause)
	op := b.Call(P2, ClusterB, b.Data(P2, 1, 7, 0), wire.AcksAll) // the producer ID and sequence of the batch at offset 0
	b.Returned(P2, ClusterB, op, offset, wire.OK)
	return b.Events
}

// A leader that an unclean election brought and that has no reset takes the batch of a producer for one of the other cluster's. One
// that has the reset, or that was elected within the budget, may not. The check is derived, so damage to the partition excuses it.
func TestWhatALostResetExcuses(t *testing.T) {
	for _, c := range []struct {
		name   string
		cause  event.ChangeCause
		end    int64
		offset int64
		want   property.Status
	}{
		{"lost by an unclean election", event.UncleanElection, 3, 0, property.NotPromised},
		{"an unclean election that kept it", event.UncleanElection, 4, 0, property.Violated},
		{"lost within the budget", event.CleanElection, 3, 0, property.Violated},
		{"above the reset", event.UncleanElection, 3, 9, property.NotPromised},
	} {
		t.Run(c.name, func(t *testing.T) {
			events := takenForOldHistory(c.cause, c.end, c.offset)
			if v := VerdictOf(t, Judge(t, events), property.AckOffset.String()); v.Status != c.want {
				t.Errorf("ack-offset is %v because %q, %v, want %v", v.Status, v.Why, v.Violations, c.want)
			}
		})
	}
}

// Such an answer is not in the order of real time either, and that is no other violation; that of a leader which has the reset is one.
func TestALostResetAndRealTime(t *testing.T) {
	for end, want := range map[int64]property.Status{3: property.NotPromised, 4: property.Violated} {
		b := Stopped()
		b.Truncate(B1, end, event.Diverged)
		b.Elect(ClusterB, B1, event.UncleanElection)
		b.Produce(P1, ClusterB, b.Data(P1, 1, 9, 0))
		op := b.Call(P2, ClusterB, b.Data(P2, 1, 0, 0), wire.AcksAll)
		b.Returned(P2, ClusterB, op, 0, wire.OK)
		if v := VerdictOf(t, Judge(t, b.Events), property.LinearizableLog.String()); v.Status != want {
			t.Errorf("log end %d: %v because %q, %v, want %v", end, v.Status, v.Why, v.Violations, want)
		}
	}
}

// The second opinion is not told of such an answer, and is of one from a leader that has the reset.
func TestCrossCheckOfALostReset(t *testing.T) {
	for _, c := range []struct {
		name      string
		end       int64
		offset    int64
		anomalies int
	}{
		{"lost", 3, 0, 0},
		{"kept", 4, 0, 1},
		{"lost, and a batch with another sequence", 3, 1, 1},
		{"lost, and an offset above the log", 3, 9, 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			if anomalies, _ := CrossChecked(takenForOldHistory(event.UncleanElection, c.end, c.offset)); len(anomalies) != c.anomalies {
				t.Errorf("%v, want %d", anomalies, c.anomalies)
			}
		})
	}
}
