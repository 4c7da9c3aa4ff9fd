package audit

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mirrorsim/checkers/spell"
	"mirrorsim/scenarios/textfile"
)

// Limits of the text report. The JSON report has the rest.
const (
	shownProblems = 5  // of each kind in a partition
	shownHealthy  = 20 // partitions of each status that have nothing to explain
	shownNames    = 10 // in one line, and lines of one kind
)

// String formats the report for a terminal: the verdict, the lag and the states, a summary, then the partitions, worst first.
func (r *Report) String() string {
	var summary []string
	var details strings.Builder
	for _, status := range []Status{Diverged, Defective, NoOverlap, Unproven, SourceOnly, MirrorOnly, Consistent} {
		var count, hidden int
		for i := range r.Partitions {
			p := &r.Partitions[i]
			if p.Status != status {
				continue
			}
			count++
			if count > shownHealthy && !p.damaged() && p.Warnings == nil && p.Failback == nil {
				hidden++
			} else {
				p.write(&details)
			}
		}
		if hidden > 0 {
			fmt.Fprintf(&details, "\n... and %d more %s (see --json)\n", hidden, status)
		}
		if count > 0 {
			summary = append(summary, fmt.Sprint(count, " ", status))
		}
	}
	lines := slices.Concat([]string{r.verdict(), r.worstLag()}, r.stateLines(), capped("Inconclusive: ", r.Inconclusive), r.warningLines())
	lines = append(lines, "", fmt.Sprintf("%s: %s", plural(len(r.Partitions), "partition"), cmp.Or(strings.Join(summary, ", "), "none")))
	var b strings.Builder
	for _, line := range append(lines, r.scopeLines()...) {
		b.WriteString(textfile.Escape(line) + "\n")
	}
	return b.String() + details.String()
}

// scopeLines say what was compared and what was left out.
func (r *Report) scopeLines() []string {
	lines := []string{fmt.Sprintf("Compared %d of %s between the source and the mirror: %s.",
		r.Compared.Partitions, plural(len(r.Partitions), "partition"), plural(r.Compared.Records, "equal record"))}
	if n := r.Compared.OtherReplicas; n > 0 {
		lines = append(lines, fmt.Sprintf("Compared %s with the newest on the same side.", plural(n, "other replica")))
	}
	if len(r.Skipped) > 0 {
		lines = append(lines, fmt.Sprintf("Skipped %s (internal topics, or deleted, future or stray).", plural(len(r.Skipped), "replica")))
	}
	if len(r.Excluded) > 0 {
		lines = append(lines, fmt.Sprintf("Excluded %s: %s.", plural(len(r.Excluded), "topic"), listNames(r.Excluded)))
	}
	return lines
}

// capped returns a line for each of the first texts, and one that counts the rest.
func capped(prefix string, texts []string) (lines []string) {
	for i, text := range texts {
		if i == shownNames {
			return append(lines, fmt.Sprintf("%s... and %d more (see --json)", prefix, len(texts)-i))
		}
		lines = append(lines, prefix+text)
	}
	return lines
}

// listNames joins the first names and counts the rest.
func listNames(names []string) string {
	if len(names) > shownNames {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:shownNames], ", "), len(names)-shownNames)
	}
	return strings.Join(names, ", ")
}

