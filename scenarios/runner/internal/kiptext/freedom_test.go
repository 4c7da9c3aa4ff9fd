package kiptext_test

import (
	"errors"
	"slices"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
)

// hesitant is the kip leader with random short sleeps. It puts off the inputs that come meanwhile.
type hesitant struct {
	leader.Machine
	random   uint64
	maxSleep uint64 // in milliseconds
	queue    []leader.Input
	access   leader.Access
	sleeps   bool // the outstanding sleep is this type's own
	backsOff bool // it is the kip leader's
	removed  bool // a truncation has removed records. The kip leader must learn that even if it cancels the reply
}

func (m *hesitant) Clone() leader.Machine {
	clone := *m
	clone.Machine, clone.queue = m.Machine.Clone(), slices.Clone(m.queue)
	return &clone
}

func (m *hesitant) draw(n uint64) uint64 {
	m.random = m.random*6364136223846793005 + 1442695040888963407
	return m.random >> 33 % n
}

func (m *hesitant) Step(in leader.Input) leader.Output {
	var commands []leader.Command
	switch {
	case in.Kind == leader.Sleep && m.sleeps:
		m.sleeps = false
	case in.Rejected && in.Kind != leader.Append: // the text lets no leader go on once it has been told of a rejected write
		m.queue, m.removed = slices.Insert(m.queue, 0, in), m.removed || in.Removed
	default:
		m.queue, m.removed = append(m.queue, in), m.removed || in.Removed
	}
	for len(m.queue) > 0 && !m.sleeps {
		if commands == nil && in.Kind != leader.Sleep && !m.backsOff && m.draw(3) == 0 {
			m.sleeps = true
			commands = []leader.Command{{Kind: leader.Sleep, Millis: int64(1 + m.draw(m.maxSleep))}}
			break
		}
		// One input at a time, because the view does not show the effect of the commands yet.
		next := m.queue[0]
		m.queue, next.View = m.queue[1:], in.View
		next.Removed, m.removed = m.removed, false
		out := m.Machine.Step(next)
		m.access, commands = out.Access, out.Commands
		m.backsOff = m.backsOff && next.Kind != leader.Sleep
		for _, c := range commands {
			m.backsOff = c.Kind == leader.Sleep || m.backsOff && c.Of != leader.Sleep
			m.queue = slices.DeleteFunc(m.queue, func(q leader.Input) bool { return q.Kind == c.Of || q.Kind == c.Kind })
		}
		if m.sleeps = len(m.queue) > 0 && len(commands) > 0 && !m.backsOff; m.sleeps {
			commands = append(commands, leader.Command{Kind: leader.Sleep})
		}
	}
	m.access.Produce = m.access.Produce && in.View.Desired == kip1279.WantStopped
	return leader.Output{Access: m.access, Commands: commands}
}

func hesitantLeader(seed, maxSleep uint64) *protocol.Leader {
	l := protocol.KIPLeader()
	l.New = func(rules kip1279.Revision) leader.Machine {
		return &hesitant{Machine: leader.NewKIP(rules), random: seed, maxSleep: maxSleep}
	}
	return l
}

// patient is the kip leader, but it fetches again only when its followers have what it has appended.
type patient struct {
	leader.Machine
	access   leader.Access
	appended *leader.Input // the reply that is put off
}

func (m *patient) Clone() leader.Machine { return &patient{m.Machine.Clone(), m.access, m.appended} }

func (m *patient) Step(in leader.Input) leader.Output {
	switch {
	case in.Kind == leader.Append && !in.Rejected && in.Failure == "":
		m.appended = &in
		return leader.Output{Access: m.access, Commands: []leader.Command{{Kind: leader.Await, Until: leader.Replication{Committed: true}}}}
	case in.Kind == leader.Await && m.appended != nil:
		view := in.View
		in, m.appended = *m.appended, nil
		in.View = view
	}
	out := m.Machine.Step(in)
	for i, c := range out.Commands {
		if c.Of == leader.Append && m.appended != nil {
			out.Commands[i].Of, m.appended = leader.Await, nil
		}
	}
	m.access = out.Access
	return out
}

