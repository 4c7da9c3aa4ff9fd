package report

import (
	"fmt"
	"strings"

	"mirrorsim/model/coordinator"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/wording"
)

// StateMachine is the state machine of a mirrored partition as JSON, schema mirrorsim.states/1. It is printed from the
// table by which coordinators check edges.
type StateMachine struct {
	Schema string        `json:"schema"` // mirrorsim.states/1
	States []StateReport `json:"states"` // all of them
}

// StateReport is one state: what the partition's leader does in it, what comes then, and how the partition gets there.
type StateReport struct {
	State  string       `json:"state"`  // its name
	Action string       `json:"action"` // what the partition's leader does in it
	Then   string       `json:"then"`   // what comes next
	Source string       `json:"source"` // of the rule
	From   []EdgeReport `json:"from"`   // self-edges, which are always legal, are left out
}

// EdgeReport is one legal edge.
type EdgeReport struct {
	State    string `json:"state"`              // from which it leads
	When     string `json:"when"`               // it is taken
	Decision string `json:"decision,omitempty"` // on which it depends, such as "D46 unknown-stop=stopping"
}

// States is the state machine.
func States() *StateMachine {
	m := &StateMachine{Schema: "mirrorsim.states/1"}
	for _, r := range coordinator.Machine() {
		s := StateReport{State: r.State.String(), Action: r.Action, Then: r.Then, Source: r.Source, From: []EdgeReport{}}
		for _, e := range r.From {
			s.From = append(s.From, EdgeReport{e.State.String(), e.When, e.Mark})
		}
		m.States = append(m.States, s)
	}
	return m
}

// String is the table for a terminal: a block a state.
func (m *StateMachine) String() string {
	var b strings.Builder
	b.WriteString("The states of a mirrored partition, each with its leader's action and the transitions into it.\n" +
		"Storing the current state again is always legal and repeats the action.\n" +
		"PREPARING and LOG_ALIGNMENT are one state. The aligned revision uses the second name.\n")
	for _, s := range m.States {
		fmt.Fprintf(&b, "\n%s (%s)\n", s.State, s.Source)
		wording.WriteFolded(&b, "  action ", s.Action)
		wording.WriteFolded(&b, "  then   ", s.Then)
		for i, e := range s.From {
			wording.WriteFolded(&b, fmt.Sprintf("  %-6s %-13s ", [...]string{"from", ""}[min(i, 1)], e.State), e.text())
		}
	}
	return b.String()
}

func (e EdgeReport) text() string {
	if e.Decision == "" {
		return e.When
	}
	return e.When + " (" + e.Decision + ")"
}

// Mermaid is the state diagram in Mermaid's language. UNKNOWN is its beginning, because nothing is stored then; an edge
// that depends on a decision names it. Self-edges are left out.
func (m *StateMachine) Mermaid() string {
	var b strings.Builder
	b.WriteString("stateDiagram-v2\n")
	for _, s := range m.States {
		for _, e := range s.From {
			from, decision := e.State, ""
			if from == record.Unknown.String() {
				from = "[*]"
			}
			if e.Decision != "" {
				decision = ": " + e.Decision
			}
			fmt.Fprintf(&b, "    %s --> %s%s\n", from, s.State, decision)
		}
	}
	return b.String()
}
