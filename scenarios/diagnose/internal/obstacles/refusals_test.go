package obstacles_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/runner"
)

// In the scripts of this file, "; " separates lines.
const (
	topology = "setting failure-attempts=3; cluster east brokers=1; cluster west brokers=3; " +
		"topic t on east partitions=2 replicas=1; " +
		"client pe producer on east; client pw producer on west; mirror m from east to west; mirror back from west to east"

	backlog  = "produce pe east/t-0 3" // the copy lacks these records
	start    = "start t in m"
	pause    = "pause t in m"
	resume   = "resume t in m"
	stop     = "stop t in m"
	caughtUp = backlog + "; " + start + "; until state west/t=MIRRORING; until same-log east/t west/t; wait 2m"
	isPaused = caughtUp + "; " + pause + "; until state west/t=PAUSED; " + backlog
	promoted = caughtUp + "; " + stop + "; until writable west/t; produce pw west/t-0 2"
	cutLink  = caughtUp + "; fault cut west>east; " + backlog
)

var requests = []string{start, stop, pause, resume, "recover t in m", "delete m", "produce pw west/t-0 1"}

// stateCase is a state in which each request is sent.
type stateCase struct {
	script string // leads to the state
	fact   string // a regular expression that each refusal matches
	cause  string // the line that each refusal cites, or ""
}

var stateCases = map[string]stateCase{
	"not started": {backlog, "t is not on west", ""},
	"starting": {backlog + "; " + start,
		"is (UNKNOWN|PREPARING|LOG_ALIGNMENT|already MIRRORING) in mirror m", start},
	"starting, without records": {start,
		"is (UNKNOWN|PREPARING|LOG_ALIGNMENT|already MIRRORING) in mirror m", start},
	"mirroring": {caughtUp, "t is (already )?MIRRORING in mirror m", start},
	"paused":    {isPaused, "t is (already )?PAUSED in mirror m", pause},
	"pausing": {caughtUp + "; " + pause,
		"is (MIRRORING|PAUSING|(already )?PAUSED) in mirror m", pause},
	"stopping":   {caughtUp + "; " + stop, "is (MIRRORING|STOPPING) in mirror m", stop},
	"stopped":    {promoted, "t is (already )?STOPPED in mirror m", stop},
	"idle drill": {promoted + "; production t on east", "t is (already )?STOPPED in mirror m", stop},
	"stale":      {promoted + "; production t on east; " + backlog, "t is (already )?STOPPED in mirror m", stop},
	"reversed": {promoted + "; start t in back; until state east/t=MIRRORING; until same-log west/t east/t; wait 1s",
		"STOPPED in mirror m .* MIRRORING in mirror back on east", stop},
	"excluded": {caughtUp + "; stop in m pattern=t.*; until writable west/t", "STOPPED in mirror m", "stop in m pattern=t.*"},
	"retrying": {cutLink + "; until state west/t-0=FAILED; fault heal west>east",
		"FAILED .* with retries left .*no response from the source.* east, can be reached", start},
	"out of retries": {cutLink + "; wait 5m; fault heal west>east",
		"FAILED .* with no retries left .* east, can be reached", start},
	"dead source": {caughtUp + "; fault crash east; until state west/t-0=FAILED",
		"east, cannot be reached", start},
	"dead source, out of retries": {caughtUp + "; fault crash east; wait 5m",
		"FAILED .* with no retries left .* east, cannot be reached", start},
	"dead source, paused":  {isPaused + "; fault crash east", "PAUSED .* east, cannot be reached", pause},
	"dead source, stopped": {promoted + "; fault crash east", "STOPPED .* east, cannot be reached", stop},
}

func TestEachRequestInEachState(t *testing.T) {
	testenv.Long(t)
	for _, revision := range []string{"aligned", "start-stop", "hardened"} {
		for name, c := range stateCases {
			t.Run(revision+"/"+name, func(t *testing.T) {
				refused := 0
				for _, request := range requests {
					lines := script(revision, topology, "wait 5s", c.script, request) // the first sync precedes the start
					if w, ok := refusalOfLast(t, lines); ok {
						refused++
						t.Run(request, func(t *testing.T) { c.check(t, lines, w) })
					}
				}
				if refused == 0 {
					t.Error("no request is refused")
				}
			})
		}
	}
}

func (c stateCase) check(t *testing.T, lines []string, w warnings.Warning) {
	t.Log(w.In("runbook"))
	if !regexp.MustCompile(c.fact).MatchString(w.Problem) {
		t.Errorf("want the fact %q", c.fact)
	}
	if line := fmt.Sprintf("line %d (`%s`)", slices.Index(lines, c.cause)+1, c.cause); c.cause != "" && !strings.Contains(w.Problem, line) {
		t.Errorf("want the cause %s", line)
	}
	if r := run(t, append(slices.Clone(lines), "expect "+string(w.AcceptedBy.AppendText(nil)))); len(r.Refused)+len(r.Failures) > 0 {
		t.Errorf("the accepting line leaves %v and %v", r.Refused, r.Failures)
	}
}

// Under a seed, the state can change while the refusal is on its way.
func TestAnEarlyStopUnderSeeds(t *testing.T) {
	testenv.Long(t)
	refused := 0
	for _, revision := range []string{"aligned", "start-stop"} {
		lines := script(revision, topology, backlog, start, stop)
		for seed := range uint64(40) {
			options := runner.Options{}.WithSeed(seed)
			for _, w := range runWith(t, append(lines, "wait 1m"), options).Warnings {
				if w.Kind != warnings.RequestFailed {
					continue
				}
				refused++
				if !regexp.MustCompile("is (UNKNOWN|PREPARING|LOG_ALIGNMENT|EPOCH_FENCING) ").MatchString(w.Problem) {
					t.Fatalf("%s, seed %d: %s", revision, seed, w.Problem)
				}
			}
		}
	}
	if refused == 0 {
		t.Error("no stop is refused")
	}
}

func script(revision string, parts ...string) []string {
	return strings.Split("scenario runbook; protocol "+revision+"; "+strings.Join(parts, "; "), "; ")
}

// refusalOfLast returns the warning that the last line was refused. The run goes on with a live source, so that a description of its
// end would differ.
func refusalOfLast(t *testing.T, lines []string) (_ warnings.Warning, ok bool) {
	t.Helper()
	r := run(t, slices.Concat(lines, []string{"fault heal east", "wait 10s"}))
	if len(r.Failures) > 0 {
		t.Fatalf("the script fails: %v", r.Failures)
	}
	for _, w := range r.Warnings {
		if w.Line == len(lines) && strings.HasPrefix(w.Problem, "was refused") {
			return w, true
		}
	}
	return warnings.Warning{}, false
}

func run(t *testing.T, lines []string) *diagnose.Diagnosis {
	t.Helper()
	return runWith(t, lines, runner.Options{})
}

func runWith(t *testing.T, lines []string, options runner.Options) *diagnose.Diagnosis {
	t.Helper()
	s, err := testcase.Parse("runbook", []byte(strings.Join(lines, "\n")))
	if err != nil {
		t.Fatal(err)
	}
	r, err := diagnose.Run(s, options)
	if err != nil {
		t.Fatal(err)
	}
	return r
}
