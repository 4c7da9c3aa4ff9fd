package shrink

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/wording"
	"mirrorsim/sim"
	"mirrorsim/sim/choice"
)

// DoomReport says where a failing run was lost, as JSON, schema mirrorsim.doom/1. docs/search.md says how to read it.
type DoomReport struct {
	Schema        string                `json:"schema"`              // mirrorsim.doom/1
	Version       string                `json:"version"`             // of this program
	Simulation    string                `json:"simulation"`          // the simulation version
	Scenario      string                `json:"scenario"`            // whose run it is
	Protocol      runner.ReportProtocol `json:"protocol"`            // the design
	Property      string                `json:"property"`            // that is violated
	Group         string                `json:"group"`               // of the failure
	GroupOnly     bool                  `json:"group_only"`          // only failures of the group count
	Sentence      string                `json:"sentence"`            // what contradicts the property
	Harm          property.Harm         `json:"harm"`                // what it does to users
	Noise         DoomNoise             `json:"noise"`               // the network of the continuations
	FaultsEnd     bool                  `json:"faults_end"`          // continuations go without the faults that have not fallen yet
	Each          int                   `json:"each"`                // continuations that measure a moment once
	Turns         int                   `json:"turns"`               // of the failing run up to its failure
	Moments       int                   `json:"moments"`             // of the failing run up to its failure
	Continuations int                   `json:"continuations"`       // in all
	Measured      []*DoomMoment         `json:"measured"`            // the moments that were measured, in order
	Failure       *DoomMoment           `json:"failure"`             // the turn in which it failed; nothing is measured there
	LastSafe      *DoomMoment           `json:"last_safe"`           // of those measured; null: none is safe
	FirstDoomed   *DoomMoment           `json:"first_doomed"`        // of those measured; null: none is, before the failure
	Fall          []*DoomMoment         `json:"fall"`                // of two measured moments the later is the safer; empty: none
	Conclusion    []string              `json:"conclusion"`          // what was found, in sentences
	StoppedEarly  bool                  `json:"stopped_early"`       // it was interrupted: the two moments are null
	Reproduce     string                `json:"reproduce,omitempty"` // the command that repeats the failing run
}

// DoomNoise is the network of the continuations: odds of 65536 for each message or timer, and the longest delay.
type DoomNoise struct {
	Drop       uint16 `json:"drop"`         // a message is lost
	Delay      uint16 `json:"delay"`        // a message is late, and all behind it on its link
	Duplicate  uint16 `json:"duplicate"`    // a message comes a second time
	Reorder    uint16 `json:"reorder"`      // a message is late and is overtaken
	Jitter     uint16 `json:"jitter"`       // a timer fires late
	MaxDelayUs int64  `json:"max_delay_us"` // the longest delay, in virtual microseconds
}

// DoomMoment is a moment of the failing run, what happened right before it, and how many continuations fail from there on.
type DoomMoment struct {
	Turn      int      `json:"turn"`            // of the failing run, from 1; 0: its start
	Point     string   `json:"point,omitempty"` // that was reached in the midst of the turn; none: the turn is over
	TimeUs    int64    `json:"time_us"`         // in virtual microseconds since the start
	Node      string   `json:"node,omitempty"`  // where it happened
	What      string   `json:"what"`            // happened since the moment before
	Drawn     []string `json:"drawn,omitempty"` // the choices since the moment before that were not calm
	Fail      int      `json:"fail"`            // of the continuations, those that fail
	SameGroup int      `json:"same_group"`      // of the continuations, those that fail in the group of the failing run too
	Again     *int     `json:"again,omitempty"` // of as many others, where it was measured twice
	Low       float64  `json:"low"`             // of the interval of 95 % of the chance to fail, as a part of 1
	High      float64  `json:"high"`            // of that interval
}

