package linearize_test

import (
	"strings"
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/linearize"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

func TestSecondOpinionOfWholeHistories(t *testing.T) {
	for name, b := range map[string]*Builder{"f1": F1(), "stopped": Stopped()} {
		t.Run(name, func(t *testing.T) {
			if anomalies, counts := CrossChecked(b.Events); len(anomalies) > 0 || counts.Windows < 2 || counts.NotChecked > 0 {
				t.Errorf("%v, %+v", anomalies, counts)
			}
		})
	}
}

// A pending request keeps the window of a desired state open.
func TestWindowsThatAreTooLargeAreNotJudged(t *testing.T) {
	for requests, want := range map[int]linearize.CrossCounts{
		linearize.WindowOperations - 1: {Windows: 1, Operations: linearize.WindowOperations},
		linearize.WindowOperations:     {NotChecked: 1},
	} {
		b := Booted()
		b.Request(wire.StartMirrorTopics)
		for range requests {
			b.Request(wire.StopMirrorTopics).Returned(wire.TopicNotInClusterMirror)
		}
		if anomalies, counts := CrossChecked(b.Events); len(anomalies) > 0 || counts != want {
			t.Errorf("%d requests: %v, %+v, want %+v", requests, anomalies, counts, want)
		}
	}
}

func TestNoWindowOfALogIsSkipped(t *testing.T) {
	b := Booted()
	b.Call(P2, ClusterA, b.Data(P2, 1, -1, -1), wire.AcksAll) // never returns
	const appends = 2 * linearize.WindowOperations
	for i := range appends {
		b.Plain(id.Node(20 + i%(2*linearize.WindowClients)))
	}
	anomalies, counts := CrossChecked(b.Events)
	if len(anomalies) > 0 || counts.NotChecked > 0 || counts.Operations != appends+counts.Windows {
		t.Errorf("%v, %+v", anomalies, counts)
	}
}

func TestWindowIsCutWhereNothingIsPending(t *testing.T) {
	b := Booted()
	for range 10 * linearize.CutAfter {
		b.Plain(P1)
	}
	// Each window ends with the leader's log as one more operation.
	want := linearize.CrossCounts{Windows: 10, Operations: 10 * (linearize.CutAfter + 1)}
	if anomalies, counts := CrossChecked(b.Events); len(anomalies) > 0 || counts != want {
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
			b := Booted()
			for range 4 {
				b.Plain(P1)
			}
			b.On(A0, typed.StartMoved{LogStart: c.start})
			if c.lost {
				b.Truncate(A0, 3, event.Diverged)
			}
			if anomalies, counts := CrossChecked(b.Events); len(anomalies) != c.anomalies || counts.Windows == 0 {
				t.Errorf("%v, %+v", anomalies, counts)
			}
		})
	}
}

// lose has the leader of A lose the last batch, which was acknowledged with the given acks, at an election.
func lose(acks int8, why func(b *Builder)) []event.Event {
	b := Booted()
	b.Plain(P1)
	x := b.Data(P2, 1, -1, -1)
	op := b.Call(P2, ClusterA, x, acks)
	x = b.Append(A0, x, event.FromClient)
	if acks == wire.AcksAll {
		b.HighWatermark(A0, b.End(A0))
	}
	b.Returned(P2, ClusterA, op, x.Base, wire.OK)
	why(b)
	b.Plain(P1)
	return b.Events
}

func TestWhatIsLost(t *testing.T) {
	elected := func(cause event.ChangeCause) func(*Builder) {
		return func(b *Builder) {
			b.Elect(ClusterA, A1, cause)
			b.Truncate(A0, 1, event.Diverged)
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
		{"power loss of another broker", lose(wire.AcksAll, func(b *Builder) {
			b.RestartsWith(A0, event.PowerLoss, 1)
			elected(event.CleanElection)(b)
		}), 1},
		{"power loss of the next leader", lose(wire.AcksAll, func(b *Builder) {
			b.RestartsWith(A0, event.PowerLoss, 1)
			b.Elect(ClusterA, A0, event.CleanElection)
		}), 0},
		{"process crash of the next leader", lose(wire.AcksAll, func(b *Builder) {
			b.RestartsWith(A0, event.ProcessCrash, 1)
			b.Elect(ClusterA, A0, event.CleanElection)
		}), 1},
		{"after a harmless unclean election", lose(wire.AcksAll, func(b *Builder) {
			b.Elect(ClusterA, A0, event.UncleanElection)
			elected(event.CleanElection)(b)
		}), 1},
		{"after a harmless power loss", lose(wire.AcksAll, func(b *Builder) {
			b.RestartsWith(A1, event.PowerLoss, 1)
			elected(event.CleanElection)(b)
		}), 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			if anomalies, counts := CrossChecked(c.events); len(anomalies) != c.anomalies || counts.NotChecked > 0 {
				t.Errorf("%v, %+v", anomalies, counts)
			}
		})
	}
}

