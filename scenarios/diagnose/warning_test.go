package diagnose

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/runner"
)

const warningSetup = `scenario s
protocol first
cluster A brokers=2
cluster B brokers=2
topic t on A partitions=1 replicas=2
topic u on A partitions=1 replicas=2
client p producer on A
client tx transactional on A
client g group on A
mirror m from A to B
mirror back from B to A
produce p A/t-0 3
start t in m
until hw B/t-0=3
`

// strictRun runs steps, separated by semicolons, after warningSetup. It also returns the line of the step marked with "!".
func strictRun(t *testing.T, steps string) (r *Diagnosis, line int) {
	t.Helper()
	text := warningSetup + strings.NewReplacer("; ", "\n", "FAILOVER", "stop t in m\nuntil writable B/t-0",
		"FAILBACK", "start t in back\nuntil quiet").Replace(steps) + "\n"
	before, after, marked := strings.Cut(text, "!")
	if marked {
		line = strings.Count(before, "\n") + 1
	}
	s, err := testcase.Parse("s", []byte(before+after))
	if err != nil {
		t.Fatal(err)
	}
	if r, err = (Policy{Strict: true}).Run(s, runner.Options{}); err != nil {
		t.Fatal(err)
	}
	return r, line
}

// Steps for strictRun.
const (
	readOnA       = "consume g A/t-0; until read g=3; leave g on A; "
	resumeOnB     = "FAILOVER; consume g B/t-0 reset=latest; wait 9s; !expect passed-over g B/t-0=0"
	stuckFailback = "FAILOVER; produce p A/t-0 1; fault cut A>B; start t in back; wait 5s; "
	uncleanLoss   = "fault crash a1; wait 40s; produce p A/u-0 1; fault crash a0; fault heal a1; wait 20s; elect A/u-0 unclean; wait 9s"
)

func TestWarningsAndTheirHarmlessTwins(t *testing.T) {
	testenv.Long(t)
	const drop, late = "fault drop A>B api=FetchResponse", "fault late p>A by=5m api=ProduceRequest"
	cases := map[warnings.Kind][][2]string{
		warnings.FaultUnfinished: {
			{"!fault crash a1 for 5m", "fault crash a1 for 5m; wait 6m"},
			{"!fault delay A>B by=1ms for 1m; wait 1m", "fault delay A>B by=1ms for 1m; live"},
			{"!fault cut A>B for 1m at-point stop.epoch-bumped; FAILOVER", "fault cut A>B at-point stop.epoch-bumped; FAILOVER"},
			{"!fault twice A>B by=1m api=FetchResponse; wait 5s", "fault twice A>B by=1m api=FetchResponse; wait 2m"},
			{"!fault twice A>B by=1m api=FetchResponse; wait 5s; live", "fault twice A>B by=1m api=FetchResponse; wait 2m; live"},
		},
		warnings.FaultUnused: {
			{"FAILOVER; !fault crash a1 at-point stop.epoch-bumped; live", "fault crash a1 at-point stop.epoch-bumped; FAILOVER; live"},
			{drop + "; !" + drop + " nth=99; wait 9s", drop + "; " + drop + " nth=2; wait 9s"},
			{"!" + late + " for 1s; wait 9s", drop + " for 1s; wait 9s"},
			{"fault crash a1; !fault crash a1", "fault crash a1; fault heal a1; fault crash a1"},
			{"!fault crash leader B/u-0", "fault crash leader B/t-0"},
			{"fault crash a1; !fault shutdown a1 for 20s; wait 1m", "fault shutdown leader A/t-0 for 20s; wait 1m"},
			{"fault crash a1; !fault pause a1", "fault pause leader A/t-0"},
			{"!fault disk-error b0 B/u-0", "fault disk-error b0 B/t-0"},
			{"!fault corrupt A/t-0 offset=9", "fault corrupt A/t-0 offset=1"},
			{"!fault repeat-request A", "fault repeat-request B"},
			{"fault crash b1; wait 1m; !fault move-coordinator m B/t-0; wait 5m", "fault move-coordinator m B/t-0; wait 5m"},
		},
		warnings.StepUnused: {
			{"!until writable B/t-0 within 5s or-go-on", "stop t in m; until writable B/t-0 within 5s or-go-on"},
			{"produce p A/u-0 3 key=1; !compact A/u-0", "produce p A/u-0 3; compact A/u-0"},
			{"fault corrupt A/t-0 offset=1; !live read-back", "fault corrupt A/t-0 offset=1 for 1h; live read-back"},
			{"!retention B/t-0 before=3", "retention A/t-0 before=3"},
			{"!config m on B exclude-groups=G", "config m on B exclude-groups=g.*"},
			{"!config m on B exclude-groups=G,h", "config m on B exclude-groups=g,h.*"},
		},
		warnings.PropertyExcused: {
			{uncleanLoss, uncleanLoss + "; expect excused durability,linearizable-log"},
			{uncleanLoss + "; expect excused durability", uncleanLoss + "; expect excused durability; expect excused linearizable-log"},
		},
		warnings.ChoiceUnused: {{"choose net-delay 9999 #0=1", "choose net-delay 1 #0=1"}},
		warnings.RequestFailed: {
			{"fault crash b-admin; !stop t in m; at 9s produce p A/t-0 1", "stop t in m; at 9s produce p A/t-0 1"},
			{"!produce p B/t-0 1", "produce p B/t-0 1; expect error last=READ_ONLY_TOPIC"},
			{"!pause t u in m; expect error last/t=NONE", "pause t u in m; expect error last/u=UNKNOWN_TOPIC_OR_PARTITION"},
		},
	}
	wantWarnings(t, cases)
}

