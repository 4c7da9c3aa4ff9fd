package planwriter_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"mirrorsim/scenarios/plan"
)

// outcome is what happened on real brokers: a count for each partition of a topic.
type outcome struct {
	what, topic, group string
	counts             []int64
}

// truncated stands for the offset to which a failback truncated the log.
const truncated = "truncated"

// covers checks that each real figure lies within the predicted range.
func covers(t *testing.T, r *plan.PlanReport, outcomes []outcome) {
	t.Helper()
	for _, o := range outcomes {
		for i, real := range o.counts {
			f := figure{o.what, o.topic, i, o.group}
			least, most := predicted(r, f)
			if o.what == truncated {
				least, most = truncation(r, o.topic, i)
			}
			t.Logf("%v: %d, predicted %d to %d", f, real, least, most)
			if real < least || real > most {
				t.Errorf("%v: %d is outside %d to %d", f, real, least, most)
			}
		}
	}
	if t.Failed() {
		t.Logf("%s", r.AppendText(nil))
	}
}

func truncation(r *plan.PlanReport, topic string, partition int) (least, most int64) {
	for _, i := range answer(r, "Q2").Items {
		if i.Cut != nil && i.Topic == topic && *i.Partition == partition {
			return i.Cut.Least, i.Cut.Most
		}
	}
	return -1, -1
}

// The plans are the unedited output of live imports from two one-broker clusters of the July 2026 prototype, with default intervals.
// Throughout, producers wrote 20 and 4 records a second to orders, and a transaction of 10 records every 2 s to payments.
// The group billing kept up, and search read 15 records a second. The first request arrived about 1 s after the import, and
// each step began 15 s after the one before. The test adds only these two times.
func TestLiveImportOnThePrototype(t *testing.T) {
	for name, outcomes := range map[string][]outcome{
		"failover": {
			{"lost", "orders", "", []int64{0, 0}}, {"lost", "payments", "", []int64{4}},
			{"written", "orders", "", []int64{600, 120}}, {"written", "payments", "", []int64{156}},
			{"read-again", "orders", "billing", []int64{400, 80}}, {"read-again", "payments", "billing", []int64{90}},
			{"read-again", "orders", "search", []int64{711, 122}},
			{"skipped", "orders", "billing", []int64{0, 0}}, {"skipped", "payments", "billing", []int64{0}},
			{"skipped", "orders", "search", []int64{0, 0}},
		},
		"failback": {
			{truncated, "orders", "", []int64{1390, 278}}, {truncated, "payments", "", []int64{373}},
			{"discarded", "orders", "", []int64{580, 116}}, {"discarded", "payments", "", []int64{160}},
			{"lost", "orders", "", []int64{0, 0}}, {"lost", "payments", "", []int64{0}},
			{"read-again", "orders", "billing", []int64{365, 73}}, {"read-again", "payments", "billing", []int64{100}},
			{"read-again", "orders", "search", []int64{1110, 271}},
			{"skipped", "orders", "billing", []int64{0, 0}}, {"skipped", "payments", "billing", []int64{0}},
			{"skipped", "orders", "search", []int64{0, 0}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			text, err := os.ReadFile("testdata/prototype/" + name + ".yaml")
			if err != nil {
				t.Fatal(err)
			}
			state, steps, _ := strings.Cut(string(text), "\nsteps:")
			steps = regexp.MustCompile(`(?m)^  - .*\n`).ReplaceAllString(steps, "$0    takes: 15s\n")
			covers(t, settled(t, state+"\nmeasured: 1s\nsteps:"+steps), outcomes)
		})
	}
}

// The output was saved from the prototype before a failover, and again before the failback.
func TestSavedOutputOfThePrototype(t *testing.T) {
	failover, failback := settled(t, imported(t, saved(t, "lagging", ""))), settled(t, imported(t, saved(t, "failed-over", "")))
	// A transaction of 4 records was open on payments-1. Saved output cannot show it, so the answers must stay open.
	if len(answer(failover, "Q1").Unanswered) == 0 || len(answer(failback, "Q2").Unanswered) == 0 {
		t.Errorf("%s\n%s", failover.AppendText(nil), failback.AppendText(nil))
	}
	covers(t, failover, []outcome{
		{"lost", "orders", "", []int64{70, 60, 0}}, {"lost", "payments", "", []int64{60}}, {"lost", "profiles", "", []int64{55, 0}},
		{"read-again", "orders", "billing", []int64{25, 25, 25}},
	})
	covers(t, failback, []outcome{
		{truncated, "orders", "", []int64{100, 100, 100}},
		{truncated, "payments", "", []int64{17, 21}},
		{truncated, "profiles", "", []int64{20, 20}},
		{"discarded", "orders", "", []int64{75, 60, 7}},
		{"discarded", "payments", "", []int64{60}},
		{"discarded", "profiles", "", []int64{3, 4}},
		{"read-again", "orders", "billing", []int64{65, 65, 45}},
		{"read-again", "orders", "search", []int64{30, 30, 30}},
		{"skipped", "orders", "stayed", []int64{0, 0, 0}},
	})
}

func TestSlowGroup(t *testing.T) {
	r := settled(t, imported(t, saved(t, "slow-group", "MIRRORING")))
	if least, _ := predicted(r, figure{"read-again", "orders", 0, "archive"}); least > 0 || answer(r, "Q3").Answer == plan.Never {
		t.Errorf("%s", r.AppendText(nil))
	}
	passes(t, saved(t, "slow-group", "MIRRORING", edit{"east/groups.txt", "reader-1-7c1e", "-"}))
}
