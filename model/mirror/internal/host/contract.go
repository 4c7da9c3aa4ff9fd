package host

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mirrorsim/model/assert"
	"mirrorsim/model/id"
	"mirrorsim/model/internal/plain"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/record"
)

const (
	// maxBusy ends the run of a machine in a busy loop, which could otherwise take minutes of CPU time.
	maxBusy     = 1000
	maxCommands = 100
	maxMarkers  = 1000
	maxSleep    = 24 * 60 * 60 * 1000 // milliseconds
)

// checkedStep steps the machine. It ends the run if the machine panics, spins, or returns something illegal.
func (p partition) checkedStep(in leader.Input) leader.Output {
	if p.busy++; p.busy > maxBusy {
		p.breach(fmt.Errorf("it is in a busy loop: %d inputs without an append, an idle long poll, a back-off or a sleep", maxBusy))
	}
	out, err := stepMachine(p.machine, in)
	if err == nil {
		err = checkOutput(&out)
	}
	if err != nil {
		p.breach(err)
	}
	out.Commands = slices.Clone(out.Commands) // the machine may reuse its slice
	return out
}

func stepMachine(m leader.Machine, in leader.Input) (out leader.Output, err error) {
	defer func() {
		switch reason := recover().(type) {
		case nil:
		case assert.Breach:
			panic(reason)
		default:
			err = fmt.Errorf("it panicked: %v", reason)
		}
	}()
	return m.Step(in), nil
}

// breach ends the run.
func (p partition) breach(err error) {
	detail := "input: " + string(p.last) + ", in state " + p.seen.state.String()
	if w, ok := p.machine.(assert.Witness); ok && w.LastExchange() != "" {
		detail = w.LastExchange()
	}
	text, rest, _ := strings.Cut(err.Error(), "\n") // a panic may have more lines, such as its stack
	panic(assert.Breach{Text: text, Detail: strings.TrimSuffix(detail+"\n"+rest, "\n")})
}

func checkOutput(out *leader.Output) error {
	if m := out.Access.Markers; m != leader.RetryMarkers && m != leader.AcceptMarkers && m != leader.RefuseMarkers {
		return fmt.Errorf("access.markers is %.80q, and must be accept, refuse or absent", m)
	}
	if len(out.Commands) > maxCommands {
		return fmt.Errorf("it returned more than %d commands at once", maxCommands)
	}
	for i := range out.Commands {
		if err := checkCommand(&out.Commands[i]); err != nil {
			return fmt.Errorf("illegal command %.80q: %w", out.Commands[i].Kind, err)
		}
	}
	return nil
}

// fieldsOf lists the fields that each kind of command may set, by their JSON names. docs/leader-protocol.md is generated from it.
var fieldsOf = map[leader.Kind][]string{
	leader.ReadState:     {"backOff", "barrier"},
	leader.WriteState:    {"backOff", "record"},
	leader.WriteLME:      {"backOff", "record", "lme", "keepFirst"},
	leader.LookUpOwn:     {"backOff"},
	leader.LookUp:        {"backOff"},
	leader.FindSource:    {"backOff", "epoch"},
	leader.Fetch:         {"backOff", "longPoll"},
	leader.Refill:        {"backOff", "offset"},
	leader.Append:        {"count"},
	leader.AppendMarkers: {"markers"},
	leader.Truncate:      {"offset"},
	leader.Bump:          {"backOff", "epoch"},
	leader.LowerOffsets:  {"backOff", "lower"},
	leader.Await:         {"until"},
	leader.Sleep:         {"millis"},
	leader.Restart:       {"offset"},
	leader.MoveStart:     {"offset"},
	leader.StopTopic:     {},
	leader.Cancel:        {"of"},
}

// commandKinds returns the kinds of command in alphabetical order.
func commandKinds() (names []string) {
	for _, kind := range slices.Sorted(maps.Keys(fieldsOf)) {
		names = append(names, string(kind))
	}
	return names
}

