package failover_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/internal/checks/failover"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/record"
)

// mirroredLong is a history in which B mirrors so many single records of A, the batch at offset changed as it is appended there.
func mirroredLong(records int, offset int64, change func(b *record.Batch) *record.Batch) []event.Event {
	b := &Builder{}
	b.Boot()
	for i := range records {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, int32(i)))
	}
	b.Start(ClusterB, false, 0, event.AlignedToLME)
	b.Fetch(ClusterB, false)
	for _, x := range b.Logs[A0] {
		if x.Base == offset {
			x = change(x)
		}
		b.Append(B0, x, event.FromMirror)
	}
	b.Replicate(ClusterB)
	return b.Events
}

// One batch of a hundred is compared byte for byte: other records under the same CRC are found there, and only there.
func TestMirrorPrefixComparesBytes(t *testing.T) {
	const records = 400
	var sampled []int64
	for o := range int64(records) {
		if failover.Compared(ClusterB, T0, o) {
			sampled = append(sampled, o)
		}
	}
	if len(sampled) == 0 || len(sampled) > records/25 {
		t.Fatalf("%d of %d are compared", len(sampled), records)
	}
	same := func(b *record.Batch) *record.Batch { return b }
	verdict := func(events []event.Event) property.Verdict { return VerdictOf(t, Judge(t, events), "mirror-prefix") }
	well := verdict(mirroredLong(records, 0, same))
	if want := uint64(records); well.Status == property.Violated || well.Occasions != want {
		t.Errorf("%v with %d occasions, want %d", well.Status, well.Occasions, want)
	}
	if v := verdict(mirroredLong(records, sampled[0], (*record.Batch).Flipped)); v.Status != property.Violated {
		t.Errorf("other bytes at %d: %v", sampled[0], v.Status)
	}
	WantViolated(t, Judge(t, mirroredLong(records, sampled[0], (*record.Batch).Flipped)), "mirror-prefix",
		"B/t-0 on b0 has offset 155 (leader epoch 0, key=7 value=157)",
		"but the batch at that offset of the source A/t-0 has different bytes")
	if v := verdict(mirroredLong(records, sampled[0]+1, (*record.Batch).Flipped)); v.Status == property.Violated {
		t.Error("one that is not compared byte for byte is violated")
	}
}
