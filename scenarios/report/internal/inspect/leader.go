package inspect

import (
	"slices"
	"strings"

	"mirrorsim/model/assert"
	"mirrorsim/model/broker"
	"mirrorsim/model/id"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/scenarios/runner"
)

// WatchLeader has the leader under test, if o has one, report each of its steps in the run as a row. It changes no input or output.
func WatchLeader(o *runner.Options, report func(*Row)) {
	if o.Protocol.Leader == nil {
		return
	}
	w := &leaderWatch{report: report}
	*o = o.With(runner.Hooks{OnStep: func(v runner.View, _ runner.Note) { w.run = v }})
	watched, newMachine := *o.Protocol.Leader, o.Protocol.Leader.New
	watched.New = func(rules kip1279.Revision) leader.Machine {
		return watchedMachine{watch: w}.around(newMachine(rules))
	}
	o.Protocol.Leader = &watched
}

type leaderWatch struct {
	run    runner.View
	report func(*Row)
}

// inRun reports whether the caller is a node of the run. A fork of the run takes its steps between those of the run.
func (w *leaderWatch) inRun() bool {
	return w.run != runner.View{} && w.run.Booted() && w.run.World().Busy()
}

// partitionOf returns the partition whose leader is being elected. A leader knows a topic that was created again as t, and the run as t#2.
func (w *leaderWatch) partitionOf(c *leader.Config) (led id.Partition) {
	for _, r := range w.run.World().Node(id.Node(c.Node)).(*broker.Broker).Replicas() {
		if w.run.Layout().Names.BaseName(r.ID().Topic) == c.Topic && int32(r.ID().Index) == c.Partition {
			led = r.ID()
		}
	}
	return led
}

// watchedMachine never changes the elements of polls, so clones share them.
type watchedMachine struct {
	inner  leader.Machine
	watch  *leaderWatch
	node   id.Node
	led    id.Partition
	access leader.Access // of the last output
	polls  []string      // the distinct exchanges since the last one with news
}

// watchedWitness is a watchedMachine around an assert.Witness.
type watchedWitness struct {
	*watchedMachine
	assert.Witness
}

// around returns a copy of m that wraps inner. It is a witness only if inner is. A nil machine stays nil, for the host to report.
func (m watchedMachine) around(inner leader.Machine) leader.Machine {
	if inner == nil {
		return nil
	}
	m.inner = inner
	if witness, ok := inner.(assert.Witness); ok {
		return watchedWitness{&m, witness}
	}
	return &m
}

func (m watchedMachine) Clone() leader.Machine { return m.around(m.inner.Clone()) }

func (m *watchedMachine) Step(in leader.Input) leader.Output {
	if !m.watch.inRun() {
		return m.inner.Step(in)
	}
	if in.Kind == leader.Elected {
		m.node, m.led = id.Node(in.Config.Node), m.watch.partitionOf(in.Config)
	}
	row := m.row(in)
	answer := "no valid answer" // unless Step returns
	defer func() {
		row.Text += " -> " + shortened(answer)
		m.watch.report(row)
	}()
	out := m.inner.Step(in)
	answer = commandsText(out.Commands)
	if out.Access != m.access {
		answer += "; access: " + accessText(out.Access)
	}
	row.Idle = m.idle(in, out, row.Text+answer)
	row.Routine = out.Access == m.access && copiesBatches(in, out)
	m.access = out.Access
	return out
}

// shortened bounds the text of an answer, which the host has not checked yet.
func shortened(answer string) string {
	const longest = 400 // bytes
	if len(answer) <= longest {
		return answer
	}
	return strings.ToValidUTF8(answer[:longest], "") + "..."
}

// row returns the row of an input, without the answer.
func (m *watchedMachine) row(in leader.Input) *Row {
	run := m.watch.run
	about := SubjectOf(run.Layout().Names, m.led)
	return &Row{Kind: Exchange, At: run.World().Now(), Node: run.Layout().Names.Node(m.node), Role: "leader", Led: m.led,
		About: []Subject{about}, Text: about.Partition + " <- " + inputText(in)}
}

// idle reports whether an exchange only keeps up a poll of a source that has nothing new. That is an empty response answered with the
// next long poll. A leader that waits between its polls has each exchange of that cycle shown once.
func (m *watchedMachine) idle(in leader.Input, out leader.Output, text string) bool {
	empty := matches(in) && len(in.Fetched.Batches) == 0
	waited := in.Kind == leader.Await || in.Kind == leader.Sleep
	if out.Access != m.access || !onlySends(out, leader.Fetch, leader.Await, leader.Sleep) || !empty && (!waited || m.polls == nil) {
		m.polls = nil
		return false
	}
	if slices.Contains(m.polls, text) {
		return true
	}
	m.polls = append(slices.Clip(m.polls), text)
	return empty && len(out.Commands) == 1 && out.Commands[0].LongPoll
}

// copiesBatches reports whether an exchange is part of the fetch loop, and nothing has gone wrong.
func copiesBatches(in leader.Input, out leader.Output) bool {
	appended := in.Kind == leader.Append && in.Failure == "" && !in.Rejected
	return (matches(in) || appended) && onlySends(out, leader.Fetch, leader.Append)
}

// matches reports whether in is a fetch response that continues the log.
func matches(in leader.Input) bool {
	return in.Fetched != nil && !in.Fetched.OutOfRange && in.Fetched.Diverging == nil
}

// onlySends reports whether out has commands, and all are of the given kinds.
func onlySends(out leader.Output, kinds ...leader.Kind) bool {
	other := func(c leader.Command) bool { return !slices.Contains(kinds, c.Kind) }
	return len(out.Commands) > 0 && !slices.ContainsFunc(out.Commands, other)
}