func TestVacuousExpectations(t *testing.T) {
	cases := map[warnings.Kind][][2]string{
		warnings.CannotFail: {
			{"!expect lost A/t-0=0; FAILOVER", "FAILOVER; expect lost A/t-0=0"},
			{"FAILOVER; !expect discarded A/t-0=0", "FAILOVER; FAILBACK; expect discarded A/t-0=0"},
			{"FAILOVER; FAILBACK; !expect discarded B/t-0=0", "FAILOVER; FAILBACK; expect copied-again A/t-0=0"},
			{"FAILOVER; produce p A/t-0 1; FAILBACK; !expect discarded B/t-0=0",
				"FAILOVER; produce p A/t-0 1; FAILBACK; stop t in back; until writable A/t-0; start t in m; until quiet; expect discarded B/t-0=0"},
			{stuckFailback + "!expect discarded A/t-0=0", stuckFailback + "expect state A/t-0=PREPARING; expect discarded A/t-0=0"},
			{"!expect holds read-only", "expect holds durability"},
			{"!expect holds lag-drains", "live; expect holds lag-drains"},
			{"!expect hw B/t-0>=0", "expect hw B/t-0>=1"},
			{"!expect epoch B/t-0>=0", "expect epoch B/t-0=0"},
			{"!expect reason A/t-0=none", "expect reason B/t-0=none"},
			{"!expect attempts A/t-0=0", "expect attempts B/t-0=0"},
			{"!expect position A/t-0=-1", "expect position B/t-0=-1"},
			{"!expect unexplained A/u-0=0", "expect unexplained B/t-0=0"},
			{"!expect aborted B/t-0=0", "produce tx A/t-0 1; commit tx; expect aborted B/t-0=0"},
			{"!expect hanging B/t-0=0", "produce tx A/t-0 1; commit tx; expect hanging B/t-0=0"},
			{"!expect reads g=0", "consume g A/u-0; wait 1s; expect reads g=0"},
			{"consume g A/t-0; !expect passed-over g B/t-0=0", "consume g A/t-0; wait 9s; expect read-again g A/t-0=0"},
			{readOnA + resumeOnB, readOnA + "until committed g B/t-0=3; " + resumeOnB},
			{"start u in m; until quiet; !expect followed B/u-0=0", "produce p A/u-0 1; start u in m; until quiet; expect followed B/u-0=0"},
			{"!expect excused durability", uncleanLoss + "; expect excused durability,linearizable-log"},
			{"!expect no-acl topic:t al read on B", "acl add topic:t al read on A; expect no-acl topic:t al read on B"},
			{"!expect config t on B retention.ms=", "config t on A retention.ms=1; expect config t on B retention.ms="},
			{"!expect hw B/t-0=9 on-schedule calm; choose net-delay 1 #0=1", "expect hw B/t-0=3 on-schedule calm"},
		},
	}
	for category, sides := range map[string]string{"lost": "BA", "after": "BA", "cut-by-stop": "AB", "duplicates": "AB",
		"turned-round": "AB", "trimmed": "AB", "copied-again": "AB", "followed": "AB"} { // the wrong cluster, then the right one
		const steps = "produce tx A/t-0 1; commit tx; until hw B/t-0=5; FAILOVER; !expect "
		onWrongCluster := steps + category + " " + sides[:1] + "/t-0=0"
		onRightCluster := steps + category + " " + sides[1:] + "/t-0=0"
		cases[warnings.CannotFail] = append(cases[warnings.CannotFail], [2]string{onWrongCluster, onRightCluster})
	}
	wantWarnings(t, cases)
}

// wantWarnings checks that the first of each pair gives one warning of that kind, and the second none.
func wantWarnings(t *testing.T, cases map[warnings.Kind][][2]string) {
	t.Helper()
	for kind, pairs := range cases {
		for _, pair := range pairs {
			r, line := strictRun(t, pair[0])
			if w := r.Warnings; r.ExitStatus() != 4 || len(w) != 1 || w[0].Kind != kind || w[0].Line != line {
				t.Errorf("%s: want %s at line %d; got %s %s %+v", pair[0], kind, line, r.Verdict(), r.Summary(), w)
			}
			if r, _ = strictRun(t, pair[1]); r.ExitStatus() != 0 {
				t.Errorf("%s: %s %s %+v", pair[1], r.Verdict(), r.Summary(), r.Warnings)
			}
		}
	}
}

