package testenv

import (
	"os"
	"testing"
)

// Long skips a slow test unless -short=false is given, or `make race` runs it.
func Long(t testing.TB) {
	t.Helper()
	if testing.Short() && os.Getenv("MIRRORSIM_RACE") == "" {
		t.Skip("slow test; run with -short=false")
	}
}
