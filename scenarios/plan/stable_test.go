package plan

import (
	"slices"
	"testing"
)

// openTransactionPlan has a group that has read three records of an open transaction.
const openTransactionPlan = `
clusters: {east: {}, west: {}}
mirrors: {dr: {from: east, to: west}}
topics:
  t:
    mirror: dr
    transactional: true
    partitions:
      0:
        east: {replicas: [1], log-start: 0, end: 8, epochs: {0: 0}, last-stable-offset: 5}
        west: {replicas: [11], log-start: 0, end: 8, epochs: {0: 0}, last-stable-offset: 5}
        state: MIRRORING
groups: {g: {active: true, offsets: {t: {0: {east: 8, west: 5}}}}}
producers: {}
steps:
  - stop-groups: g
  - wait: 3m
  - stop: {mirror: dr}
  - wait-for-state: {mirror: dr, state: STOPPED}
  - move-groups: {to: west}
`

// Under hardened, a sync stores no offset above the mirror's last stable offset.
func TestOpenTransactionHoldsBackASync(t *testing.T) {
	for revision, want := range map[string]bool{"hardened": true, "aligned": false} {
		p, err := Parse("open.yaml", []byte("plan: open\nprotocol: "+revision+openTransactionPlan))
		if err != nil {
			t.Fatal(err)
		}
		r := answered(t, p, Options{Count: 1})
		readsThreeAgain := func(x Total) bool { return x.What == "read-again" && x.Least == 0 && x.Most == 3 }
		if slices.ContainsFunc(r.Answers[Groups].Totals, readsThreeAgain) != want {
			t.Errorf("%s:\n%s", revision, r.AppendText(nil))
		}
	}
}
