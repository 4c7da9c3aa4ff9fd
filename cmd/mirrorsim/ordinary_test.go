package main

import (
	"path/filepath"
	"testing"
)

// These runbooks are what operators ordinarily do, so a warning or a limit that one of them meets is a false alarm.
func TestOrdinaryRunbooksPassInStrictMode(t *testing.T) {
	files, err := filepath.Glob("testdata/ordinary/*.scn")
	if err != nil || len(files) == 0 {
		t.Fatalf("no runbooks: %v", err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) { wantText(t, "run --strict "+file, 0, "", "holds: ") })
	}
}
