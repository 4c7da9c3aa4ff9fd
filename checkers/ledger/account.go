package ledger

import (
	"cmp"
	"slices"
	"sync"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/processing"
	"mirrorsim/checkers/internal/facts/production"
	"mirrorsim/checkers/internal/facts/retention"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Accounting gives each record one [Fate] on each cluster that has to serve it. The loss reports and the reports on processors and
// transactions all come from that account. It has no state, and Fold never calls it.
//
// It looks at the cluster's log first. If the record is not there, the partition's [Losses] name the cause. If they do not, the book says
// whether the record was deleted on purpose, and at which failover it was left behind. Otherwise its loss is unexplained.
type Accounting struct {
	ledger *Ledger
}

// Fate is what has become of a record on one cluster: readable, superseded, deleted, or lost in a named category.
type Fate = book.Fate

// AccountEntry is the fate of one record on one cluster that has to serve it.
type AccountEntry struct {
	LostRecord            // its Cluster is the one that wrote the record, or the one that a lost record went from
	On         id.Cluster // the cluster that has to serve it
	Fate       Fate
	Why        string // completes a sentence that begins with the record
	// DeletedByCopy says that the record was lost at a failover because the promoted cluster had deleted its copy.
	DeletedByCopy bool
}

// Of returns the fate of each record of p on each cluster that has to serve it, by offset. It is the only place that decides what is
// lost: the loss report, loss-accounted and the no-loss expectation all follow from it.
//
// It covers the records that were acknowledged and, in a transaction, committed, and any other record that a failover, a truncation or a
// fault has removed. Records that were deleted on purpose drop out once they are below every log start offset.
func (ac *Accounting) Of(p id.Partition) (entries []AccountEntry) {
	pt := ac.ledger.Seek(p)
	if pt == nil {
		return nil
	}
	a, all := ac.newAudit(pt), pt.book.All()
	for i := range all {
		entries = a.appendFates(entries, &all[i], true)
	}
	return entries
}

// IsStray reports whether the record of an entry of p was written to a cluster that was not in production then.
func (ac *Accounting) IsStray(p id.Partition, x AccountEntry) bool {
	pt := ac.ledger.Seek(p)
	if pt == nil {
		return false
	}
	w := pt.book.Find(book.Key{Offset: x.Offset, Record: record.Record{Key: x.Key, Value: x.Value}})
	return w != nil && !ac.ledger.Production.productionOf(pt).ByProduction(x.On, production.Act{Cluster: w.Cluster, At: w.Written})
}

// audit decides the fates of the records of one partition.
type audit struct {
	*Ledger
	pt        *Part
	timeline  *production.Timeline
	serving   book.Clusters
	promoting book.Clusters // those that were asked to stop mirroring, and have not finished
	logs      []searchable  // by cluster
	removals  map[book.Key][]removal
	failovers []Failover        // that have moved the partition's clients
	declared  []production.Move // the moves of production without a failover

	forgottenOn func() (id.Cluster, bool) // the result of ForgottenOn, computed on demand
}

// removal is a reason on record why a cluster lost a record or left it behind.
type removal struct {
	fate    Fate
	cluster id.Cluster
	epoch   int32 // of the batch there
}

func (ac *Accounting) newAudit(pt *Part) *audit {
	l := ac.ledger
	a := &audit{Ledger: l, pt: pt, timeline: l.Production.productionOf(pt), serving: l.Production.serving(pt),
		logs: make([]searchable, len(pt.In))}
	for c, cp := range pt.In {
		if cp.Registered {
			a.logs[c].Shadow = l.Logs.OfCluster(pt, id.Cluster(c))
		}
		if cp.Registered && cp.State != record.Stopped && l.Topic(pt).Desired[c] == record.WantStopped {
			a.promoting |= book.Only(id.Cluster(c))
		}
	}
	a.failovers, a.declared = l.Production.leadingPart(pt).Loss.Failovers, a.timeline.DeclaredMoves()
	a.forgottenOn = sync.OnceValues(func() (id.Cluster, bool) { return l.Production.ForgottenOn(pt.ID) })
	x, after := &pt.Loss, ac.writtenAfterFailover(pt)
	a.addRemovals(book.Unexplained, x.Unexplained.All(), a.neverCopiedAgain(after), a.orphansOfProduction())
	a.addRemovals(book.Faulted, x.lostToFaults())
	a.addRemovals(book.NotMirrored, x.leftByFailovers(), a.leftByDeclaration(after, x.Discarded.All(), x.trimmed.All()))
	a.addRemovals(book.WrittenAfter, slices.DeleteFunc(slices.Clone(after), a.wasLeftByDeclaration))
	a.addRemovals(book.CutByStop, x.CutByStop.All())
	a.addRemovals(book.Discarded, x.Discarded.All())
	a.addRemovals(book.Trimmed, x.trimmed.All())
	a.addRemovals(book.Followed, x.Followed.All())
	return a
}

// addRemovals must be called in the order of the fates, so that the first removal of a record is its fate.
func (a *audit) addRemovals(fate Fate, lists ...[]Loss) {
	leftBehind := fate == book.NotMirrored || fate == book.WrittenAfter
	for _, g := range slices.Concat(lists...) {
		if a.removals == nil {
			a.removals = map[book.Key][]removal{}
		}
		for k := range book.KeysOf(g.Batch) {
			if leftBehind && a.deletedOnEvery(a.pt.book.Find(k)) { // production had it after all
				continue
			}
			r := removal{fate, g.Cluster, g.Batch.LeaderEpoch}
			if w := a.pt.book.Find(k); fate == book.WrittenAfter && w != nil && w.Cluster != g.Cluster {
				if x := a.atFailovers(w, a.pt.Loss.Authority); x.Owed && x.From == g.Cluster { // it was still on its way down a chain
					r.fate = book.NotMirrored
				}
			}
			if !slices.Contains(a.removals[k], r) {
				a.removals[k] = append(a.removals[k], r)
			}
		}
	}
}

// leftByFailovers returns the batches that a failover has left behind. A drill has left nothing.
func (x *Losses) leftByFailovers() []Loss {
	standing := x.realFailovers()
	return slices.DeleteFunc(slices.Clone(x.Lost.All()), func(g Loss) bool { return g.failovers != 0 && g.failovers&standing == 0 })
}

// lostToFaults returns the batches that a fault has removed, except from a cluster on which a failover had already left them behind.
// That failover must not have turned out to be a drill.
func (x *Losses) lostToFaults() []Loss {
	return slices.DeleteFunc(slices.Clone(x.faulted.All()), func(g Loss) bool { return g.afterFailover && g.isIn(x.leftByFailovers()) })
}

// realFailovers returns the bit set of the failovers that were no drills. The last bit stands for all later ones too.
func (x *Losses) realFailovers() (standing uint64) {
	for i, f := range x.Failovers {
		standing |= id.Bit64(!f.Undone) << min(i, 63)
	}
	return standing
}

// deletion returns the first deletion of w by the cluster then in production, if production ends on cluster c.
func (a *audit) deletion(w *book.Write, c id.Cluster) (book.Deletion, bool) {
	for _, d := range w.Deletions {
		if a.timeline.ByProduction(c, d.Act) {
			return d, true
		}
	}
	return book.Deletion{}, false
}

// deletedOnEvery reports whether production has deleted w, whichever of the responsible clusters it ends on. w may be nil.
func (a *audit) deletedOnEvery(w *book.Write) bool {
	if w == nil {
		return false
	}
	for c := range a.pt.responsible(w, a.serving).All() {
		if _, deleted := a.deletion(w, c); !deleted {
			return false
		}
	}
	return true
}

// owed reports whether the absence of w, which the entry describes, breaks the promise of no loss.
func (a *audit) owed(w *book.Write, entry AccountEntry) bool {
	d, deleted := a.deletion(w, entry.On)
	superseded := a.supersededByProduction(w, entry.On) && a.atFailovers(w, entry.On).Standing != production.Outdated
	settled := deleted && !d.Unintended && w.Unmirrored(d) == 0 || superseded
	servedWrongly := a.logs[entry.On].servesOlderValue(w) || a.servedDeletedValue(w, entry.On) ||
		entry.Fate == book.Reversed || a.pt.Loss.reverses(w)
	return w.Promised && (!settled || servedWrongly)
}

// settlement says whether cluster c lacks w because production deleted or superseded it. Such a deletion may have been a loss, as when a
// mirror had yet to copy w, but consumers of production could read w until then. A newer record that a failover has lost supersedes
// nothing.
func (a *audit) settlement(w *book.Write, c id.Cluster) processing.Settlement {
	found, _ := a.logs[c].find(w)
	if found == held || a.pt.Loss.reverses(w) {
		return processing.Unsettled
	}
	d, deleted := a.deletion(w, c)
	superseded := a.supersededByProduction(w, c) && !a.atFailovers(w, c).Standing.Unreached()
	if !deleted && !superseded && a.fate(w, c).Fate.Lost() {
		return processing.Unsettled
	}
	return settlementBy(cmp.Or(a.logs[c].outcomeOf(w), d.Outcome))
}

// settlementBy returns the settlement of a removed record whose transaction has the given outcome.
func settlementBy(outcome book.Outcome) processing.Settlement {
	return [...]processing.Settlement{
		book.InDoubt:   processing.SettledInDoubt,
		book.Committed: processing.SettledCommitted,
		book.Aborted:   processing.Unsettled,
	}[outcome]
}

// supersededByProduction reports whether the cleaner of the cluster then in production removed w, if production ends on cluster c.
func (a *audit) supersededByProduction(w *book.Write, c id.Cluster) bool {
	return a.anyByProduction(c, w.Supersessions)
}

// servedDeletedValue reports whether production has at some time served a value that the expired tombstone w had deleted.
func (a *audit) servedDeletedValue(w *book.Write, c id.Cluster) bool {
	return a.anyByProduction(c, w.Undeletions)
}

func (a *audit) anyByProduction(end id.Cluster, acts []production.Act) bool {
	return slices.ContainsFunc(acts, func(act production.Act) bool { return a.timeline.ByProduction(end, act) })
}

// appendFates appends the entries of w: all of them, or only the losses.
func (a *audit) appendFates(entries []AccountEntry, w *book.Write, all bool) []AccountEntry {
	if !w.Promised && a.removals[w.ID()] == nil {
		return entries
	}
	responsible := a.pt.responsible(w, a.serving)
	for c := range (responsible | a.promoting).All() {
		entry := a.fate(w, c)
		if !responsible.Has(c) {
			if !w.Promised || !entry.Fate.Lost() || a.lostEverywhere(w, responsible) {
				continue
			}
			entry = a.entry(w, c, book.Unavailable, a.whyNotServedYet(w, entry))
		}
		if entry.Fate.Lost() || all && w.Promised {
			entries = append(entries, entry)
		}
	}
	return entries
}

// whyNotServedYet describes w on a cluster whose failover has not finished. The entry gives the fate that w has there now.
func (a *audit) whyNotServedYet(w *book.Write, now AccountEntry) string {
	if found, _ := a.logs[now.On].find(w); found == held {
		return now.Why + "; the failover to " + a.name(now.On) + " has not finished"
	}
	return "acknowledged, but not on " + a.name(now.On) + ", whose failover has not finished"
}

// causes returns the fates of the given losses of w, and every other removal of w if one of them is a removal. None is listed twice.
func (a *audit) causes(w *book.Write, losses []AccountEntry) (causes []removal) {
	for _, x := range losses {
		fate, removals := removal{x.Fate, x.Cluster, x.Epoch}, a.removals[w.ID()]
		switch {
		case slices.Contains(causes, fate):
		case slices.Contains(removals, fate):
			causes = append(causes, removals...)
		default:
			causes = append(causes, fate)
		}
	}
	return causes
}

// lostEverywhere reports whether w is lost for good on all the given clusters.
func (a *audit) lostEverywhere(w *book.Write, clusters book.Clusters) bool {
	for c := range clusters.All() {
		if fate := a.fate(w, c).Fate; !fate.Lost() || fate.Provisional() {
			return false
		}
	}
	return true
}

// fate decides what has become of w on cluster c. The log decides first, then the removals on record, and then the book.
func (a *audit) fate(w *book.Write, c id.Cluster) AccountEntry {
	log := &a.logs[c]
	found, entry := log.find(w)
	removals := a.removals[w.ID()]
	switch {
	case found == held:
		return a.fateInLog(w, c, entry)
	case w.Copies == 0:
		return a.entry(w, c, book.NeverStored, "")
	case w.Promised && a.pt.Loss.reverses(w) && len(removals) == 0 && (entry == nil || log.aborts(entry) || log.drops(entry)):
		return a.entry(w, c, book.Reversed, "")
	case a.servedDeletedValue(w, c):
		return a.entry(w, c, book.TombstoneExpired, "")
	case found == cleaned && (a.superseded(w, c) || !w.Promised && entry != nil && log.aborts(entry)):
		return a.entry(w, c, book.Superseded, "")
	case found == cleaned && w.Tombstone() && (log.servesOlderValue(w) || a.leftValueOnMirror(w, c)):
		return a.entry(w, c, book.TombstoneExpired, "")
	case found == cleaned && len(removals) > 0 && removals[0].fate == book.Unexplained && a.tombstoneExpired(w, c):
		return a.entry(w, c, book.Deleted, "")
	case len(removals) > 0:
		return a.removed(w, c, removals[0])
	case found == cleaned && w.Tombstone():
		return a.entry(w, c, book.Deleted, "")
	}
	return a.fateInBook(w, c)
}

// superseded reports whether a newer record stands in for w on cluster c. None does if the cluster became active without w, and a consumer
// ends up with an older value: then the newer records are lost too. Nor does one if production was to keep every value.
func (a *audit) superseded(w *book.Write, c id.Cluster) bool {
	if w.KeptByProduction && !a.supersededByProduction(w, c) {
		return false
	}
	return a.logs[c].supersedes(w) && (!w.Trail.MissedBy(c) || !a.logs[c].servesOlderValue(w))
}

// tombstoneExpired reports whether w is a tombstone that the cleaner of cluster c may have removed by its age, without a newer record.
func (a *audit) tombstoneExpired(w *book.Write, c id.Cluster) bool {
	limit := a.Topic(a.pt).Config(c, record.DeleteRetentionMs).value()
	return w.Tombstone() && retention.TombstoneExpired(limit, a.Now-w.Timestamp)
}

// leftValueOnMirror reports whether production removed the tombstone w before a mirror that had a value of its key had copied it.
func (a *audit) leftValueOnMirror(w *book.Write, c id.Cluster) bool {
	d, deleted := a.deletion(w, c)
	return deleted && w.Unmirrored(d) != 0
}

// fateInLog decides the fate of a record that cluster c has in the given entry of its log.
func (a *audit) fateInLog(w *book.Write, c id.Cluster, entry *Entry) AccountEntry {
	log := a.logs[c].Shadow
	if !w.Promised {
		return a.entry(w, c, book.Readable, "")
	}
	if log.Hidden(entry.Now) {
		if fate := a.transactionFate(c, log, entry); fate == book.MarkerExpired || fate == book.Faulted {
			return a.removed(w, c, removal{fate, c, entry.Batch.LeaderEpoch})
		} else if fate.Lost() {
			return a.entry(w, c, fate, "")
		}
	}
	if why := a.whyUnavailable(c, log, w); why != "" {
		if on, inMirror := a.forgottenOn(); on == c && !inMirror {
			why += "; " + a.Topology.Names.Topic(a.pt.ID.Topic) + " is in no mirror"
		}
		unavailable := a.entry(w, c, book.Unavailable, "acknowledged, but "+why)
		unavailable.Cluster = c
		return unavailable
	}
	return a.entry(w, c, book.Readable, "")
}

// transactionFate decides the fate of an entry whose transaction a client has committed, and the log of cluster c has not.
func (a *audit) transactionFate(c id.Cluster, log *Shadow, entry *Entry) Fate {
	x := log.TransactionOf(entry.Now)
	switch {
	case log.markerExpired(entry.Batch):
		return book.MarkerExpired
	case x == nil:
		return book.Unexplained
	case x.How == open && a.Records.AwaitsCoordinator(a.pt, c, x):
		return book.Readable
	case a.faultRemovedMarker(c, entry.Batch):
		return book.Faulted
	case a.Records.explainsOutcome(a.pt, c, x):
		return book.Reversed
	}
	return book.Unexplained
}

// faultRemovedMarker reports whether a fault outside the fault model has removed the COMMIT marker of b's transaction from cluster c.
func (a *audit) faultRemovedMarker(c id.Cluster, b *record.Batch) bool {
	for _, x := range a.pt.In[c].History.Batches {
		if x.Base > b.Last && x.ProducerID == b.ProducerID && (x.Control == record.Commit || x.Control == record.Abort) && x.Committed > 0 {
			return x.Control == record.Commit && x.Fate == committed.Faulted
		}
	}
	return false
}

// removed returns the entry of a record whose fate on cluster c is the removal r.
func (a *audit) removed(w *book.Write, c id.Cluster, r removal) AccountEntry {
	entry := a.entry(w, c, r.fate, "")
	entry.Cluster, entry.Epoch = r.cluster, r.epoch
	if r.fate == book.WrittenAfter && a.pt.Loss.wasPromoted(production.Act{Cluster: r.cluster, At: w.Written}) {
		entry.Why = "written only to a promoted cluster on which production does not end"
	}
	if r.fate != book.NotMirrored {
		return entry
	}
	x := a.atFailovers(w, c)
	entry.DeletedByCopy = x.Standing == production.DeletedByCopy || x.Owed && !x.Standing.Missed() && w.RemovedBy.Has(x.To)
	if entry.DeletedByCopy {
		entry.Why += ", because " + a.name(x.To) + " had deleted its copy before the promotion"
	}
	return entry
}

// entry returns the entry of w on cluster c. An empty why stands for the description of the fate.
func (a *audit) entry(w *book.Write, c id.Cluster, fate Fate, why string) AccountEntry {
	if why == "" {
		why = fate.Description()
	}
	return AccountEntry{LostRecord{w.Cluster, w.Offset, w.Batch.LeaderEpoch, w.Key, w.Value, w.Acknowledged}, c, fate, why, false}
}

func (a *audit) holds(w *book.Write, c id.Cluster) bool {
	found, _ := a.logs[c].find(w)
	return found != absent
}

func (a *audit) name(c id.Cluster) string { return a.Topology.Names.Cluster(c) }
