package sweep

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"

	"mirrorsim/checkers/spell"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/wording"
)

// table is a comparison as rows of cells, the first being the head. Unless verbose, it omits the properties that hold everywhere.
func (r *DesignComparison) table(verbose bool) [][]string {
	if r.Kind == CompareStopOrders {
		return r.ordersTable(verbose)
	}
	head := []string{"property"}
	for _, c := range r.Columns {
		head = append(head, c.title())
	}
	rows := [][]string{head}
	for i := range r.Columns[0].Properties {
		row, any := []string{r.Columns[0].Properties[i].ID}, false
		for _, c := range r.Columns {
			x := &c.Properties[i]
			if verbose {
				row = append(row, x.String())
			} else {
				row = append(row, x.brief())
			}
			any = any || x.Violated+x.Unknown > 0 || verbose && x.Holds+x.NotPromised > 0
		}
		if any {
			rows = append(rows, row)
		}
	}
	for _, sum := range compareSums {
		row := []string{sum.name}
		for _, c := range r.Columns {
			row = append(row, sum.of(c))
		}
		rows = append(rows, row)
	}
	return rows
}

// compareSums are the rows below the properties.
var compareSums = []struct {
	name string
	of   func(c *CompareColumn) string
}{
	{"failed runs", func(c *CompareColumn) string { return fmt.Sprintf("%d of %d", c.Violated, c.Runs) }},
	{"failovers finished", func(c *CompareColumn) string { return fmt.Sprint(c.Stops.Finished) }},
	{"failover: median, mean", func(c *CompareColumn) string { return c.Stops.String() }},
	{"failbacks finished", func(c *CompareColumn) string { return fmt.Sprint(c.Failbacks.Finished) }},
	{"failback: median, mean", func(c *CompareColumn) string { return c.Failbacks.String() }},
	{"records recopied per run", func(c *CompareColumn) string { return c.perRun(uint64(c.CopiedAgain)) }},
	{"deliveries per run", func(c *CompareColumn) string { return c.perRun(c.Deliveries) }},
	{"highest leader epoch", (*CompareColumn).highestEpoch},
}

// highestEpoch is the highest leader epoch; without a run there is none.
func (c *CompareColumn) highestEpoch() string {
	if c.Runs == 0 {
		return "-"
	}
	return fmt.Sprint(c.LeaderEpoch)
}

// perRun is a mean with one decimal.
func (c *CompareColumn) perRun(n uint64) string {
	if c.Runs == 0 {
		return "-"
	}
	return fmt.Sprintf("%.1f", float64(n)/float64(c.Runs))
}

// String is the median and the mean in seconds.
func (t *CompareTime) String() string {
	if t.Finished == 0 {
		return "-"
	}
	return fmt.Sprintf("%s, %s s", narrate.InSeconds(t.MedianUs), narrate.InSeconds(t.MeanUs))
}

// String is a cell: in how many runs the property holds, violated ones with the smallest seed, not promised ones, unknown ones.
func (x *CompareCell) String() string {
	if x.Holds+x.Violated+x.NotPromised+x.Unknown == 0 {
		return "-"
	}
	text := fmt.Sprint(x.Holds, " passed")
	if x.Violated > 0 {
		text += fmt.Sprintf(", %d violated (seed %d)", x.Violated, *x.Seed)
	}
	if x.NotPromised > 0 {
		text += fmt.Sprintf(", %d outside the fault model", x.NotPromised)
	}
	if x.Unknown > 0 {
		text += fmt.Sprintf(", %d unknown", x.Unknown)
	}
	return text
}

// brief is the cell without the runs that passed.
func (x *CompareCell) brief() string {
	switch {
	case x.Violated > 0:
		return fmt.Sprintf("%d (seed %d)", x.Violated, *x.Seed)
	case x.Unknown > 0:
		return fmt.Sprint(x.Unknown, " unknown")
	case x.Holds == 0:
		return "-"
	}
	return "0"
}

func (c *CompareColumn) title() string {
	if c.Base {
		return c.Name + " (base)"
	}
	return c.Name
}

// shownOrders bounds the rows of a brief table of stop orders.
const shownOrders = 24

// ordersTable has a row for each order. Unless verbose, orders that violate the same properties share the row of the first one.
func (r *DesignComparison) ordersTable(verbose bool) [][]string {
	rows := [][]string{{"order", "failed runs", "first seed", "violated (runs)", "failover: median, mean"}}
	for _, like := range r.likeOrders(verbose) {
		c, title := like[0], like[0].title()
		if len(like) > 1 {
			title += fmt.Sprintf(" and %d more", len(like)-1)
		}
		var fallen []string
		seed := "-"
		for _, x := range c.fallen() {
			fallen = append(fallen, fmt.Sprintf("%s (%d)", x.ID, x.Violated))
		}
		if first := c.first(); first != nil {
			seed = fmt.Sprint(*first.Seed)
		}
		rows = append(rows, []string{title, fmt.Sprintf("%d of %d", c.Violated, c.Runs), seed, strings.Join(fallen, ", "),
			c.Stops.String()})
	}
	if !verbose && len(rows) > shownOrders {
		return append(rows[:shownOrders], []string{fmt.Sprintf("(%d more rows)", len(rows)-shownOrders)})
	}
	return rows
}

