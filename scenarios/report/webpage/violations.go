package webpage

import (
	"cmp"
	"regexp"
	"slices"
	"sort"

	"mirrorsim/checkers"
	"mirrorsim/scenarios/runner"
)

// violation is the worst violation of one property.
type violation struct {
	runner.Problem
	Promise string
	Event   int // its entry in trace.Events

	index uint64 // of the event that showed it
}

func (t *trace) noticeViolations(index uint64) {
	if t.run.Suite().Violated() {
		for _, property := range t.run.ViolatedProperties() {
			t.noticed[property] = cmp.Or(t.noticed[property], index)
		}
	}
}

// pinViolations inserts an entry for each violated property where the violation happened, and returns them, the worst first.
func (t *trace) pinViolations(r *runner.Result) []violation {
	promises := map[string]string{}
	for _, p := range checkers.Properties() {
		promises[p.ID] = p.Doc
	}
	var list []violation
	last := uint64(len(t.times) - 1)
	for _, v := range r.Verdicts {
		if v.Status == checkers.Violated {
			index := cmp.Or(t.noticed[v.Property], last) // some properties are checked at the end
			list = append(list, violation{Problem: runner.Worst(v), Promise: promises[v.Property], index: index})
		}
	}
	slices.SortStableFunc(list, func(a, b violation) int { return cmp.Compare(a.index, b.index) })
	for i := range list {
		v := &list[i]
		at := seconds(t.times[v.index])
		v.Event = sort.Search(len(t.Events), func(k int) bool { return t.Events[k].Index > v.index || t.Events[k].Seconds > at })
		t.Events = slices.Insert(t.Events, v.Event, entry{Index: v.index, Seconds: at, Kind: kindViolation,
			Node: "⚑", Verb: v.Property, Text: v.Property + " is violated (" + v.Harm.String() + "): " + v.Sentence,
			Partition: t.namedIn(v.Sentence), Offset: none})
	}
	slices.SortStableFunc(list, func(a, b violation) int { return cmp.Compare(b.Harm, a.Harm) })
	return list
}

var partitionName = regexp.MustCompile(`[\w.-]+-\d+`)

// namedIn returns the first partition that a sentence names, or none.
func (t *trace) namedIn(sentence string) int {
	for _, name := range partitionName.FindAllString(sentence, -1) {
		if i := slices.IndexFunc(t.Partitions, func(p *partition) bool { return p.Name == name }); i >= 0 {
			return i
		}
	}
	return none
}
