package warnings

import (
	"cmp"
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/expect"
	"mirrorsim/scenarios/internal/layout"
)

// Expectation takes a line that is due now, and is either met or skipped. It records what the line accepts, and warns if the line is
// skipped on the file's own schedule or has nothing to check.
func (r *Review) Expectation(e *format.Expect, skipped bool) {
	if r == nil {
		return
	}
	r.acceptExpectation(e.Do, skipped)
	switch {
	case !skipped:
		r.checkOtherClusters(e)
		r.noteEarlyCount(e)
		if vacuous, why, remedy := r.vacuousForTopic(e.Do); vacuous {
			r.cannotFail(e, "checks nothing: "+why, remedy)
		}
	case !r.Seeded():
		const why = "is skipped, because the file has choose lines or background faults"
		r.cannotFail(e, why, "remove `on-schedule calm`")
	default:
		r.skipped = true
	}
}

// StillStands takes a line after the last step, once the run has settled. If it is skipped or still true, it accepts the harm that it shows
// now.
func (r *Review) StillStands(e *format.Expect, skipped bool) {
	switch {
	case r == nil || expect.IsCheckedAtEnd(*e):
	case skipped:
		r.accept(metLine{e.Do, skippedInPlace})
	case showsState(e.Do) && e.Do.Check(r.Checked()) == nil:
		r.accept(metLine{e.Do, checkedInPlace})
	}
}

// showsState reports whether e is about the leader, the ISR or the mirror state of partitions. Checking those has no effect on the run.
func showsState(e format.Expectation) bool {
	switch e.(type) {
	case format.LeaderIs, format.Now, format.ReasonIs:
		return true
	}
	return false
}

// vacuousForTopic is like vacuous for an expectation that may name a whole topic. It checks nothing if that is so for each partition.
// A total of zero losses also hides any partition with records that its category does not count.
func (r *Review) vacuousForTopic(e format.Expectation) (vacuous bool, why, remedy string) {
	if _, noLoss := expect.AsNoLoss(e); noLoss || expect.IsBound(e) && !r.Losses().Final {
		return false, "", "" // decided when the run ends
	}
	if bound, ok := e.(format.ReportIs); ok && expect.BoundsRecords(bound) {
		return r.vacuousLossBound(bound)
	}
	if r.isRunbook() && expect.IsBound(e) && acceptsSome(e) {
		return false, "", "" // an accepting line need not be needed
	}
	each := format.PerPartition(e, r.Checked())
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
func (r *Review) vacuous(e format.Expectation) (vacuous bool, why, remedy string) {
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
		consumes := layout.HasStep(r, func(a *format.Consume) bool { return a.Client == e.Client })
		if !consumes && !layout.HasStep(r, func(a *format.Process) bool { return a.Client == e.Client }) {
			return true, e.Client + " is not consuming", "put `consume` before it"
		}
		return r.hadNoTimeToRead(e.Client)
	case format.GroupReadIs:
		if c, p := r.Partition(e.TP); e.PassedOver && !e.AtMost && !r.Ledger().GroupResumed(r.Layout().Node[e.Client], c, p) {
			return true, fmt.Sprintf("%s has not resumed from a committed offset on %v, and records skipped by reset= do not count", e.Client, e.TP),
				"put `until committed` before `consume`, or use `expect reads`"
		}
		if !slices.Contains(r.assigned, assignment{e.Client, e.TP}) {
			return true, fmt.Sprintf("%s has not consumed %v", e.Client, e.TP), "name the partition that it reads, after `consume`"
		}
		return r.hadNoTimeToRead(e.Client)
	case format.AclIs:
		return e.Absent && !layout.HasStep(r, func(a *format.AlterAcl) bool { return a.Acl == e.Acl && !a.Remove }),
			"no cluster has had this ACL", "put `acl add` before it"
	case format.ConfigIs:
		configured := layout.HasStep(r, func(a *format.Config) bool { return a.Changes(e.Key) }) ||
			slices.ContainsFunc(r.Layout().Scenario.Topics, func(t format.Topic) bool { return t.Configs[e.Key.String()] != "" })
		if e.Key == record.MirrorName {
			started := configured || layout.HasStep(r, func(*format.Operate) bool { return true })
			return e.Value == "" && !started, "no step has started a mirror or tried to set this config", "put `start` before it"
		}
		return e.Value == "" && !configured, "no step has set this config", "put `config` before it"
	}
	return false, "", ""
}

func (r *Review) neverMirror(tp format.TP) (vacuous bool, why, remedy string) {
	c, p := r.Partition(tp)
	stopped := slices.ContainsFunc(r.Ledger().LossReport(p).Failovers, func(f ledger.Failover) bool { return f.Destination == c })
	vacuous = !stopped && r.Ledger().State(c, p) == record.Unknown
	return vacuous, fmt.Sprintf("%v has not been a mirror", tp), "name the destination, after the mirror has started"
}

func (r *Review) noTransaction(tp format.TP) (vacuous bool, why, remedy string) {
	written := layout.HasStep(r, func(a *format.Produce) bool {
		transactionalWriter := func(c format.Client) bool { return c.Name == a.Client && c.Kind == format.Transactional }
		return a.To.Topic == tp.Topic && slices.ContainsFunc(r.Layout().Scenario.Clients, transactionalWriter)
	})
	written = written || layout.HasStep(r, func(a *format.Process) bool { return slices.Contains(a.To, tp.Topic) })
	return !written, "no transaction has written to " + tp.Topic, "produce with a transactional client first"
}

// expects reports whether the scenario has a matching expectation of type E.
func expects[E format.Expectation](r *Review, match func(E) bool) bool {
	return slices.ContainsFunc(r.Layout().Scenario.Expect, func(e format.Expect) bool {
		x, ok := e.Do.(E)
		return ok && match(x)
	})
}

// expectsOfPartition is like expects, but takes an expectation of a whole topic as one for each of its partitions.
func expectsOfPartition[E format.Expectation](r *Review, match func(E) bool) bool {
	return expects(r, func(whole format.Expectation) bool {
		return slices.ContainsFunc(format.PerPartition(whole, r.Checked()), func(e format.Expectation) bool {
			x, ok := e.(E)
			return ok && match(x)
		})
	})
}
