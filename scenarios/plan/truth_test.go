package plan

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"mirrorsim/cmd/dev/testenv"
)

// drill is a small failover drill. It is run once as a full simulation with real clients, and once as a plan whose numbers are
// measured from that simulation just before its first step.
type drill struct {
	revision   string
	partitions int
	trouble    string // what happens before the measurement
	firstStep  int    // in seconds, which decides when offsets are synced
	rate       int    // records a second to each partition
	active     bool
	reset      string
	facts      bool // the plan gives the epochs of commits, the time of the next sync, and the group's activity and reset
	steps      []drillStep

	throttled   bool   // the mirror copies one batch of a partition in each round trip
	commitEvery int    // seconds; 0: the producer is not transactional
	strayCommit int    // seconds after the first step at which an unlisted producer commits its open transaction; 0: there is none
	ages        [2]int // of the readings of each cluster, in seconds
	freshLag    bool   // the plan also has the lag from just before the first step
}

type drillStep struct {
	act, target string // the target is a mirror, or a cluster
	state       string
	seconds     int
	moment      int // seconds into the step at which the operator really acts
}

// runbook is a complete failover and failback. A drill leaves out some steps and swaps others.
var runbook = []drillStep{
	{"wait", "", "", 0, 0},
	{"resume", "out", "", 3, 0},
	{"stop-producers", "", "", 2, 0},
	{"wait-for-lag", "out", "", 4, 0},
	{"wait", "", "", 0, 0},
	{"stop", "out", "", 2, 0},
	{"wait-for-state", "out", "STOPPED", 3, 0},
	{"move-groups", "west", "", 4, 0},
	{"move-producers", "west", "", 2, 0},
	{"restore", "east", "", 15, 0},
	{"start", "back", "", 3, 0},
	{"wait-for-lag", "back", "", 4, 0},
	{"stop-producers", "", "", 2, 0},
	{"wait", "", "", 0, 0},
	{"stop", "back", "", 3, 0},
	{"move-producers", "east", "", 2, 0},
	{"move-groups", "east", "", 4, 0},
}

// drawTiming makes some steps slow, and chooses when they act. Producers can act at the very end; the others need their usual time.
func (s *drillStep) drawTiming(t *rapid.T) {
	if strings.HasPrefix(s.act, "wait") {
		return
	}
	latest := rapid.SampledFrom([]int{0, 0, 4, 25}).Draw(t, "extra seconds")
	if s.seconds += latest; strings.HasSuffix(s.act, "-producers") {
		latest = s.seconds
	}
	s.moment = rapid.OneOf(rapid.Just(latest), rapid.IntRange(0, latest)).Draw(t, "moment")
}

// drawComplications adds a slow mirror, transactions and old readings, each to about a third of the drills.
func (d *drill) drawComplications(t *rapid.T) {
	sometimes := func(label string, most int) int {
		if rapid.SampledFrom([]bool{false, false, true}).Draw(t, label) {
			return rapid.IntRange(1, most).Draw(t, "amount")
		}
		return 0
	}
	d.throttled = sometimes("throttled", 1) > 0
	if d.commitEvery = sometimes("transactional", 8) * min(d.rate, 1); d.commitEvery == 0 {
		d.strayCommit = sometimes("stray transaction", 30)
	}
	d.ages, d.freshLag = [2]int{sometimes("old source", 45), sometimes("old mirror", 45)}, sometimes("fresh lag", 1) > 0
}

func drawDrill(t *rapid.T) *drill {
	d := &drill{
		revision:   rapid.SampledFrom([]string{"aligned", "hardened", "start-stop"}).Draw(t, "revision"),
		partitions: rapid.IntRange(1, 2).Draw(t, "partitions"),
		firstStep:  rapid.IntRange(60, 80).Draw(t, "first step"),
		trouble:    rapid.SampledFrom([]string{"none", "none", "paused", "unreachable", "down", "partly down"}).Draw(t, "trouble"),
		rate:       rapid.SampledFrom([]int{1, 1, 4, 0}).Draw(t, "rate"),
		active:     rapid.Bool().Draw(t, "active"),
		facts:      rapid.Bool().Draw(t, "facts"),
		reset:      rapid.SampledFrom([]string{"earliest", "latest"}).Draw(t, "reset"),
	}
	if d.trouble == "partly down" {
		d.partitions = 2
	}
	d.drawComplications(t)
	steps := slices.Clone(runbook[:rapid.SampledFrom([]int{9, 12, len(runbook)}).Draw(t, "length")])
	for range rapid.IntRange(0, 2).Draw(t, "swaps") {
		i := rapid.IntRange(0, len(steps)-1).Draw(t, "from")
		k := min(i+rapid.IntRange(1, 4).Draw(t, "distance"), len(steps)-1)
		steps[i], steps[k] = steps[k], steps[i]
	}
	started, stopped, dark := false, false, d.trouble != "none" && d.trouble != "paused" // no step uses east while it is dark
	for _, s := range steps {
		producers := strings.HasSuffix(s.act, "-producers")
		refused := s.target == "back" && s.act != "start" && !started || s.act == "stop-producers" && stopped || producers && d.rate == 0 ||
			dark && s.act != "restore" && (s.target == "back" || s.target == "east")
		if refused || s.act == "resume" && d.trouble != "paused" || rapid.IntRange(0, 5).Draw(t, "omit") == 5 {
			continue
		}
		if s.drawTiming(t); s.act == "wait" {
			s.seconds = rapid.IntRange(2, 30).Draw(t, "seconds")
			s.seconds -= d.drawGroupStop(t, s.seconds)
		}
		if producers {
			stopped = s.act == "stop-producers"
		}
		started, dark, d.steps = started || s.act == "start", dark && s.act != "restore", append(d.steps, s)
	}
	d.steps = append(d.steps, drillStep{act: "wait", seconds: 6})
	return d
}

