package testenv

import (
	"testing"

	_ "mirrorsim/cmd/testdefaults" // makes -short the default
)

// Long skips a slow test unless -short=false is given.
func Long(t testing.TB) {
	t.Helper()
	if testing.Short() {
		t.Skip("slow test; run with -short=false")
	}
}
