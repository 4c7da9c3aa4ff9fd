package child

import (
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"mirrorsim/model/assert"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
)

var (
	elected = leader.Input{Kind: leader.Elected, Config: &leader.Config{Revision: "hardened", ClusterNumber: 1},
		View: leader.View{Desired: kip1279.WantMirroring}}
	stateRead = leader.Input{Kind: leader.ReadState, Record: &leader.Record{State: kip1279.Unknown}, View: elected.View}

	patient   = patience{handshake: time.Minute, answer: time.Minute}
	impatient = patience{handshake: time.Minute, answer: 2 * time.Second}
)

func newMachine(p *Pool) leader.Machine { return p.Leader().New(kip1279.Hardened()) }

// breachOf returns the breach that the inputs cause, or nil.
func breachOf(m leader.Machine, inputs ...leader.Input) (b *assert.Breach) {
	defer func() {
		if p := recover(); p != nil {
			b = new(p.(assert.Breach))
		}
	}()
	for _, in := range inputs {
		m.Step(in)
	}
	return nil
}

func wantAll(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("no %q in:\n%s", part, text)
		}
	}
}

func TestSplit(t *testing.T) {
	for line, want := range map[string][]string{
		` java  -cp 'a b' "c \"d\"" e\ f '' `: {"java", "-cp", "a b", `c "d"`, "e f", ""},
		`C:\bin\x $HOME;*`:                    {`C:\bin\x`, "$HOME;*"},
		`x 'y`:                                nil,
		`  `:                                  nil,
	} {
		if got, err := split(line); !slices.Equal(got, want) || (err != nil) != (want == nil) {
			t.Errorf("split(%q) = %q, %v; want %q", line, got, err, want)
		}
	}
}

//test:race
func TestStartErrors(t *testing.T) {
	for _, c := range []struct {
		command string
		limits  patience
		want    []string
	}{
		{filepath.Join(t.TempDir(), "absent"), patient, []string{"absent"}},
		{fakeCommand("no-start", ""), patient, []string{"exit status 3", "stderr: class not found"}},
		{fakeCommand("banner", ""), patient, []string{"wrote: Welcome"}},
		{fakeCommand("version", ""), patient, []string{`wrote: {"protocol":2}`}},
		{fakeCommand("mute", ""), patience{handshake: 100 * time.Millisecond}, []string{"did not answer"}},
	} {
		p, err := start(c.command, c.limits)
		if err == nil {
			p.Close()
			t.Fatalf("%s has started", c.command)
		}
		wantAll(t, err.Error(), c.want...)
	}
}

//test:race
func TestMistakes(t *testing.T) {
	for mistake, want := range map[string][2]string{
		"crash":         {"ended without answering", "exit status 7"},
		"garbage":       {"not JSON", "debug: {"},
		"trailing":      {"not JSON", "} ok"},
		"unknown-field": {"unknown field", `unknown field "seconds" in commands[0]; the valid fields are kind, backOff, `},
		"wrong-type":    {"wrong type", `"commands":"sleep"`},
		"stray":         {"wrong seq", "Expected seq 2"},
		"oversized":     {"more than 1 MiB", "more bytes"},
		"commands":      {"more than 100 commands", "more bytes"},
		"markers":       {"more than 1000 markers", "more bytes"},
		"hang":          {"did not answer", "answer: none"},
	} {
		t.Run(mistake, func(t *testing.T) {
			t.Parallel()
			limits := patient
			if mistake == "hang" {
				limits = impatient
			}
			p := startFake(t, mistake, "", limits)
			b := breachOf(newMachine(p), elected, stateRead)
			if b == nil || b.Hang != (mistake == "hang") {
				t.Fatalf("got %#v", b)
			}
			wantAll(t, b.Text, want[0])
			wantAll(t, b.Detail, want[1], `input: {"seq":2,"slot":0,"input":{"kind":"read-state"`, "stderr: "+lastWords)
			if len(b.Detail) > 4096 || strings.Contains(b.Detail, "\x1b") {
				t.Errorf("the detail has %d bytes or a control character", len(b.Detail))
			}
			if b := breachOf(newMachine(p), elected); b != nil {
				t.Errorf("after a restart: %v", b)
			}
		})
	}
}

