package runner_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/wire"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/runner"
)

// paused is a pause that comes after a stop, and a wait for what it would have done.
const paused = runner.StoppedSmall + "pause t in B/m\nuntil state B/t-0=PAUSED within 5s\n"

const stillStopped = "; at the timeout, t is STOPPED in mirror m on B, since line 15 (`stop t in B/m`)"

// A failure says which requests before it were refused; the result and the JSON list them.
func TestRefusalIsTold(t *testing.T) {
	r := play(t, paused)
	want := []calls.Refusal{{Step: 7, Line: 17, Text: "pause t in B/m", Code: wire.MirrorTopicBeingStopped}}
	if diff := cmp.Diff(want, r.Refused); diff != "" {
		t.Fatal(diff)
	}
	const got = "the state of B/t-0 is STOPPED; step 7, `pause t in B/m`, failed with MIRROR_TOPIC_BEING_STOPPED" + stillStopped
	if len(r.Failures) != 1 || r.Failures[0].Message() != got {
		t.Errorf("the failures are %+v", r.Failures)
	}
	text, err := json.Marshal(report.OfRun(r, "test", &runner.Design{Revision: runner.DefaultRevision}, nil))
	if err != nil || !strings.Contains(string(text), `"refused":[{"step":7,"line":17,"text":"pause t in B/m","code":"MIRROR_TOPIC_BEING_STOPPED"}]`) {
		t.Errorf("%v, the report is %s", err, text)
	}
}

// A refusal that an expectation speaks of is no news, wherever the expectation stands.
func TestExpectedRefusalIsNotTold(t *testing.T) {
	r := play(t, paused+"expect error 7=MIRROR_TOPIC_BEING_STOPPED\n")
	if len(r.Refused) > 0 || len(r.Failures) != 1 || r.Failures[0].Message() != "the state of B/t-0 is STOPPED"+stillStopped {
		t.Errorf("refused %+v, failures %+v", r.Refused, r.Failures)
	}
}

// A step that is repeated is told once, by its own line, and a failure with the last three refusals only.
func TestRepeatedRefusals(t *testing.T) {
	r := play(t, strings.Replace(paused, "pause t in B/m\n", `resume t in B/m
repeat 3
pause t in B/m
recover t in B/m
end
resume t in B/m
`, 1))
	want := []calls.Refusal{
		{Step: 7, Line: 17, Text: "resume t in B/m", Code: wire.MirrorTopicNotPaused},
		{Step: 8, Line: 19, Text: "pause t in B/m", Code: wire.MirrorTopicBeingStopped},
		{Step: 8, Line: 20, Text: "recover t in B/m", Code: wire.InvalidClusterMirrorState},
		{Step: 9, Line: 22, Text: "resume t in B/m", Code: wire.MirrorTopicNotPaused},
	}
	if diff := cmp.Diff(want, r.Refused); diff != "" {
		t.Fatal(diff)
	}
	if len(r.Failures) != 1 || strings.Contains(r.Failures[0].Got, "step 7") || strings.Count(r.Failures[0].Got, "failed with") != 3 {
		t.Errorf("the failures are %+v", r.Failures)
	}
}
