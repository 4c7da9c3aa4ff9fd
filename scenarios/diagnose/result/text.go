package result

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/internal/expect"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/wording"
)

// AllClear is the sentence for a run that is known to have lost nothing.
const AllClear = "No record was lost to a failover or failback."

// Grid is the topics or the groups of a table, as people read them.
type Grid struct {
	Head []string
	Rows [][]string
}

// Grids returns the topics, groups and processors that there are. Rows with something to report come first, and the others are folded.
func Grids(t *Table) []Grid {
	topics := Grid{Head: []string{"Topic", "Production", "Lost", "Longest unwritable", "Mirror at the end"}}
	sorted := slices.SortedStableFunc(slices.Values(t.Topics), func(a, b Topic) int {
		return cmp.Or(cmp.Compare(b.Lost, a.Lost), cmp.Compare(b.exposure(), a.exposure()), cmp.Compare(b.minutes(), a.minutes()))
	})
	label := labelsOf(t.Topics)
	hasTraffic := slices.ContainsFunc(t.Topics, func(x Topic) bool { return x.DowntimeUs != nil })
	if hasTraffic {
		topics.Head = slices.Insert(topics.Head, downtimeColumn, "Downtime")
	}
	for _, same := range lists.Group(sorted, foldable) {
		x := slices.MaxFunc(same, func(a, b Topic) int { return cmp.Compare(a.UnwritableUs, b.UnwritableUs) })
		row := []string{wording.Few(same, label), cmp.Or(strings.Join(x.Production, " or "), "deleted"), strconv.Itoa(x.Lost), t.unwritable(x),
			x.protection()}
		if hasTraffic {
			row = slices.Insert(row, downtimeColumn, longestDowntime(same))
		}
		topics.Rows = append(topics.Rows, row)
	}
	return slices.DeleteFunc([]Grid{topics, groupGrid(t), processorGrid(t)}, func(g Grid) bool { return len(g.Rows) == 0 })
}

// downtimeColumn is where the table of a run with running producers shows their downtime.
const downtimeColumn = 3

// downtime returns a topic's downtime, or a negative time if it has had no running producer.
func (x Topic) downtime() id.Duration {
	if x.DowntimeUs == nil {
		return -id.Minute
	}
	return id.Duration(*x.DowntimeUs)
}

func longestDowntime(topics []Topic) string {
	switch longest := slices.Max(lists.Map(topics, Topic.downtime)); {
	case longest < 0:
		return "-"
	case longest == 0:
		return "0s"
	default:
		return narrate.Time(longest)
	}
}

// labelsOf returns the function that names one of the topics. Those that share a name get the cluster that created them too.
func labelsOf(topics []Topic) func(Topic) string {
	count := map[string]int{}
	for _, x := range topics {
		count[x.Name]++
	}
	return func(x Topic) string {
		if count[x.Name] > 1 && x.origin != "" {
			return x.Name + " of " + x.origin
		}
		return x.Name
	}
}

func groupGrid(t *Table) Grid {
	grid := Grid{Head: []string{"Group", "Skipped", "Read again", "Unread"}}
	worstFirst := slices.SortedStableFunc(slices.Values(t.Groups), func(a, b Group) int {
		return cmp.Or(cmp.Compare(b.Skipped, a.Skipped), cmp.Compare(b.Unread, a.Unread), cmp.Compare(b.ReadAgain, a.ReadAgain))
	})
	allZero := func(g Group) bool { return g == Group{Name: g.Name} }
	for _, same := range lists.Group(worstFirst, func(a, b Group) bool { return allZero(a) && allZero(b) }) {
		grid.Rows = append(grid.Rows, []string{
			wording.Few(same, func(g Group) string { return g.Name }),
			strconv.Itoa(same[0].Skipped),
			strconv.FormatInt(same[0].ReadAgain, 10),
			strconv.FormatInt(same[0].Unread, 10),
		})
	}
	return grid
}

func (x Topic) minutes() int64 { return x.UnwritableUs / int64(id.Minute) }

// foldable reports whether two topics can share a row, which then shows the longer time.
func foldable(a, b Topic) bool {
	sameOutage := a.minutes() == b.minutes() && a.EndsUnwritable == b.EndsUnwritable && a.downtime()/id.Minute == b.downtime()/id.Minute
	return a.Lost+b.Lost == 0 && a.protection() == b.protection() && sameOutage && slices.Equal(a.Production, b.Production)
}

func (t *Table) unwritable(x Topic) string {
	switch {
	case t.timeline == nil:
		return "unknown"
	case x.EndsUnwritable:
		return "never ends"
	case x.UnwritableUs == 0:
		return "0s"
	}
	return narrate.Time(id.Duration(x.UnwritableUs))
}

// byCause groups the losses. Those that nobody can have intended come first.
func byCause(losses []Loss) [][]Loss {
	groups := lists.Group(losses, func(a, b Loss) bool { return a.sameCause(&b) })
	slices.SortStableFunc(groups, func(a, b []Loss) int { return cmp.Compare(id.Bit(a[0].Allowance != ""), id.Bit(b[0].Allowance != "")) })
	return groups
}

// placeOf names the topic of a loss, or its partition and offsets if it has them.
func placeOf(x Loss) string {
	if x.Partition == "" {
		return x.Cluster + "/" + x.Topic
	}
	return placeOfOffsets(x.Cluster, x.Partition, x.Offsets)
}

