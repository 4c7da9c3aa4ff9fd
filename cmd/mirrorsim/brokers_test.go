package main

import (
	"strings"
	"testing"
)

// None of these needs a broker.
func TestVerifyFixWithoutBrokers(t *testing.T) {
	sweeps(t)
	for _, test := range []struct {
		args, want string
		exit       int
	}{
		{"two-way-patterns --seeds 1", "remove SCENARIO, --seeds and --protocol", 2},
		{"two-way-patterns --protocol hardened", "remove SCENARIO, --seeds and --protocol", 2},
		{"two-way-patterns", "not a Kafka distribution", 2},
		{"epoch-reused-after-a-restart", "(stop-bump=own-era): inconclusive", 4},
		{"epoch-reused-after-a-restart --json", `"not run"`, 4},
	} {
		exit, out, diag := command(strings.Fields("brokers --kafka-home . --verify-fix " + test.args)...)
		if exit != test.exit || !strings.Contains(out+diag, test.want) {
			t.Errorf("%s: exit %d:\n%s%s", test.args, exit, out, diag)
		}
	}
}
