package runner

import (
	"fmt"
	"runtime"
	"slices"
	"strings"

	"mirrorsim/model/assert"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
)

// PanicError reports a panic that is not an assertion of the model. [Run] returns one if a rule, an invariant, a condition, an
// expectation, or the constructor or Clone of a leader panics. The parallel searches return one for any panic in a worker.
type PanicError struct {
	Reproduce string // the command that repeats it, or "" if that takes Go code
	Reason    any    // the argument of panic
	Stack     string

	function, input string // of the caller's function that panicked, if known
}

// Error returns the reason, the function's input, the command and the stack.
func (e *PanicError) Error() string {
	text := fmt.Sprintln(e.Reason)
	if e.function != "" {
		text = e.function + " panicked: " + text + "Input: " + e.input + "\n"
	}
	if e.Reproduce != "" {
		text += "Reproduce: " + e.Reproduce + "\n"
	}
	return text + e.Stack
}

// guard is deferred around a call of the caller's code. It turns a panic into one with a *PanicError, which Run returns.
func guard(describe func() (function, input string)) {
	switch reason := recover().(type) {
	case nil:
	case *PanicError, assert.Breach:
		panic(reason)
	default:
		e := &PanicError{Reason: reason, Stack: callersStack()}
		e.function, e.input = describe()
		panic(e)
	}
}

// catchGuarded is deferred by Run. Any other panic is a bug in the simulator, and continues.
func catchGuarded(err *error) {
	switch reason := recover().(type) {
	case nil:
	case *PanicError:
		*err = reason
	default:
		panic(reason)
	}
}

// callersStack returns the frames of the current panic, from where it began to the function that this package called. It has no
// addresses, so equal panics have equal stacks.
func callersStack() string {
	const maxFrames = 50
	pcs := make([]uintptr, maxFrames)
	var stack []runtime.Frame
	for frames, more := runtime.CallersFrames(pcs[:runtime.Callers(0, pcs)]), true; more; {
		var f runtime.Frame
		f, more = frames.Next()
		switch {
		case f.Function == "runtime.gopanic":
			stack = nil // the frames so far handle the panic
		case !strings.HasPrefix(f.Function, "runtime."):
			stack = append(stack, f)
		}
	}
	if end := slices.IndexFunc(stack, callsBack); end >= 0 {
		stack = stack[:max(end, 1)]
	}
	var b strings.Builder
	b.WriteString("Stack:")
	for _, f := range stack {
		fmt.Fprintf(&b, "\n  %s\n      %s:%d", f.Function, f.File, f.Line)
	}
	return b.String()
}

// callsBack reports whether f belongs to a package that calls the caller's functions.
func callsBack(f runtime.Frame) bool {
	in := func(pkg string) bool { return strings.HasPrefix(f.Function, "mirrorsim/scenarios/"+pkg+".") }
	return (in("runner") || in("report/internal/inspect") || in("mirrortest")) && !strings.HasSuffix(f.File, "_test.go")
}

// guarded returns c with its rules and its Go leader under guard.
func guarded(c protocol.Config) protocol.Config {
	if c.Rules != nil {
		c.Rules = &protocol.Rules{
			LastMirroredEpoch: guardedRule("LastMirroredEpoch", c.Rules.LastMirroredEpoch, stopInputText),
			TruncationOffset:  guardedRule("TruncationOffset", c.Rules.TruncationOffset, truncationInputText),
			BumpEpoch:         guardedRule("BumpEpoch", c.Rules.BumpEpoch, stopInputText),
		}
	}
	if l := c.Leader; l != nil && l.Name == "" {
		c.Leader = &protocol.Leader{Revision: l.Revision, New: func(rules kip1279.Revision) leader.Machine {
			defer guard(func() (string, string) { return "the leader's constructor", "the rules of " + l.Revision })
			if m := l.New(rules); m != nil {
				return &guardedMachine{inner: m}
			}
			return nil
		}}
	}
	return c
}

func guardedRule[In, Out any](name string, rule func(In) Out, text func(In) string) func(In) Out {
	if rule == nil {
		return nil
	}
	return func(in In) Out {
		defer guard(func() (string, string) { return "rule " + name, text(in) })
		return rule(in)
	}
}

func stopInputText(in protocol.StopInput) string {
	return fmt.Sprintf("Default=%d LeaderEpoch=%d %s", in.Default, in.LeaderEpoch, logViewText(in.Log))
}

func truncationInputText(in protocol.TruncationInput) string {
	return fmt.Sprintf("Default=%d LastMirroredEpoch=%d LastMirroredOffset=%d %s",
		in.Default, in.LastMirroredEpoch, in.LastMirroredOffset, logViewText(in.Log))
}

func logViewText(l protocol.LogView) string {
	return fmt.Sprintf("Log={Start=%d End=%d HighWatermark=%d LastBatchEpoch=%d LastMirroredEpoch=%d LatestEpoch=%d}",
		l.Start(), l.End(), l.HighWatermark(), l.LastBatchEpoch(), l.LastMirroredEpoch(), l.LatestEpoch())
}

// guardedMachine is a Go leader under guard. It forwards the optional interfaces of a machine.
type guardedMachine struct {
	inner leader.Machine
	last  leader.Kind // of the last input
}

// Step adds the stack to a panic. The host reports it, with the input, as a breach of the leader's contract.
func (m *guardedMachine) Step(in leader.Input) leader.Output {
	defer func() {
		switch reason := recover().(type) {
		case nil:
		case assert.Breach:
			panic(reason)
		default:
			panic(fmt.Sprintf("%v\n%s", reason, callersStack()))
		}
	}()
	m.last = in.Kind
	return m.inner.Step(in)
}

// Clone implements leader.Machine.
func (m *guardedMachine) Clone() leader.Machine {
	defer guard(func() (string, string) {
		return "the leader's Clone", fmt.Sprintf("a machine whose last input was %q", m.last)
	})
	return &guardedMachine{m.inner.Clone(), m.last}
}

// Join implements protocol.Tenant.
func (m *guardedMachine) Join(lease *protocol.Lease) {
	if tenant, ok := m.inner.(protocol.Tenant); ok {
		tenant.Join(lease)
	}
}

// LastExchange implements assert.Witness.
func (m *guardedMachine) LastExchange() string {
	if witness, ok := m.inner.(assert.Witness); ok {
		return witness.LastExchange()
	}
	return ""
}

// guardedMet evaluates a condition, which may be of the caller's type.
func (v view) guardedMet(c format.Condition) (waits string, met bool) {
	defer guard(func() (string, string) { return "`until " + string(c.AppendText(nil)) + "`", v.viewText() })
	return c.Met(v)
}

// guardedCheck evaluates an expectation, which may be of the caller's type.
func (v view) guardedCheck(e format.Expectation) error {
	defer guard(func() (string, string) { return "`expect " + string(e.AppendText(nil)) + "`", v.viewText() })
	return e.Check(v)
}

func (v view) viewText() string { return fmt.Sprint("the view of the run at ", v.World.Now()) }
