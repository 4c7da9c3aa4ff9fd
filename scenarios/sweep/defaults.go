package sweep

import (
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
	if o.unbounded() {
		return o.Shard.share(int(min(seedSpace-o.Start, math.MaxInt)))
	}
	return o.Shard.share(o.Count)
}

// unbounded reports whether only Duration limits the sweep.
func (o *SweepOptions) unbounded() bool { return o.Count == 0 && o.Duration > 0 }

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
	case o.Count < 0:
		return fmt.Errorf("sweep: Count is negative: %d", o.Count)
	case o.Start >= seedSpace || uint64(o.Count) > seedSpace-o.Start:
		return fmt.Errorf("sweep: %d seeds from %d go past the last seed, 2^53-1", o.Count, o.Start)
	case !o.Shard.valid() || o.Shard.Count > 1 && o.seeds() == 0:
		return fmt.Errorf("sweep: shard %v has no seeds", o.Shard)
	case o.Strict && !o.AllowKnown:
		return errors.New("sweep: Strict needs AllowKnown")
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
	return o.checkLeader()
}
