package checkers

import (
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// inTransaction is a batch of one new record of a transactional producer.
func (b *builder) inTransaction(producer int64, epoch int16, sequence int32) *record.Batch {
	x := b.data(p1, 1, producer, sequence)
	x.ProducerEpoch = epoch
	return x.InTransaction()
}

// marker is a COMMIT or ABORT of the coordinator of cluster c.
func (b *builder) marker(c id.Cluster, kind record.Control, producer int64, epoch int16) *record.Batch {
	x := b.append(b.leader[c], record.NewMarker(kind, producer, epoch, 0), event.FromCoordinator)
	b.replicate(c)
	return x
}

// committed is what p1 hears of its transaction.
func (b *builder) committed(c id.Cluster, producer int64, epoch int16) {
	b.ops++
	op := event.OpOf(uint8(p1), b.ops)
	b.emit(p1, typed.TransactionCalled{Op: op, Cluster: c, ProducerID: producer, ProducerEpoch: int32(epoch), Commit: true})
	b.emit(p1, typed.TransactionReturned{Op: op, Cluster: c, ProducerID: producer, ProducerEpoch: int32(epoch), Commit: true})
}

// coordinates is a state that the transaction coordinator of cluster c stores for p1.
func (b *builder) coordinates(c id.Cluster, producer int64, epoch int16, state record.TransactionState) {
	b.emit(brokers(c)[0], typed.TransactionStored{
		TransactionalID: p1,
		ProducerID:      producer,
		ProducerEpoch:   int32(epoch),
		State:           state,
	})
}

// abortByStop appends the ABORT markers of the stop on cluster c.
func (b *builder) abortByStop(c id.Cluster, producers ...int64) func() {
	return func() {
		for _, p := range producers {
			b.append(b.leader[c], record.NewMarker(record.Abort, p, 0, 0), event.FromStop)
		}
	}
}

// consumeCommitted is a read_committed read of offsets from to to that was given the batches of those offsets.
func (b *builder) consumeCommitted(c id.Cluster, from, to int64, given ...int64) *event.Event {
	n := b.leader[c]
	b.on(n, typed.FetchAnswered{To: r1, LeaderEpoch: b.epoch[c], FetchOffset: from, End: b.end(n), Fetcher: event.Consumer})
	var h uint64
	epoch := int32(-1)
	for _, x := range b.logs[n] {
		for _, o := range given {
			if x.Base == o {
				h = event.MixBatch(h, x)
			}
		}
		if x.Last < to {
			epoch = x.LeaderEpoch
		}
	}
	return b.on(r1, typed.ConsumerRead{
		Broker:        n,
		Cluster:       c,
		ReadCommitted: true,
		From:          from,
		To:            to,
		LeaderEpoch:   epoch,
		Digest:        h,
	})
}

// transactions is a committed, an aborted and an open transaction on A, and a plain record: 0, 1 committed by producer 5 (2),
// 3 aborted by producer 6 (4), 5 plain, 6 open of producer 7.
func transactions() *builder {
	b := &builder{}
	b.boot()
	b.produce(p1, clusterA, b.inTransaction(5, 0, 0))
	b.produce(p1, clusterA, b.inTransaction(5, 0, 1))
	b.marker(clusterA, record.Commit, 5, 0)
	b.committed(clusterA, 5, 0)
	b.produce(p1, clusterA, b.inTransaction(6, 0, 0))
	b.marker(clusterA, record.Abort, 6, 0)
	b.produce(p2, clusterA, b.data(p2, 1, -1, -1))
	b.produce(p1, clusterA, b.inTransaction(7, 0, 0))
	return b
}

// mirroredTransactions is transactions, mirrored to B.
func mirroredTransactions() *builder {
	b := transactions()
	b.start(clusterB, false, 0, event.AlignedToLME)
	b.catchUp(clusterB)
	return b
}

func TestTransactionsHold(t *testing.T) {
	b := mirroredTransactions()
	b.consumeCommitted(clusterA, 0, 6, 0, 1, 5)
	b.stopWith(clusterB, b.abortByStop(clusterB, 7))
	b.consumeCommitted(clusterB, 0, b.end(b0), 0, 1, 5)
	s := judge(t, b.events)
	wantClean(t, s)
	for _, p := range []ID{NoOpenTransaction, TransactionIsolation} {
		if v := verdictOf(t, s, p.String()); v.Status != Holds {
			t.Errorf("%s: %v", p, v.Status)
		}
	}
}

func TestIsolationDefectsAreReported(t *testing.T) {
	read := func(from, to int64, given ...int64) func(*testing.T) []event.Event {
		return func(*testing.T) []event.Event {
			b := transactions()
			b.consumeCommitted(clusterA, from, to, given...)
			return b.events
		}
	}
	for _, d := range []defect{
		{"a record of an aborted transaction", TransactionIsolation, []string{"r1 read offsets 0 to 6 of A/t-0 on a0",
			"the batch at offset 3 (leader epoch 0, key=7 value=3) was delivered and belongs to the transaction of producer 6 (epoch " +
				"0, first offset 3), which is aborted"},
			read(0, 6, 0, 1, 3, 5)},
		{"a record of an open transaction", TransactionIsolation, []string{"the last stable offset was 6 when a0 responded",
			"because the transaction of producer 7 (epoch 0, first offset 6) was open", "the consumer read up to offset 7"},
			read(0, 7, 0, 1, 5, 6)},
		{"a record of a committed transaction is left out", TransactionIsolation,
			[]string{"the batch at offset 1 (leader epoch 0, key=7 value=2) was withheld and belongs to the transaction of producer 5 (epoch 0," +
				" first offset 0), which is committed"}, read(0, 6, 0, 5)},
		{"nothing that one transaction explains", TransactionIsolation,
			[]string{"between offsets 0 and 6 the log holds transactional records"}, read(0, 6, 0, 3)},
		{"a control batch is given", TransactionIsolation, []string{"the records received differ from the committed records"},
			read(0, 6, 0, 1, 2, 5)},
		{"a committed record is skipped", TransactionIsolation,
			[]string{"the consumer was at offset 1 and the log has offset 1 (leader epoch 0, key=7 value=2) from a committed transaction; the " +
				"response started at offset 3"},
			func(*testing.T) []event.Event {
				b := transactions()
				b.consumeCommitted(clusterA, 0, 1, 0)
				b.consumeCommitted(clusterA, 3, 6, 5)
				return b.events
			}},
		{"open when it was answered, and committed when it arrives", TransactionIsolation,
			[]string{"the last stable offset was 6 when a0 responded", "the consumer read up to offset 7"}, func(*testing.T) []event.Event {
				b := transactions()
				read := *b.consumeCommitted(clusterA, 5, 7, 5, 6)
				b.events = b.events[:len(b.events)-1]
				b.marker(clusterA, record.Commit, 7, 0)
				b.add(read)
				return b.events
			}},
		{"what a reset has dropped is given", TransactionIsolation, []string{"which is dropped by a reset"},
			func(*testing.T) []event.Event {
				b := mirroredTransactions()
				b.stopMirror(clusterB)
				b.consumeCommitted(clusterB, 0, b.end(b0), 0, 1, 5, 6)
				return b.events
			}},
	} {
		t.Run(d.name, func(t *testing.T) {
			rules := topology
			rules.ResetClosesTransactions = d.name == "what a reset has dropped is given"
			wantViolated(t, judgeBy(t, rules, d.build(t)), d.property.String(), d.words...)
		})
	}
}

// judgeBy is judge under other rules.
func judgeBy(t *testing.T, rules Topology, events []event.Event) *Suite {
	t.Helper()
	s, err := NewSuite(rules)
	if err != nil {
		t.Fatal(err)
	}
	for i := range events {
		s.Observe(&events[i])
	}
	s.Finish()
	return s
}

func TestIsolationIsNotExercised(t *testing.T) {
	for name, build := range map[string]func(b *builder){
		"no transactional batch": func(b *builder) {
			b.consumeCommitted(clusterA, 5, 6, 5)
		},
		"read_uncommitted": func(b *builder) {
			b.consume(r1, clusterA, 0)
		},
		"the serving log was cut since it answered": func(b *builder) {
			read := *b.consumeCommitted(clusterA, 0, 6, 3)
			b.events = b.events[:len(b.events)-1]
			b.truncate(a0, 6, event.Diverged)
			b.add(read)
		},
	} {
		b := transactions()
		build(b)
		if v := verdictOf(t, judge(t, b.events), TransactionIsolation.String()); v.Status != NotExercised {
			t.Errorf("%s: %v %v", name, v.Status, v.Violations)
		}
	}
}

func TestOpenTransactionDefectsAreReported(t *testing.T) {
	for _, d := range []defect{
		{"left open at the stop", NoOpenTransaction, []string{
			"B/t-0 is STOPPED at offset 7, but on ISR member b0 the transaction of producer 7 (epoch 0, first offset 6) is still " +
				"open"},
			func(*testing.T) []event.Event {
				b := mirroredTransactions()
				b.stopMirror(clusterB)
				return b.events
			}},
		{"open on a follower only", NoOpenTransaction, []string{"on ISR member b1 the transaction of producer 7"},
			func(t *testing.T) []event.Event {
				b := mirroredTransactions()
				b.stopWith(clusterB, b.abortByStop(clusterB, 7))
				i := find(t, b.events, 0, func(e *event.Event) bool {
					if e.Kind != event.Appended || e.Node != b1 {
						return false
					}
					batch := typed.AsAppended(e).Batch
					return batch.Control == record.Abort && batch.ProducerID == 7
				})
				other := record.NewMarker(record.Abort, 8, 0, 0)
				edit(&b.events[i], func(appended *typed.Appended) {
					appended.Batch = other.At(appended.Batch.Base, appended.Batch.LeaderEpoch)
				})
				return b.events
			}},
		{"open on a replica that joins the ISR later", NoOpenTransaction, []string{"on ISR member b1 the transaction of producer 7"},
			func(*testing.T) []event.Event {
				b := mirroredTransactions()
				b.stopWith(clusterB, func() {
					b.register(clusterB, event.IsrChange, id.SetOf(b0))
					b.abortByStop(clusterB, 7)()
				})
				b.truncate(b1, 7, event.Diverged)
				b.register(clusterB, event.IsrChange, id.SetOf(b0, b1))
				return b.events
			}},
		{"the last stable offset does not pass", NoOpenTransaction, []string{
			"the last stable offset of B/t-0 on b0 is still 5, 199999ms after STOPPED was stored, but it should have reached offset 8"},
			func(*testing.T) []event.Event {
				b := mirroredTransactions()
				b.stopWith(clusterB, b.abortByStop(clusterB, 7))
				return append(b.events, b.highWatermarkAfter(b0, 5, 200*id.Second))
			}},
	} {
		t.Run(d.name, d.run)
	}
}

// highWatermarkAfter is a high watermark, which no log has a reason for, so long after STOPPED was stored.
func (b *builder) highWatermarkAfter(n id.Node, to int64, after id.Duration) event.Event {
	e := eventOn(n, typed.HighWatermark{Partition: t0, LeaderEpoch: b.epoch[clusterOf(n)], HighWatermark: to, LogEnd: b.end(n)})
	for i := range b.events {
		if x := &b.events[i]; x.Kind == event.StateStored && typed.AsStateStored(x).State == record.Stopped {
			e.At = x.At + after
		}
	}
	return e
}

func TestOpenTransactionIsNotReported(t *testing.T) {
	for _, c := range []struct {
		name   string
		closes bool
		want   Status
		build  func(b *builder)
	}{
		{"the reset closes it (D21)", true, Holds, func(b *builder) { b.stopMirror(clusterB) }},
		{"it is begun above the reset", false, Holds, func(b *builder) {
			b.stopWith(clusterB, b.abortByStop(clusterB, 7))
			b.produce(p2, clusterB, b.inTransaction(7, 0, 0))
			b.register(clusterB, event.IsrChange, id.SetOf(b0, b1))
		}},
		{"an unclean election took the marker", false, NotPromised, func(b *builder) {
			b.stopWith(clusterB, b.abortByStop(clusterB, 7))
			b.truncate(b1, 7, event.Diverged)
			b.elect(clusterB, b1, event.UncleanElection)
			b.register(clusterB, event.IsrChange, id.SetOf(b1))
		}},
		{"the topic is started again", false, Holds, func(b *builder) {
			b.stopWith(clusterB, b.abortByStop(clusterB, 7))
			b.start(clusterB, true, 7, event.Diverged)
			b.register(clusterB, event.IsrChange, id.SetOf(b0, b1))
		}},
		{"it was never stopped", false, NotExercised, func(*builder) {}},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := mirroredTransactions()
			c.build(b)
			rules := topology
			rules.ResetClosesTransactions = c.closes
			if v := verdictOf(t, judgeBy(t, rules, b.events), NoOpenTransaction.String()); v.Status != c.want {
				t.Errorf("%v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
}
