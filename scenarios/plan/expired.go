package plan

import (
	"fmt"
	"slices"

	"mirrorsim/scenarios/plan/internal/forecast"
	"mirrorsim/scenarios/wording"
)

// expiries collects the expired records that Q1 and Q2 do not count, by the cluster that still has them.
type expiries [2]struct {
	records float64
	parts   []*part
	besides bool // other records of these partitions count as a loss
}

func (e *expiries) add(s *study, p *part, f *forecast.Prediction) {
	for c := range e {
		n := max(f.Lost[c].Excused, f.Discarded[c].Excused) // a failback discards those that the failover left behind
		if n > 0 && s.unknownOffsets(p) == "" && s.unknownExpiry(p, c, n) == "" {
			e[c].records += n
			e[c].parts = append(e[c].parts, p)
			e[c].besides = e[c].besides || f.Lost[c].Most+f.Discarded[c].Most > 0
		}
	}
}

func (e *expiries) warnings(s *study) (lines []string) {
	for c, x := range e {
		if x.parts != nil {
			lines = append(lines, fmt.Sprintf("%s: %s expired on %s but not yet on %s. "+
				"No group has any of these left to read, so they are not a loss",
				wording.And(few(titles(x.parts))), when(x.besides, "another ")+records(roundUp(x.records)), s.Clusters[1-c].Name, s.Clusters[c].Name))
		}
	}
	return lines
}

// unknownExpiry says why the file does not show that n records of cluster c, which lie below the other cluster's log start, have
// expired there and have been read. It returns "" if the file shows both.
func (s *study) unknownExpiry(p *part, c int, n float64) string {
	if n == 0 {
		return ""
	}
	other := s.Clusters[1-c].Name
	unknownCommit := func(o groupOnPart) bool { return o.facts[s.lastReadOn(p, o)].unknown }
	prefix := "records below its log start on " + other + " are lost unless every group has read them; "
	switch {
	case p.sides[1-c].start == p.sides[1-c].end:
		return "its log on " + other + " is empty, so the records that " + s.Clusters[c].Name + " has may never have been copied"
	case !s.GroupsSaid:
		return prefix + "add groups: {NAME: ...}, or groups: {} for none"
	case slices.ContainsFunc(p.groups, unknownCommit):
		return prefix + "give the committed offsets that are unknown"
	case len(p.groups) < p.load.groups:
		return prefix + "give each group of the topic an offset for this partition"
	}
	return ""
}

// whyNeeded says why the records of p that are below a log start offset count as a loss.
func (p *part) whyNeeded() string {
	if p.input.KeptForever {
		return " (a cleanup.policy without delete is meant to keep such records)"
	}
	return " (a group may not have read that far)"
}