func TestFailureWinsOverWarning(t *testing.T) {
	if r, _ := strictRun(t, "produce p B/t-0 1; expect hw B/t-0=4"); r.ExitStatus() != 1 || len(r.Warnings) != 1 {
		t.Errorf("%s, %+v", r.Verdict(), r.Warnings)
	}
}

func TestGeneratedScenariosAreReviewedOnlyOnRequest(t *testing.T) {
	testenv.Long(t)
	found := 0
	for seed := range uint64(5) {
		var runs [2]*Diagnosis
		for i, strict := range []bool{false, true} {
			var err error
			if runs[i], err = (Policy{Strict: strict}).Run(generate.Generate(seed, faults.Swarm),
				runner.Options{}.WithLevel(seed, faults.Swarm)); err != nil {
				t.Fatal(err)
			}
		}
		if found += len(runs[1].Warnings); len(runs[0].Warnings) > 0 || runs[0].Hash != runs[1].Hash {
			t.Errorf("seed %d: the review changed the run, or was not asked for: %+v", seed, runs[0].Warnings)
		}
	}
	if found == 0 {
		t.Error("no strict run had a warning")
	}
}

func resultWith(all ...warnings.Warning) *Diagnosis {
	return &Diagnosis{Result: &runner.Result{}, Warnings: all}
}

func TestCaveatsOfSeveralRuns(t *testing.T) {
	c := resultWith(
		warnings.Warning{Class: warnings.Ineffective, Line: 1, Problem: "effective under a seed"},
		warnings.Warning{Class: warnings.Ineffective, Line: 2, Problem: "never effective"},
		warnings.Warning{Class: warnings.IneffectiveOnItsSchedule, Line: 3, Problem: "skipped under a seed"},
		warnings.Warning{Class: warnings.Harm, Line: 4, Problem: "harm without a seed"},
		warnings.Warning{Class: warnings.Ineffective, Line: 5, Problem: "ineffective before it has harm"},
	).Caveats()
	c.Add(resultWith(
		warnings.Warning{Class: warnings.Ineffective, Line: 2},
		warnings.Warning{Class: warnings.Ineffective, Line: 4},
		warnings.Warning{Class: warnings.Ineffective, Line: 5},
		warnings.Warning{Class: warnings.Harm, Line: 5, Problem: "harm"},
		warnings.Warning{Class: warnings.Ineffective, Line: 6, Problem: "effective without a seed"},
	), new(uint64(7)))
	c.Add(resultWith(warnings.Warning{Class: warnings.Ineffective, Line: 2}), new(uint64(8)))
	want := []warnings.Warning{
		{Line: 2, Problem: "never effective", Class: warnings.Ineffective},
		{Line: 3, Problem: "skipped under a seed", Class: warnings.IneffectiveOnItsSchedule},
		{Line: 4, Problem: "harm without a seed"},
		{Line: 5, Problem: "harm", Seed: new(uint64(7))},
	}
	if diff := cmp.Diff(want, c.Warnings, cmpopts.IgnoreUnexported(warnings.Warning{})); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// A run without warnings stands for a schedule under which every line works and nothing goes wrong.
func TestOnlyAnIneffectiveLineIsWithdrawnByAnotherRun(t *testing.T) {
	for steps, stands := range map[string]bool{
		"fault crash a1 for 5m":                                                               false,
		"FAILOVER; expect lost B/t-0=0":                                                       false,
		"until writable B/t-0 within 5s or-go-on":                                             false,
		"FAILOVER; expect lost B/t-0=0 on-schedule calm":                                      true,
		"choose net-delay 9999 #0=1":                                                          true,
		"produce p B/t-0 1":                                                                   true,
		"FAILOVER; produce p A/t-0 1; expect after B/t-0=0":                                   true,
		"produce p A/u-0 1; FAILOVER; expect no-loss":                                         true,
		"production t on B; wait 1s":                                                          true,
		"produce tx A/t-0 1; commit tx; FAILOVER; produce tx B/t-0 1; commit tx":              true,
		uncleanLoss + "; expect excused durability,linearizable-log; expect holds durability": true,
	} {
		r, _ := strictRun(t, steps)
		c := r.Caveats()
		c.Add(&Diagnosis{Result: &runner.Result{}}, new(uint64(1)))
		if len(r.Warnings) == 0 || len(c.Warnings) > 0 != stands {
			t.Errorf("%s: of the warnings %+v, these stand: %+v", steps, r.Warnings, c.Warnings)
		}
	}
}
