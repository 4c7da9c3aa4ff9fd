package sweep

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/wording"
)

// These bounds keep a report to about one screen, unless it is verbose.
const (
	failureLines = 28
	shownReasons = 4
	shownRarest  = 3
	allSeeds     = 100 // up to so many failed runs are all named
	shownSeeds   = 12  // of each list, in a sweep with more
)

// Text returns the report for a terminal. Verbose adds every group of failures with its minimized scenario, and the coverage tables.
func (r *SweepReport) Text(verbose bool) string {
	var b strings.Builder
	for _, old := range r.Earlier {
		fmt.Fprintf(&b, "Earlier results from %s, kept in the resume file and not counted in this sweep:\n", old.origin())
		text := old.title() + "\n" + old.violatedProperties(nil) + old.summary() + "\n"
		if verbose {
			text = old.body(true)
		}
		b.WriteString(indent(text) + "\n")
	}
	if r.Simulation != runner.SimulationVersion() {
		fmt.Fprintf(&b, "These results are from %s. Their seeds may run differently in this build.\n", r.origin())
	}
	return b.String() + r.body(verbose)
}

// origin names the version that produced the report.
func (r *SweepReport) origin() string {
	if r.Simulation == "" {
		return "an older version of mirrorsim (" + r.Version + ")"
	}
	return "simulation version " + r.Simulation
}

func (r *SweepReport) body(verbose bool) string {
	var b strings.Builder
	b.WriteString(r.title() + "\n\n")
	shown := r.writeFailures(&b, verbose)
	reasons := firstOf(r.Short, shownReasons)
	if verbose {
		reasons = r.Short
		r.writeTables(&b)
	}
	switch {
	case verbose:
		b.WriteString(r.harms() + r.violatedProperties(shown) + r.findingsText() + r.tallyText() + r.otherProperties(true))
	case r.Known > 0 && len(r.Failures) == 0 && !r.hasLeader():
		b.WriteString(r.findingsSummary() + labelled("Inconclusive: ", r.undecidedProperties()))
	default:
		b.WriteString(r.harms() + r.violatedProperties(shown) + r.findingsSummary() + r.tallyText() + r.otherProperties(false))
	}
	if c := r.Canary; c != nil && c.Seed != nil {
		b.WriteString(c.caught(verbose))
	}
	b.WriteString(cmp.Or(r.Hang, r.firstUnknown()))
	for _, reason := range reasons {
		wording.WriteFolded(&b, "Incomplete: ", reason)
	}
	if r.Shard.Count > 1 {
		b.WriteString("Coverage is checked when the shards' --json reports are combined with mirrorsim merge.\n")
	}
	var advice []string
	if !verbose {
		advice = append(advice, "--verbose for every group with its seeds and minimized scenario")
	}
	if !r.HasPages {
		advice = append(advice, "--report DIR for HTML pages")
	}
	if len(advice) > 0 && len(r.Failures) > 0 {
		b.WriteString("Add " + strings.Join(advice, ", or ") + ".\n")
	}
	if !r.AllowKnown && len(r.Failures) > 0 && !r.hasLeader() {
		b.WriteString("Use mirrorsim explain to name a seed's findings, or --allow-known to report only new failures.\n")
	}
	if !r.AllowKnown && len(r.Failures) > 0 && r.hasLeader() && protocol.KIPLeader().Implements(r.Protocol.Revision) {
		b.WriteString("Our reading of the KIP's text has flaws of its own. Add --allow-known to report only the leader's failures.\n")
	}
	b.WriteString(r.passNotice())
	return b.String() + "\n" + r.summary() + "\n"
}

// passNotice says which of our fixes a pass may rely on. It is "" for a sweep that has not passed.
func (r *SweepReport) passNotice() string {
	if r.ExitStatus() != 0 {
		return ""
	}
	var lines []string
	for _, p := range r.Protocols {
		notice := runner.ReliesOnFixes(p.Revision)
		if d, err := runner.Choose(nil, p.Revision, setsOf(p)); err == nil { // a stored report may have options that this build lacks
			notice = d.ReliesOnFixes()
		}
		for line := range strings.Lines(notice) {
			if !slices.Contains(lines, line) {
				lines = append(lines, line)
			}
		}
	}
	return strings.Join(lines, "")
}

func (r *SweepReport) title() string {
	text := fmt.Sprintf("Sweep of %s, faults %s, ", protocolsText(r.Protocols), r.Faults)
	if r.Count > 0 {
		text += fmt.Sprintf("seeds %d to %d", r.SeedStart, r.SeedStart+uint64(r.Count)-1)
	} else {
		text += fmt.Sprintf("seeds from %d", r.SeedStart)
	}
	if r.DurationSeconds > 0 {
		text += fmt.Sprint(", time limit ", r.duration())
	}
	if r.Shard.Count > 0 {
		text += fmt.Sprint(", shard ", r.Shard)
	}
	return text
}

