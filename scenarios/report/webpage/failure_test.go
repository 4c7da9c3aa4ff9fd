package webpage

import (
	"fmt"
	"html"
	"math"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/runner"
)

func stored(t *testing.T, name string) *format.Scenario {
	t.Helper()
	text, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	s, err := testcase.Parse(name, text)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// terminal returns the summary and the trace that mirrorsim run prints, each on one line.
func terminal(t *testing.T, s *format.Scenario, o runner.Options) (summary, trace string) {
	t.Helper()
	var x report.Printer
	x.Attach(&o)
	view, err := report.View{Trace: true}.Attach(&o)
	if err != nil {
		t.Fatal(err)
	}
	r, err := diagnose.Run(s, o)
	if err == nil {
		err = view.Finish(r.Result)
	}
	if err != nil {
		t.Fatal(err)
	}
	return oneLine(x.Text(r)), oneLine(view.Text())
}

func TestPageAgreesWithTheTerminal(t *testing.T) {
	testenv.Long(t)
	failed := 0
	for seed := uint64(100); seed < 105; seed++ {
		s := generate.Generate(seed, faults.Swarm)
		trace, result, err := collect(s, options(t, s, "aligned").WithLevel(seed, faults.Swarm))
		if err != nil {
			t.Fatal(err)
		}
		f := trace.pinFailures(result.Result)
		if len(f.Violations) == 0 {
			continue
		}
		failed++
		summary, rows := terminal(t, s, options(t, s, "aligned").WithLevel(seed, faults.Swarm))
		lead := f.Violations[0]
		want := "VIOLATED " + lead.Property + " (" + lead.Harm.String() + "): " + lead.Sentence
		if !strings.HasPrefix(summary, oneLine(want)) || result.Ranked()[0].Sentence != lead.Sentence {
			t.Errorf("seed %d: the page leads with %s, and the summary is %s", seed, want, summary)
		}
		for _, row := range f.KeyEvents {
			if !strings.Contains(summary, oneLine(row.Text)) {
				t.Errorf("seed %d: the summary lacks the key event %s", seed, row.Text)
			}
		}
		stamp := func(seconds float64) string {
			return narrate.Timestamp(id.Duration(math.Round(seconds * float64(id.Second))))
		}
		pin, open := trace.Events[lead.Event], trace.Events[trace.Opening.Event]
		for _, want := range []string{
			fmt.Sprintf("#%d %s VIOLATED %s", pin.Index, stamp(pin.Seconds), lead.Property),
			oneLine(fmt.Sprintf("#%d %s %s %s %s", open.Index, stamp(open.Seconds), open.Node, open.Role, open.Text)),
		} {
			if !strings.Contains(rows, want) {
				t.Errorf("seed %d: the trace lacks %q", seed, want)
			}
		}
	}
	if failed < 3 {
		t.Errorf("only %d runs failed", failed)
	}
}

func TestRunThatIsCutShort(t *testing.T) {
	s := stored(t, "cut-short.scn")
	summary, _ := terminal(t, s, options(t, s, ""))
	page, result := render(t, s, options(t, s, ""))
	for _, text := range []string{summary, oneLine(html.UnescapeString(string(page)))} {
		for _, want := range []string{"cut short at 1m28s", "9 steps had no response yet", "not copied again: 2 ",
			"15.484s b1 coordinator t-0 stores the last mirrored epoch (LME): epoch 12"} {
			if !strings.Contains(text, want) {
				t.Errorf("%q is missing from %.3000s", want, text)
			}
		}
		if strings.Contains(text, "REQUEST_TIMED_OUT") ||
			strings.Count(text, "copied again: ") != strings.Count(text, "not copied again: ") {
			t.Errorf("no request timed out and no record was copied again: %.3000s", text)
		}
	}
	if r := report.OfRun(&diagnose.Diagnosis{Result: result}, "", &runner.Design{}, nil); r.CutShort == "" || len(r.Unanswered) != 9 ||
		len(r.Refused) != 3 {
		t.Errorf("cut short %q, unanswered %v, refused %v", r.CutShort, r.Unanswered, r.Refused)
	}
}

var (
	folded = regexp.MustCompile(`(?s)<details(?: id="[\w-]+")?>(<summary>.*?</summary>).*?</details>`)
	tag    = regexp.MustCompile(`<[^>]*>`)
)

// visibleTop returns the text between the title and the timeline, without what is folded.
func visibleTop(page []byte) string {
	_, top, _ := strings.Cut(string(page), "</h1>")
	top, _, _ = strings.Cut(top, "<noscript>")
	return oneLine(html.UnescapeString(tag.ReplaceAllString(folded.ReplaceAllString(top, "$1"), " ")))
}

func TestThePageLeadsWithTheResult(t *testing.T) {
	const oneTopic = "scenario x\ncluster A brokers=1\ntopic t on A partitions=1 replicas=1\nclient p producer on A\nproduce p A/t-0 2\n"
	parsed := func(steps string) *format.Scenario {
		s, err := testcase.Parse("x", []byte(oneTopic+steps))
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	for name, c := range map[string]struct {
		scenario *format.Scenario
		sets     []string
		want     string
	}{
		"violation": {failback(t), []string{"marker=none"},
			`^Problems .*log-matching .* Result Topic Production .* t B 2 .* Violated: log-matching \(logs diverged\) .* Also violated: `},
		"loss": {stored(t, "../../../diagnose/result/testdata/early-stop.scn"), nil,
			`^Problems .* Caused by line 16 .* Result Topic Production .* orders west 5 `},
		"unmet expectations": {parsed("expect leo A/t-0=3\nexpect leo A/t-0=4\n"), nil,
			`^Problems line 6: .expect leo A/t-0=3. is not met.* line 7.* Result Topic Production`},
		"unfinished step": {parsed("until leo A/t-0=3 within 1s\n"), nil, `^Problems line 6: .until leo .* Result Topic Production`},
		"warning":         {parsed("fault crash a0\nproduce p A/t-0 1\n"), nil, `^Warnings line 7: warning: .produce .* Result Topic Production`},
		"pass":            {parsed(""), nil, `^Result Topic Production .* t A 0 `},
	} {
		t.Run(name, func(t *testing.T) {
			const comment = "A comment above the scenario."
			c.scenario.Story = comment
			page, _ := render(t, c.scenario, options(t, c.scenario, "start-stop", c.sets...))
			top := visibleTop(page)
			if !regexp.MustCompile(c.want).MatchString(top) {
				t.Errorf("the page starts with\n%s\nwant %s", top, c.want)
			}
			if strings.Contains(top, comment) || !strings.Contains(string(page), comment) {
				t.Error("the comment is missing, or is not folded")
			}
		})
	}
}

// Without an LME, the failback truncates nothing.
func TestThePageOfADivergedLogClaimsNoTruncation(t *testing.T) {
	s := failback(t)
	page, _ := render(t, s, options(t, s, "start-stop", "marker=none"))
	if top := visibleTop(page); !strings.Contains(top, "Caused by line") || strings.Contains(top, "truncated") {
		t.Errorf("the page starts with\n%s", top)
	}
}

func TestOpensAtAnUnmetExpectation(t *testing.T) {
	s, err := testcase.Parse("x", []byte("scenario x\ncluster A brokers=1\ntopic t on A partitions=2 replicas=1\nclient p producer on A\n"+
		"produce p A/t-1 2\nuntil leo A/t-1=3 within 1s\nproduce p A/t-0 4\n"))
	if err != nil {
		t.Fatal(err)
	}
	trace, result, err := collect(s, options(t, s, ""))
	if err != nil {
		t.Fatal(err)
	}
	trace.pinFailures(result.Result)
	at := trace.Opening
	if trace.Partitions[at.Partition].Name != "t-1" || !strings.Contains(trace.Events[at.Event].Text, "until leo A/t-1=3") {
		t.Errorf("the page opens at %+v", trace.Events[at.Event])
	}
	if !strings.HasSuffix(result.CutShort, "1 later step did not run") {
		t.Errorf("cut short: %q", result.CutShort)
	}
}

func TestPageNamesTheFinding(t *testing.T) {
	testenv.Long(t)
	s := builtIn(t, "abort-that-failed")
	for revision, named := range map[string]bool{"aligned": true, "hardened": false} {
		d, err := runner.Choose(s, revision, nil)
		if err != nil {
			t.Fatal(err)
		}
		var page strings.Builder
		subject := Subject{Scenario: s, Design: d, Options: runner.Options{Protocol: d.Config}}
		trace, ran, err := collect(s, subject.Options)
		if err != nil {
			t.Fatal(err)
		}
		if err := (&Recorder{trace}).Write(t.Context(), &page, subject, ran); err != nil {
			t.Fatal(err)
		}
		if strings.Contains(page.String(), "</b> (abort-that-failed)") != named {
			t.Errorf("%s: %.3000s", revision, page.String())
		}
	}
}

func TestOpensAtTheCauseInBrowser(t *testing.T) {
	b, s := newBrowser(t), stored(t, "cut-short.scn")
	page, _ := render(t, s, options(t, s, ""))
	b.open(page)
	b.expect("#now", `^#3647 .* a2 \(leader\) · t-0 truncates from offset 48 to 0`)
	b.expect("#sequence .lane", "a2 .*b1")
	b.expect("#timeline text.violation.bold", "^exact-cut$")
	b.expect("#timeline text.small.request", "^stop stop start start ")

	// The URL keeps the moment.
	b.do(chromedp.Focus("#key-events summary"), chromedp.KeyEvent(kb.Enter), chromedp.Focus("#key-events p:first-of-type button"),
		chromedp.KeyEvent(kb.Enter))
	b.expect("#now", "^#1445 ")
	var url string
	for !strings.Contains(url, "#event=1445&") && !t.Failed() {
		var err error
		if url, err = chromedp.Run(b.ctx, chromedp.Evaluate[string]("location.href")); err != nil {
			t.Fatal(url, err)
		}
	}
	b.do(chromedp.Navigate("about:blank"), chromedp.Navigate(url), chromedp.WaitReady("#events tr[aria-current]"))
	b.expect("#now", `^#1445 .*t is asked to stop mirroring`)

	s = stored(t, "stuck-partition.scn")
	page, _ = render(t, s, options(t, s, ""))
	b.open(page)
	b.expect("#logs > text.bold", "Cluster B · UNKNOWN, desired stopped, read-only")
	b.expect("#timeline title", `UNKNOWN for 5m\ds`)
	b.expect("#sequence .lane", "b1")
}
