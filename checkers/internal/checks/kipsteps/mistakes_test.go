package kipsteps_test

import (
	"slices"
	"strings"
	"testing"

	"mirrorsim/checkers/internal/checks/kipsteps"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/protocol"
	rec "mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// edit changes a history, and reports whether it found the place.
type edit func(events []event.Event) ([]event.Event, bool)

// change edits the last event of type T that f accepts.
func change[T typed.Event](f func(x *T) bool) edit {
	return func(events []event.Event) ([]event.Event, bool) {
		for i, old := range slices.Backward(events) {
			if x, ok := typed.Unpack(&old).(T); ok && f(&x) {
				events[i] = x.Pack()
				events[i].Index, events[i].At, events[i].Node, events[i].Life = old.Index, old.At, old.Node, old.Life
				return events, true
			}
		}
		return events, false
	}
}

// drop removes every event of type T that f accepts.
func drop[T typed.Event](f func(x T) bool) edit {
	return func(events []event.Event) ([]event.Event, bool) {
		n := len(events)
		events = slices.DeleteFunc(events, func(e event.Event) bool {
			x, ok := typed.Unpack(&e).(T)
			return ok && f(x)
		})
		return events, len(events) < n
	}
}

func all[T any](T) bool { return true }

// swap sets *v if it has the old value, and reports whether it did.
func swap[T comparable](v *T, old, next T) bool {
	if *v != old {
		return false
	}
	*v = next
	return true
}

func result(old, next wire.Code) edit {
	return change(func(x *typed.AdminReturned) bool { return swap(&x.Code, old, next) })
}

func sees(old, next rec.Desired) edit {
	return change(func(x *typed.IntentSeen) bool { return swap(&x.Desired, old, next) })
}

func stores(old, next rec.State) edit {
	return change(func(x *typed.StateWriteCalled) bool { return swap(&x.State, old, next) })
}

func truncates(cause event.TruncateCause, old, next int64) edit {
	return change(func(x *typed.Truncated) bool { return x.Cause == cause && swap(&x.LogEnd, old, next) })
}

func dropStep(s protocol.Step) edit {
	return drop(func(x typed.StopStepDone) bool { return x.Step == s })
}

// mistakes turn a correct history into that of a wrong implementation. step and want are parts of the first violation.
var mistakes = []struct {
	name, revision string
	edit           edit
	step, want     string
}{
	{"N1", "start-stop", result(wire.MirrorTopicNotStopped, wire.OK),
		"Add 3 (validate the start)", "expected a refusal for mirror m because the topic is paused in mirror m"},
	{"N1", "add-remove", result(wire.UnknownTopicOrPartition, wire.OK), "Resume 2 (validate the resume)", "the topic does not exist"},
	{"N2", "add-remove", result(wire.InvalidClusterMirrorState, wire.OK),
		"Remove 2 / Stop 3 (validate the stop)", "because of the state of partition 1"},
	{"N2", "start-stop", result(wire.InvalidClusterMirrorState, wire.OK), "Pause 2 (validate the pause)", "the state of partition 1"},
	{"N1", "start-stop", change(func(x *typed.IntentChanged) bool { return swap(&x.Mirror, 1, 2) }),
		"Resume 2 (validate the resume)", "expected the topic to stay paused in mirror m, but the controller made it mirroring in mirror other"},
	{"N5", "start-stop", drop(func(x typed.IntentChanged) bool { return x.Desired == rec.WantStopped }),
		"Add 4 (return each topic's result)", "expected the accepted topic to be stopped in mirror m, but it is mirroring"},
	{"N5", "start-stop", sees(rec.WantMirroring, rec.WantPaused), "Add 5 (detect the start and read the state)", "sees it as paused"},
	{"N5", "start-stop", drop(all[typed.StateReadReturned]), "Add 5 (detect the start and read the state)", "read the stored state first"},
	{"N5", "add-remove", sees(rec.WantStopped, rec.WantMirroring), "Remove 3 / Stop 4 (detect the stop)", "sees it as mirroring"},
	{"N6", "start-stop", sees(rec.WantPaused, rec.WantStopped), "Pause 3 (detect the pause)", "sees it as stopped"},
	{"N6", "start-stop", sees(rec.WantMirroring, rec.WantPaused), "Resume 3 (detect the resume)", "sees it as paused"},
	{"N4", "start-stop", stores(rec.Preparing, rec.Mirroring), "Add 6 (go to PREPARING)", "expected PREPARING after STOPPED"},
	{"N3", "start-stop", change(func(x *typed.LookupReturned) bool { return swap(&x.Epoch, 1, 0) }),
		"Add 7 (return the LME)", "expected LME 1, as stored on the source, but the lookup returned LME 0"},
	{"N3", "start-stop", truncates(event.AlignedToLME, 4, 6),
		"Add 7 (truncate to the LME)", "expected offset 4 for LME 1, but it truncated to offset 6"},
	{"N7", "add-remove", change(func(x *typed.Truncated) bool {
		return x.Cause == event.AlignedToLME && x.LogEndBefore == 4 && swap(&x.LogEnd, 0, 1)
	}), "Add 7 (truncate to the LME)", "expected offset 0 for LME -1, but it truncated to offset 1"},
	{"N3", "start-stop", drop(func(x typed.Truncated) bool { return x.Cause == event.AlignedToLME }),
		"Add 7 (truncate to the LME)", "expected a truncation, but the leader has not truncated"},
	{"N3", "start-stop", alignsEarly, "Add 7 (wait for the replicas)", "has truncated to offset 4, but that log ends at 8"},
	{"S12-started", "start-stop", stores(rec.Preparing, rec.Mirroring), "Add 8 (go to MIRRORING)", "to finish PREPARING, in which it failed"},
	{"N3", "start-stop", drop(all[typed.Aligned]), "Add 8 (go to MIRRORING)", "has not waited for the replicas"},
	{"N5", "start-stop", drop(func(x typed.HighWatermark) bool { return x.HighWatermark == 9 }),
		"Add 8 (fetch as a consumer)", "expected only batches below the source's high watermark 8, but it appended offset 8"},
	{"N5", "hardened", drop(func(x typed.Appended) bool { return x.Origin == event.FromStop && x.Batch.Control == rec.Abort }),
		"Stop 5.4 (abort the open transactions)", "but 3 of 3 got none"},
	{"N5", "hardened", drop(all[typed.PositionStored]), "Remove 4.4 / Stop 5.2 (record the LME)", "acknowledged without that"},
	{"N10", "start-stop", change(func(x *typed.FetchAnswered) bool {
		return x.Fetcher == event.MirrorFetcher && x.Diverging && swap(&x.End, 4, 2)
	}),
		"Add 8 (report a divergence)", "expected a divergence where epoch 3 ends, at offset 4"},
	{"N10", "start-stop", drop(func(x typed.Truncated) bool { return x.Cause == event.Diverged }),
		"Add 8 (truncate a divergence)", "expected a truncation to offset 4, but it fetches from 8"},
	{"N10", "start-stop", change(func(x *typed.Appended) bool {
		if x.Origin != event.FromMirror || !x.Batch.IsData() {
			return false
		}
		x.Batch = x.Batch.At(x.Batch.Base, 9)
		return true
	}), "Add 9 (keep the batch's leader epoch)", "in the source's epoch 4, but it is in epoch 9"},
	{"N6", "start-stop", drop(func(x typed.StateStored) bool { return x.State == rec.Paused }),
		"Add 10 / Pause 6 (persist the state)", "expected PAUSED in __mirror_state"},
	{"N5", "start-stop", dropStep(protocol.StepBump), "Remove 4 / Stop 5 (run the steps in order)", "expected the step bump in STOPPING"},
	{"N5", "start-stop", drop(all[typed.MirrorFetchStopped]), "Remove 4.1 / Stop 5.1 (remove the fetcher)", "one is running"},
	{"N3", "add-remove", change(func(x *typed.PositionWriteCalled) bool { return swap(&x.Epoch, 2, 3) }),
		"Remove 4.4 / Stop 5.2 (record the LME)", "expected LME 2, but it records LME 3"},
	{"N3", "start-stop", drop(all[typed.PositionWriteReturned]), "Remove 4.4 / Stop 5.2 (record the LME)", "expected it to wait"},
	{"N10", "start-stop", change(func(x *typed.StopStepDone) bool { return x.Step == protocol.StepBump && swap(&x.LeaderEpoch, 4, 1) }),
		"Remove 4.2 / Stop 5.3 (bump the leader epoch)", "expected a leader epoch above the last batch's 3, but it is 1"},
	{"N5", "add-remove", truncates(event.CutToLastStable, 5, 6),
		"Remove 4.3 (truncate to the last stable offset)", "expected offset 5, but it truncated to offset 6"},
	{"N5", "aligned", drop(func(x typed.Appended) bool { return x.Origin == event.FromStop && x.Batch.Base == 11 }),
		"Stop 5.4 (abort the open transactions)", "but 1 of 3 got none"},
	{"N5", "hardened", change(func(x *typed.ProducersReset) bool { return swap(&x.Entries, 0, 2) }),
		"Remove 4.5 / Stop 5.5 (reset the producers)", "but 2 entries are left"},
	{"N5", "start-stop", dropStep(protocol.StepReset), "Remove 5 / Stop 6 (go to STOPPED and accept writes)", "the step reset first"},
	{"N6", "start-stop", drop(all[typed.MirrorFetchStopped]), "Pause 4 (remove the fetcher)", "one is running"},
	{"N6", "start-stop", stores(rec.Paused, rec.Mirroring), "Pause 5 (go to PAUSED)", "expected PAUSED after PAUSING"},
	{"N6", "start-stop", syncsPaused, "Pause 5 (halt the metadata sync)", "expected no sync of topic held"},
	{"N6", "start-stop", stores(rec.Mirroring, rec.Preparing), "Resume 4 (go straight to MIRRORING)", "expected MIRRORING after PAUSED"},
	{"N6", "start-stop", change(func(x *typed.MirrorFetchStarted) bool { return swap(&x.FetchOffset, 3, 0) }),
		"Resume 5 (fetch from the log end)", "expected a fetch from offset 3, but it is from 0"},
}

// alignsEarly ends PREPARING as soon as the leader has truncated the longest log.
func alignsEarly(events []event.Event) ([]event.Event, bool) {
	i := slices.IndexFunc(events, func(e event.Event) bool { return e.Kind == event.Truncated && typed.AsTruncated(&e).LogEndBefore == 8 })
	if i < 0 {
		return events, false
	}
	aligned := typed.Aligned{Partition: events[i].Partition}.Pack()
	aligned.Node = events[i].Node
	return slices.Insert(events, i+1, aligned), true
}

// syncsPaused gives the paused topic the config that the sync has written for another.
func syncsPaused(events []event.Event) ([]event.Event, bool) {
	i := slices.IndexFunc(events, func(e event.Event) bool {
		return e.Kind == event.IntentChanged && typed.AsIntentChanged(&e).Desired == rec.WantPaused
	})
	paused := events[i].Partition.Topic
	return change(func(x *typed.ConfigChanged) bool {
		return x.ByMirror != 0 && x.Topic != paused && swap(&x.Topic, x.Topic, paused)
	})(events)
}

func TestEachStepCanBeViolated(t *testing.T) {
	tested := map[string]bool{}
	for _, m := range mistakes {
		t.Run(m.name+" "+m.step, func(t *testing.T) {
			tested[m.step] = true
			h := record(t, m.name, m.revision)
			if v, _ := h.judge(t); v.Status != property.Holds {
				t.Fatalf("without the mistake: %+v", v)
			}
			var found bool
			if h.events, found = m.edit(h.events); !found {
				t.Fatal("the history has no event to change")
			}
			v, _ := h.judge(t)
			if v.Status != property.Violated {
				t.Fatalf("kip-step: %v", v.Status)
			}
			if got := v.Violations[0].Sentence; !strings.HasPrefix(got, "KIP step "+m.step) || !strings.Contains(got, m.want) {
				t.Errorf("got %q, want step %s and %q", got, m.step, m.want)
			}
		})
	}
	for _, s := range kipsteps.Steps() {
		if name := s.Number + " (" + s.Name + ")"; !tested[name] {
			t.Errorf("no mistake violates %s", name)
		}
	}
}
