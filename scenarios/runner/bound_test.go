package runner_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/runner"
)

// Follower a1 fetches in a busy loop after the failback, because its log has no offset in common with the leader's.
const spinningFollower = `scenario busy-loop
protocol hardened
set follower-restart=below-start
cluster A brokers=2
cluster B brokers=1
topic t on A partitions=2 replicas=2 mirror-unclean
topic t on B partitions=2 replicas=1 id-of=A
client p producer on A
mirror m from A to B
mirror m from B to A
start t in B/m
fault crash a1 for 32500ms if-spared at-point coordinator.state-appended on=a1
at 15348ms pause t in B/m
produce p A/t-1 1
stop t in B/m
at 56970ms retention B/t-1 before=23
start t in A/m
`

func runBounded(t *testing.T, text string, o runner.Options) *diagnose.Diagnosis {
	t.Helper()
	s, err := testcase.Parse("test.scn", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	r, err := diagnose.Run(s, o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func boundInput(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("testdata/bound/" + name + ".scn")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestABusyLoopReachesTheBound(t *testing.T) {
	if testing.Short() {
		t.Skip("it does all the work that the bound allows")
	}
	for name, c := range map[string]struct {
		steps     string
		undecided bool
	}{
		"without claims":        {"at 86848ms live within 1h read-back\n", false},
		"before an expectation": {"at 86848ms live within 1h\nexpect leo A/t-0=99\n", true},
	} {
		t.Run(name, func(t *testing.T) {
			r := runBounded(t, spinningFollower+c.steps, runner.Options{})
			if !r.ReachedBound || !strings.Contains(r.CutShort, "at line 18") || !strings.Contains(r.CutShort, "t-1 is in a busy loop") {
				t.Errorf("the run was cut short because %q", r.CutShort)
			}
			if got := r.ViolatedProperties(); !slices.Equal(got, []string{"no-hot-loop"}) || len(r.Failures) > 0 || r.Unknown() != c.undecided {
				t.Errorf("violated %v, failures %v, undecided %v", got, r.Failures, r.Unknown())
			}
			if c.undecided {
				return
			}
			if again := runBounded(t, spinningFollower+c.steps, runner.Options{}); again.Hash != r.Hash || again.CutShort != r.CutShort {
				t.Errorf("a second run ended elsewhere: %s", again.CutShort)
			}
		})
	}
}

// A message that is in flight for days keeps the run from becoming idle, and violates nothing.
func TestOnlyAGeneratedRunIsCutShortForItsLength(t *testing.T) {
	if testing.Short() {
		t.Skip("it does all the work that the bound allows")
	}
	const neverIdle = `
cluster A brokers=3
topic t on A partitions=1 replicas=3
client p producer on A
fault late p>A by=20d api=ProduceRequest overtaken
produce p A/t-0 1
wait 4d
`
	generated := runBounded(t, "scenario seed-1-none"+neverIdle, runner.Options{})
	if generated.Verdict() != "unknown" || !strings.Contains(generated.Caveats().ReachedBound, "a message is delayed") {
		t.Errorf("verdict %s, cut short because %q", generated.Verdict(), generated.CutShort)
	}
	written := runBounded(t, "scenario runbook"+neverIdle, runner.Options{}.WithSeed(1))
	if written.Verdict() != "holds" || written.Deliveries <= generated.Deliveries {
		t.Errorf("verdict %s after %d inputs, cut short because %q", written.Verdict(), written.Deliveries, written.CutShort)
	}
}

// Two partitions go from PREPARING to FAILED and back for two days, and each failure is attempt 1 again.
func TestARetryThatStartsOverIsSkipped(t *testing.T) {
	testenv.Long(t)
	r := runBounded(t, boundInput(t, "seed-1151"), runner.Options{})
	if r.ReachedBound || r.Skipped < r.Virtual*9/10 {
		t.Errorf("skipped %v of %v, cut short because %q", r.Skipped, r.Virtual, r.CutShort)
	}
}

func warnsOfWrites(r *diagnose.Diagnosis) bool {
	return slices.ContainsFunc(r.Warnings, func(w warnings.Warning) bool { return strings.HasPrefix(w.Problem, "cannot write its results") })
}

func TestAProcessorWithoutItsOutputBacksOff(t *testing.T) {
	testenv.Long(t)
	r := runBounded(t, boundInput(t, "missing-output-loop"), runner.Options{})
	if r.Verdict() != "holds" || r.Skipped < r.Virtual*9/10 || !warnsOfWrites(r) {
		t.Errorf("verdict %s, skipped %v of %v, warnings %v", r.Verdict(), r.Skipped, r.Virtual, r.Warnings)
	}
}

func TestAStalledProcessorResumesWhenTheFaultEnds(t *testing.T) {
	r := runBounded(t, `scenario stalled
cluster A brokers=2
topic src on A partitions=1 replicas=1 assign=a0
topic out on A partitions=1 replicas=1 assign=a1
topic __consumer_offsets on A partitions=1 replicas=1 assign=a0
topic __transaction_state on A partitions=1 replicas=1 assign=a0
client p producer on A
client app processor on A
process app A/src to out
wait 5s
fault cut app>a1 for 10h
produce p A/src-0 3
wait 605m
expect exactly-once app
`, runner.Options{})
	if r.Verdict() != "holds" || r.Skipped == 0 || warnsOfWrites(r) {
		t.Errorf("verdict %s (%s), skipped %v, warnings %v", r.Verdict(), r.Summary(), r.Skipped, r.Warnings)
	}
}
