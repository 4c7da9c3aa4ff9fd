package checkers

import (
	"strings"
	"testing"

	"mirrorsim/checkers/linearize"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// crossed runs events through a CrossCheck.
func crossed(events []event.Event) ([]Anomaly, CrossCounts) {
	c := NewCrossCheck(topology)
	for i := range events {
		c.Observe(&events[i])
	}
	return c.Finish(uint64(len(events)))
}

func booted() *builder {
	b := &builder{}
	b.boot()
	return b
}

func (b *builder) plain(client id.Node) { b.produce(client, clusterA, b.data(client, 1, -1, -1)) }

func TestSecondOpinionOfWholeHistories(t *testing.T) {
	for name, b := range map[string]*builder{"f1": f1(), "stopped": stopped()} {
		t.Run(name, func(t *testing.T) {
			if anomalies, counts := crossed(b.events); len(anomalies) > 0 || counts.Windows < 2 || counts.NotChecked > 0 {
				t.Errorf("%v, %+v", anomalies, counts)
			}
		})
	}
}

// A pending request keeps the window of a desired state open.
func TestWindowsThatAreTooLargeAreNotJudged(t *testing.T) {
	for requests, want := range map[int]CrossCounts{
		linearize.WindowOperations - 1: {Windows: 1, Operations: linearize.WindowOperations},
		linearize.WindowOperations:     {NotChecked: 1},
	} {
		b := booted()
		b.request(wire.StartMirrorTopics)
		for range requests {
			b.request(wire.StopMirrorTopics).returned(wire.TopicNotInClusterMirror)
		}
		if anomalies, counts := crossed(b.events); len(anomalies) > 0 || counts != want {
			t.Errorf("%d requests: %v, %+v, want %+v", requests, anomalies, counts, want)
		}
	}
}

func TestNoWindowOfALogIsSkipped(t *testing.T) {
	b := booted()
	b.call(p2, clusterA, b.data(p2, 1, -1, -1), wire.AcksAll) // never returns
	const appends = 2 * linearize.WindowOperations
	for i := range appends {
		b.plain(id.Node(20 + i%(2*linearize.WindowClients)))
	}
	if anomalies, counts := crossed(b.events); len(anomalies) > 0 || counts.NotChecked > 0 || counts.Operations != appends+counts.Windows {
		t.Errorf("%v, %+v", anomalies, counts)
	}
}

func TestWindowIsCutWhereNothingIsPending(t *testing.T) {
	b := booted()
	for range 10 * linearize.CutAfter {
		b.plain(p1)
	}
	// Each window ends with the leader's log as one more operation.
	want := CrossCounts{Windows: 10, Operations: 10 * (linearize.CutAfter + 1)}
	if anomalies, counts := crossed(b.events); len(anomalies) > 0 || counts != want {
		t.Errorf("%v, %+v", anomalies, counts)
	}
}

// DeleteRecords takes batches that a window has told of from the leader's log; that is no loss, but what was lost behind them is.
func TestDeletedRecordsAreNotLost(t *testing.T) {
	for _, c := range []struct {
		name      string
		start     int64
		lost      bool
		anomalies int
	}{
		{"some", 2, false, 0},
		{"all", 4, false, 0},
		{"some, and the last one is lost", 2, true, 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := booted()
			for range 4 {
				b.plain(p1)
			}
			b.on(a0, typed.StartMoved{LogStart: c.start})
			if c.lost {
				b.truncate(a0, 3, event.Diverged)
			}
			if anomalies, counts := crossed(b.events); len(anomalies) != c.anomalies || counts.Windows == 0 {
				t.Errorf("%v, %+v", anomalies, counts)
			}
		})
	}
}

// lose has the leader of A lose the last batch, which was acknowledged with the given acks, at an election.
func lose(acks int8, why func(b *builder)) []event.Event {
	b := booted()
	b.plain(p1)
	x := b.data(p2, 1, -1, -1)
	op := b.call(p2, clusterA, x, acks)
	x = b.append(a0, x, event.FromClient)
	if acks == wire.AcksAll {
		b.highWatermark(a0, b.end(a0))
	}
	b.returned(p2, clusterA, op, x.Base, wire.OK)
	why(b)
	b.plain(p1)
	return b.events
}

