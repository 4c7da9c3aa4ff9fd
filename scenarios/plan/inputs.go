package plan

import (
	"math"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/metadata"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/plan/internal/forecast"
)

// afterLastStep is how long producers are followed after the last step.
const afterLastStep = id.Second

var stepKinds = map[string]forecast.StepKind{actStart: forecast.Starts, actResume: forecast.Starts, actRecover: forecast.Starts,
	actRestore: forecast.Restores, actStop: forecast.Stops, actPause: forecast.Stops, actWaitForLag: forecast.AwaitsLag,
	actMoveGroups: forecast.MovesGroups, actStopGroups: forecast.StopsGroups, actResetOffsets: forecast.SetsOffsets}

// forecastInput joins the file's quantities with the traces of the simulated runs. The forecast's step k is the file's step k,
// counted from 1.
func (s *simulation) forecastInput() *forecast.Plan {
	settings := &s.settings
	in := &forecast.Plan{Protocol: s.config, SyncInterval: seconds(settings.MetadataRefresh), CommitInterval: seconds(settings.GroupCommit),
		TransactionTimeout: seconds(settings.TxnTimeout), SessionTimeout: seconds(settings.GroupSession), Steps: []forecast.Step{{}}}
	for c := range s.Clusters {
		in.OffsetsRetention[c] = seconds(s.Clusters[c].retainsOffsets())
	}
	for k, x := range s.Steps {
		step := forecast.Step{
			Kind:    stepKinds[x.Act],
			Seconds: seconds(s.durations[k]),
			Within:  seconds(x.Within),
			Cluster: x.To,
			Mirror:  x.Mirror,
		}
		if step.Kind == forecast.AwaitsLag {
			step.Cluster = s.Mirrors[x.Mirror].To
		}
		in.Steps = append(in.Steps, step)
	}
	in.Steps = append(in.Steps, forecast.Step{Seconds: seconds(afterLastStep)})
	for _, m := range s.Mirrors {
		in.Mirrors = append(in.Mirrors, forecast.Mirror{Throughput: m.throughput, NextSync: m.nextSync})
	}
	for _, c := range s.classes {
		class := s.classInput(c)
		for _, p := range c.parts {
			s.partitionInput(p, class)
			in.Steps[0].Seconds = max(in.Steps[0].Seconds, p.input.Age[0], p.input.Age[1])
		}
		in.Classes = append(in.Classes, class)
	}
	return in
}

// padded extends a list by step to the steps of a forecast.
func padded(byStep []bool) []bool { return slices.Concat([]bool{false}, byStep, []bool{false}) }

func (s *simulation) classInput(c *class) *forecast.Class {
	p := c.parts[0]
	in := &forecast.Class{Applies: padded(p.load.applies), Samples: c.results.traces}
	for _, w := range p.load.writers {
		x := forecast.Writer{Cluster: []int{w.cluster}, NeedsISR: w.acks == "all", Transactional: w.transactional}
		for k, named := range padded(w.named)[1:] {
			at := x.Cluster[k]
			if named && s.Steps[k].Act == actMoveProducers {
				at = s.Steps[k].To
			} else if named {
				at = forecast.Nowhere
			}
			x.Cluster = append(x.Cluster, at)
		}
		in.Writers = append(in.Writers, x)
	}
	in.Fenced[p.from], in.Measured = p.state == record.Stopped, in.Samples[0].Trace[0].Sides
	for c := range in.Measured { // an outage may have begun at any time since
		if x := &in.Measured[c]; s.age(&p.Sides[c]) > 0 {
			stateIsNewer := s.age(&p.Sides[c]) > s.Measured && p.state != record.Stopped
			ran := c == p.to && (p.state == record.Mirroring || stateIsNewer)
			x.Up, x.InSync, x.Copying, x.Syncing = true, true, x.Copying || ran, x.Syncing || ran
		}
	}
	return in
}

func (s *simulation) partitionInput(p *part, class *forecast.Class) {
	in := &p.input
	*in = forecast.Partition{Class: class, Common: float64(p.common), Marks: p.marks, Source: p.from, Reset: -1,
		Mirroring: p.state == record.Mirroring, Stopped: p.state == record.Stopped, Transactional: p.load.transactional()}
	in.Lag, in.Grown = float64(s.currentLag(p)), float64(p.grown)
	in.KeptForever = p.load.topic.deletes != [2]bool{true, true}
	if p.reset {
		in.Reset = float64(p.mirrored)
	}
	for c := range p.sides {
		side, given := &p.sides[c], &p.Sides[c]
		in.Start[c], in.High[c], in.End[c] = float64(side.start), float64(side.committed), float64(side.end)
		in.Age[c], in.Absent[c], in.LeaderEpoch[c] = seconds(s.age(given)), given.absent, given.LeaderEpoch
		in.LastStable[c] = asFloat(given.lastStable)
	}
	for _, w := range p.load.writers {
		in.Rates = append(in.Rates, s.writerRate(&w, p))
	}
	class.Partitions = append(class.Partitions, in)
}

func asFloat(n *int64) *float64 {
	if n == nil {
		return nil
	}
	return new(float64(*n))
}

