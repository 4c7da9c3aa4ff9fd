package live

import (
	"slices"

	"mirrorsim/checkers/liveness"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/wording"
)

// An accepted wait claims that a faulty broker causes it. The control of that claim is a fork in which the broker is healed.

// blamedWaits are the pending tasks that the ledger has blamed on brokers outside the core.
type blamedWaits []liveness.Pending

func blamedAmong(pending []liveness.Pending) blamedWaits {
	return slices.DeleteFunc(pending, func(p liveness.Pending) bool { return p.Blamed == 0 || p.Excuse != "" })
}

func (w blamedWaits) brokers() (blamed id.Set) {
	for _, p := range w {
		blamed |= p.Blamed
	}
	return blamed
}

func (w blamedWaits) has(p liveness.Pending) bool {
	return slices.ContainsFunc(w, func(q liveness.Pending) bool { return sameTask(p, q) })
}

func sameTask(p, q liveness.Pending) bool {
	return p.Property == q.Property && p.Cluster == q.Cluster && p.Partition == q.Partition
}

// outlastingRepair returns those of the waits whose work does not finish in a fork that heals the blamed brokers. If the fork ends
// without a verdict, it has confirmed none of them.
func (r phase) outlastingRepair(waits blamedWaits, core id.Set, within id.Duration) (outlasting blamedWaits) {
	if len(waits) == 0 {
		return nil
	}
	r.Rehearse(func(fork Run) {
		control := r
		control.Run, control.only = fork, waits
		healed, settled := control.settle(core|waits.brokers(), within, func() bool { return true })
		if !settled {
			outlasting = waits
			return
		}
		left := slices.DeleteFunc(liveness.NewJudge(control.Ledger(), healed).Pending(), func(p liveness.Pending) bool { return !waits.has(p) })
		outlasting = slices.DeleteFunc(slices.Clone(left), func(p liveness.Pending) bool { return !isViolation(p) })
		if len(outlasting) == 0 { // a wait may now be blamed on another broker
			outlasting = control.outlastingRepair(blamedAmong(left), healed, within)
		}
	})
	return slices.DeleteFunc(slices.Clone(waits), func(p liveness.Pending) bool { return !outlasting.has(p) })
}

// isViolation reports whether p violates its property if the phase ends now.
func isViolation(p liveness.Pending) bool { return !p.Accepted && p.Excuse == "" }

// acquittals says for each of the waits that healing its brokers did not end it.
func (r phase) acquittals(waits blamedWaits) (lines []string) {
	l := r.Ledger()
	teller := narrate.Teller{Names: l.Topology.Names}
	for _, p := range waits {
		line := "the fault of " + wording.And(teller.Brokers(p.Blamed)) + " was not the cause, because " +
			l.Where(l.Seek(p.Partition), p.Cluster) + " still waited after the liveness phase had healed it"
		lines = lists.AppendNew(lines, line)
	}
	return lines
}
