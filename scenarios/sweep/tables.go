package sweep

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// writeTables writes the coverage tables of a verbose report.
func (r *SweepReport) writeTables(b *strings.Builder) {
	const property = "%-24v %-14v %12v %11v %15v %13v\n"
	fmt.Fprintf(b, property, "Property", "verdict", "checks", "violations", "runs exercised", "runs excused")
	for _, p := range r.Properties {
		exercised := fmt.Sprint(p.Exercised)
		if p.Exercised == 0 && p.Occasions > 0 {
			exercised = "not recorded"
		}
		fmt.Fprintf(b, property, "  "+p.ID, p.Verdict, p.Occasions, p.Violations, exercised, p.NotPromised)
	}
	if len(r.Arms) > 0 {
		const arm = "%-24v %9v %9v %14v %18v\n"
		fmt.Fprintf(b, "\n"+arm, "Fault strategy", "runs", "failed", "groups found", "found by no other")
		for _, a := range r.Arms {
			fmt.Fprintf(b, arm, "  "+a.Name, a.Runs, a.Violated, a.Groups, a.Alone)
		}
	}
	fmt.Fprintf(b, "\n%-36s %7s  required with faults, from %d runs\n", "Situation", "runs", standardRuns)
	for _, c := range r.Coverage {
		fmt.Fprintf(b, "  %-34s %6.1f%%  %d%%\n", c.ID, c.Percent, c.Want)
	}
	r.writeReach(b)
	fmt.Fprintf(b, "\nSimulated %d deliveries and %d events with %s. Seeds run twice to check determinism: %d.\n\n",
		r.Deliveries, r.Events, r.origin(), r.Compared)
}

var reachTitles = map[string]string{
	"point": "Failpoints", "crash-at": "Crashes at failpoints", "transition": "State transitions", "fault": "Fault kinds",
	"fault-in-state": "Fault kinds by mirror state", "operation": "Operations", "option": "Protocol options",
	"lasting-fault": "Lasting faults judged",
}

func (r *SweepReport) writeReach(b *strings.Builder) {
	const rarestShown = 4
	var unusedFaults []string
	for _, x := range r.Reach {
		if x.ID == "option" && len(r.Protocols) == 1 {
			continue
		}
		if x.ID == "fault" {
			unusedFaults = x.Never
		}
		hit := len(x.rarest(len(x.Hits)))
		fmt.Fprintf(b, "\n%s: %d of %d covered\n", cmp.Or(reachTitles[x.ID], x.ID), hit, hit+len(x.Never))
		label, shown := "  rarest: ", rarestShown
		if x.ID == "lasting-fault" {
			label, shown = "  forks:  ", hit
		}
		var rarest []string
		for _, h := range x.rarest(shown) {
			rarest = append(rarest, fmt.Sprintf("%s (%d)", h.Name, h.Count))
		}
		never := slices.DeleteFunc(slices.Clone(x.Never), func(name string) bool { // name an unused fault once, not per state
			kind, _, ok := strings.Cut(name, " in ")
			return ok && slices.Contains(unusedFaults, kind)
		})
		b.WriteString(labelled(label, rarest) + labelled("  never:  ", never))
	}
}
