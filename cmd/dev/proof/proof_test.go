package main

import (
	"os"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/overlay"
)

const repoRoot = "../../.."

// readProofs returns every proof without building or running anything.
func readProofs(t *testing.T) []*proof {
	t.Helper()
	defects, err := readDefects(repoRoot)
	if err != nil {
		t.Fatal(err)
	}
	all, err := proofs(repoRoot, defects)
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// The manual has one row per property, in order, with its description.
func TestPropertyTable(t *testing.T) {
	page, err := os.ReadFile(repoRoot + "/docs/properties.md")
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(page), "| Promise |\n|---|---|\n")
	table, _, _ = strings.Cut(table, "\n\n")
	rows, properties := strings.Split(table, "\n"), proven()
	if len(rows) != len(properties) {
		t.Fatalf("docs/properties.md has %d rows for %d properties", len(rows), len(properties))
	}
	for i, x := range properties {
		if want := "| `" + x.id + "` | " + strings.ToUpper(x.doc[:1]) + x.doc[1:] + " |"; rows[i] != want {
			t.Errorf("docs/properties.md has\n%s\nwant\n%s", rows[i], want)
		}
	}
}

// Defects quote the model's source. This catches a stale quote in the short suite, which skips the build.
func TestDefectsApply(t *testing.T) {
	defects, err := readDefects(repoRoot)
	if err != nil {
		t.Fatal(err)
	}
	if err := (planted{overlay.New(repoRoot)}).plant(defects); err != nil {
		t.Error(err)
	}
}
