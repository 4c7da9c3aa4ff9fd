package plan

import (
	"os"
	"strings"
	"testing"

	"github.com/dustin/go-humanize"
)

// edited parses a plan of testdata after replacing pairs of strings everywhere.
func edited(t *testing.T, name string, pairs ...string) *Plan {
	t.Helper()
	src, err := os.ReadFile("testdata/" + name + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	text := string(src)
	for i := 0; i < len(pairs); i += 2 {
		if !strings.Contains(text, pairs[i]) {
			t.Fatalf("%s lacks %q", name, pairs[i])
		}
		text = strings.ReplaceAll(text, pairs[i], pairs[i+1])
	}
	return parsed(t, name+".yaml", text)
}

// figure is a count that was observed on real brokers.
type figure struct {
	what, subject string
	records       int64
	exact         bool // a plan with all the facts must give no range
}

func checkFigures(t *testing.T, r *PlanReport, allFacts bool, figures []figure) {
	t.Helper()
	for _, f := range figures {
		x := find(t, r, counted{question: questionOf[f.what].String(), subject: f.subject, what: f.what})
		if f.records < x.Least || f.records > x.Most || allFacts && f.exact && x.Least != x.Most {
			t.Errorf("%s, %s: really %d, predicted %s", f.subject, f.what, f.records, x.amount())
		}
	}
}

func TestRealFailover(t *testing.T) {
	figures := []figure{
		{"lost", "orders-0", 70, true},
		{"lost", "orders-1", 60, true},
		{"lost", "orders-2", 0, true},
		{"lost", "payments-0", 60, false},
		{"lost", "payments-1", 4, false},
		{"lost", "profiles-0", 55, false},
		{"lost", "profiles-1", 0, true},
		{"read-again", "billing of orders-0", 25, true},
		{"read-again", "billing of orders-1", 25, true},
		{"read-again", "billing of orders-2", 25, true},
	}
	checkFigures(t, answered(t, edited(t, "operator/failover"), faultFree), false, figures)
	withFacts := edited(t, "operator/failover", "to: west}}", "to: west, throughput: 0, next-sync: 50s}}")
	checkFigures(t, answered(t, withFacts, faultFree), true, figures)

	r := answered(t, edited(t, "operator/failover", ", last-stable-offset: 17", ""), faultFree)
	if open := r.Answers[Lost].Unanswered; len(open) != 2 || !strings.Contains(open[1].Why, "last-stable-offset") ||
		!find(t, r, counted{question: "Q1", subject: "payments-1", what: "lost"}).OrMore {
		t.Errorf("transactions of unknown size leave open: %v", open)
	}
}

func TestRealFailback(t *testing.T) {
	figures := []figure{{"discarded", "orders-0", 75, true}, {"discarded", "orders-1", 60, true}, {"discarded", "orders-2", 7, true},
		{"discarded", "payments-0", 60, false}, {"discarded", "payments-1", 4, false}, {"discarded", "profiles-0", 3, false},
		{"discarded", "profiles-1", 4, false}, {"skipped", "stayed of orders-2", 0, true}, {"read-again", "stayed of orders-2", 0, true}}
	for i, n := range []int64{65, 65, 45} {
		partition := " of orders-" + humanize.Comma(int64(i))
		figures = append(figures, figure{"read-again", "billing" + partition, n, true}, figure{"skipped", "billing" + partition, 0, true},
			figure{"read-again", "search" + partition, 30, true}, figure{"skipped", "search" + partition, 0, true})
	}
	checkFigures(t, answered(t, edited(t, "operator/failback", ", epoch: 0", "", ", next-sync: 50s", ""), faultFree), false, figures)
	r := answered(t, edited(t, "operator/failback"), faultFree)
	if checkFigures(t, r, true, figures); r.Answers[Lost].Answer != Never {
		t.Errorf("the failback lost nothing, predicted: %s", r.Answers[Lost].Sentence)
	}
	for partition, want := range map[string]int64{"orders-0": 100, "orders-1": 100, "orders-2": 100, "payments-0": 17, "payments-1": 21,
		"profiles-0": 20, "profiles-1": 20} {
		if cut := find(t, r, counted{question: "Q2", subject: partition, what: "discarded"}).Cut; cut.Least != want || cut.Most != want {
			t.Errorf("%s was truncated to %d, predicted %+v", partition, want, cut)
		}
	}
}

func TestRealDeadSource(t *testing.T) {
	r := answered(t, edited(t, "operator/dead-source"), faultFree)
	for _, step := range []string{"step 1, stop", "step 3, stop"} {
		x := find(t, r, counted{question: "Q5", subject: step, what: "unfinished"})
		if x.Answer != Certain || !strings.Contains(x.Why, "refused") {
			t.Errorf("%s: %s", step, x.Sentence)
		}
	}
}
