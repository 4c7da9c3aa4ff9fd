package syncing

import (
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// staleWrites holds, for each config and ACL, the last write of a sync that was reported for a value that the source no longer has.
// The difference that such a write leaves is the same violation. It is a second one only if later syncs do not repair it in time.
type staleWrites []staleWrite

type staleWrite struct {
	cluster id.Cluster
	key     metadataKey
	at      id.Duration
}

// add records e, a ConfigChanged or AclChanged that has been reported.
func (s *staleWrites) add(l *ledger.Ledger, e *event.Event) {
	change := metadataChangeOf(l, e)
	if i := s.find(change.cluster, change.key); i >= 0 {
		(*s)[i].at = e.At
		return
	}
	*s = append(*s, staleWrite{change.cluster, change.key, e.At})
}

// last returns the time of the last stale write of a key, or 0 if there was none.
func (s *staleWrites) last(cluster id.Cluster, key metadataKey) id.Duration {
	if i := s.find(cluster, key); i >= 0 {
		return (*s)[i].at
	}
	return 0
}

func (s *staleWrites) find(cluster id.Cluster, key metadataKey) int {
	return slices.IndexFunc(*s, func(x staleWrite) bool { return x.cluster == cluster && x.key == key })
}

func (s *staleWrites) appendState(dst []byte) []byte {
	for _, x := range *s {
		dst = checks.AppendInts(dst, int64(x.cluster), int64(x.key.topic), int64(x.key.name))
	}
	return dst
}
