package logdir

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestTxnIndexEndsAtAHole(t *testing.T) {
	s := Segment{Path: filepath.Join(t.TempDir(), "0.log"), Size: 1<<31 - 1}
	if err := os.WriteFile(s.sibling(".txnindex"), []byte{33: 9}, 0o644); err != nil {
		t.Fatal(err)
	}
	if err := os.Truncate(s.sibling(".txnindex"), 1<<30); err != nil {
		t.Fatal(err)
	}
	entries, err := s.ReadTxnIndex()
	if len(entries) != 1 || entries[0].LastStable != 9 || err == nil || !strings.Contains(err.Error(), "entry 2 is all zeros") {
		t.Errorf("got %d entries and %v", len(entries), err)
	}
}
