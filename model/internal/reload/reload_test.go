package reload

import (
	"testing"

	"mirrorsim/model/assert"
)

type entry struct{ epoch, cached int32 }

type shard struct {
	entries []entry
	version uint8
	fenced  bool
	owner   string
}

func TestSame(t *testing.T) {
	for _, c := range []struct {
		live, loaded shard
		want         string
	}{
		{shard{entries: []entry{}}, shard{}, ""},
		{shard{entries: []entry{{1, 2}}}, shard{entries: []entry{{1, 3}}}, ""},
		{
			shard{entries: []entry{{1, 2}, {5, 0}}},
			shard{entries: []entry{{1, 3}, {-1, 0}}},
			"x: shard.entries[1].epoch is 5, but -1 after the reload",
		},
		{shard{entries: []entry{{}}}, shard{}, "x: shard.entries has length 1, but 0 after the reload"},
		{shard{version: 1, fenced: true, owner: "a"}, shard{version: 1, fenced: true, owner: "a"}, ""},
		{shard{version: 1}, shard{}, "x: shard.version is 1, but 0 after the reload"},
		{shard{fenced: true}, shard{}, "x: shard.fenced is true, but false after the reload"},
		{shard{owner: "a"}, shard{owner: "b"}, "x: shard.owner is a, but b after the reload"},
	} {
		if got := failure(&c.live, &c.loaded); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func failure(live, loaded *shard) (text string) {
	defer func() {
		if r := recover(); r != nil {
			text = r.(assert.Failure).Text
		}
	}()
	Same("x", live, loaded, "entry.cached")
	return ""
}