func TestWhatIsLost(t *testing.T) {
	elected := func(cause event.ChangeCause) func(*builder) {
		return func(b *builder) {
			b.elect(clusterA, a1, cause)
			b.truncate(a0, 1, event.Diverged)
		}
	}
	for _, c := range []struct {
		name      string
		events    []event.Event
		anomalies int
	}{
		{"clean election", lose(wire.AcksAll, elected(event.CleanElection)), 1},
		{"clean election, acks=1", lose(1, elected(event.CleanElection)), 0},
		{"unclean election", lose(wire.AcksAll, elected(event.UncleanElection)), 0},
		{"power loss of another broker", lose(wire.AcksAll, func(b *builder) {
			b.restartsWith(a0, event.PowerLoss, 1)
			elected(event.CleanElection)(b)
		}), 1},
		{"power loss of the next leader", lose(wire.AcksAll, func(b *builder) {
			b.restartsWith(a0, event.PowerLoss, 1)
			b.elect(clusterA, a0, event.CleanElection)
		}), 0},
		{"process crash of the next leader", lose(wire.AcksAll, func(b *builder) {
			b.restartsWith(a0, event.ProcessCrash, 1)
			b.elect(clusterA, a0, event.CleanElection)
		}), 1},
		{"after a harmless unclean election", lose(wire.AcksAll, func(b *builder) {
			b.elect(clusterA, a0, event.UncleanElection)
			elected(event.CleanElection)(b)
		}), 1},
		{"after a harmless power loss", lose(wire.AcksAll, func(b *builder) {
			b.restartsWith(a1, event.PowerLoss, 1)
			elected(event.CleanElection)(b)
		}), 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			if anomalies, counts := crossed(c.events); len(anomalies) != c.anomalies || counts.NotChecked > 0 {
				t.Errorf("%v, %+v", anomalies, counts)
			}
		})
	}
}

// restartsWith crashes a broker, which recovers a log of single-record batches up to end.
func (b *builder) restartsWith(n id.Node, cause event.CrashCause, end int64) {
	b.on(n, typed.Crashed{Cause: cause})
	b.logs[n], b.hw[n] = b.logs[n][:end], min(b.hw[n], end)
	b.on(n, typed.Recovered{LogEnd: end})
}

// request writes a request of B's admin, as the parts of its way in order: called, changed (the metadata log takes it), and
// the error code with which it returns.
type request struct {
	*builder
	op     uint32
	action wire.MirrorAction
}

func (b *builder) request(action wire.MirrorAction) *request {
	b.ops++
	r := &request{b, event.OpOf(uint8(bAdmin), b.ops), action}
	r.on(bAdmin, typed.AdminCalled{
		Topic:   topicT,
		Mirror:  mirrorM,
		Op:      r.op,
		Cluster: clusterB,
		Request: event.AdminRequest(action),
	})
	return r
}

func (r *request) changed() *request {
	want := [...]record.Desired{record.WantMirroring, record.WantStopped}[r.action]
	r.on(bLog, typed.IntentChanged{Topic: topicT, Mirror: mirrorM, Desired: want})
	return r
}

func (r *request) returned(code wire.Code) *request {
	r.on(bAdmin, typed.AdminReturned{Topic: topicT, Mirror: mirrorM, Op: r.op, Cluster: clusterB, Code: code})
	return r
}

func TestIntentsAreLinearizable(t *testing.T) {
	const start, stop = wire.StartMirrorTopics, wire.StopMirrorTopics
	for _, c := range []struct {
		name  string
		write func(b *builder)
		words string // of the anomaly; "" if there is none
	}{
		{"start, stop, start", func(b *builder) {
			b.request(start).changed().returned(wire.OK)
			b.request(stop).changed().returned(wire.OK)
			b.request(start).changed().returned(wire.OK)
		}, ""},
		{"an earlier attempt took effect", func(b *builder) {
			b.request(start).changed().returned(wire.TopicAlreadyInClusterMirror)
		}, ""},
		{"one that timed out takes effect later", func(b *builder) {
			r := b.request(start).returned(wire.RequestTimedOut)
			r.changed()
			b.request(stop).changed().returned(wire.OK)
		}, ""},
		{"one that timed out takes effect twice", func(b *builder) {
			r := b.request(start).returned(wire.RequestTimedOut)
			r.changed()
			b.request(stop).changed().returned(wire.OK)
			r.changed()
		}, "the desired state mirroring in the metadata log"},
		{"a start takes effect again after the stop", func(b *builder) {
			r := b.request(start).changed().returned(wire.OK)
			b.request(stop).changed().returned(wire.OK)
			r.changed()
		}, "the desired state mirroring in the metadata log"},
		{"a stop that changed nothing", func(b *builder) {
			b.request(start).changed().returned(wire.OK)
			b.request(stop).returned(wire.OK)
		}, "the desired state mirroring in the metadata log"},
		{"a start of a plain topic is refused", func(b *builder) {
			b.request(start).returned(wire.TopicAlreadyInClusterMirror)
		}, "the request for desired state mirroring by b-admin"},
		{"a stop of a mirrored topic is refused", func(b *builder) {
			b.request(start).changed().returned(wire.OK)
			b.request(stop).returned(wire.TopicNotInClusterMirror)
		}, "the request for desired state stopped by b-admin"},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := booted()
			c.write(b)
			anomalies, _ := crossed(b.events)
			if c.words == "" {
				if len(anomalies) > 0 {
					t.Errorf("refused: %v", anomalies)
				}
				return
			}
			if len(anomalies) != 1 || anomalies[0].Object != "topic t on B" || !strings.Contains(anomalies[0].Sentence, c.words) {
				t.Errorf("%v, want one of topic t on B with %q", anomalies, c.words)
			}
		})
	}
}