func patientLeader() *protocol.Leader {
	l := protocol.KIPLeader()
	l.New = func(rules kip1279.Revision) leader.Machine { return &patient{Machine: leader.NewKIP(rules)} }
	return l
}

// allMarkersAtOnce appends the ABORT markers and the reset marker in one request.
func allMarkersAtOnce(in leader.Input, step func(leader.Input) leader.Output) leader.Output {
	out := step(in)
	i := slices.IndexFunc(out.Commands, func(c leader.Command) bool { return len(c.Markers) > 0 && c.Markers[0].Type == kip1279.Abort })
	if i >= 0 {
		step(leader.Input{Kind: leader.AppendMarkers, View: in.View})
		reset := step(leader.Input{Kind: leader.Await, View: in.View}).Commands[0]
		out.Commands[i].Markers = slices.Concat(out.Commands[i].Markers, reset.Markers)
	}
	return out
}

// neverFails repeats a request after every failure that would be retried from FAILED.
func neverFails(in leader.Input, step func(leader.Input) leader.Output) leader.Output {
	switch {
	case in.Failure == "" || !in.Failure.Retryable():
	case in.Kind == leader.LookUp:
		return leader.Output{Commands: []leader.Command{{Kind: leader.LookUp, BackOff: true}}}
	default:
		in.Failure, in.Rejected = "", false
		in.Error = kip1279.UnknownTopicOrPartition
	}
	return step(in)
}

// keepsDeletedTopic stays read-only when the source deletes the topic.
func keepsDeletedTopic(in leader.Input, step func(leader.Input) leader.Output) leader.Output {
	out := step(in)
	out.Commands = slices.DeleteFunc(out.Commands, func(c leader.Command) bool { return c.Kind == leader.StopTopic })
	return out
}

// resumesStop skips the steps of a stop whose reset marker an earlier leader has appended.
func resumesStop(in leader.Input, step func(leader.Input) leader.Output) leader.Output {
	tail := in.View.Tail
	finished := in.Kind == leader.ReadState && in.Record.State == kip1279.Stopping && in.LME != nil && in.LMERun == in.Record.Run &&
		len(tail) > 0 && tail[len(tail)-1].Type == kip1279.PIDReset && tail[len(tail)-1].LeaderEpoch > in.LME.Epoch
	out := step(in)
	if !finished || !in.View.Replication.Committed || len(in.View.Open) > 0 {
		return out
	}
	for {
		last := out.Commands[len(out.Commands)-1]
		if last.Kind == leader.WriteState && last.Record.State == kip1279.Stopped {
			return out
		}
		out = step(leader.Input{Kind: last.Kind, View: in.View, Record: in.Record})
	}
}

// truncatesInSteps removes the last batch before it truncates to the LME.
func truncatesInSteps(in leader.Input, step func(leader.Input) leader.Output) leader.Output {
	out := step(in)
	tail := in.View.Tail
	if in.Kind == leader.LookUp && in.Failure == "" && len(tail) > 0 && out.Commands[0].Offset < tail[len(tail)-1].Base {
		out.Commands = slices.Insert(out.Commands, 0, leader.Command{Kind: leader.Truncate, Offset: tail[len(tail)-1].Base})
	}
	return out
}

// clearsCountInMemory does not store that a fetch has succeeded after a failure.
func clearsCountInMemory(in leader.Input, step func(leader.Input) leader.Output) leader.Output {
	if in.Kind == leader.WriteState && in.Record != nil && in.Record.State == kip1279.Mirroring {
		in.Record = new(*in.Record)
		in.Record.Attempts = 0
	}
	return step(in)
}

