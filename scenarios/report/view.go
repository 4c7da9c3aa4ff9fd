package report

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"sort"
	"strconv"
	"strings"
	"time"

	"mirrorsim/checkers/property"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/report/internal/inspect"
	"mirrorsim/scenarios/report/internal/scene"
	"mirrorsim/scenarios/runner"
)

// View selects what to show of the inside of a run. Its fields are the flags of mirrorsim run.
type View struct {
	Trace      bool     // list the messages and events, up to At if that is set
	Idle       bool     // include idle fetches, heartbeats and internal topics, as --verbose does
	At         string   // show the state at a time ("43.05s"), after an event ("1234"), or at the worst violation ("violation")
	From, To   string   // limit the trace to these times
	Partitions []string // limit both views to some partitions or topics: "t-0", "B/t-0" or "t"
	Nodes      []string // limit both views to some nodes or clusters
}

const atViolation = "violation"

// Inspection holds the views of one run. It encodes as JSON with the keys "trace" and "state".
type Inspection struct {
	view          View
	from, to, at  id.Duration
	event         uint64
	probe         inspect.Probe
	observer      *scene.Observer // with At "violation"
	rows          []*inspect.Row
	states        map[string]moment // by violated property; "" is the requested moment, or the end of the run
	shown         moment
	shownProperty string
}

// moment is a state, and the length of the trace up to it.
type moment struct {
	state *inspect.State
	rows  int
}

// Attach prepares o to collect the view. It changes neither the run nor its hash. Call [Inspection.Finish] after the run.
func (v View) Attach(o *runner.Options) (*Inspection, error) {
	x := &Inspection{view: v, at: math.MaxInt64, event: math.MaxUint64, states: map[string]moment{}}
	var errs [3]error
	x.from, _, errs[0] = parseTime("from", cmp.Or(v.From, "0s"))
	_, x.to, errs[1] = parseTime("to", cmp.Or(v.To, "100000h"))
	if n, err := strconv.ParseUint(strings.TrimPrefix(v.At, "#"), 10, 63); err == nil {
		x.event = n
	} else if v.At != "" && v.At != atViolation {
		_, x.at, errs[2] = parseTime("at", v.At, "an event number", atViolation)
	}
	if err := cmp.Or(errs[:]...); err != nil {
		return nil, err
	}
	if x.from > x.to {
		return nil, badView("from", v.From, "is after --to "+v.To)
	}
	x.probe = inspect.Probe{Row: x.add, Between: x.between, NoMessages: !v.Trace}
	x.probe.Attach(o)
	if v.At == atViolation {
		x.observer = scene.NewObserver()
		*o = o.With(x.observer.Hooks())
	}
	return x, nil
}

// parseTime returns the range of times that a trace prints as text, which rounds them to milliseconds, and from one hour on
// omits the smaller units.
func parseTime(flag, text string, alternatives ...string) (first, last id.Duration, err error) {
	t, err := id.ParseDuration(text)
	if d, notGo := time.ParseDuration(text); notGo == nil && d >= 0 { // Go's forms, such as 0, are accepted too
		t, err = id.Duration(d.Microseconds()), nil
	}
	if err != nil {
		return 0, 0, badView(flag, text, "not a moment of the run", append([]string{"a time such as 43.05s"}, alternatives...)...)
	}
	switch {
	case t%id.Millisecond != 0:
		return t, t, nil
	case narrate.Timestamp(t+id.Minute-1) == text:
		return t, t + id.Minute - 1, nil
	case narrate.Timestamp(t+id.Second-1) == text:
		return t, t + id.Second - 1, nil
	}
	return t - id.Millisecond/2, t + id.Millisecond/2 - 1, nil
}

func badView(flag, value, why string, want ...string) error {
	return &format.InputError{Word: value, Message: fmt.Sprintf("--%s %s: %s", flag, value, why), Want: want}
}

func (x *Inspection) add(r *inspect.Row) {
	if _, past := x.states[""]; !past && (r.Kind == inspect.Rule || x.view.Trace && x.from <= r.At && r.At <= x.to) && x.shows(r) {
		x.rows = append(x.rows, r)
	}
}