// headline counts the records of losses with one cause. While production is undecided, several clusters can lack the same record.
func headline(same []Loss) string {
	total, seen := 0, map[expect.Record]bool{}
	byCluster := map[string]int{} // the records that it lacks
	var lacking []string
	for _, x := range same {
		total += x.Records
		for _, r := range x.records {
			if seen[r] {
				total--
			}
		}
		for _, r := range x.records {
			seen[r] = true
		}
		on := cmp.Or(x.MissingFrom, x.Cluster)
		byCluster[on] += x.Records
		lacking = lists.AppendNew(lacking, on)
	}
	text := fmt.Sprintf("%s: %s of %s", same[0].label, records(total), wording.Few(same, placeOf))
	if !slices.ContainsFunc(same, func(x Loss) bool { return x.MissingFrom != "" }) {
		return text
	}
	clusters := wording.And(lacking)
	if slices.ContainsFunc(lacking, func(c string) bool { return byCluster[c] < total }) {
		clusters = strings.Join(lacking, " or ")
	}
	if same[0].inLog {
		return text + ", in the log of " + clusters
	}
	return text + ", missing from " + clusters
}

// offer returns the sentence that says how to accept losses of one category. A discarded allowance cannot tell the records of a drill
// from those of production, so the user has to.
func (t *Table) offer(losses []Loss) string {
	if losses[0].Category == ledger.LossDiscarded.String() {
		return "Only if those were test records, accept the loss with " + t.acceptance(losses) + "."
	}
	return "To accept the loss, write " + t.acceptance(losses) + "."
}

// acceptance names the line that accepts some of the table's losses. Each no-loss line is checked on its own, so it passes only with the
// allowances for the others too.
func (t *Table) acceptance(losses []Loss) string {
	offered := lists.Filter(losses, func(x Loss) bool { return x.Allowance != "" })
	allowances := lists.Distinct(offered, func(x Loss) string { return x.Allowance })
	line := "`expect no-loss except " + strings.Join(allowances, " ") + "`"
	needsAnother := func(x Loss) bool {
		mayBeIntended := x.Allowance != "" || x.allowed || x.expected
		return mayBeIntended && !slices.Contains(allowances, x.Allowance)
	}
	if slices.ContainsFunc(t.Losses, needsAnother) {
		return line + " (allowances for the other losses belong on the same line)"
	}
	return line
}

// Advice names the causes of the losses that no known flaw explains. It is "" if no loss has a known cause.
func Advice(t *Table) string {
	losses := t.Losses
	if !allAllowed(losses) {
		losses = slices.DeleteFunc(slices.Clone(losses), func(x Loss) bool { return x.allowed })
	}
	var steps []string
	harm := "skip"
	if slices.ContainsFunc(losses, func(x Loss) bool { return x.Category != skipped }) {
		harm = "loss"
	}
	for _, same := range byCause(losses) {
		if x := &same[0]; !x.InFlight && x.Step != "" {
			steps = append(steps, x.why.String())
		}
	}
	switch {
	case len(steps) > 0:
		return "the " + harm + " is caused by " + wording.Few(steps, strings.Clone)
	case slices.ContainsFunc(losses, func(x Loss) bool { return x.InFlight }):
		return "the records were in flight, so no step can avoid this loss"
	}
	return ""
}

// UnacceptedCategories returns, in order, the categories of the lost and skipped records that the scenario does not accept.
func (t *Table) UnacceptedCategories() (categories []string) {
	for _, x := range t.Losses {
		if !x.allowed && !x.expected {
			categories = lists.AppendNew(categories, x.Category)
		}
	}
	slices.Sort(categories)
	return categories
}

// Lines returns the table as text. If limit is above 0, it shortens each list to about that many entries.
func (t *Table) Lines(limit int) (lines []string) {
	lines = GridLines(t, 2*limit)
	paragraphs, more := shorten(Paragraphs(t), limit)
	for _, p := range paragraphs {
		lines = append(lines, wording.Wrap(p.Headline, "    ")...)
		if p.Cause != "" {
			lines = append(lines, wording.Wrap("  "+p.Cause, "    ")...)
		}
	}
	lines = append(lines, more...)
	for _, note := range t.shortNotes(limit) {
		lines = append(lines, wording.Wrap(note, "    ")...)
	}
	return lines
}

// GridLines returns the grids of a table as text. If rows is above 0, it shortens each to about that many.
func GridLines(t *Table, rows int) (lines []string) {
	for _, g := range Grids(t) {
		lines = append(lines, g.lines(rows)...)
	}
	return lines
}

// shortNotes returns the notes within a limit. A pinned note is always shown, and takes no other note's place.
func (t *Table) shortNotes(limit int) []string {
	isPinned := func(note string) bool { return slices.Contains(t.pinned, note) }
	shown, more := shorten(slices.DeleteFunc(slices.Clone(t.Notes), isPinned), limit)
	return slices.Concat(shown, more, lists.Filter(t.Notes, isPinned))
}

func (g Grid) lines(limit int) []string {
	var text strings.Builder
	w := tabwriter.NewWriter(&text, 0, 0, 2, ' ', 0)
	rows, more := shorten(g.Rows, limit)
	for _, row := range slices.Concat([][]string{g.Head}, rows) {
		fmt.Fprintln(w, strings.Join(row, "\t"))
	}
	_ = w.Flush() // a strings.Builder does not fail
	var lines []string
	for line := range strings.Lines(text.String()) {
		lines = append(lines, wording.Wrap(strings.TrimSuffix(line, "\n"), "    ")...)
	}
	return append(lines, more...)
}

// shorten returns the first items, and a line that counts the others if there are any.
func shorten[T any](items []T, limit int) (shown []T, more []string) {
	if limit == 0 || len(items) <= limit+1 {
		return items, nil
	}
	return items[:limit], []string{fmt.Sprintf("    (%d more; `run --verbose` lists all)", len(items)-limit)}
}
