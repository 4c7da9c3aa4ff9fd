package plan

import (
	"fmt"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/setting"
)

// study is a plan prepared for simulation. Runs share it and do not change it.
type study struct {
	*Plan
	config   *protocol.Config
	settings setting.Settings
	down     [2]bool   // every broker of the cluster is down
	fanOut   []float64 // by producer: the number of partitions that share its rate
	parts    []*part
	resets   map[int][]int // by group: the steps that set its offsets

	// durations are the least lengths of the steps. The first of several consecutive waits has the length of all.
	durations []id.Duration
}

func newStudy(p *Plan, config *protocol.Config) *study {
	s := &study{Plan: p, config: config, down: [2]bool{p.dark(0), p.dark(1)}, durations: make([]id.Duration, len(p.Steps))}
	s.settings = setting.Default()
	for _, x := range p.Settings {
		_ = s.settings.Set(x.Key, x.Value) // a run reports an invalid one
	}
	for k, step := range slices.Backward(p.Steps) {
		switch s.durations[k] = step.Takes; {
		case step.Act == actWaitForLag:
			s.durations[k] = max(step.Takes, lagPoll)
		case step.Act == actWait && k+1 < len(p.Steps) && p.Steps[k+1].Act == actWait:
			s.durations[k], s.durations[k+1] = step.For+s.durations[k+1], 0
		case step.Act == actWait:
			s.durations[k] = step.For
		}
	}
	s.resets = map[int][]int{}
	for k, step := range p.Steps {
		if step.Act == actResetOffsets {
			for _, g := range step.Names {
				s.resets[g] = append(s.resets[g], k)
			}
		}
	}
	s.fanOut = make([]float64, len(p.Producers))
	for i := range p.Producers {
		for _, t := range p.Producers[i].Topics {
			s.fanOut[i] += float64(len(p.Topics[t].Partitions))
		}
	}
	loads, first := p.workloads(), make([]int, len(p.Topics))
	for t := range p.Topics {
		first[t] = len(s.parts)
		for k := range p.Topics[t].Partitions {
			x := s.newPart(&p.Topics[t].Partitions[k], &loads[t])
			x.ref, s.parts = partitionRef{t, k}, append(s.parts, x)
		}
	}
	for g := range p.Groups {
		for i, o := range p.Groups[g].Offsets {
			x := s.parts[first[o.Topic]+o.Partition]
			x.groups = append(x.groups, groupOnPart{g, &p.Groups[g].Offsets[i]})
		}
	}
	return s
}

// connected reports whether the two clusters can reach each other at the start.
func (s *study) connected() bool { return s.Clusters[0].Reachable && s.Clusters[1].Reachable }

// connectedAfter reports whether they can after step k, since each cluster that was unreachable has been restored.
func (s *study) connectedAfter(k int) bool {
	reachable := func(c int) bool {
		return s.Clusters[c].Reachable || slices.ContainsFunc(s.Steps[:k+1], func(x Step) bool { return x.Act == actRestore && x.To == c })
	}
	return reachable(0) && reachable(1)
}

// requests reports whether a step applies that act to the part, in a mirror to cluster c.
func (s *study) requests(p *part, act string, c int) bool {
	for k := range s.Steps {
		if step := &s.Steps[k]; step.Act == act && p.load.applies[k] && s.Mirrors[step.Mirror].To == c {
			return true
		}
	}
	return false
}

// class is a set of equivalent partitions. The first is simulated, and each reads the results with its own offsets.
type class struct {
	parts   []*part
	script  *script
	results results // of the steps as written
	faulted results // with injected faults
}

func (s *study) classify() (list []*class) {
	byKey := map[string]*class{}
	for _, p := range s.parts {
		key := s.classKey(p)
		c := byKey[key]
		if c == nil {
			c = &class{script: s.newScript(p)}
			byKey[key], list = c, append(list, c)
		}
		c.parts, p.class = append(c.parts, p), c
	}
	return list
}

// classKey is equal for partitions on which the protocol takes the same decisions. It compares offsets and epochs, so the key
// holds their order and not their values.
func (s *study) classKey(p *part) string {
	state := s.initialState(p)
	key := fmt.Appendln([]byte(p.load.key), state.State, state.Reason, state.Exhausted, p.reset, p.state,
		p.rank(p.mirrored), p.rank(p.common), p.lastEpoch < 0)
	epochs := []int64{p.sides[0].leaderEpoch, p.sides[1].leaderEpoch}
	if p.lastEpoch >= 0 {
		epochs = append(epochs, p.lastEpoch)
	}
	for c := range p.sides {
		x := &p.sides[c]
		key = fmt.Appendln(key, x.roles, x.leaderless, p.rank(x.start), p.rank(x.committed), p.rank(x.end), s.age(&p.Sides[c]) > 0)
		for _, mark := range p.marks {
			recent := mark >= min(p.common, x.committed) || p.lastEpoch >= 0 && epochAt(x.epochs, mark).Epoch > p.lastEpoch
			if recent && mark > x.start && mark <= x.end {
				key = fmt.Appendln(key, p.rank(mark))
				epochs = append(epochs, epochAt(x.epochs, mark-1).Epoch)
			}
		}
	}
	return string(fmt.Append(key, relativeEpochs(epochs)))
}

// farEpochs is the distance from which epochs count as far apart. Nearer ones can meet through an election and a bump, or
// trigger epoch fencing.
const farEpochs = 3

// relativeEpochs renumbers epochs from 0, keeping their order and all distances up to farEpochs.
func relativeEpochs(epochs []int64) []int64 {
	sorted := slices.Compact(slices.Sorted(slices.Values(epochs)))
	renumbered := make([]int64, len(sorted))
	for i := 1; i < len(sorted); i++ {
		renumbered[i] = renumbered[i-1] + min(sorted[i]-sorted[i-1], farEpochs)
	}
	list := make([]int64, len(epochs))
	for i, e := range epochs {
		k, _ := slices.BinarySearch(sorted, e)
		list[i] = renumbered[k]
	}
	return list
}
