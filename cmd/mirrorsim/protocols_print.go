package main

import (
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/wording"
)

// printProtocols lists the revisions and tabulates their choices.
func printProtocols(out io.Writer, rep *protocolsReport) {
	fmt.Fprintln(out, "Revisions")
	var columns []string
	for _, r := range rep.Revisions {
		fmt.Fprintf(out, "  %-11s %s\n", r.Name, r.Doc)
		columns = append(columns, r.Name)
	}
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintf(table, "\nDecisions\t%s\n", strings.Join(columns, "\t"))
	for _, d := range rep.Decisions {
		fmt.Fprintf(table, "  %-3s %s", d.ID, d.Name)
		for _, name := range columns {
			choice := choiceOf(name, d.ID)
			if strings.Contains(choice.Token, ",") {
				choice.Token = "(see --explain)"
			}
			fmt.Fprintf(table, "\t%s%s", choice.Token, choice.Mark)
		}
		fmt.Fprintln(table)
	}
	_ = table.Flush() // like the prints above, a failed write has nowhere to be reported
	fmt.Fprint(out, "\nBasis: ", protocol.Said.Basis(), " (unmarked)")
	for _, m := range []protocol.Mark{protocol.Prototype, protocol.Reading, protocol.Changed, protocol.Unasked} {
		fmt.Fprintf(out, ", %s %s", m, m.Basis())
	}
	fmt.Fprintln(out, ".\nDetails of a decision or revision: mirrorsim protocols --explain NAME")
}

// choiceOf returns a revision's choice for the decision with that id, whether its own or inherited.
func choiceOf(revision, decision string) protocol.Change {
	for _, p := range protocol.Revisions() {
		if p.Name != revision {
			continue
		}
		for _, c := range p.Changes {
			if c.Decision == decision {
				return c
			}
		}
		return choiceOf(p.Base, decision)
	}
	return protocol.Change{}
}

func explainDecision(out io.Writer, d decisionReport) {
	fmt.Fprintf(out, "%s %s: %s\n\nOptions\n", d.ID, d.Name, d.Doc)
	width := 0
	for _, o := range d.Options {
		width = max(width, len(o.Token))
	}
	for _, o := range d.Options {
		fmt.Fprint(out, wording.Folded(fmt.Sprintf("  %-*s  ", width, o.Token), o.Doc))
	}
	fmt.Fprintln(out, "\nRevisions")
	for _, p := range protocol.Revisions() {
		c := choiceOf(p.Name, d.ID)
		text := withBasis(c)
		if c == choiceOf(p.Base, d.ID) {
			text = c.Token + " (as in " + p.Base + ")"
		}
		fmt.Fprint(out, wording.Folded(fmt.Sprintf("  %-11s ", p.Name), text))
	}
	fmt.Fprintf(out, "\nSee: %s\n", d.Source)
}

func explainRevision(out io.Writer, r revisionReport) {
	fmt.Fprintf(out, "%s\n%s\nRequests and mirror.name suffixes: %s\n\n", r.Name, r.Doc, strings.Join(r.Names, ", "))
	if r.Base != "" {
		fmt.Fprintf(out, "Changes from %s\n", r.Base)
	}
	for _, c := range r.Changes {
		fmt.Fprint(out, wording.Folded(fmt.Sprintf("  %-3s %-19s ", c.Decision, c.Name), withBasis(choiceOf(r.Name, c.Decision))))
	}
}

// withBasis returns the chosen option followed by what the choice rests on.
func withBasis(c protocol.Change) string {
	switch c.Mark {
	case protocol.Prototype:
		return fmt.Sprintf("%s (%s: %s)", c.Token, c.Mark.Basis(), c.Reason)
	case protocol.Changed, protocol.Unasked:
		return fmt.Sprintf("%s (%s). %s", c.Token, c.Mark.Basis(), c.Reason)
	}
	return fmt.Sprintf("%s (%s)", c.Token, c.Mark.Basis())
}
