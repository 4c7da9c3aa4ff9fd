package acceptance

import (
	"slices"
	"strings"
	"testing"
)

// Only aligned fails a promoted topic for tiered storage.
func TestTieredStorageAfterAFailover(t *testing.T) {
	source := readSource(t, "testdata/tiered/after-failover.scn")
	if r, _ := runSource(t, source, "aligned"); len(r.Failures) > 0 || !slices.Contains(r.ViolatedProperties(), "legal-state") {
		t.Errorf("aligned: unmet %v, violated %v; want no unmet expectation, and legal-state violated", r.Failures, r.ViolatedProperties())
	}
	writable := strings.NewReplacer("=FAILED", "=STOPPED", "=READ_ONLY_TOPIC", "=NONE").Replace(source)
	for _, revision := range []string{"start-stop", "first", "hardened"} {
		if r, _ := runSource(t, writable, revision); r.ExitStatus() != 0 {
			t.Errorf("%s: %s", revision, r.Summary())
		}
	}
}

// With failed-stop=at-once, a partition must not alternate between FAILED and STOPPING while tiered storage is on.
func TestStopOfATieredPartitionWaitsForARecovery(t *testing.T) {
	const source = `scenario stop-while-tiered
protocol aligned
set stop-from=any
set failed-stop=at-once
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=1 replicas=1
mirror m from A to B
start t in m
until state B/t-0=MIRRORING
config t on B remote.storage.enable=true
until state B/t-0=FAILED
stop t in m
wait 1m
expect reason B/t-0=remote-storage
config t on B remote.storage.enable=false
after 1s recover t in m
until writable B/t-0
`
	if r, _ := runSource(t, source, ""); r.ExitStatus() != 0 {
		t.Error(r.Summary())
	}
}
