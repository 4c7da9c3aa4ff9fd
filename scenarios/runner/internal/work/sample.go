package work

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/wire"
)

// sampleSize is how many inputs a run handles after it has exceeded a limit, to show what repeats.
const sampleSize = 2000

// shownFlows is how many flows a description names.
const shownFlows = 3

// sample is a list of inputs, newest first. It is immutable, so forks share it.
type sample struct {
	flow
	isAnswer bool
	count    int // of this input and the earlier ones
	earlier  *sample
}

// flow is one kind of message between two nodes, or the timers of one node.
type flow struct {
	from, to id.Node
	api      wire.API
	isTimer  bool
}

// with returns s and one more input. s may be nil.
func (s *sample) with(to id.Node, in node.Input) *sample {
	next := &sample{flow: flow{to: to, isTimer: true}, count: 1, earlier: s}
	if s != nil {
		next.count += s.count
	}
	if in.Body != nil {
		next.flow = flow{from: in.From, to: to, api: in.Body.API()}
		next.isAnswer = next.api.Answer()
	}
	return next
}

// Describe names the most frequent requests and timers among the last inputs of a run that has reached the bound.
func (m *Meter) Describe(names *id.Names) string {
	var flows []flow
	counts := map[flow]int{}
	for s := m.last; s != nil; s = s.earlier {
		if s.isAnswer {
			continue
		}
		if counts[s.flow]++; counts[s.flow] == 1 {
			flows = append(flows, s.flow)
		}
	}
	slices.SortStableFunc(flows, func(a, b flow) int { return cmp.Compare(counts[b], counts[a]) })
	var parts []string
	for _, f := range flows[:min(len(flows), shownFlows)] {
		if 10*counts[f] >= counts[flows[0]] {
			parts = append(parts, fmt.Sprintf("%s (%d)", f.describe(names), counts[f]))
		}
	}
	return fmt.Sprintf("in its last %d messages and timers, %s", sampleSize, strings.Join(parts, ", "))
}

func (f flow) describe(names *id.Names) string {
	switch {
	case f.isTimer:
		return "timers keep firing on " + names.Node(f.to)
	case f.from == id.None:
		return fmt.Sprintf("the scenario keeps sending %v to %s", f.api, names.Node(f.to))
	}
	return fmt.Sprintf("%s keeps sending %v to %s", names.Node(f.from), f.api, names.Node(f.to))
}