func (r *SweepReport) summary() string {
	if len(r.Failures) > 0 {
		return fmt.Sprintf("%s: %v; %s", r.Verdict, harmOfRuns(r.worstFirst()[0].Harm), r.counts())
	}
	if r.status() == property.Holds && r.Known > 0 {
		return "holds apart from known flaws: " + r.counts()
	}
	return r.Verdict + ": " + r.counts()
}

func (r *SweepReport) counts() string {
	text := fmt.Sprintf("%s, %d passed, %d failed", spell.Several(r.Runs, "run", "runs"), r.Holds, r.Violated)
	if r.AllowKnown {
		known := "known findings"
		if r.LeaderTally != nil {
			known = "flaws of the design"
		}
		if r.hasUnconfirmed() {
			known += " (" + r.unconfirmedCount() + " unconfirmed)"
		}
		text = fmt.Sprintf("%s, %d passed, %d with only %s, %d with new failures", spell.Several(r.Runs, "run", "runs"),
			r.Holds, r.Known, known, r.Violated)
	}
	if len(r.Failures) > 0 {
		text += " in " + spell.Several(len(r.Failures), "group", "groups")
	}
	if r.Unknown > 0 {
		text += fmt.Sprintf(", %d inconclusive", r.Unknown)
	}
	if r.NotPromised > 0 {
		text += fmt.Sprintf(", %d outside the fault model", r.NotPromised)
	}
	return fmt.Sprintf("%s (%.1f s)", text, r.WallSeconds)
}

func (r *SweepReport) worstFirst() []*SweepFailure {
	return slices.SortedStableFunc(slices.Values(r.Failures), func(a, b *SweepFailure) int {
		return cmp.Or(cmp.Compare(b.Harm, a.Harm), cmp.Compare(b.Runs, a.Runs))
	})
}

// harmOfRuns names the harm of the runs with that worst violation. A sweep keeps no result tables.
func harmOfRuns(worst property.Harm) string { return result.HarmOfRun(worst, nil).String() }

// harms counts the failed runs by their worst harm.
func (r *SweepReport) harms() string {
	runs, list := map[property.Harm]int{}, []string{}
	for _, f := range r.Failures {
		runs[f.Harm] += f.Runs
	}
	for _, harm := range slices.Backward(slices.Sorted(maps.Keys(runs))) {
		list = append(list, fmt.Sprintf("%v (%d)", harmOfRuns(harm), runs[harm]))
	}
	return labelled("Worst harm of each run: ", list)
}

// blindChecks gives the share of checks that damage cost, overall and for the properties that lost most.
func (r *SweepReport) blindChecks() string {
	list := []string{"not recorded"}
	if r.BlindPercent != nil {
		list[0] = fmt.Sprintf("%.2f%% of all", *r.BlindPercent)
	}
	blindestFirst := func(a, b SweepProperty) int { return cmp.Compare(b.blindPercent(), a.blindPercent()) }
	for _, p := range slices.SortedStableFunc(slices.Values(r.Properties), blindestFirst) {
		if p.Blind > 0 && len(list) <= shownRarest {
			list = append(list, fmt.Sprintf("%.1f%% of %s", p.blindPercent(), p.ID))
		}
	}
	return labelled("Checks given up on damaged partitions: ", list)
}

// writeFailures writes as many groups as fit, and returns them.
func (r *SweepReport) writeFailures(b *strings.Builder, verbose bool) []*SweepFailure {
	list, lines := r.worstFirst(), 0
	for i, f := range list {
		text := f.text(r.seedsText("  Seeds:     ", f.seeds(), f.Runs, verbose), verbose)
		if full := text + "\n" + indent(f.Shrunk); f.Shrunk != "" && (verbose || strings.Count(full, "\n") < failureLines/len(list)) {
			text = full
		}
		if lines += strings.Count(text, "\n") + 1; lines > failureLines && i > 0 && !verbose && !r.Doom {
			b.WriteString(r.hiddenGroups(list[i:]))
			return list[:i]
		}
		b.WriteString(text + "\n")
	}
	return list
}

// seedsText lists the known seeds of some runs, and counts those that it leaves out.
func (r *SweepReport) seedsText(label string, seeds []uint64, runs int, verbose bool) string {
	if r.Violated > allSeeds && !verbose {
		seeds = seeds[:min(len(seeds), shownSeeds)]
	}
	var list []string
	for _, seed := range seeds {
		list = append(list, fmt.Sprint(seed))
	}
	if runs > len(seeds) {
		list = append(list, fmt.Sprintf("and %d more", runs-len(seeds)))
	}
	return labelled(label, list)
}

