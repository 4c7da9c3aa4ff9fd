package result_test

import (
	"strings"
	"testing"

	"mirrorsim/model/id"
	"mirrorsim/scenarios/diagnose/result"
)

// edited returns a scenario of testdata/partial in which one text is replaced.
func edited(t *testing.T, name, old, replacement string) string {
	t.Helper()
	text := read(t, "partial/"+name+".scn")
	if !strings.Contains(text, old) {
		t.Fatalf("%s lacks %q", name, old)
	}
	return strings.Replace(text, old, replacement, 1)
}

func TestRecordsAboveAStuckHighWatermarkAreNotLag(t *testing.T) {
	const name = "stuck-followers-count-as-lag"
	table := run(t, read(t, "partial/"+name+".scn")).Table()
	if x := table.Losses[0]; len(result.AvoidablyLost(table)) != 7 || x.InFlight || x.Step != "fault cut west2>west0" {
		t.Errorf("%d records are lost avoidably: %+v", len(result.AvoidablyLost(table)), x)
	}
	brief := run(t, edited(t, name, "wait 5h", "wait 5m")).Table()
	if len(brief.Losses) != 1 || len(result.AvoidablyLost(brief)) > 0 {
		t.Errorf("after 5 minutes, %d records are lost avoidably: %+v", len(result.AvoidablyLost(brief)), brief.Losses)
	}
}

func TestUnreadableRecordsAreCountedFromTheHighWatermark(t *testing.T) {
	topic := run(t, read(t, "partial/unreadable-count-misses-one.scn")).Table().Topics[0]
	if topic.Lost != 9 || topic.Standbys[0].Behind != 9 {
		t.Errorf("got %+v, want 9 records that are unreadable and behind", topic)
	}
}

func TestAPartitionIsUnwritableWhileItsHighWatermarkIsStuck(t *testing.T) {
	const name, fault = "unwritable-while-the-isr-flaps", "fault disk-slow east0 by=31s"
	withFault := func(replacement, end string) string {
		before, _, _ := strings.Cut(edited(t, name, fault, replacement), "expect error")
		return before + end
	}
	for title, c := range map[string]struct {
		text        string
		least, most id.Duration
		toTheEnd    bool
	}{
		"the ISR flaps":            {read(t, "partial/"+name+".scn"), 24 * id.Minute, 27 * id.Minute, true},
		"the fault ends":           {withFault(fault+" for 10m", "wait 20m\n"), 10 * id.Minute, 11 * id.Minute, false},
		"a follower is cut off":    {withFault("fault cut east1>east0", ""), 29 * id.Second, 46 * id.Second, false},
		"slow within the timeouts": {withFault("fault disk-slow east0 by=200ms", ""), 0, 0, false},
	} {
		topic := run(t, c.text).Table().Topics[0]
		if got := id.Duration(topic.UnwritableUs); got < c.least || got > c.most || topic.EndsUnwritable != c.toTheEnd {
			t.Errorf("%s: unwritable for %v, to the end: %t", title, got, topic.EndsUnwritable)
		}
	}
}

func TestATombstoneExpiresOnlyAfterALaterWrite(t *testing.T) {
	const name = "last-tombstone-never-expires"
	if r := run(t, read(t, "partial/"+name+".scn")); r.Violated() {
		t.Errorf("without the write: %v", r.Problems())
	}
	if losses := run(t, edited(t, name, "#produce", "produce")).Table().Losses; len(losses) == 0 {
		t.Error("with the write, the deleted key is not reported")
	}
}
