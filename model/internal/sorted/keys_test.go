package sorted

import (
	"slices"
	"testing"

	"mirrorsim/model/id"
)

func TestKeysAreNotChangedInPlace(t *testing.T) {
	a, b, c := id.Partition{Topic: 1}, id.Partition{Topic: 2}, id.Partition{Topic: 3}
	shared := append(make(Keys, 0, 4), a, c)
	i, found := shared.Search(b)
	with, without := shared.With(i, b), shared.Without(0)
	if found || !slices.Equal(with, Keys{a, b, c}) || !slices.Equal(without, Keys{c}) || !slices.Equal(shared, Keys{a, c}) {
		t.Errorf("found %v, with %v, without %v, of %v", found, with, without, shared)
	}
}
