package main

import (
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/overlay"
)

const repoRoot = "../.."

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

// The manual has one row per property, in order, with its description and one of the proofs that TestProofs runs.
func TestPropertyTable(t *testing.T) {
	page, err := os.ReadFile(repoRoot + "/docs/properties.md")
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(page), "| Violated by |\n|---|---|---|\n")
	table, _, _ = strings.Cut(table, "\n\n")
	rows, properties, all := strings.Split(table, "\n"), proven(), readProofs(t)
	if len(rows) != len(properties) {
		t.Fatalf("docs/properties.md has %d rows for %d properties", len(rows), len(properties))
	}
	for i, x := range properties {
		var valid []string
		for _, p := range all {
			if p.property == x.id {
				valid = append(valid, tableRow(x, p))
			}
		}
		if !slices.Contains(valid, rows[i]) {
			t.Errorf("docs/properties.md has\n%s\nwant one of the %d proofs of %s:\n%s", rows[i], len(valid), x.id, strings.Join(valid, "\n"))
		}
	}
}

func tableRow(x property, p *proof) string {
	how := "bug"
	if p.defect == nil {
		how = strings.TrimSuffix(path.Base(p.scenario), ".scn") + " with"
	}
	return "| `" + x.id + "` | " + strings.ToUpper(x.doc[:1]) + x.doc[1:] + " | " + how + " `" + p.wrong() + "` |"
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
