package runner

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/env"
	"mirrorsim/scenarios/runner/internal/loss"
)

// reviewExpectation warns if e, which is due now, is skipped on the file's own schedule or has nothing to check.
func (r *Execution) reviewExpectation(e *format.Expect, skipped bool) {
	switch {
	case r.review == nil:
	case !skipped:
		if vacuous, why, remedy := r.vacuousForTopic(e.Do); vacuous {
			r.review.warn(CannotFail, e.Line, e.String(), "checks nothing: "+why, remedy)
		}
	case r.Options.Choices == nil:
		const why = "is skipped, because the file has choose lines or background faults"
		r.review.warn(CannotFail, e.Line, e.String(), why, "remove `on-schedule calm`")
	default:
		r.review.skipped = true
	}
}

// vacuousForTopic is like vacuous for an expectation that may name a whole topic. It checks nothing if that is so for each partition.
// A total of zero losses also hides any partition with records that its category does not count.
func (r *Execution) vacuousForTopic(e format.Expectation) (vacuous bool, why, remedy string) {
	if _, noLoss := e.(format.NoLoss); noLoss || loss.IsBound(e) && !r.At.complete {
		return false, "", "" // decided when the run ends
	}
	if bound, ok := e.(format.ReportIs); ok && loss.BoundsRecords(bound) {
		return r.vacuousLossBound(bound)
	}
	each := format.PerPartition(e, view{r})
	if len(each) == 0 {
		return true, "the topic does not exist on that cluster", "name a cluster that has it, or move the line further down"
	}
	checked := false
	for _, x := range each {
		idle, because, advice := r.vacuous(x)
		if count, ok := x.(format.ReportIs); ok && idle && r.written(count.TP) {
			return true, because, advice
		}
		checked, why, remedy = checked || !idle, cmp.Or(why, because), cmp.Or(remedy, advice)
	}
	return !checked, why, remedy
}

// vacuous reports whether a met expectation would have been met whatever the brokers did.
func (r *Execution) vacuous(e format.Expectation) (vacuous bool, why, remedy string) {
	switch e := e.(type) {
	case format.ReportIs:
		return r.vacuousLoss(e)
	case format.OffsetIs:
		return e.AtLeast && e.N == 0, "offsets are never negative", "raise the bound"
	case format.EpochIs:
		return e.Op == ">=" && e.N == 0, "leader epochs are never negative", "raise the bound"
	case format.ReasonIs:
		return r.neverMirror(e.TP)
	case format.AttemptsAre:
		return r.neverMirror(e.TP)
	case format.PositionIs:
		return r.neverMirror(e.TP)
	case format.Aborted:
		return r.noTransaction(e.TP)
	case format.ReadsAre:
		if !env.HasStep(handle{r}, func(a *format.Consume) bool { return a.Client == e.Client }) {
			return true, e.Client + " is not consuming", "put `consume` before it"
		}
		return r.hadNoTimeToRead(e.Client)
	case format.GroupReadIs:
		if c, p := r.partition(e.TP); e.PassedOver && !e.AtMost && !r.Ledger().GroupResumed(r.Node[e.Client], c, p) {
			return true, fmt.Sprintf("%s has not resumed from a committed offset on %v, and records skipped by reset= do not count", e.Client, e.TP),
				"put `until committed` before `consume`, or use `expect reads`"
		}
		if !slices.Contains(r.review.assigned, assignment{e.Client, e.TP}) {
			return true, fmt.Sprintf("%s has not consumed %v", e.Client, e.TP), "name the partition that it reads, after `consume`"
		}
		return r.hadNoTimeToRead(e.Client)
	case format.AclIs:
		return e.Absent && !env.HasStep(handle{r}, func(a *format.AlterAcl) bool { return a.Acl == e.Acl && !a.Remove }),
			"no cluster has had this ACL", "put `acl add` before it"
	case format.ConfigIs:
		configured := env.HasStep(handle{r}, func(a *format.Config) bool { return a.Changes(e.Key) }) ||
			slices.ContainsFunc(r.Scenario.Topics, func(t format.Topic) bool { return t.Configs[e.Key.String()] != "" })
		if e.Key == record.MirrorName {
			started := configured || env.HasStep(handle{r}, func(*format.Operate) bool { return true })
			return e.Value == "" && !started, "no step has started a mirror or tried to set this config", "put `start` before it"
		}
		return e.Value == "" && !configured, "no step has set this config", "put `config` before it"
	}
	return false, "", ""
}

