package audit

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/internal/kafka/logdir"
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
	var apart []string
	if r.sum((*Partition).lag) > 0 {
		apart = append(apart, "lag")
	}
	if n := r.sum((*Partition).deletedRecords); n > 0 {
		apart = append(apart, plural(n, "old record")+" that the mirror has deleted")
	}
	if apart != nil {
		text += ", apart from " + strings.Join(apart, " and ")
	}
	if caveats := r.caveats(); caveats != nil {
		text += ", BUT " + strings.Join(caveats, ", and ")
	}
	if alone := r.names(func(p *Partition) bool { return p.Source == nil || p.Mirror == nil }); alone != nil {
		text += fmt.Sprintf(". Not mirrored, and on one side only: %s of %s", plural(len(alone), "partition"), listNames(topicsOf(alone)))
	}
	return text + "."
}

// caveats say what keeps a match from being a working mirror, or a safe start for a failback.
func (r *Report) caveats() (caveats []string) {
	add := func(what string, has func(*Partition) bool) {
		if n := len(r.names(has)); n > 0 {
			caveats = append(caveats, fmt.Sprintf("%d of them %s %s", n, english.PluralWord(n, "is", "are"), what))
		}
	}
	add("not MIRRORING", func(p *Partition) bool { return p.unusualState() != "" })
	add("promoted", func(p *Partition) bool { return p.Promoted })
	add("far from committed on the mirror", func(p *Partition) bool { return p.Uncommitted > 0 })
	for _, side := range []Side{Source, Mirror} {
		if n := r.sum(func(p *Partition) int64 { return p.lostByFailback(side) }); n > 0 {
			caveats = append(caveats, fmt.Sprintf("a failback would remove %s from the %s", plural(n, "record"), side))
		}
	}
	return caveats
}

// lostByFailback counts the records that the predicted failback takes from a side, and that the other side lacks.
func (p *Partition) lostByFailback(side Side) int64 {
	if p.Failback == nil || p.Failback.Truncates != side {
		return 0
	}
	return p.Failback.Lost
}

// lostByAskedFailback counts the records that a failback would lose, if the caller has asked about one by giving an LME. An LME that the
// logs supply does not show that a failback is intended.
func (p *Partition) lostByAskedFailback() int64 {
	if p.Failback == nil || p.Failback.LMEFrom != lmeFromFlag {
		return 0
	}
	return p.Failback.Lost
}

// hasEmptyCopy reports whether a replica of the mirror has none of the source's records.
func (p *Partition) hasEmptyCopy() bool {
	if p.Source == nil || p.Mirror == nil || p.Source.Records == 0 {
		return false
	}
	empty := func(l *Log) bool { return l.Side == p.Mirror.Side && l.Records == 0 }
	return empty(p.Mirror) || slices.ContainsFunc(p.OtherReplicas, empty)
}

// topicsOf returns the topics of partitions that are ordered by topic.
func topicsOf(partitions []string) (topics []string) {
	for _, name := range partitions {
		topic, _, _ := logdir.SplitName(name)
		topics = append(topics, topic)
	}
	return slices.Compact(topics)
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
	add("there are defects ("+r.defectKinds()+") in", func(p *Partition) bool { return p.Status == Defective && p.damaged() })
	lost := plural(r.sum((*Partition).lostByAskedFailback), "record")
	add("a failback would remove "+lost+" from the source that the mirror lacks, in",
		func(p *Partition) bool { return p.lostByAskedFailback() > 0 })
	return strings.Join(parts, "; ")
}

// defectKinds lists the kinds of faults in the files of the defective partitions.
func (r *Report) defectKinds() string {
	kinds := map[string]bool{}
	for _, p := range r.Partitions {
		for _, x := range p.Problems {
			if p.Status == Defective && x.Kind != MirrorFailed {
				kinds[string(x.Kind)] = true
			}
		}
	}
	return strings.Join(slices.Sorted(maps.Keys(kinds)), ", ")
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

// sum adds up a count over the partitions.
func (r *Report) sum(count func(*Partition) int64) (total int64) {
	for i := range r.Partitions {
		total += count(&r.Partitions[i])
	}
	return total
}

// ownRecords counts what a promoted mirror has beyond the source's end.
func (p *Partition) ownRecords() int64 {
	if !p.Promoted {
		return 0
	}
	return p.Mirror.Ahead
}

// deletedRecords counts the source's records below the mirror's log start.
func (p *Partition) deletedRecords() int64 {
	if p.Source == nil {
		return 0
	}
	return p.Source.BelowOtherStart
}

// emptied reports whether the mirror has no record, and has deleted some that the source still has.
func (p *Partition) emptied() bool { return p.deletedRecords() > 0 && p.Mirror.Records == 0 }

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
	emptied := r.names((*Partition).emptied)
	switch {
	case measured == nil:
		return "Worst lag: not known."
	case lagging == nil && emptied != nil:
		return "Worst lag: not known, because the mirror was emptied in " + listNames(emptied) + "."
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
	if names := r.names(func(p *Partition) bool { return p.Promoted }); names != nil {
		lines = append(lines, fmt.Sprintf("Promoted: the mirror has %s of its own that the source lacks, in %s",
			plural(r.sum((*Partition).ownRecords), "record"), listNames(names)))
	}
	if names := r.names(func(p *Partition) bool { return p.Uncommitted > 0 }); names != nil {
		lines = append(lines, fmt.Sprintf("Uncommitted: the mirror has %s on one replica only and above its high watermark, in %s",
			plural(r.sum(func(p *Partition) int64 { return p.Uncommitted }), "record"), listNames(names)))
	}
	if names := r.names((*Partition).hasEmptyCopy); names != nil {
		lines = append(lines, "Empty: a replica of the mirror has no record, so it is new or was wiped, in "+listNames(names))
	}
	if names := r.names(func(p *Partition) bool { return p.deletedRecords() > 0 }); names != nil {
		lines = append(lines, fmt.Sprintf("Retention: the mirror lacks %s that the source still has, in %s",
			plural(r.sum((*Partition).deletedRecords), "old record"), listNames(names)))
	}
	if names := r.names(func(p *Partition) bool { return p.Warnings != nil }); names != nil {
		lines = append(lines, "Warning: see below for "+listNames(names))
	}
	return lines
}
