package runner

import (
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/work"
)

// Charge implements sim.Meter. Every input of the run and its forks comes by here, whichever loop drives the world.
func (h handle) Charge(to id.Node, in node.Input) bool {
	r := h.r
	if r.inputs++; r.inputs%stopEvery == 0 {
		r.meter.Resize(r.size())
		r.pollStop()
	}
	if !r.meter.Charge(r.World.Now(), to, in) && !r.Result.ReachedBound {
		r.Result.ReachedBound, r.verdictsAtBound = true, r.Suite().Verdicts()
		r.Result.CutShort = "" // this reason matters more than an outage that has replaced the steps
		r.cutShort("it reached the bound on its work: " + r.meter.Describe(&r.Names))
	}
	return !r.Result.ReachedBound && !r.Result.Stopped
}

// beforeChange precedes whatever the scenario does to the world. The change may cause work, and may let a stalled processor go on.
func (r *Execution) beforeChange() {
	r.meter.Resize(r.size())
	r.meter.Renew()
	r.wakeProcessors()
}

const (
	replicasPerCluster = 3                    // the margin of the bound covers a higher replication factor
	usualPoll          = 500 * id.Millisecond // the default of replica.fetch.wait.max.ms, the shortest period of an idle run
	longestRetryPeriod = 30 * id.Minute       // the rest of a longer pause between retries is skipped

	// How long a run may take to become idle, unless its settings ask for longer retries.
	activeTime           = 80 * id.Minute
	activeTimeWithClaims = 6 * 60 * id.Minute
)

// size returns what the bound grows with. A scenario with claims gets more, because cutting it short leaves them unchecked.
func (r *Execution) size() work.Size {
	s := &r.Settings
	nodes := int64(len(r.boots))
	replicas := int64(len(r.Ledger().Parts) * min(r.Brokers, replicasPerCluster*len(r.Scenario.Clusters)))
	poll := max(id.Millisecond, min(usualPoll, s.FetchMaxWait, s.MetadataRefresh, s.BrokerHeartbeat))
	retries := id.Duration(s.FailureAttempts) * min(s.FailureRetryMax+s.SourceTimeout, longestRetryPeriod)
	size := work.Size{
		Units:  (nodes + replicas) * int64(usualPoll) / int64(poll),
		Copies: r.records * nodes,
		Active: max(activeTime, retries),
	}
	if !r.hasClaims() {
		return size
	}
	size.Active = max(size.Active, activeTimeWithClaims)
	if r.InLivenessPhase() { // a claim may be about what a busy loop holds up
		size.Loop = format.DefaultLive
	}
	return size
}

// hasClaims reports whether the scenario says how its run should come out. A generated one does not.
func (r *Execution) hasClaims() bool { return len(r.Scenario.Expect)+len(r.Scenario.Wrong) > 0 }

// judgeBound corrects the verdicts of a run that has reached the bound. Only the violations until then stand, because whatever the
// checkers miss later is missing only because the run was cut short. The other properties are undecided, unless a busy loop
// is what the run fails by and it has no claim that could go unchecked.
func (r *Execution) judgeBound(res *Result) {
	if !r.Result.ReachedBound {
		return
	}
	res.ReachedBound = true
	looped := slices.ContainsFunc(r.verdictsAtBound, func(v checkers.Verdict) bool {
		return v.Property == checkers.NoHotLoop.String() && v.Status == checkers.Violated
	})
	decided := looped && !r.hasClaims()
	for i, x := range res.Verdicts {
		v := checkers.Verdict{Property: x.Property, Status: checkers.NotExercised}
		if k := slices.IndexFunc(r.verdictsAtBound, func(e checkers.Verdict) bool { return e.Property == x.Property }); k >= 0 {
			v = r.verdictsAtBound[k]
		}
		switch {
		case v.Status == checkers.Violated:
		case !decided:
			v.Status, v.Why = checkers.Unknown, r.Result.CutShort
		case v.Occasions == 0:
			v.Status = checkers.NotExercised
		case v.Status == checkers.Unknown: // only because the run had not finished
			v.Status = checkers.Holds
		}
		res.Verdicts[i] = v
	}
}
