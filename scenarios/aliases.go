package scenarios

import (
	"context"
	"io"

	"mirrorsim/faults"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/explore"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/guide"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/internal/noise"
	"mirrorsim/scenarios/internal/pages"
	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/shrink"
	"mirrorsim/scenarios/sweep"
	"mirrorsim/sim/choice"
)

// Types of package catalogue.
type (
	File = catalogue.File
)

// Catalogue calls [catalogue.All].
func Catalogue() []File { return catalogue.All() }

// Find calls [catalogue.Find].
func Find(name string) (File, error) { return catalogue.Find(name) }

// Types of package explore.
type (
	ExploreOptions   = explore.ExploreOptions
	ExploreProgress  = explore.ExploreProgress
	ExplorePrices    = explore.ExplorePrices
	ExploreReport    = explore.ExploreReport
	ExploreViolation = explore.ExploreViolation
	UnrepeatedError  = explore.UnrepeatedError
)

// Constants of package explore.
const (
	DefaultQuantum = explore.DefaultQuantum
)

// Explore calls [explore.Explore].
func Explore(ctx context.Context, s *format.Scenario, o ExploreOptions) (*ExploreReport, error) {
	return explore.Explore(ctx, s, o)
}

// Constants of package findings.
const (
	Hardened = findings.Hardened
)

// Findings calls [findings.All].
func Findings() []File { return findings.All() }

// Types of package generate.
type (
	Level = generate.Level
)

// Constants of package generate.
const (
	NoFaults = generate.NoFaults
)

// Generate calls [generate.Generate].
func Generate(seed uint64, level faults.Level) *format.Scenario {
	return generate.Generate(seed, level)
}

// GenerateFrom calls [generate.GenerateFrom].
func GenerateFrom(c *choice.Source, level faults.Level) *format.Scenario {
	return generate.GenerateFrom(c, level)
}

// ParseLevel calls [generate.ParseLevel].
func ParseLevel(name string) (Level, error) { return generate.ParseLevel(name) }

// Levels calls [generate.Levels].
func Levels() []string { return generate.Levels() }

// Types of package guide.
type (
	GuidanceOptions = guide.GuidanceOptions
	Guidance        = guide.Guidance
	SearchEffort    = guide.SearchEffort
	GuidanceRow     = guide.GuidanceRow
	First           = guide.First
	GuideOptions    = guide.GuideOptions
	GuidedRun       = guide.GuidedRun
	Branch          = guide.Branch
	GuideReport     = guide.GuideReport
	GuideFailure    = guide.GuideFailure
)

// MeasureGuidance calls [guide.MeasureGuidance].
func MeasureGuidance(ctx context.Context, o GuidanceOptions) (*Guidance, error) {
	return guide.MeasureGuidance(ctx, o)
}

// Guide calls [guide.Guide].
func Guide(ctx context.Context, o GuideOptions) (*GuideReport, error) { return guide.Guide(ctx, o) }

// Folded calls [narrate.Folded].
func Folded(prefix, text string) string { return narrate.Folded(prefix, text) }

// FindingsPage calls [pages.FindingsPage].
func FindingsPage() (string, error) { return pages.FindingsPage() }

// Page calls [pages.Page].
func Page() (string, error) { return pages.Page() }

// Reference calls [pages.Reference].
func Reference() (string, error) { return pages.Reference() }

// Types of package report.
type (
	CheckedHistory   = report.CheckedHistory
	Scene            = report.Scene
	HistoryReport    = report.HistoryReport
	HistoryViolation = report.HistoryViolation
	HistoryUnknown   = report.HistoryUnknown
	StateMachine     = report.StateMachine
	StateReport      = report.StateReport
	EdgeReport       = report.EdgeReport
)

// CheckHistory calls [report.CheckHistory].
func CheckHistory(ctx context.Context, file string, src io.Reader, crossCheck bool) (*CheckedHistory, error) {
	return report.CheckHistory(ctx, file, src, crossCheck)
}

// States calls [report.States].
func States() *StateMachine { return report.States() }

// Tell calls [report.Tell].
func Tell(name string, s *format.Scenario, d *Design) (string, error) { return report.Tell(name, s, d) }

// Types of package runner.
type (
	Cost            = runner.Cost
	Times           = runner.Times
	Coverage        = runner.Coverage
	Design          = runner.Design
	Set             = runner.Set
	Outline         = runner.Outline
	Problem         = runner.Problem
	Reach           = runner.Reach
	Recording       = runner.Recording
	Replay          = runner.Replay
	Difference      = runner.Difference
	Refusal         = runner.Refusal
	Report          = runner.Report
	ReportReplay    = runner.ReportReplay
	ReportProtocol  = runner.ReportProtocol
	ReportProperty  = runner.ReportProperty
	ReportViolation = runner.ReportViolation
	ReportExcuse    = runner.ReportExcuse
	ReportFailure   = runner.ReportFailure
	ReportRefusal   = runner.ReportRefusal
	Options         = runner.Options
	Result          = runner.Result
	Failure         = runner.Failure
	Narrator        = runner.Narrator
	Story           = runner.Story
	PanicError      = runner.PanicError
	Tail            = runner.Tail
	Check           = runner.Check
)

// Constants of package runner.
const (
	DefaultRevision = runner.DefaultRevision
	Expectation     = runner.Expectation
	Determinism     = runner.Determinism
	Version         = runner.Version
)

// Noise holds the delays that a seed may add to a written scenario. See [runner.Noise].
var Noise = runner.Noise()