// assignment is a partition that a consume step has given to a client.
type assignment struct {
	client    string
	partition format.TP
}

func (r *Execution) neverMirror(tp format.TP) (vacuous bool, why, remedy string) {
	c, p := r.partition(tp)
	stopped := slices.ContainsFunc(r.Ledger().LossReport(p).Failovers, func(f checkers.Failover) bool { return f.Destination == c })
	vacuous = !stopped && r.Ledger().State(c, p) == record.Unknown
	return vacuous, fmt.Sprintf("%v has not been a mirror", tp), "name the destination, after the mirror has started"
}

func (r *Execution) noTransaction(tp format.TP) (vacuous bool, why, remedy string) {
	written := env.HasStep(handle{r}, func(a *format.Produce) bool {
		transactionalWriter := func(c format.Client) bool { return c.Name == a.Client && c.Kind == format.Transactional }
		return a.To.Topic == tp.Topic && slices.ContainsFunc(r.Scenario.Clients, transactionalWriter)
	})
	return !written, "no transaction has written to " + tp.Topic, "produce with a transactional client first"
}

// written reports whether the scenario has put records into the partition, on any cluster.
func (r *Execution) written(tp format.TP) bool {
	same := func(o format.TP) bool { return o.Topic == tp.Topic && o.Partition == tp.Partition }
	return env.HasStep(handle{r}, func(a *format.Produce) bool { return same(a.To) }) ||
		slices.ContainsFunc(r.Scenario.Initial.Logs, func(l format.InitialLog) bool { return same(l.TP) && len(l.Batches) > 0 })
}

// vacuousLoss reports whether e expects no loss or bounds it, of an empty partition, or on a cluster or at a time where its
// category does not count.
func (r *Execution) vacuousLoss(e format.ReportIs) (vacuous bool, why, remedy string) {
	if e.N > 0 && !e.AtMost {
		return false, "", ""
	}
	if !r.written(e.TP) {
		return true, "no record has been written to the partition", "put `produce` before it"
	}
	if r.truncationPending(e) {
		return true, "the mirror has not aligned its log yet",
			"put `until state` or `until quiet` before it, or expect the state that it is stuck in"
	}
	c, p := r.partition(e.TP)
	var demoted, promoted bool
	for _, f := range r.Ledger().LossReport(p).Failovers {
		demoted = demoted || f.Source == c || f.Undone && f.Destination == c
		promoted = promoted || f.Destination == c
	}
	unmirrored, _, _ := r.neverMirror(e.TP)
	plain, _, _ := r.noTransaction(e.TP)
	switch e.Heading {
	case format.Lost, format.TakenAfter:
		vacuous = !demoted
	case format.Discarded:
		vacuous = !demoted || unmirrored
	case format.CutByStop, format.Duplicates:
		vacuous = !promoted
	case format.TurnedRound:
		vacuous = !promoted || plain
	case format.Trimmed, format.CopiedAgain, format.Followed:
		vacuous = unmirrored
	case format.Unexplained:
		vacuous = !demoted && unmirrored
	case format.Hanging:
		vacuous = plain
	case format.Faulted:
		vacuous = !r.faultRemovedData()
	}
	if !vacuous && demoted && promoted {
		return false, "", "" // the cluster has had both roles, so it cannot be the wrong one
	}
	for _, cluster := range r.Scenario.Clusters {
		other := e.TP
		other.Cluster = cluster.Name
		stated := func(x format.ReportIs) bool { return x.Heading == e.Heading && x.TP == other }
		if n := (view{r}).Listed(e.Heading, other); n > 0 && !expectsOfPartition(r, stated) {
			return true, fmt.Sprintf("the count is %d on %s", n, cluster.Name), fmt.Sprintf("expect `%v` of %v", e.Heading, other)
		}
	}
	return vacuous, fmt.Sprintf("`%v` counts on %s", e.Heading, e.Heading.Cluster()), "name that cluster, or move the line further down"
}

// truncationPending reports whether e counts records truncated by log alignment while the partition is still trying to align,
// in a state that the scenario does not expect.
func (r *Execution) truncationPending(e format.ReportIs) bool {
	state := r.Ledger().State(r.partition(e.TP))
	return slices.Contains([]format.Heading{format.Discarded, format.Trimmed, format.CopiedAgain}, e.Heading) &&
		(state == record.Preparing || state == record.Failed) &&
		!expectsOfPartition(r, func(now format.Now) bool {
			is, ok := now.Condition.(format.StateIs)
			return ok && is.TP == e.TP
		})
}

