package responses_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/record"
)

func TestTransactionsHold(t *testing.T) {
	b := MirroredTransactions()
	b.ConsumeCommitted(ClusterA, 0, 6, 0, 1, 5)
	b.StopWith(ClusterB, b.AbortByStop(ClusterB, 7))
	b.ConsumeCommitted(ClusterB, 0, b.End(B0), 0, 1, 5)
	s := Judge(t, b.Events)
	WantClean(t, s)
	for _, p := range []property.ID{property.NoOpenTransaction, property.TransactionIsolation} {
		if v := VerdictOf(t, s, p.String()); v.Status != property.Holds {
			t.Errorf("%s: %v", p, v.Status)
		}
	}
}

func TestIsolationDefectsAreReported(t *testing.T) {
	read := func(from, to int64, given ...int64) func(*testing.T) []event.Event {
		return func(*testing.T) []event.Event {
			b := Transactions()
			b.ConsumeCommitted(ClusterA, from, to, given...)
			return b.Events
		}
	}
	for _, d := range []Defect{
		{"a record of an aborted transaction", property.TransactionIsolation, []string{"r1 read offsets 0 to 6 of A/t-0 on a0",
			"the batch at offset 3 (leader epoch 0, key=7 value=3) was delivered and belongs to the transaction of producer 6 (epoch " +
				"0, first offset 3), which is aborted"},
			read(0, 6, 0, 1, 3, 5)},
		{"a record of an open transaction", property.TransactionIsolation, []string{"the last stable offset was 6 when a0 responded",
			"because the transaction of producer 7 (epoch 0, first offset 6) was open", "the consumer read up to offset 7"},
			read(0, 7, 0, 1, 5, 6)},
		{"a record of a committed transaction is left out", property.TransactionIsolation,
			[]string{"the batch at offset 1 (leader epoch 0, key=7 value=2) was withheld and belongs to the transaction of producer 5 (epoch 0," +
				" first offset 0), which is committed"}, read(0, 6, 0, 5)},
		{"nothing that one transaction explains", property.TransactionIsolation,
			[]string{"between offsets 0 and 6 the log holds transactional records"}, read(0, 6, 0, 3)},
		{"a control batch is given", property.TransactionIsolation, []string{"the records received differ from the committed records"},
			read(0, 6, 0, 1, 2, 5)},
		{"a committed record is skipped", property.TransactionIsolation,
			[]string{"the consumer was at offset 1 and the log has offset 1 (leader epoch 0, key=7 value=2) from a committed transaction; the " +
				"response started at offset 3"},
			func(*testing.T) []event.Event {
				b := Transactions()
				b.ConsumeCommitted(ClusterA, 0, 1, 0)
				b.ConsumeCommitted(ClusterA, 3, 6, 5)
				return b.Events
			}},
		{"open when it was answered, and committed when it arrives", property.TransactionIsolation,
			[]string{"the last stable offset was 6 when a0 responded", "the consumer read up to offset 7"}, func(*testing.T) []event.Event {
				b := Transactions()
				read := *b.ConsumeCommitted(ClusterA, 5, 7, 5, 6)
				b.Events = b.Events[:len(b.Events)-1]
				b.Marker(ClusterA, record.Commit, 7, 0)
				b.Add(read)
				return b.Events
			}},
		{"what a reset has dropped is given", property.TransactionIsolation, []string{"which is dropped by a reset"},
			func(*testing.T) []event.Event {
				b := MirroredTransactions()
				b.StopMirror(ClusterB)
				b.ConsumeCommitted(ClusterB, 0, b.End(B0), 0, 1, 5, 6)
				return b.Events
			}},
	} {
		t.Run(d.Name, func(t *testing.T) {
			rules := TwoClusters
			rules.ResetClosesTransactions = d.Name == "what a reset has dropped is given"
			WantViolated(t, JudgeBy(t, rules, d.Build(t)), d.Property.String(), d.Words...)
		})
	}
}

func TestIsolationIsNotExercised(t *testing.T) {
	for name, build := range map[string]func(b *Builder){
		"no transactional batch": func(b *Builder) {
			b.ConsumeCommitted(ClusterA, 5, 6, 5)
		},
		"read_uncommitted": func(b *Builder) {
			b.Consume(R1, ClusterA, 0)
		},
		"the serving log was cut since it answered": func(b *Builder) {
			read := *b.ConsumeCommitted(ClusterA, 0, 6, 3)
			b.Events = b.Events[:len(b.Events)-1]
			b.Truncate(A0, 6, event.Diverged)
			b.Add(read)
		},
	} {
		b := Transactions()
		build(b)
		if v := VerdictOf(t, Judge(t, b.Events), property.TransactionIsolation.String()); v.Status != property.NotExercised {
			t.Errorf("%s: %v %v", name, v.Status, v.Violations)
		}
	}
}
