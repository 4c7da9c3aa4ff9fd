package runbooktest

import (
	"flag"
	"fmt"
	"strconv"
	"testing"

	"pgregory.net/rapid"

	"mirrorsim/cmd/dev/testenv"
	_ "mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/runner"
)

// check runs a property on quick or long plans, depending on the suite. -rapid.checks overrides both numbers.
func check(t *testing.T, quick, long int, property func(*rapid.T)) {
	t.Helper()
	checks, short := flag.Lookup("rapid.checks").Value, flag.Lookup("test.short").Value
	count := long
	if testing.Short() {
		count = quick
	}
	set := func(v flag.Value, text string) {
		if err := v.Set(text); err != nil {
			t.Fatal(err)
		}
	}
	defer set(checks, checks.String())
	defer set(short, short.String())
	given := false
	flag.Visit(func(f *flag.Flag) { given = given || f.Name == "rapid.checks" })
	if !given {
		set(checks, strconv.Itoa(count))
	}
	set(short, "false") // or else rapid divides the number by 5
	rapid.Check(t, property)
}

// runHardened runs a plan, and fails if the generator is wrong about it. The product's verdict plays no part in that.
func runHardened(t fataler, p plan) *run {
	t.Helper()
	r := execute(t, build(p), hardened)
	if problem := r.generatorError(); problem != "" {
		t.Fatalf("generator error: %s\n%v", problem, r)
	}
	return r
}

func (r *run) generatorError() string {
	switch {
	case len(r.unfinished) > 0:
		return "a step did not finish"
	case r.harm == "" && len(r.losses) > 0:
		return "the clients saw a loss in a harmless runbook"
	case r.harm != "" && len(r.losses) == 0:
		return "the clients saw no loss in a harmful runbook"
	}
	return ""
}

// missedLoss returns the way in which the verdict denies a loss, or "".
func (r *run) missedLoss() string {
	switch {
	case r.noLossMet:
		return "records are lost, but no-loss is met"
	case r.allClear:
		return "records are lost, but the run gives the all-clear"
	}
	return ""
}

// falseAlarm returns the way in which the verdict claims a problem, or "".
func (r *run) falseAlarm() string {
	switch {
	case !r.noLossMet:
		return "nothing is lost, but no-loss is not met"
	case len(r.violated) > 0:
		return "nothing is lost, but a property is violated"
	case !r.reassures():
		return "nothing is lost, but the run gives no all-clear"
	}
	return ""
}

// wrongVerdict compares the verdict with the intent, and returns the difference or "".
func (r *run) wrongVerdict() string {
	if r.harm != "" {
		return r.missedLoss()
	}
	return r.falseAlarm()
}

// checkAllowance requires that an allowance for exactly the records that the clients miss accepts them, and that a smaller one does not.
func checkAllowance(t *rapid.T, r *run) {
	if r.allowable == "" || len(r.losses) != r.lacking {
		return
	}
	for _, limit := range []int{r.lacking, r.lacking - 1} {
		book := *r.runbook
		book.except = " except"
		for _, name := range r.clusterNames { // in a chain, the report names a mirror of the cluster that took the writes
			book.except += fmt.Sprintf(" %s %s/*<=%d", r.allowable, name, limit)
		}
		if allowed := execute(t, &book, hardened); allowed.noLossMet != (limit == r.lacking) {
			t.Fatalf("the clients miss %d records\n%v", r.lacking, allowed)
		}
	}
}

// checkUnderSeed compares the verdict with the oracle under a random schedule. Other timing can add or avert harm, so the intent does not
// decide. It can also keep a step from finishing, and such a run fails whatever it has lost.
func checkUnderSeed(t *rapid.T, book *runbook, seed uint64) {
	r := executeWith(t, book, hardened, runner.Options{}.WithSeed(seed))
	problem := ""
	switch {
	case len(r.unfinished) > 0:
		t.Log("a step did not finish under the seed")
	case len(r.losses) > 0:
		problem = r.missedLoss()
	case r.harm == "" && !r.erasedSkip:
		problem = r.falseAlarm()
	}
	if problem != "" {
		t.Fatalf("with --seed %d: %s\n%v", seed, problem, r)
	}
}

