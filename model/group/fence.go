package group

import (
	"cmp"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// compareFence compares a mirror's fencing token with the one stored for p (offset-reclamp=all-and-fence). A negative result means
// that the request predates a truncation, a leader change or a stop. A re-created topic starts over.
func (s *shard) compareFence(p id.Partition, createdAt, token int64) int {
	for _, f := range s.fences {
		if f.Partition == p {
			return cmp.Or(cmp.Compare(createdAt, f.CreatedAt), cmp.Compare(token, f.Offset))
		}
	}
	return 1
}

func (s *shard) setFence(r record.GroupRecord) {
	s.fences = append(slices.DeleteFunc(s.fences, func(f record.GroupRecord) bool { return f.Partition == r.Partition }), r)
}
