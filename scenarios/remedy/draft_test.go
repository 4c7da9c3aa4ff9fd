package remedy

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/scenarios/format"
)

const commented = `# Comments and blank lines count.
scenario s

cluster A brokers=1
cluster B brokers=1
topic t on A partitions=1 replicas=1
mirror m from A to B

start t in m # line 9
# a note
pause t in m
wait 1s
expect serving * on B
`

func TestEditsHaveTheLineNumbersOfTheFile(t *testing.T) {
	s, err := format.Parse("s.scn", []byte(commented))
	if err != nil {
		t.Fatal(err)
	}
	d, err := NewDraft(s)
	if err != nil {
		t.Fatal(err)
	}
	moved := d.Replace(11, "stop t in m").move(12, 11, "wait 1s").Insert(End, "until quiet")
	want := []Edit{{Line: 12}, {Before: 11, Text: "wait 1s"}, {Line: 11, Text: "stop t in m"}, {Text: "until quiet"}}
	if diff := cmp.Diff(want, moved.Edits()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if moved.DropsAStatement() || !moved.Remove(12).DropsAStatement() || len(d.Edits()) > 0 {
		t.Error("a move counts as a dropped statement, a removal does not, or the original has changed")
	}
	if s, err = moved.Parse(); err != nil {
		t.Fatal(err)
	}
	var lines []int
	for _, step := range s.Steps {
		lines = append(lines, step.Line)
	}
	if diff := cmp.Diff([]int{9, 12, 11, 14}, lines); diff != "" {
		t.Errorf("the lines of the steps (-want +got):\n%s", diff)
	}
}
