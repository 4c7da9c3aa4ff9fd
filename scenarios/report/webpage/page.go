package webpage

import (
	"bytes"
	"compress/gzip"
	"context"
	"embed"
	"encoding/json"
	"errors"
	"html/template"
	"io"
	"regexp"
	"strings"

	"mirrorsim/checkers/property"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/report/internal/scene"
	"mirrorsim/scenarios/runner"
)

//go:embed assets
var assets embed.FS

var pages = template.Must(template.New("").Funcs(template.FuncMap{
	"simulation": runner.SimulationVersion,
	"unfinished": runner.Failure.Unfinished,
	"fixed":      findings.FixedUpstream,
	"prose":      prose,
	"className":  func(words string) string { return strings.ReplaceAll(words, " ", "-") },
	"style":      inline[template.CSS]("style.css"),
	"script":     inline[template.JS]("draw.js", "timeline.js", "logs.js", "consumers.js", "sequence.js", "state.js", "main.js"),
}).ParseFS(assets, "assets/pages.html"))

var codeSpan = regexp.MustCompile("`([^`]+)`")

// prose escapes text, and renders what is between backticks as code.
func prose(text string) template.HTML {
	return template.HTML(codeSpan.ReplaceAllString(template.HTMLEscapeString(text), "<code>$1</code>"))
}

// inline returns a template function that concatenates assets.
func inline[T template.CSS | template.JS](names ...string) func() (T, error) {
	return func() (all T, err error) {
		for _, name := range names {
			text, err := assets.ReadFile("assets/" + name)
			if err != nil {
				return "", err
			}
			all += T(text)
		}
		return all, nil
	}
}

// runPage is the data of the "run" template.
type runPage struct {
	Title, Verdict, Description, Command string
	failures
	Findings         []namedFinding // behind the lead violation
	Ending           string         // how the run ended, if that is remarkable
	Unmet            []runner.Failure
	Harm             result.RunHarm
	Verdicts         []property.Verdict
	Caveats          *diagnose.Caveats // nil if the run failed
	Unexercised      int               // properties, if the run did not fail
	Grids            []result.Grid
	Causes           []result.Paragraph
	Notes            []string // of the result table, with the all-clear if the run is known to have lost nothing
	Losses, Scenario string
	Trace            []byte // gzipped JSON, which the template writes as base64
}

// explainedEvents bounds the runs that a page repeats to name their findings. It allows for a mirror that retries a dead source for
// ten hours.
const explainedEvents = 3_000_000

type explainer func(*runner.Result) ([]namedFinding, error)

// RunExplained runs s under design d and writes its page to w. The page shows command as the way to reproduce the run. It also names the
// findings behind the first violation, which takes further runs, unless the run has more than 3 million events. RunExplained
// writes nothing if o.Stop or ctx ends the run early.
func RunExplained(ctx context.Context, w io.Writer, s *format.Scenario, d *runner.Design, o runner.Options,
	policy diagnose.Policy, command string) (*runner.Result, error) {
	return run(w, s, o, policy, command, func(r *runner.Result) ([]namedFinding, error) {
		if r.Events > explainedEvents {
			return nil, nil
		}
		list, err := explain.LeadFindings(ctx, s, d, o, r)
		if err != nil {
			return nil, err
		}
		design, err := d.Resolve(s)
		if err != nil {
			return nil, err
		}
		return withWorkarounds(list, design.Revision), nil
	})
}

func run(w io.Writer, s *format.Scenario, o runner.Options, policy diagnose.Policy, command string,
	findings explainer) (*runner.Result, error) {
	t, ran, err := collect(s, o, policy)
	if err != nil {
		return nil, err
	}
	if ran.Stopped {
		return ran.Result, nil
	}
	page := runPage{
		Title: s.Name, Verdict: ran.Verdict(), Description: s.Story, Command: command,
		failures: t.pinFailures(ran.Result), Ending: result.Ending(ran.CutShort, len(ran.Unanswered)),

		Unmet:    runner.LossFirst(ran.Failures),
		Verdicts: ran.Verdicts, Scenario: t.run.Layout().Scenario.String(),
	}
	if page.Findings, err = findings(ran.Result); err != nil {
		return nil, err
	}
	if len(page.Violations) == 0 && (len(page.Unmet) > 0 || ran.Harmed()) {
		page.Verdict = scene.NotAsExpected
	}
	if !ran.Violated() {
		page.Caveats = ran.Caveats()
		page.Unexercised, page.Caveats.NotExercised = len(page.Caveats.NotExercised), nil // the table of properties names them
	}
	if s.Title.Text != "" {
		page.Title += ": " + s.Title.Text
	}
	page.setResult(ran)
	for _, losses := range ran.Ledger.LossReports() {
		page.Losses += string(losses.AppendText(nil, ran.Names))
	}
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	if err := errors.Join(json.NewEncoder(z).Encode(t), z.Close()); err != nil {
		return nil, err
	}
	page.Trace = packed.Bytes()
	return ran.Result, pages.ExecuteTemplate(w, "run", page)
}

func (p *runPage) setResult(r *diagnose.Diagnosis) {
	t := r.Table()
	p.Harm = scene.Harm(r.Verdicts, r.Failures, t)
	p.Grids, p.Causes, p.Notes = result.Grids(t), result.Paragraphs(t), t.Notes
	if t.Lossless() && !scene.LossNotRuledOut(r.Result) {
		p.Notes = append(p.Notes, result.AllClear)
	}
}

// Index is the front page of a sweep's report.
type Index struct {
	Title, Verdict, Summary string
	Failures                []Failure

	Findings   []Finding
	Classified string // describes the runs that Findings counts
}

// Finding is a published finding in an [Index].
type Finding struct {
	Name, Title, Harm string
	Runs              int
	Command           string // explains an example
}

// Failure is one group of failed runs in an [Index].
type Failure struct {
	Page     string // relative URL of the page that [RunExplained] wrote for the example
	Property string
	Harm     string // the worst of each run
	Runs     int
	Sentence string // the example's violation
	Command  string // reproduces the example
	Note     string // such as whether the example is minimized
	New      string // why the example is not a known finding; empty if the sweep did not ask
}

// Write writes the index as HTML.
func (x *Index) Write(w io.Writer) error { return pages.ExecuteTemplate(w, "index", x) }
