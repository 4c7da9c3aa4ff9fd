package testenv

import "testing"

// Long skips a slow test under -short.
func Long(t testing.TB) {
	t.Helper()
	if testing.Short() {
		t.Skip("slow test; run without -short")
	}
}