// A metadata log that starts again writes what it holds into the history once more; that is nobody's request.
func TestMetadataLogStartsAgain(t *testing.T) {
	b := booted()
	b.request(wire.StartMirrorTopics).changed().returned(wire.OK)
	b.request(wire.StopMirrorTopics).changed().returned(wire.OK)
	started := *b.emit(bLog, typed.Started{Incarnation: 2})
	for _, want := range []record.Desired{record.WantMirroring, record.WantStopped} {
		e := b.on(bLog, typed.IntentChanged{Topic: topicT, Mirror: mirrorM, Desired: want})
		e.At = started.At
	}
	if anomalies, _ := crossed(b.events); len(anomalies) > 0 {
		t.Errorf("refused: %v", anomalies)
	}
}

func TestCrossVerdict(t *testing.T) {
	c := NewCrossCheck(topology)
	if v, _ := c.Verdict(0); v.Status != NotExercised || v.Property != "cross-check" {
		t.Errorf("without an event: %+v", v)
	}
	events := lose(wire.AcksAll, func(b *builder) {
		b.elect(clusterA, a1, event.CleanElection)
		b.truncate(a0, 1, event.Diverged)
	})
	for i := range events {
		c.Observe(&events[i])
	}
	v, counts := c.Verdict(uint64(len(events)))
	if v.Status != Violated || v.Count != 1 || v.Occasions != counts.Windows ||
		!strings.Contains(v.Violations[0].Sentence, "A/t-0") {
		t.Errorf("%+v, %+v", v, counts)
	}
}

// A read is judged against the log that served it, even if that log changes before the response arrives.
func TestReadsOfAMirroredLog(t *testing.T) {
	for name, meanwhile := range map[string]func(*builder){
		"nothing":    func(*builder) {},
		"truncation": func(b *builder) { b.truncate(b0, 1, event.AlignedToLME) },
		"compaction": func(b *builder) { b.on(b0, typed.Compacted{End: 1}) },
		"deletion":   func(b *builder) { b.on(b0, typed.ReplicaRemoved{}) },
		"unclean election": func(b *builder) {
			b.truncate(b1, 1, event.Diverged)
			b.elect(clusterB, b1, event.UncleanElection)
		},
	} {
		for wrongBits := range 2 {
			b := mirrored()
			b.consume(r1, clusterB, 0)
			read := typed.AsConsumerRead(&b.events[len(b.events)-1])
			b.events = b.events[:len(b.events)-1]
			meanwhile(b)
			read.Digest ^= uint64(wrongBits)
			b.on(r1, read)
			if anomalies, _ := crossed(b.events); len(anomalies) != wrongBits {
				t.Errorf("%s, %d wrong bits: %v", name, wrongBits, anomalies)
			}
		}
	}
}

// Without a reset marker, a producer that moves with a batch in flight is told the offset of the mirrored copy.
func TestRetryOfAMirroredBatch(t *testing.T) {
	for wrongBy := range 2 {
		b := stopped()
		x := b.logs[b0][0]
		b.returned(p1, clusterB, b.call(p1, clusterB, x, wire.AcksAll), x.Base+int64(wrongBy), wire.OK)
		if anomalies, _ := crossed(b.events); len(anomalies) != wrongBy {
			t.Errorf("offset wrong by %d: %v", wrongBy, anomalies)
		}
	}
}
