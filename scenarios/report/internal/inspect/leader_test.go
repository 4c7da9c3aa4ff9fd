package inspect

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/assert"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
)

func withLeader(t *testing.T, newMachine func(kip1279.Revision) leader.Machine) runner.Options {
	t.Helper()
	d, err := runner.ChooseWithLeader(nil, "", nil, &protocol.Leader{New: newMachine})
	if err != nil {
		t.Fatal(err)
	}
	return runner.Options{Protocol: d.Config}
}

// exchanges returns the rows of the leader's steps that are not idle, and counts the others.
func exchanges(rows []*Row) (text string, idle int) {
	for _, r := range rows {
		if r.Kind == Exchange && r.Idle {
			idle++
		} else if r.Kind == Exchange {
			text += r.String() + "\n"
		}
	}
	return text, idle
}

func TestTraceShowsTheLeadersSteps(t *testing.T) {
	s := parse(t, "produce p A/t-0 2\nstart t in m\nuntil state B/t-0=MIRRORING\nwait 20s\nstop t in m\nuntil state B/t-0=STOPPED\nwait 1s\n")
	_, rows, _ := probed(t, s, withLeader(t, leader.NewReference), func(*Probe) {})
	text, idle := exchanges(rows)
	want := []string{
		`b0 leader +t-0 <- elected \(desired mirroring, .*\) -> read-state`,
		`<- fetch \(\d batch.*\) -> append \d`,
		`<- changed \(desired stopped, leader epoch \d+\) -> cancel fetch, write-state STOPPING`,
		`-> write-lme \(LME epoch 0 offset 2`,
		`<- write-state STOPPED \(state epoch \d+\) -> nothing; access: produce`,
	}
	if !regexp.MustCompile(strings.Join(want, "(?s:.*)")).MatchString(text) {
		t.Errorf("want, in this order:\n%s\ngot:\n%s", strings.Join(want, "\n"), text)
	}
	if idle == 0 || strings.Contains(text, "(no batches) -> fetch") {
		t.Errorf("want the empty long polls to be idle; %d are:\n%s", idle, text)
	}
}

// counting counts the steps of all its copies.
type counting struct {
	leader.Machine
	steps *int
}

func (m counting) Clone() leader.Machine { return counting{m.Machine.Clone(), m.steps} }

func (m counting) Step(in leader.Input) leader.Output {
	*m.steps++
	return m.Machine.Step(in)
}

// A run that passes keeps nothing of the outages that it tries in forks, so its leaders take the same steps as without them.
func TestWatchingALeaderChangesNothingAndSkipsForks(t *testing.T) {
	testenv.Long(t)
	forkSteps := 0
	for seed := range uint64(3) {
		steps := 0
		base := withLeader(t, func(rules kip1279.Revision) leader.Machine { return counting{leader.NewReference(rules), &steps} })
		s, o := generate.Generate(seed, faults.Swarm), base.WithLevel(seed, faults.Swarm)
		o.Net.Outage = 0
		plain, err := runner.Run(s, o)
		if err != nil {
			t.Fatal(err)
		}
		own := steps
		exchanges := func() (*runner.Result, []*Row) { // idle polls have no row
			r, rows, _ := probed(t, s, o, func(*Probe) {})
			return r, slices.DeleteFunc(rows, func(r *Row) bool { return r.Kind != Exchange })
		}
		_, unforked := exchanges()
		o.Net.Outage, steps = 1<<12, 0
		watched, rows := exchanges()
		if watched.Hash != plain.Hash || len(rows) != len(unforked) || len(rows) == 0 {
			t.Errorf("seed %d: hash %x with %d exchanges, want %x with %d", seed, watched.Hash, len(rows), plain.Hash, len(unforked))
		}
		if i := slices.IndexFunc(rows, func(r *Row) bool { return r.Led.Topic == 0 }); i >= 0 {
			t.Errorf("seed %d: no partition in %v", seed, rows[i])
		}
		forkSteps += steps - own
	}
	if forkSteps == 0 {
		t.Error("no leader took a step in a fork")
	}
}

type witness struct{ leader.Machine }

func (w witness) Clone() leader.Machine { return w }
func (witness) LastExchange() string    { return "the last line" }

func TestWatchedLeaderIsAWitnessOnlyIfTheLeaderIs(t *testing.T) {
	plain := leader.NewReference(kip1279.Hardened())
	if _, ok := (watchedMachine{}).around(plain).(assert.Witness); ok {
		t.Error("the reference has become a witness")
	}
	if w, ok := (watchedMachine{}).around(witness{plain}).Clone().(assert.Witness); !ok || w.LastExchange() != "the last line" {
		t.Error("the clone of a watched witness does not quote its last exchange")
	}
}

type panicking struct{ leader.Machine }

func (panicking) Step(leader.Input) leader.Output { panic("broken") }

func TestTraceShowsTheInputThatGotNoAnswer(t *testing.T) {
	o := withLeader(t, func(kip1279.Revision) leader.Machine { return panicking{} })
	_, rows, _ := probed(t, parse(t, "start t in m\nwait 5s\n"), o, func(*Probe) {})
	if text, _ := exchanges(rows); !regexp.MustCompile(`^.*t-0 <- elected .* -> no valid answer\n$`).MatchString(text) {
		t.Errorf("got:\n%s", text)
	}
}
