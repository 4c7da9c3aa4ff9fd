package obstacles

import (
	"fmt"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
)

// exclusionOf returns the entry that keeps a mirror on cluster c from starting a topic.
func (k *Tracker) exclusionOf(c id.Cluster, ref format.MirrorRef, topic string) exclusion {
	x := exclusion{pattern: k.timeline.Requests.ExcludingPattern(ref, topic)}
	if x.pattern == "" {
		return x
	}
	declared := k.run.Layout().Scenario.FindMirror(ref)
	if step := k.timeline.Requests.ExcluderOf(c, ref, x.pattern); step != nil {
		x.origin = result.Cite(step)
	} else if declared.Line > 0 && slices.Contains(declared.Exclude, x.pattern) {
		x.origin = fmt.Sprint("line ", declared.Line)
	}
	return x
}