func (s *study) writerRate(w *writer, p *part) (sum interval) {
	for _, i := range w.producers {
		x := s.writeRate(i, p)
		sum.Least, sum.Most = sum.Least+x.Least, sum.Most+x.Most
	}
	return sum
}

// writeRate returns how fast a producer writes to one partition. A total is spread evenly.
func (s *study) writeRate(producer int, p *part) interval {
	w := &s.Producers[producer]
	total := interval{Least: float64(w.Rate), Most: float64(w.Rate)} // a Go program may have set it
	switch {
	case w.rate.byPartition != nil:
		return w.rate.byPartition[p.ref]
	case w.rate.total != nil && w.Rate == w.rate.ceiling():
		total = *w.rate.total
	}
	return interval{Least: total.Least / s.fanOut[producer], Most: total.Most / s.fanOut[producer]}
}

// resetsToLatest lacks by_duration, whose offset may lie anywhere from earliest to latest.
var resetsToLatest = map[string]forecast.Maybe{"earliest": forecast.No, "latest": forecast.Yes, "none": forecast.No}

func (s *study) groupRules() []forecast.GroupRules {
	rules := make([]forecast.GroupRules, len(s.Groups))
	stops := s.namedBy(len(s.Groups), actStopGroups)
	for i, moves := range s.namedBy(len(s.Groups), actMoveGroups) {
		g := &s.Groups[i]
		rules[i] = forecast.GroupRules{Latest: resetsToLatest[g.Reset], Moves: padded(moves), Stops: padded(stops[i]), Idle: seconds(g.idle)}
		rules[i].NoReset = g.Reset == "none"
		for _, m := range s.Mirrors {
			rules[i].Synced = append(rules[i].Synced, metadata.IncludesGroup(&record.MirrorRecord{Groups: m.Groups, NoGroups: m.NoGroups}, g.Name))
		}
	}
	return rules
}

// hasMember is unknown if the file does not say and producers write to p. Without writes, a member would have nothing new to read.
func (s *study) hasMember(g *Group, p *part) forecast.Maybe {
	switch {
	case g.Active:
		return forecast.Yes
	case g.activityUnknown && len(p.load.writers) > 0:
		return forecast.Unknown
	}
	return forecast.No
}

// lastReadOn returns the cluster on which a group last read p.
func (s *study) lastReadOn(p *part, o groupOnPart) int {
	g, c := &s.Groups[o.group], p.home()
	switch {
	case g.cluster != nil:
		return *g.cluster
	case !g.Active && o.At[c] < 0 && !o.facts[c].unknown && o.At[1-c] >= 0:
		return 1 - c // it has only ever read there
	}
	return c
}

// groupInput describes a group on a partition. Of its total rate, the partition gets at least an even share and at most all.
func (s *study) groupInput(p *part, o groupOnPart, rules *forecast.GroupRules) forecast.Group {
	g := &s.Groups[o.group]
	in := forecast.Group{GroupRules: rules, Cluster: s.lastReadOn(p, o), Active: s.hasMember(g, p)}
	if x, given := g.rate.byPartition[p.ref]; given {
		in.Rate = &x
	} else if total := g.rate.total; total != nil {
		in.Rate = &interval{Least: total.Least / float64(len(g.Offsets)), Most: total.Most}
	}
	in.Resets = s.resetsOf(p, o.group)
	in.Unplaced = o.facts[in.Cluster].unknown
	in.Position = asFloat(o.facts[in.Cluster].position)
	for c := range in.Commits {
		in.Commits[c] = p.commitInput(c, o.At[c], o.facts[c].epoch)
	}
	return in
}

// resetsOf returns the offsets of p that steps set for a group, by the forecast's step.
func (s *study) resetsOf(p *part, group int) map[int]float64 {
	if s.resets[group] == nil {
		return nil
	}
	resets := map[int]float64{}
	for _, k := range s.resets[group] {
		if offset, set := s.Steps[k].offsets[p.ref]; set {
			resets[k+1] = float64(offset)
		}
	}
	return resets
}

func (p *part) commitInput(c int, offset int64, epoch *int64) forecast.Commit {
	x := forecast.Commit{Offset: float64(offset), History: p.from, Valid: math.Inf(1), Epoch: valueOr(epoch, -1)}
	if p.MirroredEnd != nil {
		x.History = c
	}
	switch {
	case epoch == nil:
	case *epoch < 0:
		x.HasEpoch = forecast.No
	case p.tailsShareEpoch(): // so the epoch may not reveal the truncation
	default:
		x.HasEpoch = forecast.Yes
		if i := slices.IndexFunc(p.Sides[x.History].Epochs, func(e EpochStart) bool { return e.Epoch > *epoch }); i >= 0 {
			x.Valid = float64(p.Sides[x.History].Epochs[i].Start)
		}
	}
	return x
}

// tailsShareEpoch reports whether the source's own records reach an epoch that the destination's own records have too.
func (p *part) tailsShareEpoch() bool {
	source, dest := &p.sides[p.from], &p.sides[p.to]
	return min(source.end, dest.end) > p.common && newest(source.epochs) >= epochAt(dest.epochs, p.common).Epoch && p.MirroredEnd != nil
}
