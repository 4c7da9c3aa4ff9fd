package expect

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
)

// This file lists what breaks the promise of no loss in a loss report. Verdicts, allowances, bounds and the result table all
// walk this list, so that they cannot disagree about what was lost.

// Breach is one record that a cluster lacks, wrongly keeps, or has let a reader skip.
type Breach struct {
	ledger.MissedRecord // only its LostRecord is set, unless the category is LossSkipped
	Partition           id.Partition
	Category            ledger.Category
	On                  id.Cluster // the cluster that has to serve the record
	Why                 string     // completes a sentence that begins with the record
	Reader              string     // the name of the group or consumer that skipped it
	Stray               bool       // it was written to a cluster that was not in production
	DeletedByCopy       bool       // a promoted cluster had deleted its copy
}

// Breaches returns the breaches of a report. It is empty exactly if the report is lossless.
func Breaches(l *ledger.Ledger, r *ledger.LossReport) (all []Breach) {
	for _, x := range r.Owed {
		all = append(all, BreachesOfEntry(l, r.Partition, x))
	}
	for _, category := range []ledger.Category{ledger.LossUndeleted, ledger.LossMarkerExpired} {
		for _, x := range r.Records(category) {
			all = append(all, Breach{
				MissedRecord: ledger.MissedRecord{LostRecord: x},
				Partition:    r.Partition,
				Category:     category,
				On:           x.Cluster,
				Why:          category.Predicate(),
			})
		}
	}
	for _, x := range r.Missed {
		why := "skipped by " + x.Reader(l.Topology.Names)
		if x.ByReset && !x.NoGroup {
			why += " for lack of a usable committed offset"
		}
		all = append(all, Breach{
			MissedRecord: x,
			Partition:    r.Partition,
			Category:     ledger.LossSkipped,
			On:           x.Cluster,
			Why:          why,
			Reader:       l.Name(x.Group),
		})
	}
	return all
}

// BreachesOfEntry returns the breach that an entry of the account of partition p stands for. Its fate must be a loss.
func BreachesOfEntry(l *ledger.Ledger, p id.Partition, x ledger.AccountEntry) Breach {
	return Breach{
		MissedRecord:  ledger.MissedRecord{LostRecord: x.LostRecord},
		Partition:     p,
		Category:      ledger.Category(x.Fate),
		On:            x.On,
		Why:           x.Why,
		Stray:         l.Accounting.IsStray(p, x),
		DeletedByCopy: x.DeletedByCopy,
	}
}

// Record identifies a record on every cluster.
type Record struct {
	partition  id.Partition
	offset     int64
	key, value uint64
}

// RecordOf returns the identity of x, which is a record of partition p.
func RecordOf(p id.Partition, x ledger.LostRecord) Record { return Record{p, x.Offset, x.Key, x.Value} }

// Record returns the identity of the record of b.
func (b Breach) Record() Record { return RecordOf(b.Partition, b.LostRecord) }

// Identity identifies a breach throughout a run, although its category can change.
type Identity struct {
	Record Record
	Reader string // empty unless the record was skipped
}

// Identity returns the identity of b.
func (b Breach) Identity() Identity { return Identity{b.Record(), b.Reader} }

// Skipped reports whether b is a record that a reader has skipped.
func (b Breach) Skipped() bool { return b.Category == ledger.LossSkipped }

// Provisional reports whether the record can still become readable.
func (b Breach) Provisional() bool { return b.Category == ledger.LossUnavailable }

// coveredBy returns the categories of the allowances and bounds that cover b, in order of precedence. A write to a cluster that is not
// in production is listed as after. Once that cluster has become a mirror, it is listed as discarded, or as trimmed if the new source's
// log starts above it.
func (b Breach) coveredBy() []ledger.Category {
	switch {
	case b.Category == ledger.LossWrittenAfter:
		return []ledger.Category{b.Category, ledger.LossDiscarded}
	case b.Category == ledger.LossDiscarded:
		return []ledger.Category{b.Category, ledger.LossWrittenAfter}
	case b.Category == ledger.LossTrimmed && b.Stray:
		return []ledger.Category{b.Category, ledger.LossWrittenAfter, ledger.LossDiscarded}
	}
	return []ledger.Category{b.Category}
}

// GoesWithTombstone reports whether b is a value that survives because a tombstone among the given breaches has expired. A missed
// deletion is one loss, that of its tombstone.
func (b Breach) GoesWithTombstone(among []Breach) bool {
	return b.Category == ledger.LossUndeleted && slices.ContainsFunc(among, func(x Breach) bool {
		return x.Category == ledger.LossTombstoneExpired && x.Partition == b.Partition && x.Key == b.Key
	})
}

// Without returns the breaches that accept rejects. A surviving value is accepted with its tombstones.
func Without(all []Breach, accept func(Breach) bool) []Breach {
	rest := slices.DeleteFunc(slices.Clone(all), accept)
	return slices.DeleteFunc(slices.Clone(rest), func(b Breach) bool { return b.GoesWithTombstone(all) && !b.GoesWithTombstone(rest) })
}
