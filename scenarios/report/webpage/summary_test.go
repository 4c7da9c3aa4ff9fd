package webpage

import (
	"html"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/scenarios/assess"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/verdict"
)

// disaster loses two records, and needs two fixes to fail over.
const disaster = `scenario disaster
set stop-from=any
set failed-stop=at-once
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=1 replicas=1
client p producer on A
mirror m from A to B
start t in m
repeat 2
  produce p A/t-0 1
end
until caught-up t in m
fault cut A>B
produce p A/t-0 2
fault crash A
wait 15m
stop t in m # promote B
until writable B/t
`

func parseRunbook(t *testing.T, text string) *format.Scenario {
	t.Helper()
	s, err := format.Parse("x.scn", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// assessed judges a runbook in all its runs, and returns the page of the described one.
func assessed(t *testing.T, text string) (page string, x Subject) {
	t.Helper()
	s := parseRunbook(t, text)
	design, err := runner.Choose(s, "aligned", nil)
	if err != nil {
		t.Fatal(err)
	}
	plan := &assess.Plan{Plan: verdict.Plan{Name: "x.scn", Scenario: s, Design: design, Seeds: new(1)}}
	d := plan.Judge()
	if err := plan.Run(t.Context(), d.Add); err != nil {
		t.Fatal(err)
	}
	run := d.Described()
	x = Subject{Scenario: run.Steps, Design: design, Command: run.Command}
	x.Assessment = Assessment{Decision: d, Printer: report.Printer{File: "x.scn", Design: design}}
	if plan.Fails(run) {
		x.Advice = &explain.Verdict{}
	}
	trace, ran, err := collect(run.Steps, run.Options)
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	if err := (&Recorder{trace}).Write(t.Context(), &out, x, ran); err != nil {
		t.Fatal(err)
	}
	return out.String(), x
}

func wantInOrder(t *testing.T, text string, parts ...string) {
	t.Helper()
	rest := text
	for _, part := range parts {
		var found bool
		if _, rest, found = strings.Cut(rest, part); !found {
			t.Fatalf("%q is missing or out of order in\n%s", part, text)
		}
	}
}

func TestTheSummaryOfAPass(t *testing.T) {
	page, _ := assessed(t, disaster+"expect no-loss except lost A/t<=3\n")
	wantInOrder(t, visibleTop([]byte(page)),
		"holds: 3 runs, 0 failed",
		"The pass assumed", "stop-from=any, failed-stop=at-once. No broker that we have run has those fixes.",
		"Accepted harm", "Not mirrored before the failover: 2 records of A/t", "20 expect no-loss except lost A/t-*<=3",
		"Result Topic Production", "t B 2 ",
		"Setup", "cluster A brokers=1",
		"Steps", "9 start t in m 10 repeat 2 11 produce p A/t-0 1 end 13 until", "18 stop t in m promote B", "20 expect no-loss")
}

func TestTheSummaryOfAFailureHasTheTerminalsProblems(t *testing.T) {
	page, x := assessed(t, disaster)
	problems, _, _ := strings.Cut(x.Printer.Problems(x.Decision.Described().Diagnosis, x.Advice), "Topic  ")
	if n := strings.Count(page, "Mirror at the end"); n != 1 {
		t.Errorf("the page has the result table %d times", n)
	}
	wantInOrder(t, html.UnescapeString(page), ">not as expected</span></h1>", "not as expected: 3 of 3 runs failed", problems)
	if top := visibleTop([]byte(page)); strings.Contains(top, "Accepted harm") || strings.Contains(top, "The pass assumed") {
		t.Errorf("the file accepts nothing and has not passed:\n%s", top)
	}
}

func TestAnUnmetLineAcceptsNoHarm(t *testing.T) {
	page, _ := assessed(t, disaster+"expect no-loss except lost A/t<=1\n")
	if top := visibleTop([]byte(page)); strings.Contains(top, "Accepted harm") {
		t.Errorf("the run loses more than the line accepts:\n%s", top)
	}
}

func TestTheSummaryHasTheDescriptionAndTheDowntime(t *testing.T) {
	withTraffic := strings.NewReplacer("start t in m\n", "client q producer on A\nstart t in m\nproduce q A/t\n")
	page, _ := assessed(t, "# CHG-1: promote B.\n"+withTraffic.Replace(disaster))
	wantInOrder(t, visibleTop([]byte(page)), "Topic Production Lost Downtime", "Description CHG-1: promote B.", "Setup")
}

func TestTheSummaryCountsHarmThatIsNoLoss(t *testing.T) {
	text, err := os.ReadFile("../../../docs/examples/guide/outage.scn")
	if err != nil {
		t.Fatal(err)
	}
	s := parseRunbook(t, string(text))
	_, ran, err := collect(s, options(t, s, "aligned"))
	if err != nil {
		t.Fatal(err)
	}
	accepted, others := splitHarm(s, ran)
	want := []string{
		"Not mirrored before the failover: 8 records of east/orders",
		"Read again by shipping: 4 records",
		"Read again by billing: 4 records",
	}
	if diff := cmp.Diff(want, lists.Map(accepted.Amounts, func(a amount) string { return a.Harm })); diff != "" || len(others) > 0 {
		t.Errorf("not accepted: %v; accepted (-want +got):\n%s", others, diff)
	}
}

func TestWhichLinesAcceptHarm(t *testing.T) {
	for line, want := range map[string]bool{
		"no-loss":                 false,
		"no-loss except lost A/t": true,
		"lost A/t-0=0":            false,
		"lost A/t<=2":             true,
		"error 1=NONE":            false,
		"error 1=INVALID_REQUEST": true,
		"state B/t=STOPPED":       false,
		"state B/t=FAILED":        true,
		"state B/t-0=PAUSED":      true,
		"excused retention-bytes": true,
	} {
		s := parseRunbook(t, disaster+"expect "+line+"\n")
		if got := acceptsHarm(s.Expect[0].Do, true); got != want {
			t.Errorf("expect %s: got %t", line, got)
		}
	}
}

func TestTheSummaryKeepsUserTextAsText(t *testing.T) {
	s := parseRunbook(t, strings.NewReplacer("promote B", markup, "cluster A brokers=1", "cluster A brokers=1 # "+markup).Replace(disaster))
	trace, ran, err := collect(s, options(t, s, "aligned"))
	if err != nil {
		t.Fatal(err)
	}
	x := Subject{Scenario: s, Command: markup}
	x.Assessment = Assessment{Printer: report.Printer{File: markup}, Schedule: markup, Sequel: markup}
	var page strings.Builder
	if err := trace.write(&page, x, ran, nil); err != nil {
		t.Fatal(err)
	}
	const places = 6 // two comments, and the four fields of x
	if n := strings.Count(page.String(), "&lt;img"); n < places || strings.Contains(page.String(), "<img") {
		t.Errorf("the markup is escaped %d times, want %d and no tag:\n%s", n, places, visibleTop([]byte(page.String())))
	}
}
