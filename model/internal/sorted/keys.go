package sorted

import (
	"slices"

	"mirrorsim/model/id"
)

// Keys are the partitions of an ordered slice of pointers. They lie side by side, so a search does not load the elements. They are never
// changed in place, so clones can share them.
type Keys []id.Partition

// Search returns the position of p, or the position at which to insert it, and whether it is there.
func (k Keys) Search(p id.Partition) (int, bool) {
	return Search(k, p, func(p *id.Partition) id.Partition { return *p })
}

// With returns the keys with p at position i.
func (k Keys) With(i int, p id.Partition) Keys { return slices.Insert(slices.Clip(k), i, p) }

// Without returns the keys without the one at position i.
func (k Keys) Without(i int) Keys { return slices.Concat(k[:i], k[i+1:]) }
