package ledger

import (
	"iter"
	"slices"
)

// slotIndex finds the entries of a partition in a list that only grows. It chains the entries of each slot in the order of the list.
// A link is a position in the list plus one, and 0 ends a chain.
type slotIndex struct {
	first []int32 // by slot
	next  []int32 // by position in the list
}

// add indexes the entry that has just been appended to the list.
func (x *slotIndex) add(slot int32) {
	for len(x.first) <= int(slot) {
		x.first = append(x.first, 0)
	}
	x.next = append(x.next, 0)
	link := &x.first[slot]
	for *link != 0 {
		link = &x.next[*link-1]
	}
	*link = int32(len(x.next))
}

// of yields the positions of a slot's entries.
func (x *slotIndex) of(slot int32) iter.Seq[int32] {
	return func(yield func(int32) bool) {
		if int(slot) >= len(x.first) {
			return
		}
		for link := x.first[slot]; link != 0 && yield(link-1); {
			link = x.next[link-1]
		}
	}
}

func (x *slotIndex) clone() slotIndex { return slotIndex{slices.Clone(x.first), slices.Clone(x.next)} }
