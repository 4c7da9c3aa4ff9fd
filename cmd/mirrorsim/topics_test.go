package main

import (
	"strings"
	"testing"

	"mirrorsim/scenarios"
	"mirrorsim/scenarios/history"
)

func TestHelpTopicsPrintEveryCell(t *testing.T) {
	language, err := scenarios.Reference()
	if err != nil {
		t.Fatal(err)
	}
	for topic, tables := range map[string]string{"events": history.Tables(), "language": language} {
		wantExit(t, 0, "--help", "mirrorsim "+topic)
		var out strings.Builder
		if code := execute(t.Context(), []string{"help", topic}, &out, &out); code != 0 {
			t.Fatalf("help %s: exit status %d\n%s", topic, code, &out)
		}
		for _, cell := range strings.FieldsFunc(tables, func(r rune) bool { return strings.ContainsRune("|`\n", r) }) {
			if cell = strings.Trim(cell, "#- "); !strings.Contains(out.String(), cell) {
				t.Errorf("help %s lacks %q", topic, cell)
			}
		}
	}
}
