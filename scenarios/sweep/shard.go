package sweep

import (
	"cmp"
	"fmt"
)

// Shard selects every Count-th seed of a sweep, starting with the one at position Index. The zero value is the whole sweep.
type Shard struct {
	Index int `json:"index"` // from 0
	Count int `json:"count"` // number of shards
}

// String returns the shard as I/N.
func (s Shard) String() string { return fmt.Sprintf("%d/%d", s.Index, s.stride()) }

func (s Shard) stride() int { return cmp.Or(s.Count, 1) }

// share returns how many of a sweep's seeds belong to the shard.
func (s Shard) share(seeds int) int {
	if seeds <= s.Index {
		return 0
	}
	return (seeds-s.Index-1)/s.stride() + 1
}

// seed returns the shard's i-th seed in a sweep that begins at start.
func (s Shard) seed(start uint64, i int) uint64 {
	return start + uint64(s.Index) + uint64(i)*uint64(s.stride())
}

func (s Shard) valid() bool { return s.Index >= 0 && s.Index < s.stride() }
