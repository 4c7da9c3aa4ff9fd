package sweep

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"runtime"
	"slices"

	"mirrorsim/faults"
	"mirrorsim/scenarios/runner"
)

const (
	seedSpace    = 1 << 53           // seeds are below it, so that JSON readers keep them exact
	randomStarts = 1_000_000_000_000 // random first seeds are below it
)

// seeds returns the most seeds that this process runs.
func (o *SweepOptions) seeds() int {
	return o.Shard.share(cmp.Or(o.Count, int(min(seedSpace-o.Start, math.MaxInt))))
}

// resolve validates the options and fills in their defaults.
func (o *SweepOptions) resolve() (err error) {
	if o.RandomStart {
		o.Start = rand.Uint64N(randomStarts)
	}
	if o.Jobs <= 0 {
		o.Jobs = runtime.GOMAXPROCS(0)
	}
	switch {
	case o.Duration < 0:
		return fmt.Errorf("sweep: Duration is negative: %v", o.Duration)
	case o.Count < 0, o.Count == 0 && o.Duration == 0:
		return fmt.Errorf("sweep: Count is %d, want at least 1", o.Count)
	case o.Start >= seedSpace || uint64(o.Count) > seedSpace-o.Start:
		return fmt.Errorf("sweep: %d seeds from %d go past the last seed, 2^53-1", o.Count, o.Start)
	case !o.Shard.valid() || o.seeds() == 0:
		return fmt.Errorf("sweep: shard %v has no seeds", o.Shard)
	case o.RandomStart && o.Shard.Count > 1:
		return errors.New("sweep: shards need a common Start, so they cannot use RandomStart")
	}
	if int(o.Level) >= len(faults.Levels()) {
		return fmt.Errorf("sweep: unknown fault level %d", o.Level)
	}
	o.Designs = slices.Clone(o.Designs)
	if len(o.Designs) == 0 {
		o.Designs = []*runner.Design{nil}
	}
	for i, d := range o.Designs {
		if o.Designs[i], err = d.Resolve(nil); err != nil {
			return err
		}
	}
	return nil
}

// resolve validates the options and fills in the defaults of each column's design.
func (o *CompareDesignsOptions) resolve() (err error) {
	if o.Count < 1 || len(o.Columns) == 0 {
		return fmt.Errorf("compare: %d seeds and %d columns, want at least 1 of each", o.Count, len(o.Columns))
	}
	o.Columns = slices.Clone(o.Columns)
	for i, c := range o.Columns {
		if o.Columns[i].Design, err = c.Design.Resolve(nil); err != nil {
			return err
		}
	}
	return nil
}
