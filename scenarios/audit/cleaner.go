package audit

import "mirrorsim/scenarios/internal/kafkalog"

// sampledKeys is how many keys at the start of a log are searched for a duplicate.
const sampledKeys = 100_000

// cleanerCheck decides whether any cleaner can have made the gaps of one log. A lost segment whose keys were written again
// passes the key check, but fails this one.
type cleanerCheck struct {
	log       *scan
	cleanedTo int64 // gaps below it may be a cleaner's work
	known     bool  // no cleaner has gone further, according to the checkpoint files
	uncleaned span  // covers the values that the log lacks from cleanedTo on
	count     int
}

// newCleanerCheck also considers the cleaners of other replicas, since s may have copied its gaps from one of them. One that
// has gone no further than the compared log's cleaner cannot have removed a value that the compared log has.
func (c *comparison) newCleanerCheck(s *scan) cleanerCheck {
	k := cleanerCheck{log: s, cleanedTo: s.thinnedTo, known: true, uncleaned: span{from: noOffset}}
	compared := c.other(s).replica
	for _, r := range c.replicas {
		k.known = k.known && (r == compared || r.Cleaned != kafkalog.Unknown)
		if r == s.replica || r.Cleaned > compared.Cleaned {
			k.cleanedTo = max(k.cleanedTo, r.Cleaned)
		}
	}
	return k
}

// absent notes a committed value that only the compared log has. Offsets ascend.
func (k *cleanerCheck) absent(offset int64) {
	if offset >= k.cleanedTo {
		k.uncleaned = span{min(k.uncleaned.from, offset), offset + 1}
		k.count++
	}
}

func (k *cleanerCheck) report() {
	var why string
	switch {
	case k.count > 0 && k.known:
		why = "cleaner-offset-checkpoint shows that no cleaner has reached them"
	case k.count > 0 && k.log.repeatsKeyBelow(k.uncleaned.to):
		why = "the log before them has not been compacted"
	default:
		return
	}
	k.log.add(Problem{Kind: UncleanedGap, Offset: k.uncleaned.from}, "the %s lacks %s at offsets %d-%d, and %s",
		k.log.name, plural(k.count, "record"), k.uncleaned.from, k.uncleaned.to-1, why)
}

// repeatsKeyBelow reports whether a key is written twice near the start of the log. The cleaner starts at the first
// segment, so it would have removed the older record before it reached end.
func (s *scan) repeatsKeyBelow(end int64) bool {
	seen := map[keyHash]bool{}
	at := newCursor(s, s.LocalStart)
	defer at.reader.Close()
	for ; at.Offset < end && len(seen) < sampledKeys; at.advance() {
		if h := hashKey(at.Key); at.committed && at.Key != nil {
			if seen[h] {
				return true
			}
			seen[h] = true
		}
	}
	return false
}
