package warnings_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/diagnose/warnings"
)

// edited returns a scenario of testdata with one text replaced. If old is empty, replacement is put before the scenario.
func edited(t *testing.T, name, old, replacement string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("testdata", name+".scn"))
	if err != nil || !strings.Contains(string(text), old) {
		t.Fatalf("error %v, or %s lacks %q", err, name, old)
	}
	return strings.Replace(string(text), old, replacement, 1)
}

func TestAReadCommittedGroupMissesNoAbortedRecord(t *testing.T) {
	testenv.Long(t)
	const abort, write = "abort tx\n", "produce tx west/orders-0 1\n"
	for name, c := range map[string]struct {
		old, replacement string
		warns            bool
	}{
		"the only transaction is aborted":  {"", "", false},
		"two transactions are aborted":     {abort, abort + write + abort, false},
		"the group has not crashed":        {"fault crash g for 10m\n", "", false},
		"the transaction is committed":     {abort, "commit tx\n", true},
		"an earlier one is committed":      {abort, "commit tx\n" + write + abort, true},
		"a later one is committed":         {abort, abort + write + "commit tx\n", true},
		"a plain record is written within": {abort, "produce pw west/orders-0 1\n" + abort, true},
		"the group is not read-committed":  {"orders read-committed", "orders", true},
	} {
		t.Run(name, func(t *testing.T) {
			scenario := edited(t, "group-dead-only-aborted", c.old, c.replacement)
			requireWarnings(t, "aligned", scenario, kindIf(c.warns, warnings.MemberRejoined)...)
		})
	}
}

func TestAWriteThatAResendHasStoredIsNoRefusal(t *testing.T) {
	const afterTheWrite = "consume r west/orders\nwait 5s\nexpect reads r=14\n"
	for name, c := range map[string]struct {
		replacement string
		refused     bool
	}{
		"the resend is stored":         {afterTheWrite, false},
		"another write follows it":     {"produce pe west/orders-0 2\nwait 5s\n", false},
		"its error is expected":        {"expect error last=OUT_OF_ORDER_SEQUENCE_NUMBER\nwait 5s\n", false},
		"the producer crashes instead": {"fault crash pe for 1s\nwait 5s\n", true},
		"the resend times out":         {"fault cut pe>west for 3m\nwait 4m\n", true},
	} {
		t.Run(name, func(t *testing.T) {
			scenario := edited(t, "refused-write-is-stored", afterTheWrite, c.replacement)
			requireWarnings(t, "aligned", scenario, kindIf(c.refused, warnings.RequestFailed)...)
		})
	}
}
