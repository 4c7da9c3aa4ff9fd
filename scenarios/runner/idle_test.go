package runner

import (
	"bytes"
	"strings"
	"testing"

	"mirrorsim/scenarios/format"
)

// A story and the last acts of a run leave idle passes out; that of a change, and the one behind it, are told.
func TestStoryLeavesIdlePassesOut(t *testing.T) {
	s, err := format.Parse("test.scn", []byte(strings.Replace(mirroring, "cluster A", "setting metadata-refresh=2s\ncluster A", 1)+
		"config t on A retention.ms=1000\nuntil config t on B retention.ms=1000\nafter 10m produce p A/t-0 1\n"))
	if err != nil {
		t.Fatal(err)
	}
	d, err := Choose(s, "start-stop", nil)
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	if _, err := Run(s, Options{Protocol: d.Config, Story: NewStory(&out)}); err != nil {
		t.Fatal(err)
	}
	if n := strings.Count(out.String(), " syncs metadata from "); n != 2 {
		t.Errorf("%d passes are told, want 2:\n%s", n, &out)
	}
	tail := &Tail{}
	if _, err := Run(s, Options{Protocol: d.Config, Story: tail}); err != nil {
		t.Fatal(err)
	}
	if n := strings.Count(strings.Join(tail.Rows(), "\n"), " syncs metadata from "); n != 2 {
		t.Errorf("%d passes are among the last acts, want 2: %v", n, tail.Rows())
	}
}
