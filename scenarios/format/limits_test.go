package format

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/textfile"
)

func TestLimits(t *testing.T) {
	testenv.Long(t)
	const head = "scenario x\ncluster A brokers=10\ntopic t on A partitions=1000 replicas=10\nclient p producer on A\n"
	var topics strings.Builder
	for i := range 499 {
		fmt.Fprintf(&topics, "topic t%d on A partitions=1000 replicas=10\n", i)
	}
	for _, c := range []struct{ name, atLimit, more, want string }{
		{"batches", "repeat 10\nproduce p A/t-0 1000000\nend\n", "produce p A/t-0 1", "too many records"},
		{"records", "repeat 200\nproduce p A/t-0 1000000 batch=1000\nend\n", "produce p A/t-0 1", "too many records"},
		{"replicas", topics.String(), "topic u on A partitions=1 replicas=1", "too many partition replicas"},
		{"items", "title a" + strings.Repeat(",", maxItems-1), ",", "too many items"},
		{"words", "title" + strings.Repeat(" a", maxWords-1), " a", "too many words"},
	} {
		t.Run(c.name, func(t *testing.T) {
			parse(t, head+c.atLimit)
			if _, err := Parse("x.scn", []byte(head+c.atLimit+c.more)); err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("got %v, want %q", err, c.want)
			}
		})
	}
}

func TestParsingStopsAfterManyBadLines(t *testing.T) {
	_, err := Parse("x.scn", []byte("scenario x\n"+strings.Repeat("foo\n", maxBadLines)+"bar\n"))
	if err == nil || strings.Contains(err.Error(), `"bar"`) {
		t.Errorf("got %v, want only the error for foo", err)
	}
}

func TestLongLines(t *testing.T) {
	long := "# " + strings.Repeat("x", textfile.MaxLine)
	s, err := ParseLines("x.scn", slices.Values([]string{"# kept\n", long, "end of the comment\n", "scenario x\n", "cluster A brokers=1\n"}))
	if err != nil || strings.TrimSpace(s.Story) != "kept" || s.Clusters[0].Line != 4 {
		t.Errorf("after a long comment: got %v", err)
	}
	_, err = ParseLines("x.scn", func(yield func(string) bool) {
		if yield("scenario x\n") && yield(long[2:]) {
			t.Error("the parser read on after the long line")
		}
	})
	if err == nil || !strings.HasPrefix(err.Error(), "x.scn:2:") || !strings.Contains(err.Error(), "64 MiB") {
		t.Errorf("got %v, want the limit of line 2", err)
	}
}
