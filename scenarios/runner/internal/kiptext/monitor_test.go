package kiptext_test

import (
	"slices"
	"strings"
	"testing"

	_ "mirrorsim/cmd/dev/testenv"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// edit changes one step of the kip leader. It calls step once, perhaps with another input, and returns what the host gets.
type edit func(in leader.Input, step func(leader.Input) leader.Output) leader.Output

type edited struct {
	leader.Machine
	edit edit
}

func (m edited) Step(in leader.Input) leader.Output { return m.edit(in, m.Machine.Step) }
func (m edited) Clone() leader.Machine              { return edited{m.Machine.Clone(), m.edit} }

// onInput edits what the leader is told.
func onInput(change func(*leader.Input)) edit {
	return func(in leader.Input, step func(leader.Input) leader.Output) leader.Output {
		change(&in)
		return step(in)
	}
}

// onOutput edits the answers to one kind of input.
func onOutput(kind leader.Kind, change func(*leader.Output)) edit {
	return func(in leader.Input, step func(leader.Input) leader.Output) leader.Output {
		out := step(in)
		if in.Kind == kind {
			change(&out)
		}
		return out
	}
}

// onCommand edits one kind of command. change gets its own copy of everything that the command points to.
func onCommand(kind leader.Kind, change func(*leader.Command)) edit {
	return func(in leader.Input, step func(leader.Input) leader.Output) leader.Output {
		out := step(in)
		for i := range out.Commands {
			if c := &out.Commands[i]; c.Kind == kind {
				if c.Record != nil {
					c.Record = new(*c.Record)
				}
				change(c)
			}
		}
		return out
	}
}

// onRecord edits the writes of one state.
func onRecord(state kip1279.State, change func(*leader.Record)) edit {
	return onCommand(leader.WriteState, func(c *leader.Command) {
		if c.Record.State == state {
			change(c.Record)
		}
	})
}

// without drops one kind of command. A leader that waits for its reply gets one at once.
func without(kind leader.Kind) edit {
	return func(in leader.Input, step func(leader.Input) leader.Output) leader.Output {
		out := step(in)
		for {
			i := slices.IndexFunc(out.Commands, func(c leader.Command) bool { return c.Kind == kind })
			if i < 0 {
				return out
			}
			next := step(leader.Input{Kind: kind, View: in.View})
			out = leader.Output{Access: next.Access, Commands: slices.Concat(out.Commands[:i], out.Commands[i+1:], next.Commands)}
		}
	}
}

func add(commands ...leader.Command) func(*leader.Output) {
	return func(out *leader.Output) { out.Commands = append(out.Commands, commands...) }
}

func editedLeader(e edit) *protocol.Leader {
	l := protocol.KIPLeader()
	if e != nil {
		l.New = func(rules kip1279.Revision) leader.Machine { return edited{leader.NewKIP(rules), e} }
	}
	return l
}

func options(t *testing.T, revision string, e edit) runner.Options {
	t.Helper()
	l := editedLeader(e)
	d, err := runner.ChooseWithLeader(nil, revision, nil, l)
	if err != nil {
		t.Fatal(err)
	}
	return runner.Options{Protocol: d.Config}
}

func nonconformance(t *testing.T, s *format.Scenario, o runner.Options) string {
	t.Helper()
	r, err := runner.Run(s, o)
	if err != nil {
		t.Fatal(err)
	}
	return r.Nonconformance
}

func named(t *testing.T, name string) *format.Scenario {
	t.Helper()
	file, err := findings.Find(name)
	if err != nil {
		t.Fatal(err)
	}
	s, err := file.Scenario()
	if err != nil {
		t.Fatal(err)
	}
	return s
}

type mistake struct {
	scenario string
	edit     edit
	want     string
}

func checkMistakes(t *testing.T, revision string, mistakes []mistake) {
	t.Helper()
	for _, m := range mistakes {
		t.Run(m.want, func(t *testing.T) {
			s := named(t, m.scenario)
			if got := nonconformance(t, s, options(t, revision, nil)); got != "" {
				t.Fatalf("without the mistake: %s", got)
			}
			if got := nonconformance(t, s, options(t, revision, m.edit)); !strings.Contains(got, m.want) {
				t.Errorf("got %q", got)
			}
		})
	}
}

func TestMistakesInTheStateMachine(t *testing.T) {
	produce := func(on bool) func(*leader.Output) { return func(out *leader.Output) { out.Access.Produce = on } }
	checkMistakes(t, "start-stop", []mistake{
		{"F1", onOutput(leader.Elected, func(out *leader.Output) { out.Commands = nil }), "does not read the stored state"},
		{"F1", onOutput(leader.Elected, add(leader.Command{Kind: leader.Restart})), "sends restart without knowing the stored state"},
		{"F1", onRecord(kip1279.Preparing, func(r *leader.Record) { r.State = kip1279.Mirroring }), "goes from UNKNOWN to MIRRORING"},
		{"F1", onRecord(kip1279.Preparing, func(r *leader.Record) { r.Run = 0 }), "stores PREPARING with run 0 after run 0"},
		{"F1", onRecord(kip1279.Stopped, func(r *leader.Record) { r.LeaderEpoch = 0 }), "with leader epoch 0, but leads in epoch 1"},
		{"F1", onOutput(leader.ReadState, add(leader.Command{Kind: leader.Cancel, Of: leader.WriteState})), "abandons its write of PREPARING"},
		{"F1", onOutput(leader.Bump, produce(true)), "accepts writes in STOPPING"},
		{"F1", onOutput(leader.ReadState, produce(true)), "accepts writes while it is storing PREPARING"},
		{"F1", onOutput(leader.WriteState, produce(false)), "refuses writes in STOPPED"},
		{"F1", onOutput(leader.LookUp, add(leader.Command{Kind: leader.StopTopic})), "the source has not deleted the topic"},
		{"F1", onInput(func(in *leader.Input) { in.View.Desired = kip1279.WantMirroring }), "stays in MIRRORING instead of going to STOPPING"},
		{"F1", onOutput(leader.LookUp, add(leader.Command{Kind: leader.Sleep, Millis: 60_000})), "sleeps for 60000 ms in PREPARING"},
		{"F1", onOutput(leader.Bump, func(out *leader.Output) { out.Commands = nil }), "no request outstanding that continues the work"},
	})
}

func TestMistakesInPreparing(t *testing.T) {
	checkMistakes(t, "start-stop", []mistake{
		{"F1", without(leader.LookUp), "truncates before the source has returned the LME"},
		{"F1", onInput(func(in *leader.Input) { in.LME = nil }), "truncates to offset 0, but LME 0 gives offset 5"},
		{"F4", without(leader.Truncate), "stores MIRRORING without truncating"},
		{"F4", onCommand(leader.Await, func(c *leader.Command) { c.Until.ISRTruncated = false }), "before the ISR has truncated"},
		{"F5", onInput(func(in *leader.Input) { in.View.Unclean = false }), "before all replicas have truncated"},
		{"F1", onCommand(leader.Await, func(c *leader.Command) { c.Until.AllTruncated = true }), "waits for all replicas"},
	})
}

func TestMistakesInTheFetcher(t *testing.T) {
	checkMistakes(t, "start-stop", []mistake{
		{"C1", onCommand(leader.Fetch, func(c *leader.Command) { c.LongPoll = false }), "without getting further or backing off"},
		{"F1", without(leader.Append), "without getting further or backing off"},
		{"F1", onCommand(leader.FindSource, func(c *leader.Command) { c.Epoch = 9 }), "waits for a source leader in epoch 9"},
		{"F1", onOutput(leader.Append, add(leader.Command{Kind: leader.Truncate})), "calls for no change to the log"},
		{"F1", onOutput(leader.Append, add(leader.Command{Kind: leader.MoveStart, Offset: 1})), "but the source's is 0"},
		{"F1", onOutput(leader.Append, add(leader.Command{Kind: leader.Bump, Epoch: 9})), "sends bump in MIRRORING"},
		{"F1", onOutput(leader.WriteLME, add(leader.Command{Kind: leader.Fetch})), "sends fetch in STOPPING, where it has no fetcher"},
		{"L3", onCommand(leader.MoveStart, func(c *leader.Command) { c.Offset = 0 }), "without moving the log start offset"},
		{"E3", onInput(func(in *leader.Input) {
			if in.Error != "" {
				in.Error, in.Fetched = "", &leader.Fetched{}
			}
		}), "without finding the source's leader"},
	})
}

func TestMistakesInStopping(t *testing.T) {
	checkMistakes(t, "start-stop", []mistake{
		{"F1", without(leader.WriteLME), "before the write of the LME has finished. That contradicts the KIP's text (Stop 5.2)"},
		{"F1", onCommand(leader.WriteLME, func(c *leader.Command) { c.LME = &kip1279.LME{Epoch: 7, Offset: -1} }), "writes the LME 7"},
		{"F1", onCommand(leader.WriteLME, func(c *leader.Command) { c.Record.Run = 0 }), "writes the LME under run 0"},
		{"F1", onCommand(leader.WriteLME, func(c *leader.Command) { c.KeepFirst = true }), "writes the LME with keepFirst"},
		{"F1", without(leader.Bump), "before the epoch bump has finished"},
		{"F1", onCommand(leader.Bump, func(c *leader.Command) { c.Epoch = 0 }), "bumps the leader epoch to 0, instead of at least 1"},
		{"F1", onOutput(leader.AppendMarkers, add(leader.Command{Kind: leader.Bump, Epoch: 5})), "goes back to the epoch bump"},
		{"F1", onOutput(leader.Bump, add(leader.Command{Kind: leader.Truncate})), "which is no step of its stop"},
		{"F1", onCommand(leader.Await, func(c *leader.Command) { c.Until.Committed = false }),
			"stores STOPPED before the ISR has the MIRROR_PID"},
		{"T1", onInput(func(in *leader.Input) { in.View.Open = nil }), "before the abort of every open transaction has finished"},
		{"T1", onCommand(leader.AppendMarkers, func(c *leader.Command) { c.Markers[0].ProducerID += 50 }), "which has no open transaction"},
		{"T1", onCommand(leader.AppendMarkers, func(c *leader.Command) { c.Markers[0].ProducerEpoch++ }), "another producer epoch"},
	})
	checkMistakes(t, "add-remove", []mistake{
		{"T1", onInput(func(in *leader.Input) { in.View.LastStable = in.View.Log.End }), "the truncation to the LSO has finished"},
		{"T1", onInput(func(in *leader.Input) { in.View.LastStable++ }), "but the LSO is"},
	})
}

func TestMistakesInFailing(t *testing.T) {
	checkMistakes(t, "start-stop", []mistake{
		{"F1", onRecord(kip1279.Mirroring, func(r *leader.Record) { r.State = kip1279.Failed }), "which no reply has given it"},
		{"S9", onRecord(kip1279.Failed, func(r *leader.Record) { r.Attempts = -1 }), "gives up with attempts=-1"},
		{"S9", onCommand(leader.Sleep, func(c *leader.Command) { c.Millis = 60_000 }), "backs off for 60000 ms"},
		{"S9", onCommand(leader.Sleep, func(c *leader.Command) { c.Millis = 1 }), "goes from FAILED to MIRRORING"},
		{"S9", onRecord(kip1279.Failed, func(r *leader.Record) { r.Attempts++ }), "attempts=2, but this is consecutive failure 1"},
		{"S9", without(leader.Sleep), "goes from FAILED to MIRRORING"},
		{"S9-recover", onInput(func(in *leader.Input) { in.View.Recovery = 0 }), "stays in FAILED"},
	})
}
