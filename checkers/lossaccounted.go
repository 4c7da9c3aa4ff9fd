package checkers

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// lossAccounted holds two accounts against each other that share no source. One is what clients were told: an append
// acknowledged with acks=all that the final log of the authority does not have. The other is the loss report, made from
// positions, log ends and truncations. Every record of the first must be in the second under a heading that a failover
// accounts for, and nothing that the report calls lost may stand in the final log. A record that the report has only
// among what an alignment cut without a failover is reported and violates all the same: the property says what may
// disappear, not only that it is told.
//
// A record can stand in the final log and be gone for a read_committed reader: one of a transaction of which a client heard
// that it is committed must be so there, or the report must list it among those that the stop turned round, or that hang.
//
// Who is the authority is told at losses; where no stop was completed there is something to judge only if the cluster in
// charge was aligned to another one. The clusters compared are those from which failovers lead to it: a cluster beside
// them, as in a fan-out, has its own authority. Of what lies below the authority's log start only that is left out which some
// log has held and lost to its log start, by retention or DeleteRecords: a log may begin above what it never held. What the log in
// charge has lost so is left out wherever the next authority begins, which may not have mirrored it yet. An append that an unclean
// election or a power loss on the whole ISR took is beyond the budget.
type lossAccounted struct{}

// Properties are those that this checker judges.
func (*lossAccounted) Properties() []ID { return []ID{LossAccounted} }

// Kinds are none: the accounts are made up at the end.
func (*lossAccounted) Kinds() []event.Kind { return nil }

// Observe is never called.
func (*lossAccounted) Observe(*Ledger, *event.Event, *Reporter) {}

// Clone is the checker itself, which keeps nothing.
func (c *lossAccounted) Clone() Checker { return c }

// AppendState has nothing to add to the ledger's.
func (*lossAccounted) AppendState(dst []byte) []byte { return dst }

// Finish compares the accounts of every partition for which a stop was completed.
func (c *lossAccounted) Finish(l *Ledger, r *Reporter) {
	for _, x := range l.Index {
		pt := l.Parts[x.Slot]
		if !pt.Loss.Judged(pt) || pt.Loss.Authority == ledger.NoCluster || l.Topics[pt.Topic].Internal {
			continue
		}
		if final := l.StandingLog(pt, pt.Loss.Authority); final != nil {
			c.unreported(l, pt, final, r)
			c.untrue(l, pt, final, r)
		}
	}
}

// unreported looks for acknowledged appends that are gone and that no failover accounts for in the report.
func (*lossAccounted) unreported(l *Ledger, pt *ledger.Part, final *Shadow, r *Reporter) {
	after := l.After(pt)
	for c, cp := range pt.In {
		if !leadsToAuthority(&pt.Loss, id.Cluster(c)) {
			continue
		}
		for i := range cp.Acked {
			a := &cp.Acked[i]
			if a.Batch.Last < final.Start && a.Trimmed || a.Deleted && !final.Mirrors(a.Batch) {
				continue
			}
			r.Exercised(LossAccounted)
			switch {
			case final.Mirrors(a.Batch):
				b := final.At(a.Batch.Base).Batch
				if final.Cleaned(b) || !cp.Told(a.Batch) || !final.Hidden(b) || l.AccountsOutcome(pt, final, b) {
					continue
				}
				r.Violated(LossAccounted, turnedUntold(&pt.Loss, l, pt, id.Cluster(c), a))
				if why := l.TransactionExcuse(id.Cluster(c)); why != "" { // its coordinator may have lost that it was committed
					r.Excused(LossAccounted, why)
				}
			case pt.Loss.Accounts(a.Batch) || ledger.Named(after, a.Batch):
				continue
			default:
				r.Violated(LossAccounted, unaccounted(&pt.Loss, l, pt, id.Cluster(c), a))
			}
			if why := excuses(pt, id.Cluster(c), a); why != "" {
				r.Excused(LossAccounted, why)
			}
		}
	}
}