func (r *SweepReport) hiddenGroups(list []*SweepFailure) string {
	var seeds []uint64
	runs, unminimized := 0, 0
	for _, f := range list {
		seeds = append(seeds, f.seeds()...)
		if runs += f.Runs; f.Shrunk == "" {
			unminimized++
		}
	}
	groups := spell.Several(len(list), "more group", "more groups")
	text := fmt.Sprintf("Not shown: %s with %s", groups, spell.Several(runs, "run", "runs"))
	if unminimized > 0 {
		text += fmt.Sprintf(" (%d not minimized)", unminimized)
	}
	slices.Sort(seeds)
	return text + ".\n" + r.seedsText("  Seeds:     ", seeds, runs, false)
}

func (f *SweepFailure) text(seeds string, verbose bool) string {
	var b strings.Builder
	label := fmt.Sprintf("VIOLATED %s (%v)", f.Property, f.Harm)
	if f.Property == runner.Expectation {
		label = "UNMET EXPECTATION"
	} else if f.Worse != "" {
		label = fmt.Sprintf("VIOLATED %s (then %v)", f.Property, f.Harm)
	}
	if f.New != "" {
		label = "NEW: " + label
	}
	fmt.Fprintf(&b, "%s in %s (group %s, %s)\n", label, spell.Several(f.Runs, "run", "runs"), cmp.Or(f.ID, f.Group), f.minimization())
	for _, p := range property.Properties() {
		if p.ID == f.Property {
			wording.WriteFolded(&b, "  Property:  ", p.Doc)
		}
	}
	example, quoted, _ := strings.Cut(f.Sentence, "\n") // further lines quote a leader under test
	wording.WriteFolded(&b, "  Example:   ", example)
	for line := range strings.Lines(quoted) {
		fmt.Fprintln(&b, "            ", strings.TrimSuffix(line, "\n"))
	}
	if f.Worse != "" {
		wording.WriteFolded(&b, "  Worse:     ", f.Worse)
	}
	if f.New != "" {
		wording.WriteFolded(&b, "  Why new:   ", f.New)
	}
	fmt.Fprintf(&b, "  Reproduce: %s\n", cmp.Or(f.Reproduce, fmt.Sprint("in Go, with seed ", f.Examples[0])))
	b.WriteString(seeds)
	if verbose {
		var arms []string
		for _, name := range slices.Sorted(maps.Keys(f.Arms)) {
			arms = append(arms, fmt.Sprint(name, " ", f.Arms[name]))
		}
		b.WriteString(labelled("  Fault strategies: ", arms) + labelled("  Last failpoints: ", f.Trail))
	}
	if f.Doom != nil {
		b.WriteString("  Point of no return in the minimized run:\n")
		for _, text := range f.Doom.Conclusion {
			wording.WriteFolded(&b, "    ", text)
		}
	}
	return b.String()
}

func (f *SweepFailure) minimization() string {
	if f.Shrunk == "" {
		return strings.TrimSuffix("not minimized: "+f.NotShrunk, ": ")
	}
	text := "minimized to " + spell.Several(f.ShrunkTo.Steps, "step", "steps")
	if f.ShrunkPartly {
		return "partly " + text
	}
	return text
}

// violatedProperties lists, each with an example seed, the violated properties that none of the shown groups stands for.
func (r *SweepReport) violatedProperties(shown []*SweepFailure) string {
	var ids, list []string
	for _, f := range shown {
		ids = append(ids, f.Property)
	}
	add := func(id, example string) {
		if !slices.Contains(ids, id) {
			ids, list = append(ids, id), append(list, id+example)
		}
	}
	for _, f := range r.Failures {
		add(f.Property, r.example(f.Examples[0]))
	}
	for _, p := range r.Properties {
		if p.Seed != nil {
			add(p.ID, r.example(*p.Seed))
		} else if p.Violations > 0 { // older reports have no seed
			add(p.ID, "")
		}
	}
	if r.LeaderTally != nil { // it lists the accepted ones, and the groups have the rest
		return ""
	}
	if r.AllowKnown && len(r.Failures) == 0 {
		return labelled("Violated by known findings: ", list)
	}
	if len(shown) > 0 {
		return labelled("Also violated: ", list)
	}
	return labelled("Violated: ", list)
}

func (r *SweepReport) example(seed uint64) string {
	if len(r.Protocols) > 1 {
		return fmt.Sprintf(" (seed %d under %s)", seed, r.protocolOf(seed).Revision)
	}
	return fmt.Sprintf(" (seed %d)", seed)
}

func (r *SweepReport) protocolOf(seed uint64) runner.ReportProtocol {
	return r.Protocols[seed%uint64(len(r.Protocols))]
}