// expects reports whether the scenario has a matching expectation of type E.
func expects[E format.Expectation](r *Execution, match func(E) bool) bool {
	return slices.ContainsFunc(r.Scenario.Expect, func(e format.Expect) bool {
		x, ok := e.Do.(E)
		return ok && match(x)
	})
}

// expectsOfPartition is like expects, but takes an expectation of a whole topic as one for each of its partitions.
func expectsOfPartition[E format.Expectation](r *Execution, match func(E) bool) bool {
	return expects(r, func(whole format.Expectation) bool {
		return slices.ContainsFunc(format.PerPartition(whole, view{r}), func(e format.Expectation) bool {
			x, ok := e.(E)
			return ok && match(x)
		})
	})
}

// reviewHolds uses the final verdicts, because some properties are checked only at the end of a run.
func (r *Execution) reviewHolds() {
	for _, e := range r.Scenario.Expect {
		holds, ok := e.Do.(format.Holds)
		if !ok || e.Calm && r.perturbed() {
			continue
		}
		i := slices.IndexFunc(r.Result.Verdicts, func(v checkers.Verdict) bool { return v.Property == holds.Property })
		switch {
		case i < 0 || r.Result.Verdicts[i].Status == checkers.NotExercised:
			r.review.warn(CannotFail, e.Line, e.String(), "checks nothing: the property was not exercised",
				"add steps that exercise it (`live`, for a liveness property)")
		case r.Result.Verdicts[i].Status == checkers.NotPromised:
			r.review.warn(CannotFail, e.Line, e.String(), "was excused: "+r.Result.Verdicts[i].Why, "remove that fault or this line")
		}
	}
}

// reviewExcuses warns of excuses that the scenario does not expect. Which properties a fault breaks depends on the schedule,
// so an expected excuse need not occur.
func (r *Execution) reviewExcuses() {
	excused := r.Result.Caveats().Excused
	var expected, unexpected []string
	for _, e := range r.Scenario.Expect {
		want, ok := e.Do.(format.Excused)
		if !ok || e.Calm && r.perturbed() {
			continue
		}
		expected = append(expected, want.Properties...)
		if len(excused) == 0 && !r.faultRemovedData() {
			const why = "is unused: no fault removed committed data"
			r.review.warn(CannotFail, e.Line, e.String(), why, "check the timing of the fault, or remove the line")
		}
	}
	if slices.Contains(expected, checkers.Durability.String()) { // the same damage excuses these, and older scenarios cannot name them
		expected = append(expected, checkers.PromotionKeeps.String(), checkers.ElectableComplete.String())
	}
	for _, x := range excused {
		if !slices.Contains(expected, x.Property) {
			unexpected = append(unexpected, x.Property)
		}
	}
	if list := strings.Join(unexpected, ","); list != "" {
		r.review.warn(PropertyExcused, 0, list, "passed only because it was excused",
			"remove the cause on the `Excused` line or, if it is intended, add `expect excused "+list+"`")
	}
}

func (r *Execution) faultRemovedData() bool {
	for _, pt := range r.Ledger().Parts {
		if pt.Fault(0, func(*record.Batch) bool { return true }) != "" {
			return true
		}
	}
	return false
}

// reviewScenario warns if the run as a whole did or checked nothing.
func (r *Execution) reviewScenario() {
	s := r.Scenario
	checksSomething := func(e format.Expect) bool {
		_, excuse := e.Do.(format.Excused)
		return !excuse
	}
	checks := slices.ContainsFunc(s.Expect, func(e format.Expect) bool { return !e.Calm && checksSomething(e) })
	switch {
	case len(r.At.Steps) == 1:
		r.review.warn(CannotFail, 0, "scenario "+s.Name, "has no steps", "add some, such as `produce` and `start`")
	case len(r.Result.outOfScope) > 0 && !slices.ContainsFunc(s.Expect, checksSomething):
		r.review.warn(CannotFail, 0, "scenario "+s.Name, "has no expectation for this protocol", "state its outcome with `under`")
	case r.review.skipped && !checks:
		r.review.warn(CannotFail, 0, "scenario "+s.Name, "has no expectation for a random schedule", "add one without `on-schedule calm`")
	}
}