// UnmeasuredDoom is the report of a run that was interrupted before its failure was known; command repeats the run.
func UnmeasuredDoom(name string, o DoomOptions, command string) *DoomReport {
	n := o.noise()
	noise := DoomNoise{n.Drop, n.Delay, n.Duplicate, n.Reorder, n.Jitter, int64(cmp.Or(n.MaxDelay, sim.DefaultMaxDelay))}
	r := &DoomReport{Schema: "mirrorsim.doom/1", Version: runner.Version, Simulation: runner.SimulationVersion(), Scenario: name,
		Protocol: o.Design.Report(), Property: o.Property, Group: o.Group, GroupOnly: o.Group != "", Noise: noise,
		FaultsEnd: o.FaultsEnd, Each: o.Runs, Measured: []*DoomMoment{}, Fall: []*DoomMoment{}, StoppedEarly: true, Reproduce: command}
	r.Conclusion = r.conclude()
	return r
}

// report is what is known by now.
func (d *dooming) report() *DoomReport {
	r, last := UnmeasuredDoom(d.name, d.options, ""), len(d.list)-1
	r.Property, r.Group, r.Sentence, r.Harm = d.problem.Property, d.problem.Group, d.problem.Sentence, d.problem.Harm
	r.Turns, r.Moments, r.Continuations, r.Failure, r.StoppedEarly = d.list[last].turn, last, d.runs, d.tell(last), d.ctx.Err() != nil
	told := map[int]*DoomMoment{}
	for _, at := range d.all() {
		told[at] = d.tell(at)
		r.Measured = append(r.Measured, told[at])
	}
	if before, after, ok := d.fall(); ok {
		r.Fall = append(r.Fall, told[before], told[after])
	}
	if !r.StoppedEarly {
		r.FirstDoomed = told[d.firstDoomed()]
		r.LastSafe = told[d.lastSafe()]
	}
	r.Conclusion = r.conclude()
	return r
}

// tell is a moment with what was measured of it.
func (d *dooming) tell(at int) *DoomMoment {
	m := &d.list[at]
	x := &DoomMoment{Turn: m.turn, TimeUs: int64(m.at), What: m.what()}
	if m.nth > 0 {
		x.Point = m.point.String()
	}
	names := &d.kept[0].Names
	if m.node != id.None {
		x.Node = names.Node(m.node)
	}
	for _, c := range m.drawn {
		x.Drawn = append(x.Drawn, drawn(c, names))
	}
	if s := d.measured[at]; s != nil {
		x.Fail, x.SameGroup = s.fail, s.group
		if s.twice {
			x.Again = &s.again
		}
		x.Low, x.High = interval(d.counts(s))
	}
	return x
}

// drawn is a choice with its nodes named: which of them a subject has depends on the label.
func drawn(c choice.Deviation, n *id.Names) string {
	a, b := choice.Unpair(c.Key.Subject)
	switch c.Key.Label {
	case choice.Order:
		return fmt.Sprintf("%s=%d", c.Key.Label, c.Value)
	case choice.TimerPhase:
		return fmt.Sprintf("%s %s=%d", c.Key.Label, n.Cluster(id.Cluster(a)), c.Value)
	case choice.NodeFault:
		return fmt.Sprintf("%s %s=%d", c.Key.Label, n.Node(id.Node(c.Key.Subject)), c.Value)
	case choice.NetDrop, choice.NetDelay, choice.NetDuplicate, choice.NetReorder, choice.NetHold, choice.NetEcho:
		return fmt.Sprintf("%s %s>%s=%d", c.Key.Label, n.Node(id.Node(a)), n.Node(id.Node(b)), c.Value)
	}
	return fmt.Sprintf("%s %s=%d", c.Key.Label, n.Node(id.Node(a)), c.Value)
}

