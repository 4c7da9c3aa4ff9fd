package shrink

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// padding replaces the steps that only pass time with waits. The other passes can then drop the topics, mirrors and clients that
// those steps named.
func (k *shrinker) padding() {
	begins, before := k.stepTimes(), k.taken
	k.replaceByWaits(begins)
	if n := len(begins); k.taken == before && n > 1 {
		k.endWithWait(begins[n-1] - begins[n-2])
	}
	k.joinWaits()
}

// replaceByWaits tries a wait in place of each step, given the result of stepTimes.
func (k *shrinker) replaceByWaits(begins []id.Duration) {
	for i := len(begins) - 2; i >= 0; i-- { // a replacement leaves the times of the earlier steps as they are
		var earlier id.Duration
		if i > 0 {
			earlier = begins[i-1]
		}
		for _, wait := range waitsFor(k.best.Steps[i], earlier, begins[i], begins[i+1]) {
			if k.tryInPlaceOf(i, 1, wait) {
				break
			}
		}
	}
}

// endWithWait drops the steps that only keep the run from coming to rest. It appends a wait for as long as the run went on after
// its last step began, and keeps the wait only if another step can then go.
func (k *shrinker) endWithWait(tail id.Duration) {
	steps := k.best.Steps
	if last := steps[len(steps)-1]; tail < id.Second || isWait(last) || last.Do.Keyword() == "live" {
		return
	}
	before, c := k.kept, *k.best
	c.Steps = append(slices.Clone(steps), format.Step{Do: &format.Wait{For: wholeSeconds(tail)}})
	if k.try(&c) {
		k.steps(func(step format.Step) bool { return !isWait(step) })
	}
	if len(k.best.Steps) > len(steps) {
		k.kept = before
	}
}

func (k *shrinker) joinWaits() {
	for i := len(k.best.Steps) - 2; i >= 0; i-- {
		first, second := k.best.Steps[i], k.best.Steps[i+1]
		a, firstWaits := first.Do.(*format.Wait)
		b, secondWaits := second.Do.(*format.Wait)
		if firstWaits && secondWaits && second.When == (format.When{}) {
			k.tryInPlaceOf(i, 2, format.Step{When: first.When, Do: &format.Wait{For: a.For + b.For}})
		}
	}
}

// stepTimes returns the time at which each step of the best scenario begins, followed by the end of the run. A step that never
// begins has the time of the next one.
func (k *shrinker) stepTimes() []id.Duration {
	if k.over() {
		return nil
	}
	k.runs++
	const never = -1
	times := slices.Repeat([]id.Duration{never}, len(k.best.Steps)+1)
	note := func(v runner.View, note runner.Note) {
		switch n := note.(type) {
		case runner.StepBegun:
			// The steps of a repeat share its number, and those of a lasting outage can go beyond the scenario's.
			if n.Number <= len(k.best.Steps) && times[n.Number-1] == never {
				times[n.Number-1] = v.World().Now()
			}
		case runner.StepsOver:
			times[len(times)-1] = v.World().Now()
		}
	}
	o := k.runOptions().With(runner.Hooks{OnStep: note})
	if _, err := k.run(k.best, o); err != nil {
		return nil
	}
	for i := len(times) - 2; i >= 0; i-- {
		if times[i] == never {
			times[i] = times[i+1]
		}
	}
	return times
}

// waitsFor returns the waits that could stand for a step which lasts from begin to end, the most readable first. A plain wait
// also covers the step's delay, which is counted from the given earlier time. A step that takes no time can still be padding:
// before an `at` step, it makes the run wait for the step before it.
func waitsFor(step format.Step, earlier, begin, end id.Duration) []format.Step {
	if step.When == (format.When{}) {
		earlier = begin
	}
	if isWait(step) {
		return nil
	}
	rounded := format.Step{Do: &format.Wait{For: wholeSeconds(end - earlier)}}
	if _, until := step.Do.(*format.Until); until { // if the exact moment matters, the condition finds it on other schedules too
		return []format.Step{rounded}
	}
	return []format.Step{rounded, {Do: &format.Wait{For: end - earlier}}, {When: step.When, Do: &format.Wait{For: end - begin}}}
}

func isWait(step format.Step) bool {
	_, waits := step.Do.(*format.Wait)
	return waits
}

// wholeSeconds rounds d up.
func wholeSeconds(d id.Duration) id.Duration { return (d + id.Second - 1) / id.Second * id.Second }

// tryInPlaceOf tries the best scenario with one wait in place of n steps from index i on.
func (k *shrinker) tryInPlaceOf(i, n int, wait format.Step) bool {
	c := *k.best
	c.Steps = slices.Replace(slices.Clone(c.Steps), i, i+n, wait)
	moved := withExpect(&c, func(steps int) (int, bool) {
		if steps <= i {
			return steps, true
		}
		return max(steps-n, i) + 1, steps > i+n
	})
	return moved != nil && k.try(moved)
}
