package acceptance

import (
	"slices"
	"strings"
	"testing"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/liveness"
	"mirrorsim/checkers/property"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// The run ends with b0 down, so isr-heals is pending for each of its partitions. Only a gap that damage has left may excuse that.
func TestAGapAtTheLogEndExcusesOnlyItsPartition(t *testing.T) {
	const b0, b1 = id.Node(1), id.Node(2)
	withGap := readFile(t, "../../corpus/stop-waits-behind-a-gap-at-the-log-end.scn")
	withGap = strings.Replace(withGap, "to=b0\nlive\n", "to=b0,b1\nwait 1m\nfault crash b0\n", 1)
	for name, c := range map[string]struct {
		text string
		want string // the excused partitions
	}{
		"a gap":                {withGap, "t-1"},
		"damage without a gap": {strings.Replace(withGap, "cleanup.policy=compact", "", 1), ""},
	} {
		l := design{revision: "hardened"}.run(t, c.text).Ledger
		if !slices.ContainsFunc(l.Parts, func(pt *ledger.Part) bool { return pt.Fault(0, func(*record.Batch) bool { return true }) != "" }) {
			t.Fatalf("%s: the power loss has removed nothing", name)
		}
		var excused []string
		pending := 0
		for _, p := range liveness.NewJudge(l, id.SetOf(b0, b1)).Pending() {
			if p.Property != property.IsrHeals {
				continue
			}
			pending++
			if p.Excuse != "" {
				excused = append(excused, l.Topology.Names.Partition(p.Partition))
			}
		}
		if got := strings.Join(excused, " "); got != c.want || pending < 2 {
			t.Errorf("%s: %q of %d pending partitions are excused, want %q of at least 2", name, got, pending, c.want)
		}
	}
}

func TestAProcessorsStayIsSkippedOnlyUntilALeaderTakesOver(t *testing.T) {
	leaderless := readFile(t, "../../corpus/processor-stay-ends-before-an-election.scn")
	for name, c := range map[string]struct {
		text string
		want property.Status
	}{
		"no leader yet":      {leaderless, property.NotExercised},
		"after the election": {strings.Replace(leaderless, "at 144812ms start", "wait 60s\nstart", 1), property.NotPromised},
		"no power loss":      {strings.Replace(leaderless, "fault power-loss", "fault crash", 1), property.Holds},
	} {
		verdicts := design{revision: "hardened"}.run(t, c.text).Verdicts
		i := slices.IndexFunc(verdicts, func(v property.Verdict) bool { return v.Property == "exactly-once" })
		if got := verdicts[i].Status; got != c.want {
			t.Errorf("%s: exactly-once is %v, want %v", name, got, c.want)
		}
	}
}