func checkCommand(c *leader.Command) error {
	allowed, ok := fieldsOf[c.Kind]
	if !ok {
		return fmt.Errorf("there is no such kind; the kinds are %s", strings.Join(commandKinds(), ", "))
	}
	for _, f := range [...]struct {
		name string
		set  bool
	}{
		{"backOff", c.BackOff}, {"record", c.Record != nil}, {"lme", c.LME != nil}, {"keepFirst", c.KeepFirst}, {"barrier", c.Barrier},
		{"longPoll", c.LongPoll}, {"lower", c.Lower}, {"epoch", c.Epoch != 0}, {"offset", c.Offset != 0}, {"count", c.Count != 0},
		{"markers", len(c.Markers) > 0}, {"until", c.Until != leader.Replication{}}, {"millis", c.Millis != 0}, {"of", c.Of != ""},
	} {
		if f.set && !slices.Contains(allowed, f.name) {
			return fmt.Errorf("it does not use the field %q; its fields are %s", f.name, strings.Join(append([]string{"kind"}, allowed...), ", "))
		}
	}
	return checkValues(c)
}

func checkValues(c *leader.Command) error {
	switch {
	case c.Epoch < 0 || c.Offset < 0 || c.Count < 0 || c.Millis < 0:
		return errors.New("it has a negative number")
	case c.Millis > maxSleep:
		return errors.New("it sleeps for more than a day")
	case c.Kind == leader.WriteLME && c.LME == nil:
		return errors.New(`it lacks "lme"`)
	case c.Kind == leader.WriteLME && (c.LME.Epoch < kip1279.None || c.LME.Offset < kip1279.None):
		return errors.New("the LME is below -1")
	case c.Kind == leader.WriteLME, c.Kind == leader.WriteState:
		return checkRecord(c.Record)
	case c.Kind == leader.AppendMarkers:
		return checkMarkers(c.Markers)
	case c.Kind == leader.Cancel && !slices.Contains(requestKinds[:], c.Of):
		return fmt.Errorf(`"of" is %.80q, which is not a request`, c.Of)
	}
	return nil
}

func checkRecord(r *leader.Record) error {
	if r == nil {
		return errors.New(`it lacks "record"`)
	}
	if state, ok := record.ParseState(string(r.State)); !ok || state == record.Unknown || plain.State(state) != r.State {
		return fmt.Errorf("%.80q is not a state that can be stored", r.State)
	}
	if reason, ok := record.ParseReason(string(r.Reason)); r.Reason != "" && (!ok || reason == record.NoReason) {
		return fmt.Errorf("%.80q is not a reason", r.Reason)
	}
	return nil
}

func checkMarkers(markers []kip1279.Batch) error {
	if len(markers) == 0 || len(markers) > maxMarkers {
		return fmt.Errorf("it needs 1 to %d markers", maxMarkers)
	}
	for _, m := range markers {
		switch {
		case m.Type != kip1279.Abort && m.Type != kip1279.PIDReset:
			return fmt.Errorf("a marker has type %.80q, and must be %s or %s", m.Type, kip1279.Abort, kip1279.PIDReset)
		case m.Type == kip1279.Abort && (m.ProducerID < 0 || m.ProducerEpoch < 0):
			return errors.New("an ABORT marker has no producer")
		}
	}
	return nil
}

// checkTiming returns why a well-formed command cannot run now, or nil.
func (p partition) checkTiming(c *leader.Command) error {
	switch {
	case c.Kind == leader.Fetch && p.source.leader == id.None:
		return errors.New(`illegal command "fetch": no find-source has succeeded yet`)
	case (c.Kind == leader.Refill || c.Kind == leader.Append) && p.fetched == nil:
		return fmt.Errorf("illegal command %q: no fetch has succeeded yet", c.Kind)
	case c.Kind == leader.Append && c.Count > len(p.fetched.Batches):
		return errors.New(`illegal command "append": the last fetch returned fewer batches than "count"`)
	case c.Record != nil && c.Record.LeaderEpoch > p.replica.LeaderEpoch():
		return fmt.Errorf("illegal command %q: the record's leader epoch is above the partition's", c.Kind)
	case c.Kind == leader.WriteState && p.promotesWithoutReset(c.Record):
		return errors.New(`illegal command "write-state": STOPPED follows no MIRROR_PID_RESET marker, and the log is not intact`)
	}
	return nil
}

// promotesWithoutReset reports whether r ends a stop that has left out the reset marker. The checks on producer state start from that
// marker, so they would all pass.
func (p partition) promotesWithoutReset(r *leader.Record) bool {
	last := p.replica.Log.LastBatch()
	hasReset := p.seen.stop.resetEnd > 0 || last != nil && last.Control == record.MirrorPidReset // perhaps an earlier leader's
	return p.seen.state == record.Stopping && r.State == kip1279.Stopped && !r.Intact && !hasReset
}