// unaccounted says what is wrong with a's being gone.
func unaccounted(x *ledger.Losses, l *Ledger, pt *ledger.Part, c id.Cluster, a *ledger.Ack) Violation {
	fact, sentence := "the batch is in neither the final log nor the loss report", "the loss report does not list it"
	check := "unlisted"
	if x.Unexplained.Named(a.Batch) || x.Recopied.Named(a.Batch) || x.Followed.Named(a.Batch) {
		fact = "alignment truncated the batch, and no failover explains the loss"
		sentence = "alignment truncated it, and no failover explains the loss"
		check = "truncated"
	}
	if start := l.StandingLog(pt, x.Authority).Start; a.Batch.Last < start {
		fact = "the final log starts at offset " + ledger.Num(start) + ", but neither retention nor DeleteRecords removed the batch"
		sentence = "no failover or retention explains why that log starts at offset " + ledger.Num(start)
		check = "below-log-start"
	}
	return Violation{
		Site: property.Site{Check: check},
		Sentence: l.Where(pt, c) + " acknowledged " + ledger.Contents(a.Batch) + " to " + l.Name(a.Client) +
			", but the batch is missing from the final log of " + standingReplica(l, pt, x.Authority) + ": " + sentence,
		Facts:  [2]string{"the batch at " + ledger.Spell(a.Batch) + " was acknowledged with acks=all", fact},
		Events: [2]uint64{a.Index, 0}}
}

// turnedUntold says that a's transaction is not committed in the final log, and that nobody tells.
func turnedUntold(x *ledger.Losses, l *Ledger, pt *ledger.Part, c id.Cluster, a *ledger.Ack) Violation {
	final := standingReplica(l, pt, x.Authority)
	return Violation{
		Site: property.Site{Check: "uncommitted"},
		Sentence: l.Where(pt, c) + " stored " + ledger.Contents(a.Batch) + " in a transaction (producer " + ledger.Num(a.Batch.ProducerID) +
			", epoch " + ledger.Num(int64(a.Batch.ProducerEpoch)) + ") that " + l.Name(a.Client) +
			" committed successfully, but the transaction is not committed in the final log of " + final +
			", and the loss report does not list it",
		Facts: [2]string{l.Name(a.Client) + " was told that the transaction committed",
			"the transaction is not committed in the final log of " + final},
		Events: [2]uint64{a.Index, 0}}
}

// standingReplica names the replica whose log standingLog is.
func standingReplica(l *Ledger, pt *ledger.Part, c id.Cluster) string {
	s := l.StandingLog(pt, c)
	for n := range pt.Replicas {
		if pt.Replicas[n] == s {
			return l.Replica(pt, id.Node(n))
		}
	}
	return l.Where(pt, c)
}

// excuses tells how the run went beyond the fault budget so that a, acknowledged by cluster c, may be gone; "" if it did
// not. On another cluster a record has no leader epoch to go by, only the time.
func excuses(pt *ledger.Part, c id.Cluster, a *ledger.Ack) string {
	if cp := pt.In[c]; a.Batch.LeaderEpoch < cp.ExcusedBelow {
		return cp.Excuse
	}
	for o, cp := range pt.In {
		failedBack := pt.In[c].Era > a.Era && slices.ContainsFunc(pt.Loss.Failovers, func(f ledger.Failover) bool {
			return f.Source == c && f.Destination == id.Cluster(o)
		})
		if id.Cluster(o) != c && cp.ExcusedAt > a.Index && (failedBack || leadsToAuthority(&pt.Loss, id.Cluster(o))) {
			return cp.Excuse
		}
	}
	return ""
}

// untrue looks for records that the report calls gone and that stand in the final log at their offsets. An unclean
// election may bring back what was gone, so a partition that had one is not judged.
func (*lossAccounted) untrue(l *Ledger, pt *ledger.Part, final *Shadow, r *Reporter) {
	for _, cp := range pt.In {
		if cp.ExcusedBelow >= 0 {
			return
		}
	}
	for _, h := range []struct {
		name string
		list []ledger.Loss
	}{{"lost", pt.Loss.Lost.All()}, {"discarded", pt.Loss.Discarded.All()}, {"cut-by-stop", pt.Loss.CutByStop.All()},
		{"unexplained", pt.Loss.Unexplained.All()}} {
		for _, x := range h.list {
			r.Exercised(LossAccounted)
			if !final.Mirrors(x.Batch) {
				continue
			}
			where := l.Where(pt, x.Cluster)
			r.Violated(LossAccounted, Violation{
				Site: property.Site{Check: "falsely-listed"},
				Sentence: "the loss report lists " + where + " " + ledger.Contents(x.Batch) + " as " + h.name +
					", but the batch is in the final log of " + standingReplica(l, pt, pt.Loss.Authority),
				Facts: [2]string{"the loss report lists the batch as " + h.name, "the final log has the batch"}})
		}
	}
}

// leadsToAuthority tells whether the last failovers lead from cluster c to the authority.
func leadsToAuthority(x *ledger.Losses, c id.Cluster) bool {
	for range len(x.Failovers) + 1 {
		if c == x.Authority {
			return true
		}
		d := x.Departure(c)
		if !d.Known {
			return false
		}
		c = d.To
	}
	return false
}
