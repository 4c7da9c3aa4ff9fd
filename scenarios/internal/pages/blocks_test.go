package pages

import (
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/scenarios/history"
)

func TestPagesWithGeneratedBlocks(t *testing.T) {
	const begin, end = "<!-- generated: go test ./scenarios/internal/pages -run Pages -update -->\n", "<!-- end of generated -->"
	reference, err := Reference()
	if err != nil {
		t.Fatal(err)
	}
	for name, block := range map[string]string{"scenario-language.md": reference, "file-formats.md": history.Tables()} {
		path, want := "../../../docs/"+name, "\n"+strings.TrimSpace(block)+"\n\n"
		page, err := os.ReadFile(path)
		head, rest, _ := strings.Cut(string(page), begin)
		got, tail, ok := strings.Cut(rest, end)
		if err != nil || !ok {
			t.Fatalf("%s has no generated block: %v", name, err)
		}
		if *update {
			if err := os.WriteFile(path, []byte(head+begin+want+end+tail), 0o644); err != nil {
				t.Fatal(err)
			}
		} else if d := cmp.Diff(want, got); d != "" {
			t.Errorf("%s is out of date; run this test with -update:\n%s", name, d)
		}
	}
}