func TestHardenedVerdictMatchesIntent(t *testing.T) {
	check(t, 15, 100, func(t *rapid.T) {
		r := runHardened(t, plans.Draw(t, "plan"))
		if r.wrongVerdict() != "" {
			t.Fatalf("%s\n%v", r.wrongVerdict(), r)
		}
		checkAllowance(t, r)
		checkUnderSeed(t, r.runbook, 1+rapid.Uint64Range(0, 1<<40).Draw(t, "seed"))
	})
}

// This test does not look at the verdict. If it fails, the generator or the protocol is at fault, and not the loss report.
func TestClientsConfirmTheIntent(t *testing.T) {
	check(t, 5, 20, func(t *rapid.T) { runHardened(t, plans.Draw(t, "plan")) })
}

// The flaws of aligned can add harm, so the oracle takes the place of the intent.
func TestAlignedMissesNoLoss(t *testing.T) {
	checkAligned(t, 20, 300, func(r *run) string {
		if len(r.losses) == 0 {
			return ""
		}
		return r.missedLoss()
	})
}

// Only aligned re-points a mirror without deleting its copy, so hardened cannot show every false alarm.
//
// A flaw of aligned can make a group skip on a copy that is later deleted. That is a loss unless it happened in a drill. The oracle does
// not know about drills, so it cannot call an alarm for such a run false.
func TestAlignedRaisesNoFalseAlarm(t *testing.T) {
	checkAligned(t, 10, 150, func(r *run) string {
		if r.harm != "" || r.erasedSkip || len(r.losses)+len(r.violated) > 0 {
			return ""
		}
		return r.falseAlarm()
	})
}

// checkAligned fails if problem finds one in a run that finished. The flaws of aligned keep a few runbooks from finishing. Such a run
// fails whatever its loss report says, and may end before production is where the plan puts it.
func checkAligned(t *testing.T, quick, long int, problem func(*run) string) {
	t.Helper()
	runs, unfinished := 0, 0
	check(t, quick, long, func(t *rapid.T) {
		r := execute(t, build(plans.Draw(t, "plan")), aligned)
		runs++
		if len(r.unfinished) > 0 {
			unfinished++
		} else if text := problem(r); text != "" {
			t.Fatalf("%s\n%v", text, r)
		}
	})
	if !t.Failed() && unfinished > 3+runs/10 {
		t.Errorf("%d of %d runbooks did not finish, so they test little", unfinished, runs)
	}
}

func TestHarmlessPhaseChangesNoVerdict(t *testing.T) {
	check(t, 5, 30, func(t *rapid.T) {
		p := plans.Draw(t, "plan")
		inserted := oneOf(harmlessPhases, harmlessPhases, harmlessPhases, stayPhases).Draw(t, "kinds")
		index := rapid.IntRange(0, len(p.phases)).Draw(t, "index")
		requireSameVerdict(t, p, p.with(index, inserted.Draw(t, "inserted")))
	})
}

func TestBatchSizeChangesNoVerdict(t *testing.T) {
	testenv.Long(t)
	check(t, 5, 30, func(t *rapid.T) {
		p := plans.Draw(t, "plan")
		changed := p
		changed.phases = redrawBatchSizes(t, p.phases)
		requireSameVerdict(t, p, changed)
	})
}

func redrawBatchSizes(t *rapid.T, phases []phase) (changed []phase) {
	for _, ph := range phases {
		ph.batch, ph.nested = batchSizes.Draw(t, "batch"), redrawBatchSizes(t, ph.nested)
		changed = append(changed, ph)
	}
	return changed
}

// requireSameVerdict lets the all-clear differ only where a run without a failover prints no loss lines at all.
func requireSameVerdict(t *rapid.T, original, changed plan) {
	before, after := runHardened(t, original), runHardened(t, changed)
	sameLines := before.allClear == after.allClear || before.reassures() == after.reassures()
	if before.noLossMet != after.noLossMet || !sameLines {
		t.Fatalf("the verdict changed from that of\n%v\nto that of\n%v", before, after)
	}
}