func (p *Partition) write(b *strings.Builder) {
	fmt.Fprintf(b, "\n%s: %s", textfile.Escape(p.Partition), p.Status)
	if p.FirstDifferingOffset != nil {
		fmt.Fprintf(b, " at offset %d; %s only on the source, %d only on the mirror\n  %s",
			*p.FirstDifferingOffset, plural(p.OnlyOnSource, "record"), p.OnlyOnMirror, p.Difference)
	}
	if state := p.unusualState(); state != "" {
		fmt.Fprintf(b, "\n  state: %s", state)
	}
	b.WriteByte('\n')
	p.Source.write(b, "source", "mirror")
	p.Mirror.write(b, "mirror", "source")
	for _, l := range p.OtherReplicas {
		l.write(b, "other "+string(l.Side)+" replica", "newest")
	}
	seen := map[ProblemKind]int{}
	for _, x := range p.Problems {
		if seen[x.Kind]++; seen[x.Kind] <= shownProblems {
			fmt.Fprintf(b, "  %s: %s\n", x.Kind, textfile.Escape(x.Message))
		}
	}
	for _, kind := range slices.Sorted(maps.Keys(seen)) {
		if more := p.ProblemCounts[kind] - min(seen[kind], shownProblems); more > 0 {
			fmt.Fprintf(b, "  %s: ... and %d more\n", kind, more)
		}
	}
	for _, line := range capped("  remedy: ", p.remedies()) {
		fmt.Fprintln(b, textfile.Escape(line))
	}
	for _, why := range p.Unaccounted {
		fmt.Fprintf(b, "  unaccounted: %s\n", textfile.Escape(why))
	}
	if p.Failback != nil {
		p.Failback.write(b, p.Status == Diverged)
	} else if p.Status == Diverged {
		b.WriteString("  failback: no last mirrored epoch found; give one with --lme\n")
	}
	for _, w := range p.Warnings {
		fmt.Fprintf(b, "  warning: %s\n", textfile.Escape(w))
	}
}

// remedies returns each remedy of the listed problems once.
func (p *Partition) remedies() (list []string) {
	for _, x := range p.Problems {
		if x.Remedy != "" && !slices.Contains(list, x.Remedy) {
			list = append(list, x.Remedy)
		}
	}
	return list
}

func (l *Log) write(b *strings.Builder, name, other string) {
	if l == nil {
		return
	}
	fmt.Fprintf(b, "  %s: log start %d, end %d, %s", name, l.Start, l.End, plural(l.Records, "record"))
	if l.BelowOtherStart > 0 {
		fmt.Fprintf(b, "; %d below the %s's log start", l.BelowOtherStart, other)
	}
	if l.InOtherGaps > 0 {
		fmt.Fprintf(b, "; %d in gaps of the %s", l.InOtherGaps, other)
	}
	if l.Ahead > 0 {
		fmt.Fprintf(b, "; %d ahead of the %s", l.Ahead, other)
	}
	fmt.Fprintf(b, " (%s)\n", textfile.Escape(l.Dir))
}

func (f *Failback) write(b *strings.Builder, diverged bool) {
	fmt.Fprintf(b, "  failback: with LME %d (%s), the %s ", f.LME.Epoch, f.LMEFrom, f.Truncates)
	if f.Deleted > 0 {
		fmt.Fprintf(b, "loses %s: %d by truncating to offset %d, and %d by taking the promoted side's log start offset %d\n",
			plural(f.Discarded+f.Deleted, "record"), f.Discarded, f.TruncateTo, f.Deleted, f.DeletesBelow)
	} else {
		fmt.Fprintf(b, "truncates to offset %d and discards %s\n", f.TruncateTo, plural(f.Discarded, "record"))
	}
	if f.Lost > 0 {
		fmt.Fprintf(b, "  failback: the other side lacks %d of them\n", f.Lost)
	} else if f.Discarded > 0 {
		b.WriteString("  failback: the other side has all of them\n")
	}
	if f.Survives {
		fmt.Fprintf(b, "  failback: THE LOGS WOULD STILL DIFFER; %s would survive\n", plural(f.Surviving, "divergent record"))
	} else if diverged {
		b.WriteString("  failback: no divergent record would survive\n")
	}
	if f.LostKeys > 0 {
		fmt.Fprintf(b, "  failback: the %s would lose %s whose older records it has compacted away\n", f.Truncates, plural(f.LostKeys, "key"))
	}
	if f.Stalls {
		fmt.Fprintf(b, "  failback: mirroring would stall, because the %s's last leader epoch is above the other side's\n", f.Truncates)
	}
}

func plural[N int | int64](n N, noun string) string { return spell.Several(n, noun, "") }
