package warnings

import (
	"slices"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// Step takes a note of the runner.
func (r *Review) Step(note runner.Note) {
	if r == nil {
		return
	}
	switch n := note.(type) {
	case runner.StepBegun:
		r.StepBegun(n.Step.Do)
		r.beforeAction(n.Step.Do)
	case runner.StepPerformed:
		r.checkCleaning(n.Do)
	case runner.StepCompleted:
		r.StepCompleted()
	case runner.StepTimedOut:
		if n.GoesOn {
			r.StepUnused("timed out: "+n.Found, "allow more time, or use `wait` if that is intended")
		} else {
			r.StepTimedOut(r.Current())
		}
	case runner.StepIneffective:
		r.StepUnused(n.Problem, n.Remedy)
	case runner.Assigned:
		r.Assigned(n.Client, n.Partitions...)
	case runner.TopicMissing:
		r.ClientNeeds(n.Client, n.Topic)
		r.StepUnused("starts nothing, because "+n.Topic.Topic+" does not exist there", "first create it, or wait for its mirror")
	case runner.FaultArmed:
		r.faults = append(r.faults, &faultUse{r.Current(), n.Use})
	case runner.FaultApplied:
		r.endWithCluster(n.Step)
	case runner.Judged:
		if n.Outcome == runner.Unmet {
			r.Unmet(n.Expect)
		} else {
			r.Expectation(n.Expect, n.Outcome == runner.Skipped)
		}
	case runner.JudgedAgain:
		r.StillStands(n.Expect, n.Skipped)
	case runner.LivenessBegins:
		r.BeginLivenessPhase()
	case runner.ReaderUnsettled:
		r.Unsettled(n.Reader)
	}
}

func (r *Review) beforeAction(act format.Act) {
	switch a := act.(type) {
	case *format.Produce:
		transactional := func(c format.Client) bool { return c.Name == a.Client && c.Kind == format.Transactional }
		if a.PID >= 0 && slices.ContainsFunc(r.Layout().Scenario.Clients, transactional) {
			r.StepUnused("ignores pid=, because a transactional client gets its producer id from its coordinator",
				"remove pid=, or use a `producer` client")
		}
		r.ClientNeeds(a.Client, a.To)
	case *format.Move:
		r.ClientNeeds(a.Client, a.To)
	case *format.Commit:
		r.concludes(a.Client, a.On, false)
	case *format.Leave:
		r.concludes(a.Client, a.On, true)
	case *format.Abort:
		r.concludes(a.Client, a.On, true)
	case *format.Retention:
		r.cleaning = cleaningStep{before: r.cleaned(a.Partition)}
	case *format.Compact:
		r.beginCompaction(a)
	}
}

func (r *Review) concludes(client, on string, leaves bool) {
	if _, c := r.Layout().ClientOn(client, on); r.Layout().Scenario.IsGroup(client) {
		r.GroupCommand(client, c, leaves)
	}
}
