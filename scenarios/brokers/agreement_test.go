package brokers

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/brokers/internal/drive"
)

// seedsDir has the files that `brokers --seeds N --keep DIR` wrote for a contiguous range of seeds, whatever their outcome.
// A seed that the model did not complete was not run, so it has a scenario but no evidence.
const seedsDir = "testdata/seeds"

// agreement is how far a recorded run agrees with the model.
type agreement string

const (
	agreesPlainly    agreement = "agrees throughout"
	endsAtListed     agreement = "ends at a listed difference"
	differsOtherwise agreement = "differs otherwise"
	incomplete       agreement = "is incomplete"
)

func agreementOf(r *drive.Run) agreement {
	switch c := r.Compare(r.Actual); {
	case c.Differs:
		return differsOtherwise
	case c.Agreed < len(r.Actual):
		return endsAtListed
	case c.Agreed < len(r.Steps) || r.Err != nil:
		return incomplete
	}
	return agreesPlainly
}

// recordedAgreement compares the only run of a seed with the model. It reads the stored scenario and does not use the generator.
func recordedAgreement(t *testing.T, seed int) agreement {
	t.Helper()
	path := fmt.Sprintf("%s/seed-%d", seedsDir, seed)
	if _, err := os.Stat(path + ".scn"); err != nil {
		t.Fatalf("the range of seeds has a gap: %v", err)
	}
	if _, err := os.Stat(path + ".yaml"); errors.Is(err, fs.ErrNotExist) {
		return incomplete
	}
	runs := replay(t, path+".yaml")
	if len(runs) != 1 {
		t.Fatalf("%s.yaml has %d runs, want 1", path, len(runs))
	}
	runs[0].Generated = true
	return agreementOf(runs[0])
}

// prose returns a Markdown file on one line, with each link replaced by its text.
func prose(path string) string {
	text := regexp.MustCompile(`\[([^]]+)\]\([^)]+\)`).ReplaceAllString(string(must(os.ReadFile(path))), "$1")
	return strings.Join(strings.Fields(text), " ")
}

// With -v, the test names the seeds of each outcome.
func TestDocumentedAgreementComesFromRecordedSeeds(t *testing.T) {
	testenv.Long(t)
	files, first := must(filepath.Glob(seedsDir+"/*.scn")), 0
	if len(files) == 0 {
		t.Fatalf("%s has no scenario", seedsDir)
	}
	must(fmt.Sscanf(filepath.Base(files[0]), "seed-%d.scn", &first))
	outcomes := make([]agreement, len(files))
	t.Run("seeds", func(t *testing.T) {
		for i := range outcomes {
			t.Run(strconv.Itoa(first+i), func(t *testing.T) {
				t.Parallel()
				outcomes[i] = recordedAgreement(t, first+i)
			})
		}
	})
	seeds := map[agreement][]int{}
	for i, a := range outcomes {
		seeds[a] = append(seeds[a], first+i)
	}
	for _, a := range []agreement{agreesPlainly, endsAtListed, differsOtherwise, incomplete} {
		t.Logf("%s: %v", a, seeds[a])
	}
	plainly := len(seeds[agreesPlainly])
	for path, want := range map[string]string{
		"../../README.md": fmt.Sprintf("at every step in %d of %d random failover scenarios", plainly, len(files)),
		"../../docs/fidelity.md": fmt.Sprintf("| `brokers --seeds %d --seed-start %d` | %d runs agree throughout. "+
			"Ended by a listed difference: %d. Other differences: %d. Incomplete: %d |",
			len(files), first, plainly, len(seeds[endsAtListed]), len(seeds[differsOtherwise]), len(seeds[incomplete])),
	} {
		if !strings.Contains(prose(path), want) {
			t.Errorf("%s must say: %s", path, want)
		}
	}
}

func TestRecordedSeedsEndAtTheirListedDifference(t *testing.T) {
	testenv.Long(t)
	for seed, want := range map[int]string{1730010: "MIRROR_TOPIC_NOT_STOPPED", 1730012: "does not copy a partition"} {
		run := replay(t, fmt.Sprintf("%s/seed-%d.yaml", seedsDir, seed))[0]
		if c := run.Compare(run.Actual); c.Differs || !strings.Contains(strings.Join(c.Listed, "\n"), want) {
			t.Errorf("seed %d: got %q, want %q", seed, c.Listed, want)
		}
		// The same step with a record that nobody wrote is not listed.
		step := run.Compare(run.Actual).Agreed
		setFact(run.Actual[step], "A/t-0 log", strings.TrimPrefix(run.Actual[step].Text()["A/t-0 log"]+" 99:k1@0", "empty "))
		if c := run.Compare(run.Actual); !c.Differs {
			t.Errorf("seed %d with another log: got %q", seed, c.Listed)
		}
	}
}

func TestOnlyAStopInFailedIsListed(t *testing.T) {
	run := replay(t, "../findings/evidence/failover-with-dead-source.yaml")[0]
	c := run.Compare(run.Actual)
	if c.Differs || !slices.Equal(c.Listed, []string{"the prototype accepts a stop in FAILED"}) {
		t.Errorf("got %q", c.Listed)
	}
	setFact(run.Actual[c.Agreed], "B/t-0 state", "MIRRORING")
	if c := run.Compare(run.Actual); !c.Differs {
		t.Errorf("for an accepted stop that promotes nothing, got %q", c.Listed)
	}
}

func TestOnlyAWholeMatchingRunCountsAsAgreeing(t *testing.T) {
	testenv.Long(t)
	for _, test := range []struct {
		name   string
		change func(*drive.Run)
		want   agreement
	}{
		{"as recorded", func(*drive.Run) {}, agreesPlainly},
		{"other offset", func(r *drive.Run) { setFact(r.Actual[5], "B/t-0 group g", "2") }, differsOtherwise},
		{"broke off", func(r *drive.Run) { r.Actual = r.Actual[:3] }, incomplete},
		{"not judged", func(r *drive.Run) { r.Err = errors.New("the final read failed") }, incomplete},
	} {
		run := replay(t, "testdata/failback.yaml")[0]
		test.change(run)
		if got := agreementOf(run); got != test.want {
			t.Errorf("%s: the run %s, want: %s", test.name, got, test.want)
		}
	}
}
