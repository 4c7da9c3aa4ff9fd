package sorted

import (
	"cmp"
	"slices"
	"testing"

	"mirrorsim/model/id"
)

func TestSearchAgreesWithBinarySearch(t *testing.T) {
	var all []id.Partition
	for topic := range id.Topic(2) {
		for p := (id.Partition{Topic: topic}); p.Index < 6; p.Index++ {
			all = append(all, p)
		}
	}
	for subset := range 1 << len(all) {
		var s []id.Partition
		for i, p := range all {
			if subset>>i&1 == 1 {
				s = append(s, p)
			}
		}
		for _, p := range all {
			want, there := slices.BinarySearchFunc(s, p, func(a, b id.Partition) int { return cmp.Compare(a.Word(), b.Word()) })
			if got, found := Search(s, p, func(x *id.Partition) id.Partition { return *x }); got != want || found != there {
				t.Fatalf("Search(%v, %v) = %d, %t; want %d, %t", s, p, got, found, want, there)
			}
		}
	}
}
