package audit

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mirrorsim/model/record"
)

// verdict is the report's first line. Its first word follows the exit status.
func (r *Report) verdict() string {
	switch r.ExitStatus() {
	case 1:
		return "NO: " + r.faults() + "."
	case 4:
		return "UNKNOWN: " + r.firstDoubt() + "."
	}
	both := r.names(func(p *Partition) bool { return p.Source != nil && p.Mirror != nil })
	text := fmt.Sprintf("YES: the mirror matches the source in %s", plural(len(both), "partition"))
	if slices.ContainsFunc(r.Partitions, func(p Partition) bool { return p.lag() > 0 }) {
		text += ", apart from lag"
	}
	if idle := r.names(func(p *Partition) bool { return p.unusualState() != "" }); idle != nil {
		text += fmt.Sprintf(", BUT %d of them %s not MIRRORING", len(idle), isOrAre(len(idle)))
	}
	if n := len(r.Partitions) - len(both); n > 0 {
		text += fmt.Sprintf(". Not mirrored, and on one side only: %s", plural(n, "partition"))
	}
	return text + "."
}

func isOrAre(n int) string {
	if n == 1 {
		return "is"
	}
	return "are"
}

// faults says why the audit failed.
func (r *Report) faults() string {
	var parts []string
	add := func(what string, has func(*Partition) bool) {
		switch names := r.names(has); len(names) {
		case 0:
		case 1:
			parts = append(parts, what+" "+names[0])
		default:
			parts = append(parts, fmt.Sprintf("%s %s and %d more", what, names[0], len(names)-1))
		}
	}
	add("mirroring has FAILED for", func(p *Partition) bool { return p.ProblemCounts[MirrorFailed] > 0 })
	add("the logs have diverged in", func(p *Partition) bool { return p.Status == Diverged })
	add("there are defects in", func(p *Partition) bool { return p.Status == Defective && p.damaged() })
	return strings.Join(parts, "; ")
}

// firstDoubt is one reason why the audit is inconclusive: a partition's own, if there is one.
func (r *Report) firstDoubt() string {
	for _, p := range r.Partitions {
		if len(p.Unaccounted) > 0 {
			return "in " + p.Partition + ", " + p.Unaccounted[0]
		}
	}
	return r.Inconclusive[0]
}

// damaged reports whether the partition's files have a fault, as opposed to its state.
func (p *Partition) damaged() bool {
	return p.Status == Diverged || slices.ContainsFunc(p.Problems, func(x Problem) bool { return x.Kind != MirrorFailed })
}

// names returns the partitions that have a property.
func (r *Report) names(has func(*Partition) bool) (names []string) {
	for i := range r.Partitions {
		if p := &r.Partitions[i]; has(p) {
			names = append(names, p.Partition)
		}
	}
	return names
}

// hasLag reports whether one log continues the other, so that lag is defined.
func (p *Partition) hasLag() bool { return p.Source != nil && p.Mirror != nil && p.Status != Diverged }

// lag returns the records that are yet to be copied: to the mirror, or to a source that is failing back.
func (p *Partition) lag() int64 {
	switch {
	case !p.hasLag():
		return 0
	case p.SourceState == record.Mirroring.String():
		return max(p.Source.Ahead, p.Mirror.Ahead)
	}
	return p.Source.Ahead
}

func (r *Report) worstLag() string {
	measured := r.names((*Partition).hasLag)
	lagging := r.names(func(p *Partition) bool { return p.lag() > 0 })
	switch {
	case measured == nil:
		return "Worst lag: not known."
	case lagging == nil && len(measured) == len(r.Partitions):
		return "Worst lag: 0 records."
	case lagging == nil:
		return fmt.Sprintf("Worst lag: 0 records, in the %s where it can be measured.", plural(len(measured), "partition"))
	}
	worst := slices.MaxFunc(r.Partitions, func(a, b Partition) int { return cmp.Compare(a.lag(), b.lag()) })
	return fmt.Sprintf("Worst lag: %s, in %s. Partitions that lag: %d of %d.",
		plural(worst.lag(), "record"), worst.Partition, len(lagging), len(measured))
}

// unusualState describes the partition's state, or is empty if nothing contradicts MIRRORING. A source that was once a mirror
// keeps the state STOPPED, which says nothing about this direction.
func (p *Partition) unusualState() string {
	state := p.MirrorState
	switch state {
	case "", record.Mirroring.String():
		if p.SourceState == record.Failed.String() {
			return "FAILED on the source"
		}
		return ""
	case record.Unknown.String():
		state += " (no state in __mirror_state)"
	}
	if p.SourceState != "" && p.SourceState != record.Stopped.String() {
		state += ", and " + p.SourceState + " on the source"
	}
	return state
}

// stateLines name the partitions that are not MIRRORING, in a line for each state.
func (r *Report) stateLines() (lines []string) {
	byState := map[string][]string{}
	for i := range r.Partitions {
		if state := r.Partitions[i].unusualState(); state != "" {
			byState[state] = append(byState[state], r.Partitions[i].Partition)
		}
	}
	stated := r.names(func(p *Partition) bool { return p.MirrorState != "" })
	mirroring := r.names(func(p *Partition) bool { return p.MirrorState == record.Mirroring.String() })
	if stated != nil {
		lines = append(lines, fmt.Sprintf("Mirror state: %d of %s MIRRORING.", len(mirroring), plural(len(stated), "partition")))
	} else {
		lines = append(lines, "Mirror state: not known, because the inputs have no __mirror_state for these partitions. "+
			"A failed or paused mirror looks like lag.")
	}
	for _, state := range slices.Sorted(maps.Keys(byState)) {
		lines = append(lines, fmt.Sprintf("  %s: %s", state, listNames(byState[state])))
	}
	return lines
}

// warningLines also point to what the details of a long report would bury.
func (r *Report) warningLines() []string {
	lines := capped("Warning: ", r.Warnings)
	trimmed := func(p *Partition) bool { return p.Status == Consistent && p.Source.BelowOtherStart > 0 }
	if names := r.names(trimmed); names != nil {
		lines = append(lines, "Retention: the mirror lacks old records that the source still has, in "+listNames(names))
	}
	if names := r.names(func(p *Partition) bool { return p.Warnings != nil }); names != nil {
		lines = append(lines, "Warning: see below for "+listNames(names))
	}
	return lines
}
