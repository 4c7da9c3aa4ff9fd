package guide

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"mirrorsim/checkers/property"
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/internal/stats"
	"mirrorsim/scenarios/runner"
)

// GuidanceOptions say how guided searches are compared with blind ones.
type GuidanceOptions struct {
	Designs []*runner.Design
	Level   faults.Level
	Start   uint64 // the first seed of the first pair of searches
	Bases   int    // pairs of searches for each design, from 1
	Runs    int    // of a blind search; the guided one beside it ends when it has handled as many deliveries
	// Each is called after each pair, by one goroutine at a time; it may be nil.
	Each func()
}

// basesApart is how far the first seeds of two searches stand from each other: no search makes that many runs.
const basesApart = 1_000_000

// Guidance is what the searches came to, as JSON, schema mirrorsim.guidance/1.
type Guidance struct {
	Schema       string         `json:"schema"`        // mirrorsim.guidance/1
	Faults       string         `json:"faults"`        // the level of faults
	Start        uint64         `json:"seed_start"`    // the first seed of the first pair
	Bases        int            `json:"bases"`         // pairs of searches for each design, as many as were asked for
	Pairs        int            `json:"pairs"`         // of searches that were made, of all designs
	StoppedEarly bool           `json:"stopped_early"` // it was interrupted: there are fewer pairs
	Runs         int            `json:"runs"`          // of each blind search
	Rows         []*GuidanceRow `json:"rows"`          // by design and property
	Guided       SearchEffort   `json:"guided"`        // what the guided searches took
	Blind        SearchEffort   `json:"blind"`         // what the blind searches took
}

// SearchEffort is what the searches of one sort took in all.
type SearchEffort struct {
	Runs       int    `json:"runs"`       // in all
	Deliveries uint64 `json:"deliveries"` // in all
}

// GuidanceRow is one property under one design that a search of either sort saw violated.
type GuidanceRow struct {
	Design   string  `json:"design"`   // as flags
	Property string  `json:"property"` // that was violated
	Blind    []First `json:"blind"`    // the blind searches, one a pair
	Guided   []First `json:"guided"`   // the guided searches, one a pair
}

// First is the first run of a search that violated a property: how many runs and deliveries it had made by then. Of one that
// never did they are those of all of it.
type First struct {
	Found      bool   `json:"found"`      // it saw the property violated
	Runs       int    `json:"runs"`       // up to then; of one that never did, all
	Deliveries uint64 `json:"deliveries"` // up to then; of one that never did, all
}

// MeasureGuidance makes pairs of searches, blind and guided, from the same seeds on, and notes when each saw each property violated
// first. Searches go on side by side, one a core, which makes no difference to what comes out. When the context is done, the answer
// is the pairs that were made by then. The error is that of Guide.
func MeasureGuidance(ctx context.Context, o GuidanceOptions) (*Guidance, error) {
	if slices.Contains(o.Designs, nil) || o.Bases < 0 {
		return nil, errors.New("guide: a design is nil, or Bases is negative")
	}
	c := &Guidance{Schema: "mirrorsim.guidance/1", Faults: o.Level.String(), Start: o.Start, Bases: o.Bases, Runs: o.Runs,
		Rows: []*GuidanceRow{}}
	pairs := make([]pair, len(o.Designs)*o.Bases)
	var mutex sync.Mutex
	group, inner := errgroup.WithContext(ctx)
	group.SetLimit(runtime.GOMAXPROCS(0))
	for i := range pairs {
		group.Go(func() (err error) {
			g := GuideOptions{Start: o.Start + uint64(i%o.Bases)*basesApart, Count: o.Runs, Level: o.Level,
				Design: o.Designs[i/o.Bases], Blind: true}
			defer func() {
				if p := recover(); p != nil {
					err = fmt.Errorf("the search from seed %d: %w", g.Start, &runner.PanicError{Reason: p, Stack: string(debug.Stack())})
				}
			}()
			if pairs[i].blind, err = search(inner, g); err != nil {
				return err
			}
			g.Blind, g.Count, g.Deliveries = false, basesApart, pairs[i].blind[whole].Deliveries
			if pairs[i].guided, err = search(inner, g); err != nil {
				return err
			}
			mutex.Lock()
			defer mutex.Unlock()
			if o.Each != nil {
				o.Each()
			}
			return nil
		})
	}
	if err := group.Wait(); err != nil && (ctx.Err() == nil || !errors.Is(err, ctx.Err())) {
		return nil, err
	}
	for i, d := range o.Designs {
		c.add(d, pairs[i*o.Bases:(i+1)*o.Bases])
	}
	c.StoppedEarly = c.Pairs < len(pairs)
	return c, nil
}

