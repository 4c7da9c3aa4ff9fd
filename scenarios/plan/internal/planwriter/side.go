package planwriter

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mirrorsim/model/disk"
	"mirrorsim/scenarios/internal/kafka/snapshot"
)

// side is a partition on one cluster.
type side struct {
	snapshot.Assignment // without replicas if it is not known
	absent, measured    bool
	start, end          int64
	partial             string // the offsets of a side that is not measured, each a number or unknown
	highWatermark       int64
	lastStable          *int64
	epochs              []disk.Epoch
}

func (w *writer) side(c int, p snapshot.Partition) (s side) {
	x, on := w.clusters[c], "on the "+clusterNames[c]+", "
	t := x.Topics[p.Topic]
	if t == nil {
		return s
	}
	s.Assignment, s.absent = t.Partitions[p.Index], p.Index >= t.Count
	if s.absent {
		return s
	}
	// Kafka can keep a replica eligible that was reassigned away. Without a leader, the plan would elect one that is up.
	unusable := func(b int64) bool {
		return !slices.Contains(s.Replicas, b) || s.Leader < 0 && !slices.Contains(w.down[c], b)
	}
	switch minISR, _ := strconv.Atoi(t.Configs["min.insync.replicas"]); {
	case len(s.ELR) == 0 && len(s.ISR) > 0:
		s.ELR = nil
	case s.ELR == nil && s.Replicas != nil, slices.ContainsFunc(s.ELR, unusable), len(s.ISR) >= max(minISR, 1):
		s.ELR = []int64{}
		w.unknown.add(p.String(), on+"the eligible replicas are missing, or contradict the other facts: correct elr")
	}
	// The leader comes first and is not named, so that the plan stays valid when brokers are marked as down.
	// Without a leader, the ISR keeps only brokers that are down, since the plan would elect any other.
	s.ISR = slices.DeleteFunc(slices.Clone(s.ISR), func(b int64) bool {
		return b == s.Leader || s.Leader < 0 && !slices.Contains(w.down[c], b)
	})
	if s.Leader >= 0 {
		s.ISR = slices.Insert(s.ISR, 0, s.Leader)
	}
	start, hasStart := x.Earliest[p]
	latest, hasEnd := x.Latest[p]
	if s.measured = s.Replicas != nil && hasStart && hasEnd && start <= latest; !s.measured {
		w.assumed.add(p.String(), on+"the offsets, which are missing or contradict each other")
		s.partial = ", log-start: " + numberIf(hasStart && !hasEnd, start) +
			", end: " + numberIf(hasEnd && !hasStart, max(latest, x.LogEnds[p]))
		return s
	}
	s.start, s.end, s.highWatermark = start, max(latest, x.LogEnds[p]), latest
	if stable, ok := x.LastStable[p]; ok {
		s.lastStable = new(min(stable, latest)) // it is read later
	}
	for _, e := range x.Epochs[p] {
		s.epochs = append(slices.DeleteFunc(s.epochs, func(old disk.Epoch) bool { return old.Start >= e.Start }), e)
	}
	disagrees := func(witness string, offset int64) {
		w.unknown.add(p.String(), on+"kafka-get-offsets and "+witness+
			" disagree about the log end; the highest is used, and the log may still be growing: list its producers, or measure again")
		s.end, s.highWatermark = max(s.end, offset), max(s.end, offset)
	}
	for _, offset := range x.GroupEnds[p] {
		if offset != latest {
			disagrees(when(x.StreamsGroups != nil, "kafka-streams-groups or ")+"kafka-consumer-groups", offset)
		}
	}
	if n := len(s.epochs); n > 0 && s.epochs[n-1].Start > s.end {
		disagrees("leader-epoch-checkpoint", s.epochs[n-1].Start)
	} else if n == 0 && x.Time.IsZero() {
		w.unknown.add(p.String(), "leader epochs: add leader-epoch-checkpoint files, or read the running clusters")
	}
	return s
}

func (s *side) text(transactional bool) string {
	switch {
	case s.absent:
		return "none"
	case s.Replicas == nil:
		return "unknown"
	}
	text := "{replicas: " + numbers(s.Replicas) + when(!slices.Equal(s.ISR, s.Replicas), ", isr: "+numbers(s.ISR)) +
		when(s.ELR != nil, ", elr: "+numbers(s.ELR))
	if s.LeaderEpoch != nil {
		text += fmt.Sprint(", leader-epoch: ", *s.LeaderEpoch)
	}
	if !s.measured {
		return text + s.partial + "}"
	}
	text += fmt.Sprintf(", log-start: %d, end: %d", s.start, s.end)
	if s.highWatermark < s.end {
		text += fmt.Sprint(", high-watermark: ", s.highWatermark)
	}
	if s.lastStable != nil && (transactional || *s.lastStable < s.highWatermark) {
		text += fmt.Sprint(", last-stable-offset: ", *s.lastStable)
	}
	var epochs []string
	for _, e := range s.epochs {
		epochs = append(epochs, fmt.Sprintf("%d: %d", e.Epoch, e.Start))
	}
	return text + when(epochs != nil, ", epochs: {"+strings.Join(epochs, ", ")+"}") + "}"
}

// ownEpochStart returns the first offset of an epoch that the mirror has and did not copy from the source.
func ownEpochStart(source, mirror *side) (offset int64, found bool) {
	if source.epochs == nil {
		return 0, false
	}
	for _, e := range mirror.epochs {
		theirs := source.epochs[0]
		for _, x := range source.epochs {
			if x.Start <= e.Start {
				theirs = x
			}
		}
		copied := theirs.Epoch == e.Epoch && e.Start < source.end
		if e.Start > max(source.start, mirror.start) {
			copied = copied && theirs == e
		}
		if !copied && e.Start >= source.start && e.Start < mirror.end {
			return e.Start, e.Start > mirror.start || e.Start == 0 // retention moves the first entry
		}
	}
	return 0, false
}

// failoverOffset infers mirrored-end for a STOPPED partition, or returns -1. For another state it notes signs of a failover.
func (w *writer) failoverOffset(t *topic, p *partition) int64 {
	a, b := &p.sides[t.from], &p.sides[t.to]
	from, to := clusterNames[t.from], clusterNames[t.to]
	offset, found := ownEpochStart(a, b)
	switch {
	case p.State != "STOPPED":
		if found || a.measured && b.end > a.end {
			w.unknown.add(p.String(), "the "+to+" has records that the "+from+" lacks: it was failed over, or measured after the "+from+
				"; check its state, and measure the "+to+" first")
		}
	case found:
		w.unknown.add(p.String(), "the failover offset: mirrored-end is taken to be where the "+to+"'s first own epoch starts; "+
			"run mirrorsim audit, which finds it in the logs")
		return offset
	default:
		w.assumed.add(p.String(), "the failover offset, mirrored-end; mirrorsim audit finds it in the logs")
	}
	return -1
}