func (x *Inspection) between(next id.Duration, end bool) {
	take := func(key string) {
		if _, taken := x.states[key]; !taken {
			x.states[key] = moment{x.probe.State(), len(x.rows)}
		}
	}
	if x.view.At == atViolation {
		for _, property := range x.probe.Violated() {
			take(property)
		}
	}
	if x.view.At != "" && (end || next > x.at || x.probe.LastEvent() >= x.event) {
		take("")
	}
	if _, past := x.states[""]; past || x.probe.Run().World().Now() > x.to {
		x.probe.NoMessages = true // the run goes on only for its verdict
	}
}

// Finish selects the state to show. It returns an error if the view names a moment, partition or node that the run does not have.
func (x *Inspection) Finish(r *runner.Result) error {
	switch v := x.view; {
	case v.At == atViolation && !r.Violated():
		return badView("at", v.At, "the run has no violation", "a time", "an event number")
	case v.At == atViolation:
		x.shownProperty = runner.Expectation
		if failures := x.observer.Violations(r.Ledger, r.Verdicts); len(failures) > 0 {
			x.shownProperty = failures[0].Property
		}
	case x.event != math.MaxUint64 && x.event >= r.Events:
		return badView("at", v.At, fmt.Sprint("the last event is ", r.Events-1))
	case x.at != math.MaxInt64 && x.at-id.Millisecond > r.Virtual:
		return badView("at", v.At, "the run ends at "+narrate.Timestamp(r.Virtual))
	}
	if x.shown = cmp.Or(x.states[x.shownProperty], x.states[""]); x.shown.state != nil { // some properties are checked at the end
		x.rows = x.rows[:x.shown.rows]
		x.filter(x.shown.state)
		if x.at != math.MaxInt64 {
			x.shown.state.At = max(x.shown.state.At, x.at-x.at%id.Millisecond)
		}
	}
	x.markFinalViolations(r)
	return x.checkFilters(r)
}

// markFinalViolations adds a row for each property that was checked only after the run, behind the last event that it cites.
func (x *Inspection) markFinalViolations(r *runner.Result) {
	for _, v := range r.Verdicts {
		if v.Status != property.Violated || slices.Contains(x.probe.Violated(), v.Property) || !x.view.Trace {
			continue
		}
		cited := x.probe.Cited(&v.Violations[0])
		i := sort.Search(len(x.rows), func(i int) bool { return x.rows[i].Event > cited })
		if i > 0 && (i < len(x.rows) || x.view.To == "" && (x.view.At == "" || x.view.At == atViolation)) { // it lies within the trace
			x.rows = slices.Insert(x.rows, i, &inspect.Row{Kind: inspect.Violation, Event: cited, At: x.rows[i-1].At, Node: "VIOLATED",
				Text: v.Property + " (checked after the run): " + v.Violations[0].Sentence})
		}
	}
}

// Text returns the trace and the state. Without a trace it still lists the calls of custom rules.
func (x *Inspection) Text() string {
	var b strings.Builder
	if x.view.Trace {
		b.WriteString("\nTrace (a message is listed where it arrives or is lost, before the events that it causes):\n")
		if slices.ContainsFunc(x.rows, func(r *inspect.Row) bool { return r.Kind == inspect.Exchange }) {
			b.WriteString("A step of the leader reads <- input -> commands. It shows the access for other clients when that changes.\n")
		}
	} else if len(x.rows) > 0 {
		b.WriteString("\nCalls of the custom rules:\n")
	}
	for _, r := range x.rows {
		fmt.Fprintln(&b, r)
	}
	if x.view.Trace && len(x.rows) == 0 || x.shown.state != nil && len(x.shown.state.Partitions) == 0 {
		b.WriteString("\nNOTE a view is empty, because nothing matches its filters at that time\n")
	}
	if s := x.shown.state; s != nil {
		fmt.Fprintf(&b, "\nState at %s, after event #%d", narrate.Timestamp(s.At), s.Event)
		if x.shownProperty != "" {
			fmt.Fprintf(&b, ", where the failure of %s was detected", x.shownProperty)
		} else if x.event < s.Event {
			fmt.Fprintf(&b, ", since its node's step goes on after #%d", x.event)
		} else if x.event > s.Event && x.event != math.MaxUint64 {
			b.WriteString(", since later events belong to the final checks")
		}
		fmt.Fprintf(&b, ":\n%v", s)
	}
	return b.String()
}

// MarshalJSON implements json.Marshaler.
func (x *Inspection) MarshalJSON() ([]byte, error) {
	return json.Marshal(struct {
		Trace []*inspect.Row `json:"trace,omitempty"`
		State *inspect.State `json:"state,omitempty"`
	}{x.rows, x.shown.state})
}
