package acceptance

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/runner"
)

func referenceLeader() *protocol.Leader {
	return &protocol.Leader{Name: "reference", New: leader.NewReference}
}

// optionsUnder returns the options of a revision with leader l, or with the built-in leader if l is nil.
func optionsUnder(t *testing.T, revision string, l *protocol.Leader) runner.Options {
	t.Helper()
	d, err := runner.ChooseWithLeader(nil, revision, nil, l)
	if err != nil {
		t.Fatal(err)
	}
	return runner.Options{Protocol: d.Config}
}

// A change to only one of hardened's two Go leaders shows in one column of the golden file. It is then either a mistake, or has yet
// to be made in the other.
func TestSameInputSameHashUnderBothLeaders(t *testing.T) {
	testenv.Long(t)
	const file, seeds = "testdata/hardened.golden", 20
	var b strings.Builder
	fmt.Fprintf(&b, "%-10s %-16s %s\n", "swarm seed", "built-in", "reference")
	for seed := range uint64(seeds) {
		fmt.Fprintf(&b, "%-10d", seed)
		for _, l := range []*protocol.Leader{nil, referenceLeader()} {
			r, err := runner.Run(generate.Generate(seed, faults.Swarm), optionsUnder(t, "hardened", l).WithLevel(seed, faults.Swarm))
			if err != nil {
				t.Fatal(err)
			}
			fmt.Fprintf(&b, " %016x", r.Hash)
		}
		b.WriteString("\n")
	}
	if *update {
		if err := os.WriteFile(file, []byte(b.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	golden, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff(string(golden), b.String()); d != "" {
		t.Errorf("not the hashes of %s; if both leaders were meant to change, run make generate:\n%s", file, d)
	}
}

// everyStep gives each step of a stop something to do.
const everyStep = `scenario every-step
cluster A brokers=2
cluster B brokers=2
topic t on A partitions=1 replicas=2
topic t on B partitions=1 replicas=2 id-of=A
client p producer on A
client tx transactional on A
client g group on B
mirror m from A to B
produce p A/t-0 2
produce tx A/t-0 2
start t in m
until hw B/t-0=4
wait 5s
stop t in m
until writable B/t-0
`

func TestLeadersStopByTheSameSteps(t *testing.T) {
	for _, c := range []struct {
		revision string
		readable *protocol.Leader
		want     string
	}{
		{"add-remove", protocol.KIPLeader(), "STOPPING, remove fetcher, bump, truncate, LME, reset, STOPPED, writable"},
		{"start-stop", protocol.KIPLeader(), "STOPPING, remove fetcher, LME, bump, abort, reset, STOPPED, writable"},
		// The prototype keeps its leader epoch above the source's while it mirrors, so its stop skips the bump.
		{"aligned", referenceLeader(), "STOPPING, remove fetcher, LME, abort, reset, STOPPED, writable"},
		{"hardened", referenceLeader(), "STOPPING, remove fetcher, LME, bump, fence offsets, abort, reset, STOPPED, writable"},
	} {
		t.Run(c.revision, func(t *testing.T) {
			if got := stepsOfStop(t, optionsUnder(t, c.revision, nil)); got != c.want {
				t.Errorf("the built-in leader:\n got %s\nwant %s", got, c.want)
			}
			if got := stepsOfStop(t, optionsUnder(t, c.revision, c.readable)); got != c.want {
				t.Errorf("the %s leader:\n got %s\nwant %s", c.readable.Name, got, c.want)
			}
		})
	}
}

// stepsOfStop lists what the leader does from its write of STOPPING on. It goes by requests and changes to the log, and not by the
// steps that the leader reports, because the offset fence is not one of those.
func stepsOfStop(t *testing.T, o runner.Options) string {
	t.Helper()
	var steps []string
	note := func(step string) {
		if step == "STOPPING" || step != "" && len(steps) > 0 {
			steps = append(steps, step)
		}
	}
	o = o.With(runner.Listener(func(e *event.Event) { note(stepOfEvent(e)) }))
	o.Deliver = func(_ id.Duration, _, _ id.Node, body wire.Body) { note(stepOfRequest(body)) }
	s, err := testcase.Parse("every-step", []byte(everyStep))
	if err != nil {
		t.Fatal(err)
	}
	r, err := runner.Run(s, o)
	if err != nil {
		t.Fatal(err)
	}
	if len(r.Failures) > 0 {
		t.Fatal(r.Failures)
	}
	return strings.Join(slices.Compact(steps), ", ")
}

func stepOfEvent(e *event.Event) string {
	switch e := typed.Unpack(e).(type) {
	case typed.StateWriteCalled:
		return e.State.String()
	case typed.MirrorFetchStopped:
		return "remove fetcher"
	case typed.PositionWriteCalled:
		return "LME"
	case typed.Truncated:
		if e.Cause == event.CutToLastStable {
			return "truncate"
		}
	case typed.Appended:
		if e.Origin == event.FromStop && e.Batch.Control == record.MirrorPidReset {
			return "reset"
		} else if e.Origin == event.FromStop {
			return "abort"
		}
	case typed.WritableChanged:
		if e.Writable {
			return "writable"
		}
	}
	return ""
}

func stepOfRequest(body wire.Body) string {
	switch body.(type) {
	case *wire.BumpLeaderEpochRequest:
		return "bump"
	case *wire.LowerOffsetsRequest:
		return "fence offsets"
	}
	return ""
}