func init() { noise.Network = &Noise }

// Choose calls [runner.Choose].
func Choose(s *format.Scenario, revision string, sets []string) (*Design, error) {
	return runner.Choose(s, revision, sets)
}

// Quoted calls [runner.Quoted].
func Quoted(word string) string { return runner.Quoted(word) }

// Record calls [runner.Record].
func Record(s *format.Scenario, d *Design, o Options) (*Result, *Recording, error) {
	return runner.Record(s, d, o)
}

// Baked calls [runner.Baked].
func Baked(s *format.Scenario, d *Design, r *Result) *format.Scenario { return runner.Baked(s, d, r) }

// IsRecording calls [runner.IsRecording].
func IsRecording(src []byte) bool { return runner.IsRecording(src) }

// ParseRecording calls [runner.ParseRecording].
func ParseRecording(file string, src []byte) (*Recording, error) {
	return runner.ParseRecording(file, src)
}

// AtLine calls [runner.AtLine].
func AtLine(line int) string { return runner.AtLine(line) }

// Reproduce calls [runner.Reproduce].
func Reproduce(name string, d *Design, seed *uint64) string { return runner.Reproduce(name, d, seed) }

// Runnable calls [runner.Runnable].
func Runnable(s *format.Scenario, config protocol.Config) error { return runner.Runnable(s, config) }

// Run calls [runner.Run].
func Run(s *format.Scenario, o Options) (*Result, error) { return runner.Run(s, o) }

// NewStory calls [runner.NewStory].
func NewStory(out io.Writer) *Story { return runner.NewStory(out) }

// Verify calls [runner.Verify].
func Verify(ctx context.Context, name string, s *format.Scenario, d *Design, seeds int) ([]Check, error) {
	return runner.Verify(ctx, name, s, d, seeds)
}

// Types of package shrink.
type (
	DoomOptions       = shrink.DoomOptions
	DoomReport        = shrink.DoomReport
	DoomNoise         = shrink.DoomNoise
	DoomMoment        = shrink.DoomMoment
	ShrinkOptions     = shrink.ShrinkOptions
	ShrinkProgress    = shrink.ShrinkProgress
	Shrunk            = shrink.Shrunk
	Size              = shrink.Size
	NoFailureError    = shrink.NoFailureError
	UnrepeatableError = shrink.UnrepeatableError
)

// Constants of package shrink.
const (
	DefaultDoomRuns   = shrink.DefaultDoomRuns
	DefaultShrinkRuns = shrink.DefaultShrinkRuns
)

// Doom calls [shrink.Doom].
func Doom(ctx context.Context, name string, s *format.Scenario, o DoomOptions) (*DoomReport, error) {
	return shrink.Doom(ctx, name, s, o)
}

// Judged calls [shrink.Judged].
func Judged() []string { return shrink.Judged() }

// UnmeasuredDoom calls [shrink.UnmeasuredDoom].
func UnmeasuredDoom(name string, o DoomOptions, command string) *DoomReport {
	return shrink.UnmeasuredDoom(name, o, command)
}

// Shrink calls [shrink.Shrink].
func Shrink(ctx context.Context, s *format.Scenario, o ShrinkOptions) (*Shrunk, error) {
	return shrink.Shrink(ctx, s, o)
}

// Types of package sweep.
type (
	SweepCanary           = sweep.SweepCanary
	CompareDesignsOptions = sweep.CompareDesignsOptions
	CompareDesign         = sweep.CompareDesign
	DesignComparison      = sweep.DesignComparison
	CompareColumn         = sweep.CompareColumn
	CompareCell           = sweep.CompareCell
	CompareTime           = sweep.CompareTime
	SweepOptions          = sweep.SweepOptions
	SweepArm              = sweep.SweepArm
	SweepReach            = sweep.SweepReach
	ReachCount            = sweep.ReachCount
	SweepReport           = sweep.SweepReport
	SweepProperty         = sweep.SweepProperty
	SweepCoverage         = sweep.SweepCoverage
	SweepFailure          = sweep.SweepFailure
)

// Constants of package sweep.
const (
	CompareProtocols  = sweep.CompareProtocols
	CompareDecision   = sweep.CompareDecision
	CompareStopOrders = sweep.CompareStopOrders
	MustHitRuns       = sweep.MustHitRuns
	MustHit           = sweep.MustHit
)

// CompareDesigns calls [sweep.CompareDesigns].
func CompareDesigns(ctx context.Context, o CompareDesignsOptions) (*DesignComparison, error) {
	return sweep.CompareDesigns(ctx, o)
}

// CompareOptionsOf calls [sweep.CompareOptionsOf].
func CompareOptionsOf(base *Design, key string) (list []CompareDesign, err error) {
	return sweep.CompareOptionsOf(base, key)
}

// CompareOrdersOf calls [sweep.CompareOrdersOf].
func CompareOrdersOf(base *Design) (list []CompareDesign, err error) {
	return sweep.CompareOrdersOf(base)
}

// Soak calls [sweep.Soak].
func Soak(ctx context.Context, o SweepOptions, file string) (*SweepReport, error) {
	return sweep.Soak(ctx, o, file)
}

// Sweep calls [sweep.Sweep].
func Sweep(ctx context.Context, o SweepOptions) (*SweepReport, error) { return sweep.Sweep(ctx, o) }

// ReproduceSeed calls [sweep.ReproduceSeed].
func ReproduceSeed(d *Design, seed uint64, level faults.Level) string {
	return sweep.ReproduceSeed(d, seed, level)
}
