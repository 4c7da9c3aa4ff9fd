package sweep

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/property"
	"mirrorsim/scenarios/internal/narrate"
)

// absorb adds the counts of o, which covers other seeds of the same sweep and must not be used afterwards. The result does not
// depend on how the seeds were divided.
func (r *SweepReport) absorb(o *SweepReport) {
	r.Runs += o.Runs
	r.Holds += o.Holds
	r.Violated += o.Violated
	r.Unknown += o.Unknown
	r.noteUnknown(o.UnknownSeed, o.UnknownReproduce)
	r.Hang = cmp.Or(r.Hang, o.Hang)
	r.NotPromised += o.NotPromised
	r.Known += o.Known
	r.Unconfirmed, r.PartlyJudged = sumRecorded(r.Unconfirmed, o.Unconfirmed), sumRecorded(r.PartlyJudged, o.PartlyJudged)
	r.addFindings(o.Findings...)
	if r.LeaderTally != nil && o.LeaderTally != nil {
		r.LeaderTally.Merge(*o.LeaderTally)
	}
	r.Compared += o.Compared
	r.Deliveries += o.Deliveries
	r.Events += o.Events
	r.WallSeconds += o.WallSeconds
	r.Properties = sumBy(r.Properties, o.Properties, func(p SweepProperty) string { return p.ID }, sumProperties)
	r.Coverage = sumBy(r.Coverage, o.Coverage, func(c SweepCoverage) string { return c.ID },
		func(a, b SweepCoverage) SweepCoverage { a.Runs += b.Runs; return a })
	r.Arms = sumBy(r.Arms, o.Arms, func(a *SweepArm) string { return a.Name },
		func(a, b *SweepArm) *SweepArm { a.Runs += b.Runs; a.Violated += b.Violated; return a })
	r.Reach = sumBy(r.Reach, o.Reach, func(s SweepReach) string { return s.ID }, sumReach)
	r.Failures = sumBy(r.Failures, o.Failures, r.causeOf, sumFailures)
	slices.SortFunc(r.Failures, func(a, b *SweepFailure) int { return cmp.Compare(a.Examples[0], b.Examples[0]) })
}

// sumRecorded adds two counts. The sum is nil if an older version has not recorded one of them.
func sumRecorded(a, b *int) *int {
	if a == nil || b == nil {
		return nil
	}
	return new(*a + *b)
}

// noteUnknown keeps the lowest seed of an inconclusive run. seed is nil if there is none.
func (r *SweepReport) noteUnknown(seed *uint64, reproduce string) {
	if seed != nil && (r.UnknownSeed == nil || *seed < *r.UnknownSeed) {
		r.UnknownSeed, r.UnknownReproduce = seed, reproduce
	}
}

// sumBy adds each element of more to the element of list that has the same key, or appends it.
func sumBy[T any, K comparable](list, more []T, key func(T) K, sum func(a, b T) T) []T {
	for _, x := range more {
		if i := slices.IndexFunc(list, func(y T) bool { return key(y) == key(x) }); i >= 0 {
			list[i] = sum(list[i], x)
		} else {
			list = append(list, x)
		}
	}
	return list
}

func sumProperties(a, b SweepProperty) SweepProperty {
	a.Occasions += b.Occasions
	a.Blind += b.Blind
	a.Exercised += b.Exercised
	a.Violations += b.Violations
	a.NotPromised += b.NotPromised
	if b.Verdict == narrate.Status(property.Unknown) {
		a.Verdict = b.Verdict
	}
	if b.Seed != nil && (a.Seed == nil || *b.Seed < *a.Seed) {
		a.Seed, a.Reproduce = b.Seed, b.Reproduce
	}
	return a
}

// cause identifies a group of failures within a sweep.
type cause struct {
	property, group string
	harm            property.Harm
	design          uint64 // index into Protocols
}

func (r *SweepReport) causeOf(f *SweepFailure) cause {
	return cause{f.Property, f.Group, f.Harm, f.Examples[0] % uint64(len(r.Protocols))}
}

// sumFailures joins two parts of a group. The part with the lowest seed supplies the example.
func sumFailures(a, b *SweepFailure) *SweepFailure {
	if b.Examples[0] < a.Examples[0] {
		a, b = b, a
	}
	a.Runs += b.Runs
	seeds := slices.Concat(a.seeds(), b.seeds())
	slices.Sort(seeds)
	a.Seeds, a.Examples = seeds[:min(keptSeeds, len(seeds))], slices.Clone(seeds[:min(keptExamples, len(seeds))])
	for arm, n := range b.Arms {
		if a.Arms == nil {
			a.Arms = map[string]int{}
		}
		a.Arms[arm] += n
	}
	return a
}

// seeds returns the seeds that are known of a group.
func (f *SweepFailure) seeds() []uint64 {
	if len(f.Seeds) == 0 {
		return f.Examples
	}
	return f.Seeds
}

func sumReach(a, b SweepReach) SweepReach {
	known := len(a.Hits)
	a.Hits = sumBy(a.Hits, b.Hits, func(h ReachCount) string { return h.Name },
		func(a, b ReachCount) ReachCount { a.Count += b.Count; return a })
	if len(a.Hits) > known {
		order := reachOrder(a.ID)
		slices.SortStableFunc(a.Hits, func(a, b ReachCount) int { return slices.Index(order, a.Name) - slices.Index(order, b.Name) })
	}
	a.Never = slices.DeleteFunc(a.Never, func(name string) bool { return !slices.Contains(b.Never, name) })
	return a
}

// reachOrder returns all names of a coverage table, in the order in which reports list them.
func reachOrder(id string) []string {
	empty := newReached()
	for _, table := range empty.report(nil, false) {
		if table.ID == id {
			return table.Never
		}
	}
	return nil
}