func TestPaddingOfAnAnswerIsNotKept(t *testing.T) {
	m := newMachine(startFake(t, "padded", "", patient))
	m.Step(elected)
	m.Step(stateRead)
	if n := len(m.(*machine).last.answer); n > quotedLine {
		t.Errorf("the machine keeps %d bytes of the answer", n)
	}
}

func TestAnswerAtTheLimits(t *testing.T) {
	markers := `{"markers":[` + strings.Repeat("{},", maxMarkers-1) + "{}]}"
	a, err := decode([]byte(`{"commands":[` + strings.Repeat("{},", maxCommands-1) + markers + "]}"))
	if err != nil || len(a.Commands) != maxCommands {
		t.Errorf("got %d commands and %v", len(a.Commands), err)
	}
}

func TestDifferentAnswerOnReplay(t *testing.T) {
	m := newMachine(startFake(t, "forgetful", "", patient))
	m.Step(elected)
	fork := m.Clone()
	m.Step(stateRead)
	b := breachOf(fork, stateRead)
	if b == nil || b.Hang {
		t.Fatalf("got %#v", b)
	}
	wantAll(t, b.Error(), "different answer", `"kind":"elected"`, `"produce":true`, "first answer: ")
}

//test:race
func TestFailedRestartIsInconclusive(t *testing.T) {
	p := startFake(t, "once", filepath.Join(t.TempDir(), "started"), patient)
	if b := breachOf(newMachine(p), elected, stateRead); b == nil || b.Hang {
		t.Fatalf("the crash gave %#v", b)
	}
	b := breachOf(newMachine(p), elected)
	if b == nil || !b.Hang {
		t.Fatalf("the restart gave %#v", b)
	}
	wantAll(t, b.Detail, "class not found")
}

func TestMoreMachinesThanSlots(t *testing.T) {
	p, reference := startFake(t, "none", "", patient), leader.NewReference(kip1279.Hardened())
	reference.Step(elected)
	want := reference.Step(stateRead)
	machines := make([]leader.Machine, slotCount+3)
	for i := range machines {
		machines[i] = newMachine(p)
		machines[i].Step(elected)
	}
	for i, m := range machines {
		if got := m.Step(stateRead); !reflect.DeepEqual(got, want) {
			t.Fatalf("machine %d answered %+v, want %+v", i, got, want)
		}
	}
	wantAll(t, machines[0].(assert.Witness).LastExchange(), `"kind":"read-state"`, `answer: {"seq":`)
}

//test:race
func TestOneProcessPerLease(t *testing.T) {
	p := startFake(t, "none", "", patient)
	for range 2 {
		var leases [3]protocol.Lease
		for i := range 2 * len(leases) {
			m := newMachine(p)
			m.(protocol.Tenant).Join(&leases[i%len(leases)])
			m.Step(elected)
		}
		if len(p.processes) != len(leases) {
			t.Fatalf("%d processes for %d leases", len(p.processes), len(leases))
		}
		for i := range leases {
			leases[i].End()
		}
	}
}

// The workers of a sweep share one pool. Each round needs a process for every worker, and only the first round starts any.
//
//test:race
func TestConcurrentRunsShareThePool(t *testing.T) {
	const workers = 4
	p := startFake(t, "none", "", patient)
	for range 3 {
		var running, stepped sync.WaitGroup
		stepped.Add(workers)
		for range workers {
			running.Go(func() {
				var lease protocol.Lease
				defer lease.End()
				m := newMachine(p)
				m.(protocol.Tenant).Join(&lease)
				if b := breachOf(m, elected); b != nil {
					t.Errorf("a step failed: %v", b)
				}
				stepped.Done()
				stepped.Wait()
			})
		}
		running.Wait()
		if len(p.processes) != workers || len(p.idle) != workers {
			t.Fatalf("%d processes, of which %d are idle; want %d of each", len(p.processes), len(p.idle), workers)
		}
	}
}
