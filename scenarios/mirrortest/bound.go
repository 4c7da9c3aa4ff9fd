package mirrortest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"mirrorsim/checkers"
	"mirrorsim/scenarios/internal/fuzzrun"
	"mirrorsim/scenarios/runner"
)

// maxSkipReasons is the number of reasons in the summary of a fuzz target.
const maxSkipReasons = 5

// undecidedAtBound reports whether the bound on work has left a property of the run undecided.
func undecidedAtBound(result *runner.Result) bool { return result.ReachedBound && result.Unknown() }

// whyUndecided names a run that has reached the bound, and says what kept it working.
func (x *trial) whyUndecided(result *runner.Result) string {
	return fmt.Sprintf("in %s, %s", x.where(), result.CutShort)
}

// reportSkips says how many inputs reached the bound. It fails a target with too many, because a livelock violates no property.
func reportSkips(f *testing.F, run *fuzzrun.Run) {
	f.Helper()
	skips := run.Skips()
	if len(skips.Reasons) == 0 {
		return
	}
	if fuzzrun.Selects(f.Name()) { // without -v, go test discards the log of a target that passes
		_, err := fmt.Fprintf(announcements, "mirrortest: %s\n", describeSkips(skips))
		must(f, err)
	} else {
		f.Logf("%s", describeSkips(skips))
	}
	if skips.TooMany() {
		f.Errorf("inconclusive: %d of %d inputs reached the bound on work, which may be a livelock", len(skips.Reasons), skips.Inputs)
	}
}

func describeSkips(skips fuzzrun.Skips) string {
	inputs := checkers.Several(skips.Inputs, "input", "inputs")
	heading := fmt.Sprintf("skipped %d of %s for reaching the bound on work:", len(skips.Reasons), inputs)
	reasons := slices.Compact(slices.Sorted(slices.Values(skips.Reasons)))
	if more := len(reasons) - maxSkipReasons; more > 0 {
		reasons = append(reasons[:maxSkipReasons], fmt.Sprintf("and %d more", more))
	}
	return heading + "\n  " + strings.Join(reasons, "\n  ")
}