func (d *drill) groupEndsStopped() (stopped bool) {
	for _, s := range d.steps {
		stopped = s.act == "stop-groups" || stopped && s.act != "move-groups"
	}
	return stopped
}

// drawGroupStop may stop the group at the start of a wait. It returns the seconds that this takes from the wait, so that the drill
// grows no longer.
func (d *drill) drawGroupStop(t *rapid.T, wait int) int {
	const leave = 2 // seconds for the member to commit and leave
	if d.groupEndsStopped() || wait <= leave || !rapid.Bool().Draw(t, "stop groups") {
		return 0
	}
	latest := rapid.IntRange(0, wait-leave-1).Draw(t, "extra seconds")
	d.steps = append(d.steps, drillStep{act: "stop-groups", seconds: leave + latest, moment: rapid.IntRange(0, latest).Draw(t, "moment")})
	return leave + latest
}

// yaml returns the steps of the plan. With split, each wait becomes two.
func (d *drill) yaml(split bool) (text string) {
	for _, s := range d.steps {
		body := "{mirror: " + s.target + "}"
		switch s.act {
		case "wait":
			if first := s.seconds / 3; split {
				text, s.seconds = text+fmt.Sprintf("- wait: %ds\n", first), s.seconds-first
			}
			body = fmt.Sprint(s.seconds, "s")
		case "stop-producers":
			body = "app"
		case "stop-groups":
			body = "g"
		case "restore":
			body = s.target
		case "move-groups", "move-producers":
			body = "{to: " + s.target + "}"
		case "wait-for-lag", "wait-for-state":
			body = fmt.Sprintf("{mirror: %s, within: %ds%s}", s.target, s.seconds, when(s.state != "", ", state: "+s.state))
		}
		text += fmt.Sprintf("- {%s: %s, takes: %ds}\n", s.act, body, s.seconds)
	}
	return "steps:\n" + text
}

// The plan takes shortcuts: one partition per run, flows in place of records, and no simulated consumers. Whatever a full
// simulation of the same steps does must lie within its answer.
func TestFullSimulationLiesWithinTheAnswer(t *testing.T) {
	testenv.Long(t)
	rapid.Check(t, func(t *rapid.T) {
		d := drawDrill(t)
		real := d.simulate(t, rapid.Uint64Range(0, 1000).Draw(t, "seed"))
		report := func(split bool) *PlanReport {
			p, err := Parse("drill.yaml", []byte(real.measured+d.yaml(split)))
			if err != nil {
				t.Fatalf("%v\n%s%s", err, real.measured, d.yaml(split))
			}
			r, err := p.Run(t.Context(), Options{Count: 4, Jobs: 1})
			if err != nil {
				t.Fatal(err)
			}
			return r
		}
		r := report(false)
		if real.check(t, r); t.Failed() {
			t.Fatalf("%+v\n%s%s\n%s\n%s", real.counts, real.measured, d.yaml(false), r.AppendText(nil), d.script())
		}
		if rapid.IntRange(0, 3).Draw(t, "split") == 0 {
			if diff := cmp.Diff(figures(r), figures(report(true))); diff != "" {
				t.Fatalf("splitting the waits changes the answer:\n%s", diff)
			}
		}
	})
}

func figures(r *PlanReport) (list []string) {
	for _, a := range r.Answers {
		list = append(list, fmt.Sprint(r.Verdict, a.Question, a.Answer, a.Totals))
	}
	return list
}

var questionOf = map[string]Question{"lost": Lost, "discarded": Discarded, "skipped": Groups, "read-again": Groups, "written": Writing,
	"refused": Finished}

func (real *reality) check(t *rapid.T, r *PlanReport) {
	for what, q := range questionOf {
		a, want := &r.Answers[q], Total{}
		if i := slices.IndexFunc(a.Totals, func(x Total) bool { return x.What == what }); i >= 0 {
			want = a.Totals[i]
		}
		// The plan assumes the worst of a faulty revision.
		// For a group that stays stopped, the plan counts a resumption that the drill does not reach.
		if len(r.Violations) > 0 || q == Groups && real.groupEndsStopped() {
			want.Least = 0
		}
		if n := real.counts[what]; len(a.Unanswered) == 0 && (n < want.Least || n > want.Most) {
			t.Errorf("%s: %d records, predicted %d to %d", what, n, want.Least, want.Most)
		}
	}
	if a := r.Answers[Finished].Answer; real.failedStep && a == Never {
		t.Error("a step was refused or timed out, and the plan is said to finish")
	}
	if len(real.violated) > 0 && r.Verdict == Go {
		t.Errorf("%v violated, and the verdict is GO", real.violated)
	}
}