// likeOrders groups the columns by the properties that they violate. The base comes first and stands alone, as do all if verbose.
func (r *DesignComparison) likeOrders(verbose bool) (groups [][]*CompareColumn) {
	for _, c := range r.Columns {
		i := slices.IndexFunc(groups, func(g []*CompareColumn) bool {
			return !g[0].Base && slices.EqualFunc(g[0].fallen(), c.fallen(), func(a, b *CompareCell) bool { return a.ID == b.ID })
		})
		switch {
		case c.Base && !verbose:
			groups = slices.Insert(groups, 0, []*CompareColumn{c})
		case verbose || i < 0:
			groups = append(groups, []*CompareColumn{c})
		default:
			groups[i] = append(groups[i], c)
		}
	}
	return groups
}

// fallen are the properties that some run violates.
func (c *CompareColumn) fallen() (list []*CompareCell) {
	for i := range c.Properties {
		if x := &c.Properties[i]; x.Violated > 0 {
			list = append(list, x)
		}
	}
	return list
}

// first is the property that the smallest seed violates, nil if none does.
func (c *CompareColumn) first() *CompareCell {
	list := c.fallen()
	if len(list) == 0 {
		return nil
	}
	return slices.MinFunc(list, func(a, b *CompareCell) int { return cmp.Compare(*a.Seed, *b.Seed) })
}

// head says what was compared and how much of it was run.
func (r *DesignComparison) head() string {
	text := fmt.Sprintf("Comparison of %d %s, seeds %d to %d, faults %s", len(r.Columns), compareNouns[r.Kind], r.SeedStart,
		r.SeedStart+uint64(r.Count)-1, r.Faults)
	for i, c := range r.Columns {
		switch {
		case c.Base:
			text += ", base " + c.design.Flags()
		case i == 0 && r.Kind == CompareProtocols && len(c.design.Sets) > 0:
			text += ", each with" + strings.TrimPrefix(c.design.Flags(), "--protocol "+c.design.Revision)
		}
	}
	if r.StoppedEarly {
		text += "; STOPPED before all runs finished"
	}
	return text
}

// compareNouns are what the columns of each kind are called.
var compareNouns = map[string]string{CompareProtocols: "revisions", CompareDecision: "options of one decision",
	CompareStopOrders: "orders of the stop sequence"}

// Summary is the comparison in about one screen: the violated properties, the costs, and one command to reproduce a failure.
func (r *DesignComparison) Summary() string {
	var b strings.Builder
	r.writeTable(&b, false)
	b.WriteString("Only violations are listed. Add --verbose for the full table and an example of each.\n")
	for _, c := range r.Columns {
		if x := c.first(); x != nil {
			fmt.Fprintf(&b, "Reproduce a failure by its seed, for example: %s\n", x.Reproduce)
			break
		}
	}
	fmt.Fprintf(&b, "\n%s (%.1f s)\n", r.Verdict, r.WallSeconds)
	return b.String()
}

func (r *DesignComparison) writeTable(b *strings.Builder, verbose bool) {
	b.WriteString(r.head() + "\n\n")
	w := tabwriter.NewWriter(b, 0, 0, 2, ' ', 0)
	for _, row := range r.table(verbose) {
		fmt.Fprintf(w, "  %s\n", strings.Join(row, "\t"))
	}
	_ = w.Flush() // a strings.Builder does not fail
	b.WriteString("\n" + r.legend())
}

// Text is the full comparison for a terminal.
func (r *DesignComparison) Text() string {
	var b strings.Builder
	r.writeTable(&b, true)
	for _, c := range r.Columns {
		for _, x := range c.shown(r.Kind) {
			runs := spell.Several(x.Violated, "run", "runs")
			fmt.Fprintf(&b, "\n%s violates %s in %s, first with seed %d (%v):\n", c.Name, x.ID, runs, *x.Seed, x.Harm)
			wording.WriteFolded(&b, "  ", x.Sentence)
			fmt.Fprintf(&b, "  %s\n", x.Reproduce)
		}
	}
	fmt.Fprintf(&b, "\n%s (%.1f s)\n", r.Verdict, r.WallSeconds)
	return b.String()
}

// legend says what the cells of the table are.
func (r *DesignComparison) legend() string {
	if r.Kind == CompareStopOrders {
		return "The figures in a row are those of the order that it names. Times are simulated.\n"
	}
	return "Cells count runs, and name the first failing seed. A dash means that the property was not checked.\n" +
		"Times are simulated: a failover lasts until all partitions are writable, a failback until their lag is 0.\n"
}

// shown are the properties whose first violation is told: of an order only that of the smallest seed.
func (c *CompareColumn) shown(kind string) []*CompareCell {
	if first := c.first(); kind == CompareStopOrders && first != nil {
		return []*CompareCell{first}
	}
	return c.fallen()
}

// Markdown is the comparison as a page has it.
func (r *DesignComparison) Markdown() string {
	var b strings.Builder
	b.WriteString(r.head() + "\n\n")
	for i, row := range r.table(true) {
		b.WriteString("| " + strings.Join(row, " | ") + " |\n")
		if i == 0 {
			b.WriteString(strings.Repeat("|---", len(row)) + "|\n")
		}
	}
	b.WriteString("\n" + r.legend() + "\n")
	for _, c := range r.Columns {
		for _, x := range c.shown(r.Kind) {
			runs := spell.Several(x.Violated, "run", "runs")
			fmt.Fprintf(&b, "- %s violates `%s` in %s, first with seed %d (%v): %s  \n  `%s`\n",
				c.Name, x.ID, runs, *x.Seed, x.Harm, x.Sentence, x.Reproduce)
		}
	}
	return b.String()
}
