package mirrortest

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"mirrorsim/checkers/spell"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/internal/fuzzrun"
)

// workerTime is the deadline of one input while fuzzing. Go reports an input that takes 10 seconds as a deadlock.
const workerTime = 8 * time.Second

// postponedRecords has the inputs that the workers could not decide in time, as JSON.
const postponedRecords = "postponed"

// timed is a test with another deadline. The zero time means that there is none.
type timed struct {
	TB
	deadline time.Time
}

// Deadline is that of testing.T.
func (t timed) Deadline() (time.Time, bool) { return t.deadline, !t.deadline.IsZero() }

// checkOrPostpone checks x in a worker. If the run, or the search for a known cause of its failure, takes too long, the input neither
// passes nor fails, and the coordinator checks it after fuzzing.
func (z *fuzzer) checkOrPostpone(t *testing.T, x *trial, run *fuzzrun.Run, in fuzzInput) outcome {
	t.Helper()
	x.postpone = func() {
		record, err := json.Marshal(in)
		must(t, err)
		run.Send(t, postponedRecords, string(record))
		t.SkipNow()
	}
	limited := timed{t, time.Now().Add(workerTime)}
	return z.judge(limited, x, x.runOrPostpone(limited))
}

// runOrPostpone returns a run of x that no deadline has stopped. A trial that cannot be postponed takes as long as it needs.
func (x *trial) runOrPostpone(t TB) *diagnose.Diagnosis {
	t.Helper()
	if x.postpone == nil {
		return x.run(t, x.options)
	}
	ctx, cancel := halfOfTimeLeft(deadlineOf(t))
	defer cancel()
	o := x.options
	o.Stop = func() bool { return ctx.Err() != nil }
	result := x.run(t, o)
	if result.Stopped {
		x.postpone()
	}
	return result
}

// checkPostponed checks the postponed inputs without a deadline, and saves the first that fails. -timeout does not apply to fuzzing.
func (z *fuzzer) checkPostponed(f *testing.F, run *fuzzrun.Run) {
	f.Helper()
	runs := map[string]int{} // the fuzzer can run an input more than once
	for _, record := range run.Received(postponedRecords) {
		runs[record]++
	}
	records := slices.Sorted(maps.Keys(runs))
	if len(records) == 0 {
		return
	}
	_, _ = fmt.Fprintf(announcements, "mirrortest: checking %s that took too long for the fuzzer\n", // only to explain the wait
		spell.Several(len(records), "input", "inputs"))
	var failing *fuzzInput // stays set if its check ends the test
	defer func() {
		if failing != nil {
			path, err := failing.save(fuzzrun.SavedDir(f))
			must(f, err)
			f.Logf("Failing input written to %s", path)
		}
	}()
	for _, record := range records {
		var in fuzzInput
		must(f, json.Unmarshal([]byte(record), &in))
		failing = &in
		x := z.trialOf(f, in.Number, in.Data)
		_, judged := z.check(timed{TB: f}, x)
		failing = nil
		if judged.skipReason != "" {
			for range runs[record] {
				run.CountSkip(f, fuzzrun.Skip{Reason: judged.skipReason, Command: repeatUnsaved(f, in)})
			}
		}
	}
}
