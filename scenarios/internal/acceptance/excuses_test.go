package acceptance

import (
	"os"
	"slices"
	"strings"
	"testing"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/runner"
)

// expiredAbort lets a consumer on B read the aborted records of tx in t-0. No internal topic shares a broker with another
// topic. DAMAGE stands for the steps of a test case.
const expiredAbort = `scenario expired-abort
protocol hardened
cluster A brokers=4
cluster B brokers=4
cluster C brokers=4
topic t on A partitions=1 replicas=1 assign=a0
topic u on A partitions=1 replicas=1 assign=a0
topic t on B partitions=1 replicas=1 id-of=A assign=b0
topic other on C partitions=1 replicas=1 assign=c0
topic __consumer_offsets on A partitions=1 replicas=1 assign=a1
topic __transaction_state on A partitions=1 replicas=2 min-isr=1 assign=a2,a3
topic __transaction_state on C partitions=1 replicas=1 assign=c2
topic __mirror_state on B partitions=1 replicas=2 assign=b3,b2
topic __mirror_state on C partitions=1 replicas=1 assign=c3
client tx transactional on A
client neighbour transactional on A
client stranger transactional on C
client r consumer on B
client g group on A
mirror m from A to B
mirror fan from A to C
produce tx A/t-0 2 key=1
start t in m
until hw B/t-0=2
pause t in m
until state B/t-0=PAUSED
abort tx
produce tx A/t-0 1 key=5
commit tx
until lso A/t-0=5
compact A/t-0 keep=3,4
resume t in m
until hw B/t-0=5
DAMAGE
wait 30s
consume r B/t-0 read-committed
wait 5s
live read-back
`

// These steps lose only the newest records of an internal topic, by an unclean election of a replica that was down.
const (
	neighbourOnly = `wait 1s
fault crash a3
until isr A/__transaction_state-0=1
produce neighbour A/u-0 1
commit neighbour
wait 1s
fault crash a2
fault heal a3
after 15s elect A/__transaction_state-0 unclean
fault heal a2`

	otherStateOnly = `fault crash b2
until isr B/__mirror_state-0=1
start u in m
until state B/u-0=MIRRORING
fault crash b3
fault heal b2
after 15s elect B/__mirror_state-0 unclean
fault heal b3`
)

func TestOnlyRelatedDamageExcusesAnAbortedRead(t *testing.T) {
	testenv.Long(t)
	for _, c := range []struct {
		name, steps string
		want        property.Status
	}{
		{"a group's offset for the partition", "reset-offset g A/t-0 to=0\nfault empty-disk a1 for 1s", property.Violated},
		{"another transactional id", neighbourOnly, property.Violated},
		{"a transactional id of another cluster", "produce stranger C/other-0 1\ncommit stranger\nwait 1s\nfault empty-disk c2 for 1s",
			property.Violated},
		{"the producer's transactional id", "fault empty-disk a2 for 1s\nfault empty-disk a3 for 1s", property.NotPromised},
		{"the log of another topic", "produce stranger C/other-0 1\ncommit stranger\nwait 1s\nfault empty-disk c0 for 1s", property.Violated},
		{"another partition's mirror state", otherStateOnly, property.Violated},
		{"the partition's mirror state on another copy", "start t in fan\nuntil state C/t-0=MIRRORING\nfault empty-disk c3 for 1s",
			property.Violated},
		{"the partition's mirror state", "fault empty-disk b3 for 1s\nfault empty-disk b2 for 1s", property.NotPromised},
	} {
		t.Run(c.name, func(t *testing.T) {
			wantAbortedRead(t, strings.Replace(expiredAbort, "DAMAGE", c.steps, 1), c.want)
		})
	}
}

func TestUnconnectedClusterExcusesNothing(t *testing.T) {
	source, err := os.ReadFile("testdata/unrelated-damage.scn")
	if err != nil {
		t.Fatal(err)
	}
	wantAbortedRead(t, string(source), property.Violated)
}

func TestLaterDamageOnAbandonedSourceExcusesNothing(t *testing.T) {
	source, err := os.ReadFile("testdata/late-excuse.scn")
	if err != nil {
		t.Fatal(err)
	}
	wantAbortedRead(t, string(source), property.Violated)
}

// The damage comes before the read, unless a case's steps read first.
func TestDamageMustPrecedeAndReachAnAbortedRead(t *testing.T) {
	const (
		read            = "consume r B/t-0 read-committed\nwait 5s\n"
		failOver        = "stop t in m\nuntil writable B/t-0\n"
		loseLog         = "fault empty-disk a0 for 1s\nwait 30s\n"
		loseTransaction = "fault empty-disk a2 for 1s\nfault empty-disk a3 for 1s\nwait 30s\n"
		loseMirrorState = "fault empty-disk b3 for 1s\nfault empty-disk b2 for 1s\nwait 30s\n"
	)
	start, _, _ := strings.Cut(expiredAbort, "DAMAGE")
	for _, c := range []struct {
		name, steps string
		want        property.Status
	}{
		{"the mirror state before the read", loseMirrorState + read, property.NotPromised},
		{"the mirror state after the read", read + loseMirrorState, property.Violated},
		{"the transactional id after the read", read + loseTransaction, property.Violated},
		{"the transactional id before the failover", loseTransaction + failOver + read, property.NotPromised},
		{"the transactional id after the failover", failOver + loseTransaction + read, property.Violated},
		{"the source's log after the failover", failOver + loseLog + read, property.Violated},
	} {
		t.Run(c.name, func(t *testing.T) { wantAbortedRead(t, start+c.steps, c.want) })
	}
}

// wantAbortedRead runs a scenario, which must damage something, and compares the status of client-transactions.
func wantAbortedRead(t *testing.T, source string, want property.Status) {
	t.Helper()
	r := runWithDamage(t, source)
	v := r.Verdicts[slices.IndexFunc(r.Verdicts, func(v property.Verdict) bool { return v.Property == "client-transactions" })]
	if v.Status != want || !strings.HasPrefix(v.Violations[0].Sentence, "aborted-read") {
		t.Errorf("client-transactions is %v because %q, want %v for an aborted read: %v", v.Status, v.Why, want, v.Violations)
	}
}

// runWithDamage runs a scenario, which must damage something.
func runWithDamage(t *testing.T, source string) *runner.Result {
	t.Helper()
	s, err := testcase.Parse("excuses.scn", []byte(source))
	if err != nil {
		t.Fatal(err)
	}
	d, err := runner.Choose(s, "", nil)
	if err != nil {
		t.Fatal(err)
	}
	r, err := runner.Run(s, runner.Options{Protocol: d.Config})
	if err != nil {
		t.Fatal(err)
	}
	damaged := func(pt *ledger.Part) bool { return pt.Fault(0, func(*record.Batch) bool { return true }) != "" }
	if !slices.ContainsFunc(r.Ledger.Parts, damaged) {
		t.Error("the fault has damaged nothing")
	}
	return r
}
