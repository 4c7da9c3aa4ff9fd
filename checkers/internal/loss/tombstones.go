package loss

import (
	"mirrorsim/checkers/internal/account"
	"mirrorsim/checkers/internal/retention"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
)

// expiredTombstones returns the committed tombstones that the cleaning e has removed from a compacted topic after delete.retention.ms.
func expiredTombstones(l *ledger.Ledger, pt *ledger.Part, e *event.Event, cleaned typed.Compacted) (expired []account.Key) {
	if len(l.Cut) == 0 || l.Cut[0].Now == nil {
		return nil
	}
	config := func(k record.ConfigKey) retention.Config {
		number, set := l.Config(l.Cluster(e.Node), pt.ID.Topic, k)
		return retention.Config{Set: set, Number: number}
	}
	before, left := l.Cut[0].Now, ledger.Entry{Now: cleaned.Batch}
	compacts := retention.Policy{CleanupPolicy: config(record.CleanupPolicy)}.Compacts()
	due := retention.TombstoneExpired(config(record.DeleteRetentionMs), e.At-before.Origin.At)
	if !compacts || !due || pt.Replicas[e.Node].Hidden(before) {
		return nil
	}
	for k := range account.KeysOf(before) {
		if k.Tombstone() && !left.HoldsAt(k.Offset) {
			expired = append(expired, k)
		}
	}
	return expired
}

// wronglyRevived says which deleted key the log s serves again, now that the given tombstones are gone. It returns "" if there is none.
func wronglyRevived(s *ledger.Shadow, tombstones []account.Key) string {
	for _, tombstone := range tombstones {
		if x, found := newestRecord(s, tombstone.Key); found && !x.Tombstone() && s.Start <= x.Offset && x.Offset < tombstone.Offset {
			return "it kept the value at offset " + ledger.Num(x.Offset) + ", so the deleted key is back"
		}
	}
	return ""
}

// newestRecord returns the last record of a key that a read_committed consumer of s gets.
func newestRecord(s *ledger.Shadow, key uint64) (newest account.Key, found bool) {
	for _, entry := range s.Log {
		for k := range account.KeysOf(entry.Now) {
			if k.Key == key && !s.Hidden(entry.Now) {
				newest, found = k, true
			}
		}
	}
	return newest, found
}
