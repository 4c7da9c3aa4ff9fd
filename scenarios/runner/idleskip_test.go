package runner

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"mirrorsim/checkers/property"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/sim/choice"
)

// withLongWait draws a built-in scenario, and inserts a wait that is long enough to be skipped. Half of them get clocks that run out
// during that wait.
func withLongWait(t *rapid.T) (*format.Scenario, Options) {
	file := rapid.SampledFrom(catalogue.All()).Draw(t, "file")
	s, err := file.Scenario()
	if err != nil {
		t.Fatal(err)
	}
	design, err := Choose(s, "", nil)
	if err != nil {
		t.Fatal(err)
	}
	wait := id.Duration(rapid.IntRange(15*60, 40*60).Draw(t, "seconds")) * id.Second
	s.Steps = slices.Insert(s.Steps, rapid.IntRange(0, len(s.Steps)-1).Draw(t, "index"), format.Step{Do: &format.Wait{For: wait}})
	s.Expect = []format.Expect{{Do: format.NoLoss{}, After: len(s.Steps)}}
	if rapid.Bool().Draw(t, "short clocks") {
		topic := s.Topics[0]
		retention := &format.Config{Topics: []string{topic.Name}, On: topic.On, Key: "retention.ms", Value: "800000"}
		s.Steps = slices.Insert(s.Steps, 0, format.Step{Do: retention})
		s.Expect[0].After++
		s.Settings = append(s.Settings, format.Set{Key: "offsets-retention", Token: "12m"})
	}
	return s, Options{Protocol: design.Config}
}

// conclusion describes the verdicts and the loss report of a run. It does not say which of the unviolated properties were exercised.
// A skip shifts the phase of long polls, and that decides whether a follower sees a new log start offset before the next step.
func conclusion(r *Result) (lines []string) {
	for _, v := range r.Verdicts {
		if v.Status != property.Holds && v.Status != property.NotExercised {
			lines = append(lines, fmt.Sprint(v.Property, " ", v.Status))
		}
	}
	for _, f := range r.Failures {
		lines = append(lines, f.Text)
	}
	for _, x := range r.Ledger.LossReports() {
		lines = append(lines, fmt.Sprintf("%v %+v %+v", x.Partition, x.Categories(), x.Missing))
	}
	return lines
}

func mustRun(t *rapid.T, s *format.Scenario, o Options) *Result {
	r, err := Run(s, o)
	if err != nil {
		t.Fatalf("%v\n%v", err, s)
	}
	return r
}

func TestSkippingChangesNoVerdict(t *testing.T) {
	testenv.Long(t)
	runs, skipping := 0, 0
	rapid.Check(t, func(t *rapid.T) {
		s, o := withLongWait(t)
		skipped := mustRun(t, s, o)
		o.neverSkip = true
		whole := mustRun(t, s, o)
		if diff := cmp.Diff(conclusion(whole), conclusion(skipped)); diff != "" || whole.Skipped > 0 {
			t.Fatalf("(-simulated +skipped):\n%s\n%v", diff, s)
		}
		runs, skipping = runs+1, skipping+int(id.Bit(skipped.Skipped > 0))
	})
	if 2*skipping < runs {
		t.Errorf("only %d of %d runs skipped any time", skipping, runs)
	}
}

func TestSeededRunsWithSkipsReplayExactly(t *testing.T) {
	testenv.Long(t)
	runs, skipping := 0, 0
	rapid.Check(t, func(t *rapid.T) {
		s, o := withLongWait(t)
		seed := rapid.Uint64().Draw(t, "seed")
		first, again := mustRun(t, s, o.WithSeed(seed)), mustRun(t, s, o.WithSeed(seed))
		o = o.WithSeed(seed)
		o.Choices = choice.Replay(first.Deviations, nil)
		replayed := mustRun(t, s, o)
		if again.Hash != first.Hash || replayed.Hash != first.Hash || replayed.Skipped != first.Skipped {
			t.Fatalf("hashes %x, %x again and %x replayed, of\n%v", first.Hash, again.Hash, replayed.Hash, s)
		}
		runs, skipping = runs+1, skipping+int(id.Bit(first.Skipped > 0))
	})
	if 2*skipping < runs {
		t.Errorf("only %d of %d runs skipped any time", skipping, runs)
	}
}

// In each outage something is retried without effect. The steps after it must find what they would find if every retry were simulated.
func TestSkippingRetriesChangesNoVerdict(t *testing.T) {
	testenv.Long(t)
	const head = "cluster A brokers=2\ncluster B brokers=3\ntopic t on A partitions=1 replicas=2\nclient p producer on A\n" +
		"client g group on A\nmirror m from A to B\nproduce p A/t-0 2\nconsume g A/t\nstart t in m\n"
	const mirroring = "until same-log A/t B/t\n"
	const tail = "wait 50m\nuntil same-log A/t B/t\nstop t in m\nuntil writable B/t\nexpect no-loss\n"
	for name, c := range map[string]struct{ revision, steps string }{
		"a start without the source": {"first", "fault crash A for 40m\n"},
		"a state write":              {"aligned", mirroring + "fault crash b0 for 40m\nfault crash b1 for 40m\nproduce p A/t-0 1\n"},
		"a fetch onto a full disk": {"hardened", mirroring + "fault disk-full b0 for 40m\nfault disk-full b1 for 40m\n" +
			"fault disk-full b2 for 40m\nproduce p A/t-0 1\n"},
	} {
		t.Run(name, func(t *testing.T) {
			skipped, whole := withAndWithoutSkipping(t, "scenario outage\nprotocol "+c.revision+"\n"+head+c.steps+tail)
			if diff := cmp.Diff(conclusion(whole), conclusion(skipped)); diff != "" || skipped.Skipped < 15*id.Minute {
				t.Errorf("%v skipped (-simulated +skipped):\n%s", skipped.Skipped, diff)
			}
		})
	}
}

// A config that changes after a skip reaches the copy at the next sync, which is at a multiple of the period.
func TestARareMetadataSyncKeepsItsTimes(t *testing.T) {
	r := play(t, `scenario rare-sync
protocol aligned
setting metadata-refresh=25m
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=1 replicas=1
mirror m from A to B
start t in m
config t on A retention.ms=900000000
at 2510m config t on A retention.ms=800000000
wait 14m
expect config t on B retention.ms=900000000
wait 2m
expect config t on B retention.ms=800000000
`, nil)
	if r.Summary() != "" || r.Skipped < r.Virtual*9/10 {
		t.Errorf("%v of %v skipped; %s", r.Skipped, r.Virtual, r.Summary())
	}
}

func withAndWithoutSkipping(t *testing.T, text string) (skipped, whole *Result) {
	t.Helper()
	s, err := testcase.Parse("test.scn", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	if skipped, err = Run(s, Options{}); err != nil {
		t.Fatal(err)
	}
	if whole, err = Run(s, Options{neverSkip: true}); err != nil {
		t.Fatal(err)
	}
	return skipped, whole
}