// freeLeaders differ from the kip leader only where the text is silent.
func freeLeaders() map[string]*protocol.Leader {
	leaders := map[string]*protocol.Leader{"short sleeps": hesitantLeader(1, 20), "longer sleeps": hesitantLeader(2, 200),
		"replicated appends": patientLeader()}
	for name, e := range map[string]edit{
		"the kip leader":        nil,
		"slow writes":           onCommand(leader.WriteState, func(c *leader.Command) { c.BackOff = true }),
		"longer waits":          onCommand(leader.Await, func(c *leader.Command) { c.Until.MinISR = true }),
		"extra requests":        onOutput(leader.Changed, add(leader.Command{Kind: leader.LookUpOwn}, leader.Command{Kind: leader.LowerOffsets})),
		"single appends":        onCommand(leader.Append, func(c *leader.Command) { c.Count = 1 }),
		"a larger bump":         onCommand(leader.Bump, func(c *leader.Command) { c.Epoch += 5 }),
		"a constant back-off":   onCommand(leader.Sleep, func(c *leader.Command) { c.Millis = 5000 }),
		"all markers at once":   allMarkersAtOnce,
		"a count in memory":     clearsCountInMemory,
		"no FAILED":             neverFails,
		"no stop-topic":         keepsDeletedTopic,
		"a stepwise truncation": truncatesInSteps,
		"a resumed stop":        resumesStop,
	} {
		leaders[name] = editedLeader(e)
	}
	return leaders
}

// verdict runs s with a leader, and returns the first rule that it breaks and the reason for its first failure of its own.
func verdict(t *testing.T, s *format.Scenario, d *runner.Design, o runner.Options) (broken, failure string) {
	t.Helper()
	o.Protocol = d.Config
	r, err := runner.Run(s, o)
	if err != nil {
		t.Fatal(err)
	}
	if !r.Violated() {
		return r.Nonconformance, ""
	}
	v, err := explain.Classify(t.Context(), s, d, o, r)
	if err != nil {
		t.Fatal(err)
	}
	if v.New != nil {
		failure = v.New.Sentence + ": " + v.Why
	}
	return r.Nonconformance, failure
}

// passesTestCases checks a leader against every built-in test case that runs with it.
func passesTestCases(t *testing.T, l *protocol.Leader, revision string, sets ...string) {
	t.Helper()
	for _, file := range catalogue.All() {
		s := named(t, file.Name)
		d, err := runner.ChooseWithLeader(s, revision, sets, l)
		if _, skipped := errors.AsType[*runner.LeaderSideError](err); skipped && len(s.Sets) > 0 {
			continue
		} else if err != nil {
			t.Fatal(err)
		}
		if broken, failure := verdict(t, s, d, runner.Options{}); broken+failure != "" {
			t.Errorf("%s under %s: %s\n%s", file.Name, revision, broken, failure)
		}
	}
}

// breaksNoRule checks a leader in generated runs, under both texts.
func breaksNoRule(t *testing.T, l *protocol.Leader, first, count uint64, sets ...string) {
	t.Helper()
	for seed := first; seed < first+count; seed++ {
		d, err := runner.ChooseWithLeader(nil, l.Revisions[seed%2], sets, l)
		if err != nil {
			t.Fatal(err)
		}
		o := runner.Options{Protocol: d.Config}.WithLevel(seed, faults.Swarm)
		if got := nonconformance(t, generate.Generate(seed, faults.Swarm), o); got != "" {
			t.Errorf("%s, seed %d: %s", d.Revision, seed, got)
		}
	}
}

func TestWhatTheTextLeavesOpenIsFree(t *testing.T) {
	testenv.Long(t)
	for name, l := range freeLeaders() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			breaksNoRule(t, l, 0, 10)
			for _, revision := range l.Revisions {
				passesTestCases(t, l, revision)
			}
		})
	}
}

func TestTheTestCasesAllowRandomWaits(t *testing.T) {
	testenv.Long(t)
	for seed := range uint64(2) { // one for each revision
		l := hesitantLeader(seed, 50)
		passesTestCases(t, l, l.Revisions[seed%2])
	}
}
