package loss

import (
	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/retention"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
)

// removedTombstones returns the committed tombstones that the cleaning e has removed.
func removedTombstones(l *ledger.Ledger, pt *ledger.Part, e *event.Event, cleaned typed.Compacted) (removed []book.Key) {
	if len(l.Cut) == 0 || l.Cut[0].Now == nil || pt.Replicas[e.Node].Hidden(l.Cut[0].Now) {
		return nil
	}
	left := ledger.Entry{Now: cleaned.Batch}
	for k := range book.KeysOf(l.Cut[0].Now) {
		if k.Tombstone() && !left.HoldsAt(k.Offset) {
			removed = append(removed, k)
		}
	}
	return removed
}

// expiredTombstones returns those of them that a compacted topic has kept for delete.retention.ms.
func expiredTombstones(l *ledger.Ledger, pt *ledger.Part, e *event.Event, cleaned typed.Compacted) []book.Key {
	removed := removedTombstones(l, pt, e, cleaned)
	if len(removed) == 0 {
		return nil
	}
	config := func(k record.ConfigKey) retention.Config {
		number, set := l.Metadata.Config(l.Cluster(e.Node), pt.ID.Topic, k)
		return retention.Config{Set: set, Number: number}
	}
	compacts := retention.Policy{CleanupPolicy: config(record.CleanupPolicy)}.Compacts()
	if !compacts || !retention.TombstoneExpired(config(record.DeleteRetentionMs), e.At-l.Cut[0].Now.Origin.At) {
		return nil
	}
	return removed
}

// wronglyRevived says which deleted key the log s serves again, now that the given tombstones are gone. It returns "" if there is none.
func wronglyRevived(s *ledger.Shadow, tombstones []book.Key) string {
	for _, tombstone := range tombstones {
		if x, found := newestRecord(s, tombstone.Key); found && !x.Tombstone() && s.Start <= x.Offset && x.Offset < tombstone.Offset {
			return "it kept the value at offset " + spell.Num(x.Offset) + ", so the deleted key is back"
		}
	}
	return ""
}

// newestRecord returns the last record of a key that a read_committed consumer of s gets.
func newestRecord(s *ledger.Shadow, key uint64) (newest book.Key, found bool) {
	for _, entry := range s.Log {
		for k := range book.KeysOf(entry.Now) {
			if k.Key == key && !s.Hidden(entry.Now) {
				newest, found = k, true
			}
		}
	}
	return newest, found
}
