package result

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestAShortenedTableKeepsTheRecopy(t *testing.T) {
	table := builder{Table: &Table{recopy: recopy{records: 2, copies: []string{"B/t"}}}}
	line := table.recopy.note()
	table.Notes = []string{"first", "second", "third"}
	table.pinNote(line)
	for limit, want := range map[int][]string{
		1: {"first", "    (2 more; `run --verbose` lists all)", line},
		2: {"first", "second", "third", line},
	} {
		if diff := cmp.Diff(want, table.Lines(limit)); diff != "" {
			t.Errorf("limit %d (-want +got):\n%s", limit, diff)
		}
	}
}