// otherProperties says how far the sweep supports the properties that it did not violate.
func (r *SweepReport) otherProperties(verbose bool) string {
	if r.Runs == 0 {
		return ""
	}
	inRuns := func(id string, n int) string { return id + " (" + spell.Several(n, "run", "runs") + ")" }
	var held, violated int
	var excused, rarest, unexercised []string
	undecided := r.undecidedProperties()
	for _, p := range slices.SortedStableFunc(slices.Values(r.Properties), func(a, b SweepProperty) int { return a.Exercised - b.Exercised }) {
		switch p.status() {
		case property.Violated:
			violated++
			continue
		case property.Unknown: // in undecided
		case property.NotExercised:
			unexercised = append(unexercised, p.ID)
		default:
			held++
		}
		if p.NotPromised > 0 {
			excused = append(excused, inRuns(p.ID, p.NotPromised))
		}
		if p.Exercised > 0 && p.Exercised < r.Runs && len(rarest) < shownRarest {
			rarest = append(rarest, inRuns(p.ID, p.Exercised))
		}
	}
	text := propertyCounts(held, violated, len(undecided), len(unexercised))
	if r.AllowKnown && violated > 0 && len(r.Failures) == 0 && !r.hasUnconfirmed() {
		text += "Every violation has a known cause, which --allow-known accepts.\n"
	}
	if !verbose {
		return text + labelled("Checked in the fewest runs: ", rarest) + labelled("Inconclusive: ", undecided) +
			labelled("Skipped where a generated fault or request voids the guarantee: ", excused) + r.partlyJudgedShare() + r.blindShare()
	}
	return text + labelled("Excused (outside the fault model): ", excused) + labelled("Not exercised: ", unexercised) +
		labelled("Least exercised: ", rarest) + labelled("Inconclusive: ", undecided) + r.partlyJudgedShare() + r.blindChecks()
}

// firstUnknown names the first inconclusive run, if there is one.
func (r *SweepReport) firstUnknown() string {
	if r.UnknownSeed == nil {
		return ""
	}
	return "First inconclusive run: " + cmp.Or(r.UnknownReproduce, fmt.Sprint("seed ", *r.UnknownSeed)) + "\n"
}

func (r *SweepReport) undecidedProperties() []string {
	var ids []string
	for _, p := range r.Properties {
		if p.status() == property.Unknown {
			ids = append(ids, p.ID)
		}
	}
	return ids
}

// partlyJudgedShare gives the share of the runs that were judged only in part. It is empty if there were none, or if that was not recorded.
func (r *SweepReport) partlyJudgedShare() string {
	if r.PartlyJudged == nil || *r.PartlyJudged == 0 {
		return ""
	}
	return fmt.Sprintf("In %d of %d runs (%.1f%%), a fault excused or suspended a check, or caused an accepted wait.\n",
		*r.PartlyJudged, r.Runs, float64(*r.PartlyJudged)*100/float64(r.Runs))
}

// blindShare is the short form of blindChecks. It is empty if the share rounds to zero or was not recorded.
func (r *SweepReport) blindShare() string {
	if r.BlindPercent == nil || *r.BlindPercent < 0.005 {
		return ""
	}
	return fmt.Sprintf("%.2f%% of the checks could not be judged, because a fault such as an unclean election had changed the log.\n",
		*r.BlindPercent)
}

// propertyCounts leads with the violations, so that properties which the runs never reached do not read as failures.
func propertyCounts(held, violated, undecided, unexercised int) string {
	text := "No property was violated."
	if violated > 0 {
		text = spell.Several(violated, "property was", "properties were") + " violated."
	}
	text += fmt.Sprintf(" Properties that held: %d.", held)
	if undecided > 0 {
		text += fmt.Sprintf(" Undecided: %d.", undecided)
	}
	if unexercised > 0 {
		text += fmt.Sprintf(" Not exercised by these runs: %d.", unexercised)
	}
	return text + "\n"
}

// labelled returns a list after a label, wrapped between items, or "" for an empty list.
func labelled(label string, items []string) string {
	const width = 118
	if len(items) == 0 {
		return ""
	}
	text, line := "", label+items[0]
	for _, item := range items[1:] {
		if len(line)+len(item)+len(", ,") > width {
			text, line = text+line+",\n", strings.Repeat(" ", len(label))+item
		} else {
			line += ", " + item
		}
	}
	return text + line + "\n"
}

// firstOf shortens a list to n items, of which the last counts those left out.
func firstOf(items []string, n int) []string {
	if len(items) <= n {
		return items
	}
	return append(slices.Clone(items[:n-1]), fmt.Sprintf("and %d more", len(items)-n+1))
}

var lineStart = regexp.MustCompile(`(?m)^.`)

// indent indents the lines that are not empty.
func indent(text string) string { return lineStart.ReplaceAllString(text, "    $0") }