func TestIntentsAreLinearizable(t *testing.T) {
	const start, stop = wire.StartMirrorTopics, wire.StopMirrorTopics
	for _, c := range []struct {
		name  string
		write func(b *Builder)
		words string // of the anomaly; "" if there is none
	}{
		{"start, stop, start", func(b *Builder) {
			b.Request(start).Changed().Returned(wire.OK)
			b.Request(stop).Changed().Returned(wire.OK)
			b.Request(start).Changed().Returned(wire.OK)
		}, ""},
		{"an earlier attempt took effect", func(b *Builder) {
			b.Request(start).Changed().Returned(wire.TopicAlreadyInClusterMirror)
		}, ""},
		{"one that timed out takes effect later", func(b *Builder) {
			r := b.Request(start).Returned(wire.RequestTimedOut)
			r.Changed()
			b.Request(stop).Changed().Returned(wire.OK)
		}, ""},
		{"one that timed out takes effect twice", func(b *Builder) {
			r := b.Request(start).Returned(wire.RequestTimedOut)
			r.Changed()
			b.Request(stop).Changed().Returned(wire.OK)
			r.Changed()
		}, "the desired state mirroring in the metadata log"},
		{"a start takes effect again after the stop", func(b *Builder) {
			r := b.Request(start).Changed().Returned(wire.OK)
			b.Request(stop).Changed().Returned(wire.OK)
			r.Changed()
		}, "the desired state mirroring in the metadata log"},
		{"a stop that changed nothing", func(b *Builder) {
			b.Request(start).Changed().Returned(wire.OK)
			b.Request(stop).Returned(wire.OK)
		}, "the desired state mirroring in the metadata log"},
		{"a start of a plain topic is refused", func(b *Builder) {
			b.Request(start).Returned(wire.TopicAlreadyInClusterMirror)
		}, "the request for desired state mirroring by b-admin"},
		{"a stop of a mirrored topic is refused", func(b *Builder) {
			b.Request(start).Changed().Returned(wire.OK)
			b.Request(stop).Returned(wire.TopicNotInClusterMirror)
		}, "the request for desired state stopped by b-admin"},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Booted()
			c.write(b)
			anomalies, _ := CrossChecked(b.Events)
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
	b := Booted()
	b.Request(wire.StartMirrorTopics).Changed().Returned(wire.OK)
	b.Request(wire.StopMirrorTopics).Changed().Returned(wire.OK)
	started := *b.Emit(BLog, typed.Started{Incarnation: 2})
	for _, want := range []record.Desired{record.WantMirroring, record.WantStopped} {
		e := b.On(BLog, typed.IntentChanged{Topic: TopicT, Mirror: MirrorM, Desired: want})
		e.At = started.At
	}
	if anomalies, _ := CrossChecked(b.Events); len(anomalies) > 0 {
		t.Errorf("refused: %v", anomalies)
	}
}

func TestCrossVerdict(t *testing.T) {
	c := linearize.NewCrossCheck(TwoClusters)
	if v, _ := c.Verdict(0); v.Status != property.NotExercised || v.Property != "cross-check" {
		t.Errorf("without an event: %+v", v)
	}
	events := lose(wire.AcksAll, func(b *Builder) {
		b.Elect(ClusterA, A1, event.CleanElection)
		b.Truncate(A0, 1, event.Diverged)
	})
	for i := range events {
		c.Observe(&events[i])
	}
	v, counts := c.Verdict(uint64(len(events)))
	if v.Status != property.Violated || v.Count != 1 || v.Occasions != counts.Windows ||
		!strings.Contains(v.Violations[0].Sentence, "A/t-0") {
		t.Errorf("%+v, %+v", v, counts)
	}
}

// A read is judged against the log that served it, even if that log changes before the response arrives.
func TestReadsOfAMirroredLog(t *testing.T) {
	for name, meanwhile := range map[string]func(*Builder){
		"nothing":    func(*Builder) {},
		"truncation": func(b *Builder) { b.Truncate(B0, 1, event.AlignedToLME) },
		"compaction": func(b *Builder) { b.On(B0, typed.Compacted{End: 1}) },
		"deletion":   func(b *Builder) { b.On(B0, typed.ReplicaRemoved{}) },
		"unclean election": func(b *Builder) {
			b.Truncate(B1, 1, event.Diverged)
			b.Elect(ClusterB, B1, event.UncleanElection)
		},
	} {
		for wrongBits := range 2 {
			b := Mirrored()
			b.Consume(R1, ClusterB, 0)
			read := typed.AsConsumerRead(&b.Events[len(b.Events)-1])
			b.Events = b.Events[:len(b.Events)-1]
			meanwhile(b)
			read.Digest ^= uint64(wrongBits)
			b.On(R1, read)
			if anomalies, _ := CrossChecked(b.Events); len(anomalies) != wrongBits {
				t.Errorf("%s, %d wrong bits: %v", name, wrongBits, anomalies)
			}
		}
	}
}

// Without a reset marker, a producer that moves with a batch in flight is told the offset of the mirrored copy.
func TestRetryOfAMirroredBatch(t *testing.T) {
	for wrongBy := range 2 {
		b := Stopped()
		x := b.Logs[B0][0]
		b.Returned(P1, ClusterB, b.Call(P1, ClusterB, x, wire.AcksAll), x.Base+int64(wrongBy), wire.OK)
		if anomalies, _ := CrossChecked(b.Events); len(anomalies) != wrongBy {
			t.Errorf("offset wrong by %d: %v", wrongBy, anomalies)
		}
	}
}
