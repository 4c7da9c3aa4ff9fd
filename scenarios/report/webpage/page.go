package webpage

import (
	"bytes"
	"context"
	"embed"
	"errors"
	"html/template"
	"io"
	"regexp"
	"strings"

	"github.com/klauspost/compress/gzip"

	"mirrorsim/checkers/property"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/report/internal/scene"
	"mirrorsim/scenarios/runner"
)

//go:embed assets
var assets embed.FS

var pages = template.Must(template.New("").Funcs(template.FuncMap{
	"simulation": runner.SimulationVersion,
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
	Title, Description, Command string
	summary
	failures
	Findings             []namedFinding // behind the lead violation, unless the problems name them
	Harm                 result.RunHarm
	Verdicts             []property.Verdict
	LossReport, Scenario string
	Trace                []byte // gzipped JSON, which the template writes as base64
}

// explainedEvents bounds the runs that a page repeats to name their findings. It allows for a mirror that retries a dead source for
// ten hours.
const explainedEvents = 3_000_000

// Recorder collects the page of one run.
type Recorder struct{ trace *trace }

// Attach prepares o to collect a page. It changes neither the run nor its hash.
func Attach(o *runner.Options) *Recorder { return &Recorder{attachTrace(o)} }

// Subject says how to repeat the run of a page, and how it was judged.
type Subject struct {
	Scenario *format.Scenario
	Design   *runner.Design
	Options  runner.Options // without those that Attach has added
	Command  string         // for the reader
	Assessment
}

// Write writes the page of the finished run to w. The page names the findings behind the first violation, which takes further runs,
// unless x has advice or the run has more than 3 million events.
func (r *Recorder) Write(ctx context.Context, w io.Writer, x Subject, ran *diagnose.Diagnosis) error {
	findings, err := x.findings(ctx, ran.Result)
	if err != nil {
		return err
	}
	return r.trace.write(w, x, ran, findings)
}

func (x Subject) findings(ctx context.Context, r *runner.Result) ([]namedFinding, error) {
	if x.Advice != nil || r.Events > explainedEvents {
		return nil, nil
	}
	list, err := explain.LeadFindings(ctx, x.Scenario, x.Design, x.Options, r)
	if err != nil {
		return nil, err
	}
	design, err := x.Design.Resolve(x.Scenario)
	if err != nil {
		return nil, err
	}
	return withWorkarounds(list, design.Revision), nil
}

func (t *trace) write(w io.Writer, x Subject, ran *diagnose.Diagnosis, findings []namedFinding) error {
	s := x.Scenario
	t.finish()
	page := runPage{
		Title: s.Name, Description: s.Story, Command: x.Command, Scenario: s.String(),
		summary:  summarize(x, ran, lists.Map(findings, func(f namedFinding) explain.Finding { return f.Finding })),
		failures: t.pinFailures(ran.Result),
		Harm:     scene.Harm(ran.Verdicts, ran.Failures, ran.Table()),
		Verdicts: ran.Verdicts,
	}
	if page.Problems == "" {
		page.Findings = findings
	}
	if s.Title.Text != "" {
		page.Title += ": " + s.Title.Text
	}
	var losses []byte
	for _, report := range ran.Ledger.LossReports() {
		losses = report.AppendText(losses, ran.Names)
	}
	page.LossReport = string(losses)
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	if err := errors.Join(t.encode(z), z.Close()); err != nil {
		return err
	}
	page.Trace = packed.Bytes()
	return pages.ExecuteTemplate(w, "run", page)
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
	Page     string // relative URL of the page that a [Recorder] wrote for the example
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
