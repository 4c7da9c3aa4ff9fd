package obstacles

import (
	"fmt"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
)

// exclusionOf returns the entry that keeps a mirror on cluster c from starting a topic.
func (k *Tracker) exclusionOf(c id.Cluster, ref format.MirrorRef, topic string) exclusion {
	x := exclusion{pattern: k.excludingPattern(ref, topic)}
	if x.pattern == "" {
		return x
	}
	declared := k.run.Layout().Scenario.FindMirror(ref)
	if step := k.excluderOf(c, ref, x.pattern); step != nil {
		x.origin = result.Cite(step)
	} else if declared.Line > 0 && slices.Contains(declared.Exclude, x.pattern) {
		x.origin = fmt.Sprint("line ", declared.Line)
	}
	return x
}

// excludingPattern returns the first entry of mirror.topics.exclude that matches a topic, or "".
func (k *Tracker) excludingPattern(ref format.MirrorRef, topic string) string {
	filters, _ := k.run.MirrorFilters(ref)
	for _, entry := range filters.Exclude {
		if format.MatchesAny([]string{entry}, topic) {
			return entry
		}
	}
	return ""
}

// excluderOf returns the latest accepted step that has put an entry into mirror.topics.exclude since the mirror was created, or nil.
func (k *Tracker) excluderOf(c id.Cluster, ref format.MirrorRef, entry string) *format.Step {
	for _, call := range slices.Backward(k.run.Calls().Of(k.run.Layout().Admin[c])) {
		if call.Step == nil || call.Op == 0 || call.Code != wire.OK {
			continue
		}
		switch a := call.Step.Do.(type) {
		case *format.Operate:
			if a.Mirror.Name == ref.Name && slices.Contains(a.Patterns, entry) {
				return call.Step
			}
		case *format.ConfigMirror:
			if a.Mirror.Name == ref.Name && a.Topics && a.Exclude && slices.Contains(a.Patterns, entry) {
				return call.Step
			}
		case *format.CreateMirror:
			if a.Mirror.Name == ref.Name {
				return nil
			}
		}
	}
	return nil
}
