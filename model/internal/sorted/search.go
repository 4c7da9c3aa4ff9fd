package sorted

import "mirrorsim/model/id"

// Search returns the position of p in s, or the position at which to insert it, and whether it is there.
// The partitions of s must be strictly ascending.
//
// It is a binary search that also tries the position that p would have if the partitions were consecutive. They usually are, so a
// lookup in a large topic loads two elements instead of ten.
func Search[E any](s []E, p id.Partition, partition func(*E) id.Partition) (int, bool) {
	low, high := 0, len(s)
	for low < high {
		middle := (low + high) / 2
		distance := int64(p.Word()) - int64(partition(&s[middle]).Word())
		switch {
		case distance == 0:
			return middle, true
		case distance > 0:
			low = middle + 1
		default:
			high = middle
		}
		if guess := int64(middle) + distance; int64(low) <= guess && guess < int64(high) && partition(&s[guess]) == p {
			return int(guess), true
		}
	}
	return low, false
}