// pair is two searches from the same seed, each with its first run of each property. guided is nil if it was interrupted.
type pair struct{ blind, guided map[string]First }

// add adds the pairs of one design, but for those that were interrupted, with a row for each property that they saw violated.
func (c *Guidance) add(d *runner.Design, pairs []pair) {
	pairs = slices.DeleteFunc(pairs, func(x pair) bool { return x.guided == nil })
	c.Pairs += len(pairs)
	for _, x := range pairs {
		c.Blind.add(x.blind[whole])
		c.Guided.add(x.guided[whole])
	}
	for _, p := range property.Properties() {
		row := &GuidanceRow{Design: d.Flags(), Property: p.ID}
		for _, x := range pairs {
			row.Blind = append(row.Blind, cmp.Or(x.blind[p.ID], x.blind[whole]))
			row.Guided = append(row.Guided, cmp.Or(x.guided[p.ID], x.guided[whole]))
		}
		if found(row.Blind)+found(row.Guided) > 0 {
			c.Rows = append(c.Rows, row)
		}
	}
}

func (e *SearchEffort) add(x First) {
	e.Runs, e.Deliveries = e.Runs+x.Runs, e.Deliveries+x.Deliveries
}

// whole stands for a search as a whole among the properties that it has seen violated.
const whole = ""

// search makes one search and notes the first run of each property.
func search(ctx context.Context, o GuideOptions) (map[string]First, error) {
	first := map[string]First{}
	o.unchecked = true
	o.Each = func(x *GuidedRun) {
		for _, p := range x.Problems {
			if !first[p.Property].Found {
				first[p.Property] = First{true, x.Number, x.Total}
			}
		}
	}
	r, err := Guide(ctx, o)
	if err == nil {
		err = ctx.Err()
	}
	if err != nil {
		return nil, err
	}
	first[whole] = First{false, r.Runs, r.Deliveries}
	return first, nil
}

// medianFirst is the median by deliveries; one that was never found lies behind all that were.
func medianFirst(list []First) First {
	return stats.Median(slices.SortedFunc(slices.Values(list), func(a, b First) int {
		return cmp.Or(cmp.Compare(id.Bit(b.Found), id.Bit(a.Found)), cmp.Compare(a.Deliveries, b.Deliveries))
	}))
}

func found(list []First) (n int) {
	for _, x := range list {
		if x.Found {
			n++
		}
	}
	return n
}

// easy is up to how many runs of a blind search a violation takes that needs no guidance: at the median.
const easy = 4

// Tally is how many rows guidance found sooner, later, and at the same place or in neither search, by the median of
// deliveries; easy rows are left out.
func (c *Guidance) Tally() (sooner, later, same int) {
	for _, r := range c.Rows {
		b, g := medianFirst(r.Blind), medianFirst(r.Guided)
		switch {
		case b.Found && b.Runs <= easy:
		case !b.Found && !g.Found, b.Found == g.Found && b.Deliveries == g.Deliveries:
			same++
		case g.Found && (!b.Found || g.Deliveries < b.Deliveries):
			sooner++
		default:
			later++
		}
	}
	return sooner, later, same
}

// WriteMarkdown writes the comparison as a table.
func (c *Guidance) WriteMarkdown(w io.Writer) {
	fmt.Fprintln(w, "| revision | property | found unguided | runs | deliveries (M) | found guided | runs | deliveries (M) |")
	fmt.Fprintln(w, "|---|---|---|---|---|---|---|---|")
	for _, r := range c.Rows {
		design := strings.ReplaceAll(strings.TrimPrefix(r.Design, "--protocol "), " --set ", " ")
		fmt.Fprintf(w, "| %s | %s | %s | %s |\n", design, r.Property, cells(r.Blind), cells(r.Guided))
	}
}

// cells are how many searches found it, and the median of runs and of millions of deliveries up to the first time.
func cells(list []First) string {
	m, above := medianFirst(list), ""
	if !m.Found {
		above = "> "
	}
	return fmt.Sprintf("%d of %d | %s%d | %s%.2f", found(list), len(list), above, m.Runs, above, float64(m.Deliveries)/1e6)
}
