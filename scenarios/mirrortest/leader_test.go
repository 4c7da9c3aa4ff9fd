package mirrortest

import (
	"regexp"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
)

// hasty is the reference with one mistake: it admits producers once STOPPING is stored, before the steps of the stop.
type hasty struct {
	leader.Machine
	state kip1279.State
}

func newHasty(rules kip1279.Revision) leader.Machine {
	return &hasty{Machine: leader.NewReference(rules)}
}

func (m *hasty) Clone() leader.Machine { return &hasty{m.Machine.Clone(), m.state} }

func (m *hasty) Step(in leader.Input) leader.Output {
	if in.Record != nil {
		m.state = in.Record.State
	}
	out := m.Machine.Step(in)
	out.Access.Produce = out.Access.Produce || m.state == kip1279.Stopping
	return out
}

// slowStop writes to B while a crashed follower keeps the partition in STOPPING.
const slowStop = "testdata/slow-stop.scn"

// wantHastyReport checks that a report shows the mistake, and no command that would run the built-in leader.
func wantHastyReport(t *testing.T, report string) {
	t.Helper()
	if !strings.Contains(report, "is violated") || !strings.Contains(report, "Last inputs (<-) and commands (->) of the leaders of") {
		t.Errorf("want a violation and the leader's last steps:\n%s", report)
	}
	if strings.Contains(report, "mirrorsim run") || !strings.Contains(report, "go test") {
		t.Errorf("want only the go test command:\n%s", report)
	}
}

func TestLeaderInAWrittenScenario(t *testing.T) {
	RunFile(t, slowStop, Leader(leader.NewReference), Seeds(3))
	report := failureOf(t, func(r *recorder) { RunFile(r, slowStop, Leader(newHasty)) })
	wantHastyReport(t, report)
	if !regexp.MustCompile(`b\d leader +t-0 <- write-state STOPPING \(state epoch \d+\) -> [^<]*access:\s+produce`).MatchString(report) {
		t.Errorf("want the step that admits producers:\n%s", report)
	}
	property := regexp.MustCompile(`VIOLATED\s+(\S+)`).FindStringSubmatch(report)[1]
	Run(t, saved(t, report), Leader(newHasty), WantViolation(property))
}

//test:race
func TestLeaderInASweep(t *testing.T) {
	testenv.Long(t)
	Sweep(t, faults.Swarm, Leader(leader.NewReference), Seeds(5))
	Sweep(t, faults.Swarm, Leader(newHasty), WantViolation("read-only"))
}

func TestLeaderUnderRapid(t *testing.T) {
	testenv.Long(t)
	under := func(option Option) func(*rapid.T) {
		return func(t *rapid.T) { Run(t, Scenarios(faults.Swarm).Draw(t, "scenario"), option) }
	}
	setFlag(t, "rapid.nofailfile", "true")
	setFlag(t, "rapid.shrinktime", "1ms")
	setFlag(t, "rapid.checks", "25")
	rapid.Check(t, under(Leader(leader.NewReference)))
	setFlag(t, "rapid.checks", "2000")
	minimized := saved(t, failureOf(t, func(r *recorder) { rapid.Check(r, under(Leader(newHasty))) }))
	wantHastyReport(t, failureOf(t, func(r *recorder) { Run(r, minimized, Leader(newHasty)) }))
}

func FuzzReferenceLeader(f *testing.F) {
	Fuzz(f, faults.Swarm, Leader(leader.NewReference), StartFrom(slowStop), Seeds(3))
}

// A fuzz target cannot be expected to fail, so this checks the seed corpus as Fuzz does.
func TestLeaderFromAFuzzSeed(t *testing.T) {
	testenv.Long(t)
	wantHastyReport(t, failureOf(t, func(r *recorder) {
		z := newFuzzer(r, faults.Swarm, Leader(newHasty))
		for seed := range uint64(defaultFuzzSeeds) {
			z.check(r, z.trialOf(r, numberOf(seed), nil))
		}
	}))
}

func TestLeaderIsToldTheRevision(t *testing.T) {
	testenv.Long(t)
	for revision, want := range map[string]string{"": "start-stop", "aligned": "aligned"} {
		var got string
		RunFile(t, failback, Protocol(revision), Leader(func(rules kip1279.Revision) leader.Machine {
			return listening{leader.NewReference(rules), &got}
		}))
		if got != want {
			t.Errorf("Protocol(%q): the leader was told %q, want %q", revision, got, want)
		}
	}
}

// listening notes the revision of its Config.
type listening struct {
	leader.Machine
	revision *string
}

func (m listening) Clone() leader.Machine { return listening{m.Machine.Clone(), m.revision} }

func (m listening) Step(in leader.Input) leader.Output {
	if in.Config != nil {
		*m.revision = in.Config.Revision
	}
	return m.Machine.Step(in)
}

func TestLeaderRefusesWhatItWouldIgnore(t *testing.T) {
	reference := Leader(leader.NewReference)
	const withSet = "scenario s\nset producer-ids=keep\ncluster A brokers=1\n"
	for want, test := range map[string]func(*recorder){
		"protocol first":                  func(r *recorder) { Sweep(r, faults.None, reference, Protocol("first")) },
		"divergence=ignore":               func(r *recorder) { RunFile(r, failback, Protocol("", "divergence=ignore"), reference) },
		"producer-ids=keep":               func(r *recorder) { RunText(r, withSet, reference) },
		"custom Rules":                    func(r *recorder) { RunFile(r, failback, Rules(neverTruncate), reference) },
		"CheckRules does not":             func(r *recorder) { CheckRules(r, neverTruncate, reference) },
		"flaws of our reading of the KIP": func(r *recorder) { Sweep(r, faults.None, reference, AllowKnown()) },
		"Leader needs a funct":            func(r *recorder) { RunFile(r, failback, Leader(nil)) },
	} {
		if report := failureOf(t, test); !strings.Contains(report, want) {
			t.Errorf("want %q in:\n%s", want, report)
		}
	}
}

// withoutAborts is the kip leader, but it never sees an open transaction.
type withoutAborts struct{ leader.Machine }

func (m withoutAborts) Clone() leader.Machine { return withoutAborts{m.Machine.Clone()} }

func (m withoutAborts) Step(in leader.Input) leader.Output {
	in.View.Open = nil
	return m.Machine.Step(in)
}

func TestAllowKnownTellsTheLeaderFromTheText(t *testing.T) {
	testenv.Long(t)
	text := Protocol("start-stop")
	RunNamed(t, "E2-group", Leader(leader.NewKIP), text, AllowKnown())

	forgetful := Leader(func(rules kip1279.Revision) leader.Machine { return withoutAborts{leader.NewKIP(rules)} })
	wantAll(t, failureOf(t, func(r *recorder) { RunNamed(r, "T1", forgetful, text, AllowKnown()) }),
		"this failure is new: the kip leader does not fail this way", "(Stop 5.4)")
	wantAll(t, failureOf(t, func(r *recorder) { RunNamed(r, "F1", Leader(leader.NewReference), text, AllowKnown()) }),
		"inconclusive: the leader breaks a rule")
}
