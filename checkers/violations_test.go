package checkers

import (
	"slices"
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// change is F1 with one event changed.
func change[T typed.Event](t *testing.T, nth int, fits func(*event.Event) bool, with func(*T)) []event.Event {
	t.Helper()
	events := f1().events
	edit(&events[find(t, events, nth, fits)], with)
	return events
}

// rewritten changes the batch of every append of offset base by one of the nodes.
func rewritten(base int64, with func(*record.Batch), nodes ...id.Node) []event.Event {
	events := f1().events
	for i := range events {
		e := &events[i]
		if e.Kind == event.Appended && slices.Contains(nodes, e.Node) && typed.AsAppended(e).BaseOffset == base {
			edit(e, func(appended *typed.Appended) {
				b := *appended.Batch
				with(&b)
				b.Sealed()
				appended.Batch, appended.BatchEpoch = &b, b.LeaderEpoch
			})
		}
	}
	return events
}

func otherRecord(b *record.Batch) { b.Records = []record.Record{{Key: 99, Value: 99}} }

// mirrored is three records on A, mirrored to B, which is MIRRORING with lag 0.
func mirrored() *builder {
	b := &builder{}
	b.boot()
	for i := range 3 {
		b.produce(p1, clusterA, b.data(p1, 1, 7, int32(i)))
	}
	b.start(clusterB, false, 0, event.AlignedToLME)
	b.catchUp(clusterB)
	return b
}

// stopped is mirrored, and B's mirror stopped.
func stopped() *builder {
	b := mirrored()
	b.stopMirror(clusterB)
	return b
}

type defect struct {
	name     string
	property ID
	words    []string // one sentence has them all
	build    func(t *testing.T) []event.Event
}

func (d *defect) run(t *testing.T) {
	wantViolated(t, judge(t, d.build(t)), d.property.String(), d.words...)
}

var epochDefects = []defect{
	{"batch epoch falls", EpochOrder, []string{"B/t-0 on b0 has offset 4 in leader epoch 0, after the higher epoch 1 at offset 3"},
		func(*testing.T) []event.Event {
			return rewritten(4, func(b *record.Batch) { b.LeaderEpoch = 0 }, b0)
		}},
	{"batch below the log end", EpochOrder, []string{"A/t-0 on a0 appended offset 1 (leader epoch 0) below its log end offset 2"},
		func(t *testing.T) []event.Event {
			return rewritten(2, func(b *record.Batch) { b.Base, b.Last = 1, 1 }, a0)
		}},
	{"cache entry not above the newest", EpochOrder,
		[]string{"A/t-0 on a0 added the leader epoch cache entry (epoch 0, start offset 2) after (epoch 0, start offset 0)"},
		func(*testing.T) []event.Event {
			b := mirrored()
			b.on(a0, typed.EpochAdded{Epoch: 0, Start: 2, Entries: 2})
			return b.events
		}},
	{"cache not increasing", EpochOrder,
		[]string{"B/t-0 on b0 has the leader epoch cache entry (epoch 1, start offset 0) after (epoch 0, start offset 0)"},
		func(t *testing.T) []event.Event {
			return change(t, 0, func(e *event.Event) bool {
				return e.Kind == event.EpochReported && e.Node == b0 && typed.AsEpochReported(e).Epoch == 1
			}, func(entry *typed.EpochReported) { entry.Start = 0 })
		}},
	{"cache does not name the epoch", EpochOrder,
		[]string{"B/t-0 on b0 has offset 3 in leader epoch 1, but its leader epoch cache has the entry (epoch 0, start offset 0)"},
		func(t *testing.T) []event.Event {
			return change(t, 0, func(e *event.Event) bool {
				return e.Kind == event.EpochReported && e.Node == b0 && typed.AsEpochReported(e).Epoch == 1
			}, func(entry *typed.EpochReported) { entry.Start = 4 })
		}},
	{"leader epoch falls", LeaderEpoch, []string{"B/t-0 went from leader epoch 1 back to 0"},
		func(*testing.T) []event.Event {
			b := stopped()
			b.epoch[clusterB] = 0
			b.register(clusterB, event.IsrChange, id.SetOf(b0, b1))
			return b.events
		}},
	{"two leaders in one epoch", LeaderEpoch, []string{"A/t-0", "a0 and a1 both appended as leader in leader epoch 0"},
		func(*testing.T) []event.Event {
			b := mirrored()
			b.append(a1, b.data(p2, 1, -1, -1), event.FromClient)
			return b.events
		}},
	{"no bump at the stop", EraBoundary,
		[]string{"B/t-0 on b0 wrote offset 3, its first local batch after the failover, in leader epoch 0, which is not above epoch 0 at" +
			" offset 2"},
		func(*testing.T) []event.Event {
			return rewritten(3, func(b *record.Batch) {
				if b.Control == record.MirrorPidReset {
					b.LeaderEpoch = 0
				}
			}, b0)
		}},
	{"two eras with one epoch", EraBoundary,
		[]string{"A/t-0 on a0 wrote offset 5, its first batch since becoming writable, in leader epoch 2, but cluster A was writable " +
			"before and already used epochs up to 2"},
		func(*testing.T) []event.Event {
			b := stopped()
			b.produce(p2, clusterB, b.data(p2, 1, 7, 0))
			b.elect(clusterA, a0, event.EpochBump)
			b.elect(clusterA, a0, event.EpochBump)
			b.produce(p1, clusterA, b.data(p1, 1, 7, 3))
			b.start(clusterA, true, 3, event.Diverged)
			b.catchUp(clusterA)
			b.intent(clusterA, record.WantStopped)
			b.store(clusterA, record.Stopping)
			b.append(a0, record.NewReset(), event.FromStop) // stop-bump=if-not-above: epoch 2 is above 1
			return b.events
		}},
}

func TestEpochDefectsAreReported(t *testing.T) {
	for _, d := range epochDefects {
		t.Run(d.name, d.run)
	}
}

func TestLogDefectsAreReported(t *testing.T) {
	mirrorDiffers := func(*testing.T) []event.Event { return rewritten(1, otherRecord, b0, b1) }
	for _, d := range []defect{
		{"follower differs", LogMatching,
			[]string{"A/t-0 on a0 reported no divergence to A/t-0 on a1 at fetch offset 2, but their logs differ",
				"A/t-0 on a1 has offset 1 (leader epoch 0, key=99 value=99)"},
			func(*testing.T) []event.Event { return rewritten(1, otherRecord, a1) }},
		{"ISR member differs", LogMatching, []string{"ISR member A/t-0 on a1 differs from leader a0 below the high watermark 2"},
			func(*testing.T) []event.Event { return rewritten(1, otherRecord, a1) }},
		{"high watermark over a short follower", LogMatching,
			[]string{"leader A/t-0 on a0 raised its high watermark to 3, but the log of ISR member a1 ends at offset 2"},
			func(t *testing.T) []event.Event {
				events := f1().events
				i := find(t, events, 0, func(e *event.Event) bool {
					return e.Kind == event.Appended && e.Node == a1 && typed.AsAppended(e).BaseOffset == 2
				})
				events[i].Kind = event.PointReached
				return events
			}},
		{"high watermark over a follower that has caught up and is cut", LogMatching,
			[]string{"leader A/t-0 on a0 raised its high watermark to 4, but the log of ISR member a1 ends at offset 2"},
			func(*testing.T) []event.Event {
				b := mirrored()
				b.append(a0, b.data(p1, 1, -1, -1), event.FromClient)
				b.append(a0, b.data(p1, 1, -1, -1), event.FromClient)
				b.follow(a0, a1)
				b.truncate(a1, 2, event.Diverged) // the power took the tail
				b.events[len(b.events)-1] = eventOn(a1, typed.Recovered{
					Partition: t0,
					LogEnd:    2,
					Digest:    event.MixBatch(event.MixBatch(0, b.logs[a1][0]), b.logs[a1][1]),
				})
				b.on(a1, typed.BecameFollower{Leader: a0})
				b.follow(a0, a1)
				b.truncate(a1, 2, event.Diverged)
				b.highWatermark(a0, 4)
				return b.events
			}},
		{"mirror differs", LogMatching,
			[]string{"A/t-0 on a0 reported no divergence to B/t-0 on b0 at fetch offset 3, but their logs differ",
				"B/t-0 on b0 has offset 1 (leader epoch 0, key=99 value=99)"}, mirrorDiffers},
		{"replica is not what its events told", LogMatching, []string{"B/t-0 on b1 reports offsets 0 to 4",
			"high watermark 4 with different batches"},
			func(t *testing.T) []event.Event {
				return change(t, 0, kindOn(event.ReplicaReported, b1), func(report *typed.ReplicaReported) { report.Digest++ })
			}},
		{"lag 0 over different logs", Convergence,
			[]string{"B/t-0 on b0 is MIRRORING with lag 0 at offset 3, but differs from its source A/t-0 on a0", "key=99 value=99"}, mirrorDiffers},
		{"a divergence that leads to nothing", Convergence,
			[]string{"B/t-0 on b0 is MIRRORING with high watermark 3 and shows no lag behind its source A/t-0 on a0 (high watermark 3), but " +
				"its fetch at offset 3 keeps diverging"},
			func(*testing.T) []event.Event {
				b := mirrored()
				b.fetch(clusterB, true)
				b.fetch(clusterB, true)
				return b.events
			}},
	} {
		t.Run(d.name, d.run)
	}
}

func TestLossesAreReported(t *testing.T) {
	cutByLeader := func(*testing.T) []event.Event {
		b := mirrored()
		b.truncate(a0, 2, event.Diverged)
		return b.events
	}
	for _, d := range []defect{
		{"leader cuts an acknowledged batch", Durability,
			[]string{"leader A/t-0 on a0 is missing the batch at offset 2 (leader epoch 0), which was acknowledged to p1 with acks=all"},
			cutByLeader},
		{"lost write", LinearizableLog, []string{"lost write: leader A/t-0 on a0 is missing the batch at offset 2 (leader epoch 0)"},
			cutByLeader},
		{"clean election of a short replica", Durability, []string{"leader A/t-0 on a1 is missing the batch at offset 2 (leader epoch 0)"},
			func(*testing.T) []event.Event {
				b := mirrored()
				b.truncate(a1, 2, event.Diverged)
				b.elect(clusterA, a1, event.CleanElection)
				return b.events
			}},
		{"lost at the end", Durability, []string{"leader A/t-0 on a1 is missing the batch at offset 2 (leader epoch 0)"},
			func(*testing.T) []event.Event {
				b := mirrored()
				b.truncate(a1, 2, event.Diverged)
				b.leader[clusterA] = a1
				b.register(clusterA, event.CleanElection, id.SetOf(a0, a1))
				return b.events
			}},
		{"acknowledged and gone without a line", LossAccounted,
			[]string{"A/t-0 acknowledged offset 1 (leader epoch 0, key=7 value=2) to p1, but the batch is missing from the final log of B/t-0 " +
				"on b0"},
			func(*testing.T) []event.Event { return rewritten(1, otherRecord, b0, b1) }},
	} {
		t.Run(d.name, d.run)
	}
}

func TestProduceDefectsAreReported(t *testing.T) {
	answered := func(nth int, with func(*typed.ProduceReturned)) func(*testing.T) []event.Event {
		return func(t *testing.T) []event.Event { return change(t, nth, kindOn(event.ProduceReturned, p2), with) }
	}
	twice := func(*testing.T) []event.Event {
		b := stopped()
		x := b.data(p2, 2, 7, 0)
		op := b.call(p2, clusterB, x, wire.AcksAll)
		b.append(b0, x, event.FromClient)
		b.append(b0, x, event.FromClient)
		b.replicate(clusterB)
		b.returned(p2, clusterB, op, 4, wire.OK)
		return b.events
	}
	atZero := answered(0, func(ack *typed.ProduceReturned) { ack.BaseOffset = 0 })
	for _, d := range []defect{
		{"below the log end", AckOffset,
			[]string{"B/t-0 on b0 acknowledged a batch from p2 at offset 0, but the log end offset was already 4 when the batch was first " +
				"sent"}, atZero},
		{"where it was never appended", AckOffset,
			[]string{"B/t-0 on b0 acknowledged a batch from p2 (producer 7, sequence 0) at offset 9, but it was appended at offset 4 (leader" +
				" epoch 1)"},
			answered(0, func(ack *typed.ProduceReturned) { ack.BaseOffset = 9 })},
		{"inconsistent offset", LinearizableLog, []string{"inconsistent offset", "at offset 9"},
			answered(0, func(ack *typed.ProduceReturned) { ack.BaseOffset = 9 })},
		{"stands twice", AckOffset, []string{"B/t-0 on b0 stored the same batch twice: producer 7, sequence 0, at offset 4 and again at 6"},
			twice},
		{"duplicate", LinearizableLog, []string{"duplicate: B/t-0 on b0", "at offset 4 and again at 6"}, twice},
		{"fresh producer stored twice", FreshProducer, []string{"at offset 4 and again at 6"}, twice},
		{"fresh producer deduplicated against the past", FreshProducer,
			[]string{"producer 7 started at sequence 0 after the reset marker at offset 3 of B/t-0, but its batch was acknowledged at offset" +
				" 0 without being stored there"}, atZero},
		{"fresh producer refused", FreshProducer,
			[]string{"producer 7 started at sequence 0 after the reset marker at offset 3 of B/t-0, but b0 rejected its batch with " +
				"OUT_OF_ORDER_SEQUENCE_NUMBER"},
			func(t *testing.T) []event.Event {
				b := stopped()
				op := b.call(p2, clusterB, b.data(p2, 1, 7, 0), wire.AcksAll)
				b.returned(p2, clusterB, op, -1, wire.OutOfOrderSequenceNumber)
				return b.events
			}},
		{"against real time", LinearizableLog,
			[]string{"A/t-0 acknowledged offset 1 to p2, but an append ending at offset 3 was acknowledged before this one was sent"},
			func(*testing.T) []event.Event {
				b := mirrored()
				op := b.call(p2, clusterA, b.logs[a0][1], wire.AcksAll)
				b.returned(p2, clusterA, op, 1, wire.OK)
				return b.events
			}},
	} {
		t.Run(d.name, d.run)
	}
}

func TestReadOnlyDefectsAreReported(t *testing.T) {
	for _, d := range []defect{
		{"append while mirroring", ReadOnly,
			[]string{"B/t-0 on b0 accepted a client write at offset 3 (leader epoch 0)",
				"although the broker knows that the topic is mirrored (desired state: mirroring) and last read the state MIRRORING"},
			func(*testing.T) []event.Event {
				b := mirrored()
				b.append(b0, b.data(p2, 1, -1, -1), event.FromClient)
				return b.events
			}},
		{"append before the state is read", ReadOnly, []string{"B/t-0 on b1 accepted a client write at offset 4 (leader epoch 2)",
			"although the broker knows that the topic is mirrored (desired state: stopped) and has not read the mirror state"},
			func(*testing.T) []event.Event {
				b := stopped()
				b.elect(clusterB, b1, event.CleanElection)
				b.append(b1, b.data(p2, 1, -1, -1), event.FromClient)
				return b.events
			}},
		{"acknowledged between PREPARING and STOPPED", ReadOnly,
			[]string{"B/t-0 acknowledged offset 3 to p2 with acks=all", "between PREPARING and STOPPED"},
			func(*testing.T) []event.Event {
				b := mirrored()
				editAll(b.events, func(seen *typed.IntentSeen) { seen.Desired = record.WantNone })
				b.produce(p2, clusterB, b.data(p2, 1, -1, -1))
				return b.events
			}},
	} {
		t.Run(d.name, d.run)
	}
}

func TestProducerDefectsAreReported(t *testing.T) {
	entry := func(with func(*typed.ProducerReported)) func(*testing.T) []event.Event {
		return func(t *testing.T) []event.Event { return change(t, 0, kindOn(event.ProducerReported, b1), with) }
	}
	for _, d := range []defect{
		{"an entry is left after the reset", ProducerReset,
			[]string{"B/t-0 on b1 still has 1 producer state entry after the reset marker at offset 3"},
			func(t *testing.T) []event.Event {
				return change(t, 0, kindOn(event.ProducersReset, b1), func(reset *typed.ProducersReset) { reset.Entries = 1 })
			}},
		{"an entry from below the reset", ProducerReset,
			[]string{"B/t-0 on b1 has log end offset 5, past the reset marker at offset 3, but still has state for producer 7"},
			entry(func(p *typed.ProducerReported) { p.LastOffset = 2 })},
		{"another last sequence", ProducerReset, []string{"B/t-0 on b1", "last sequence 0, but its producer state has epoch 0, last sequence 5"},
			entry(func(p *typed.ProducerReported) { p.LastSequence = 5 })},
		{"no entry of a producer", ProducerReset, []string{"B/t-0 on b1", "but its producer state has no entry for that producer"},
			entry(func(p *typed.ProducerReported) { p.ProducerID = 8 })},
	} {
		t.Run(d.name, d.run)
	}
}

func TestStateDefectsAreReported(t *testing.T) {
	for _, d := range []defect{
		{"illegal edge", LegalState,
			[]string{"B/t-0: coordinator b1 stored MIRRORING → PREPARING for leader epoch 0, but that is an illegal transition"},
			func(*testing.T) []event.Event {
				b := mirrored()
				b.store(clusterB, record.Preparing)
				return b.events
			}},
		{"stale read", LegalState,
			[]string{"B/t-0: b0 read the mirror state PREPARING#1, but during the read the stored state was only ever STOPPED#4",
				"but during the read the stored state was only ever STOPPED#4"},
			func(*testing.T) []event.Event {
				b := stopped()
				b.state[clusterB], b.version[clusterB] = record.Preparing, 1
				b.read(b0)
				return b.events
			}},
		{"state of an older leader", LegalState,
			[]string{"a write from leader epoch 1 was committed, but a stale write of MIRRORING from leader epoch 0 took effect after it"},
			func(*testing.T) []event.Event {
				b := stopped()
				stale := typed.StateStored{Mirror: mirrorM, State: record.Mirroring, LeaderEpoch: 0, StateEpoch: 9}
				b.on(b1, stale)
				b.on(b1, stateCommitted(stale))
				return b.events
			}},
		{"position of an older leader", LegalState,
			[]string{"a stale write of last mirrored epoch 4 from leader epoch 0 took effect after it"},
			func(*testing.T) []event.Event {
				b := stopped()
				stale := typed.PositionStored{Mirror: mirrorM, Epoch: 4, LeaderEpoch: 0, Run: 9}
				b.on(b1, stale)
				b.on(b1, positionCommitted(stale))
				return b.events
			}},
		{"assertion", Assertion, []string{"a model assertion failed on b0"},
			func(*testing.T) []event.Event {
				b := mirrored()
				b.emit(b0, typed.Asserted{})
				return b.events
			}},
	} {
		t.Run(d.name, d.run)
	}
}

func TestReadDefectsAreReported(t *testing.T) {
	reading := func(from int64, with func(*typed.ConsumerRead)) func(*testing.T) []event.Event {
		return func(*testing.T) []event.Event {
			b := stopped()
			b.consume(r1, clusterB, 0)
			b.produce(p2, clusterB, b.data(p2, 1, 7, 0))
			b.produce(p2, clusterB, b.data(p2, 1, 7, 1))
			b.consume(r1, clusterB, from)
			edit(&b.events[len(b.events)-1], with)
			return b.events
		}
	}
	none := func(*typed.ConsumerRead) {}
	for _, d := range []defect{
		{"unseen", LinearizableLog, []string{"unseen: r1 read offsets 4 to 6 of B/t-0 on b0"},
			reading(4, func(read *typed.ConsumerRead) { read.Digest++ })},
		{"poll skip", LinearizableLog, []string{"poll skip: r1 read offsets 5 to 6",
			"the consumer was at offset 4 and the log has offset 4 (leader epoch 1)"},
			reading(5, none)},
		{"non-monotonic poll", LinearizableLog, []string{"non-monotonic poll: r1 read offsets 3 to 6", "the consumer was at offset 4"},
			reading(3, none)},
		{"unstable read", LinearizableLog, []string{"unstable read: r1", "the high watermark is 6"},
			reading(4, func(read *typed.ConsumerRead) { read.To = 7 })},
		{"aborted read", LinearizableLog, []string{"aborted read: r1", "the last stable offset is 4"},
			func(*testing.T) []event.Event {
				b := stopped()
				x := b.data(p2, 1, 7, 0)
				x.Transactional = true
				b.produce(p2, clusterB, x.Sealed())
				b.consume(r1, clusterB, 0)
				edit(&b.events[len(b.events)-1], func(read *typed.ConsumerRead) { read.ReadCommitted = true })
				return b.events
			}},
	} {
		t.Run(d.name, d.run)
	}
}