// conclude says in sentences what was found.
func (r *DoomReport) conclude() (list []string) {
	if r.StoppedEarly {
		return []string{fmt.Sprintf("The search stopped early, with %s measured. The point of no return is unknown.",
			spell.Several(len(r.Measured), "moment", "moments"))}
	}
	switch {
	case r.LastSafe != nil:
		list = append(list, "Last safe: "+r.place(r.LastSafe)+".")
	case r.Measured[0].Low*100 > safePercent:
		start := r.figure(r.Measured[0])
		list = append(list, fmt.Sprintf("No moment is safe: at the start, %s. The failure does not need this run's schedule.", start))
	default:
		list = append(list, fmt.Sprintf("No moment is safe: at the start, %s.", r.figure(r.Measured[0])))
	}
	switch d := r.FirstDoomed; {
	case d == nil:
		list = append(list, fmt.Sprintf("The failure was never inevitable: just before it, %s. It happens in turn %d: %s.",
			r.figure(r.Measured[len(r.Measured)-1]), r.Failure.Turn, r.Failure.words()))
	case d.Turn == 0:
		list = append(list, "Doomed from the start.")
	default:
		list = append(list, "First doomed: "+r.place(d)+".")
	}
	if len(r.Fall) > 0 {
		list = append(list, fmt.Sprintf("The failure rate also drops: after %s, %s, but after %s, %s. The moments above mark its last rise.",
			r.Fall[0].when(), r.figure(r.Fall[0]), r.Fall[1].when(), r.figure(r.Fall[1])))
	}
	return list
}

// place is a moment with its figure.
func (r *DoomReport) place(m *DoomMoment) string {
	text := fmt.Sprintf("after %s, %s: %s", m.when(), m.words(), r.figure(m))
	if len(m.Drawn) > 0 {
		text += "; schedule perturbations: " + strings.Join(m.Drawn, ", ")
	}
	return text
}

func (m *DoomMoment) when() string {
	return fmt.Sprintf("turn %d at %s", m.Turn, narrate.Timestamp(id.Duration(m.TimeUs)))
}

func (m *DoomMoment) words() string {
	if m.Node == "" {
		return m.What
	}
	return m.Node + " " + m.What
}

// figure says how many forks of a moment fail, over both measurements.
func (r *DoomReport) figure(m *DoomMoment) string {
	failed, forks := m.Fail, r.Each
	if m.Again != nil {
		failed, forks = failed+*m.Again, 2*r.Each
	}
	text := fmt.Sprintf("%d of %d forks fail (95%% interval: %.0f-%.0f%%", failed, forks, m.Low*100, m.High*100)
	if m.SameGroup < m.Fail {
		text += fmt.Sprintf("; %d of the first %d failures are in the same group", m.SameGroup, m.Fail)
	}
	return text + ")"
}

// keeps explains the table.
func (r *DoomReport) keeps() string {
	faults := "keeps"
	if r.FaultsEnd {
		faults = "skips"
	}
	return fmt.Sprintf("The run was forked %s at each moment below. A fork gets a new random schedule and %s the remaining faults. "+
		"N+M marks a moment that was measured twice.", spell.Several(r.Each, "time", "times"), faults)
}

// barWidth is how many characters the bar of a moment has of which all continuations fail.
const barWidth = 20

// WriteText writes the report for people: a strip of the moments that were measured, then what was found.
func (r *DoomReport) WriteText(w io.Writer) {
	problem := runner.Problem{Property: r.Property, Harm: r.Harm, Sentence: r.Sentence}
	fmt.Fprintf(w, "%s\n%s\n", wording.Folded("", problem.String()), wording.Folded("", r.keeps()))
	fmt.Fprintf(w, "  %7s  %9s  %-7s  %-*s  %s\n", "turn", "time", "fail", barWidth, fmt.Sprintf("of %d", r.Each),
		"last event")
	marks := map[*DoomMoment]string{r.FirstDoomed: "(first doomed) ", r.LastSafe: "(last safe) "}
	for _, m := range append(slices.Clip(r.Measured), r.Failure) {
		fail := fmt.Sprint(m.Fail)
		if m == r.Failure {
			fail = "failed"
		} else if m.Again != nil {
			fail += fmt.Sprintf("+%d", *m.Again)
		}
		bar := strings.Repeat("#", (m.Fail*barWidth+r.Each-1)/r.Each)
		columns := fmt.Sprintf("  %7d  %9s  %-7s  %-*s  ", m.Turn, narrate.Timestamp(id.Duration(m.TimeUs)), fail, barWidth, bar)
		fmt.Fprint(w, wording.Folded(columns, marks[m]+m.words()))
	}
	fmt.Fprintln(w)
	for _, text := range r.Conclusion {
		fmt.Fprint(w, wording.Folded("", text))
	}
}
