package audit

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/internal/kafka/logdir"
)

// estate makes the checks that need all partitions, once each has been audited.
type estate struct {
	*Report
	source, mirror *input
	exclude        *regexp.Regexp
	ids            []partitionID // of Partitions
	ages           []age         // of Partitions
}

func (e *estate) conclude() {
	e.accountForAge()
	if e.Compared.Partitions == 0 && !slices.ContainsFunc(e.Partitions, Partition.confirmedByState) {
		e.Inconclusive = append(e.Inconclusive, "nothing was compared between the source and the mirror")
	}
	e.noteLostState()
	if open := e.unaccounted(); len(open) > 0 {
		e.Inconclusive = append(e.Inconclusive, plural(len(open), "partition")+" could not be accounted for: "+listNames(open))
	}
	if absent := e.absent(); len(absent) > 0 {
		e.Inconclusive = append(e.Inconclusive, "neither side has a directory for "+listNames(absent)+"; add the brokers that have one")
	}
	if e.mayBeSwapped() {
		e.Warnings = append(e.Warnings, "only the source has mirror states for these topics; the source and the mirror may be swapped")
	}
	e.noteMissing(e.source)
	e.noteMissing(e.mirror)
	if id := e.source.clusterID; id != "" && id == e.mirror.clusterID {
		e.Inconclusive = append(e.Inconclusive, "the source and the mirror have the same cluster.id in meta.properties")
	}
	if e.source.unindexed || e.mirror.unindexed {
		e.Warnings = append(e.Warnings, "transaction indexes were not checked for segments without an offset index")
	}
	e.Excluded = slices.Compact(slices.Sorted(slices.Values(e.Excluded)))
	e.Consistent = e.ExitStatus() == 0
}

// confirmedByState reports whether the partition shows a working mirror even if it has no records to compare yet.
func (p Partition) confirmedByState() bool {
	return p.Status == Consistent && p.MirrorState == record.Mirroring.String()
}

// mayBeSwapped reports whether only the source has states for the audited topics.
func (e *estate) mayBeSwapped() bool {
	hasStates := func(in *input) bool {
		return slices.ContainsFunc(e.ids, func(id partitionID) bool { return in.mirrored[id.topicID] })
	}
	return hasStates(e.source) && !hasStates(e.mirror)
}

// noteLostState makes the audit inconclusive if a part of the mirror's __mirror_state is absent, because it may hide a failure.
// Partition directories as inputs need only their own entries.
func (e *estate) noteLostState() {
	running := map[string]bool{} // by topic id; a topic can gain partitions without an entry once it is stopped
	for id, stored := range e.mirror.states {
		running[id.topicID] = running[id.topicID] || stored.State != record.Stopped
	}
	var unlisted []string
	allListed := true
	for i, id := range e.ids {
		if _, ok := e.mirror.states[id]; ok {
			continue
		}
		allListed = false
		if p := e.Partitions[i]; running[id.topicID] && p.Source != nil && p.Mirror != nil {
			unlisted = append(unlisted, p.Partition)
		}
	}
	selectionListed := allListed && (e.source.selects || e.mirror.selects)
	if lost := e.mirror.stateLost; lost != nil && !selectionListed {
		e.Inconclusive = append(e.Inconclusive, "a FAILED partition could go unnoticed: the mirror lacks "+listNames(lost))
	}
	if unlisted != nil {
		e.mirror.stateComplete = false
		e.Inconclusive = append(e.Inconclusive, "a FAILED partition could go unnoticed: the mirror's __mirror_state has no entry for "+
			listNames(unlisted)+", but has others of the same topic")
	}
}

// unaccounted lists the partitions that lack evidence. One may be on one side only if the mirror's __mirror_state shows that its
// topic is not mirrored. That takes a complete copy, which also lists every topic that is on both sides.
func (e *estate) unaccounted() (names []string) {
	complete := e.mirror.stateComplete
	for i, p := range e.Partitions {
		complete = complete && (p.Source == nil || p.Mirror == nil || e.mirror.mirrored[e.ids[i].topicID])
	}
	for i, id := range e.ids {
		p := &e.Partitions[i]
		switch {
		case p.Source != nil && p.Mirror != nil:
		case e.source.mirrored[id.topicID] || e.mirror.mirrored[id.topicID]:
			p.doubt("one side lacks the partition, and __mirror_state shows that its topic is mirrored")
		case !complete || id.topicID == "":
			p.doubt("one side lacks the partition, and no complete __mirror_state shows that it is not mirrored; " +
				"add brokers or exclude the topic")
		}
		if p.Status == NoOverlap || len(p.Unaccounted) > 0 {
			names = append(names, p.Partition)
		}
	}
	return names
}

// absent names the mirrored partitions that must exist and are on neither side: those in the mirror's __mirror_state, and then
// those that the numbering of a topic skips. Partition directories as inputs ask for no others.
func (e *estate) absent() (names []string) {
	if e.source.selects || e.mirror.selects {
		return nil
	}
	topics, found := map[string]string{}, map[partitionID]bool{} // topics has names by id
	indexes := map[string][]int32{}                              // by topic name
	for i, id := range e.ids {
		topic, _, _ := logdir.SplitName(e.Partitions[i].Partition)
		topics[id.topicID], found[id] = topic, true
		if p := e.Partitions[i]; p.Source != nil && p.Mirror != nil || p.Unaccounted != nil {
			indexes[topic] = append(indexes[topic], id.index)
		}
	}
	failedFirst := func(a, b partitionID) int {
		return cmp.Or(cmp.Compare(e.mirror.states[b].State, e.mirror.states[a].State),
			cmp.Compare(a.topicID, b.topicID), cmp.Compare(a.index, b.index))
	}
	for _, id := range slices.SortedFunc(maps.Keys(e.mirror.states), failedFirst) {
		topic, state := topics[id.topicID], e.mirror.states[id].State
		switch {
		case found[id]:
		case topic != "":
			names = append(names, fmt.Sprintf("%s-%d (%v)", topic, id.index, state))
			indexes[topic] = append(indexes[topic], id.index)
		case state != record.Stopped && !e.excludes(id.topicID): // a stopped topic may have been deleted
			names = append(names, fmt.Sprintf("partition %d of topic id %s (%v)", id.index, id.topicID, state))
		}
	}
	for _, topic := range slices.Sorted(maps.Keys(indexes)) {
		names = append(names, skippedPartitions(topic, indexes[topic])...)
	}
	return names
}

func (e *estate) excludes(topicID string) bool {
	return e.source.excludedIDs[topicID] || e.mirror.excludedIDs[topicID] || e.exclude.MatchString(topicID)
}

// skippedPartitions names the runs of partitions that are not among a topic's indexes. Kafka numbers them from 0 without gaps.
func skippedPartitions(topic string, indexes []int32) (names []string) {
	var next int64
	for _, index := range slices.Sorted(slices.Values(indexes)) {
		switch last := int64(index) - 1; {
		case last == next:
			names = append(names, fmt.Sprintf("%s-%d", topic, next))
		case last > next:
			names = append(names, fmt.Sprintf("%s-%d to %s-%d", topic, next, topic, last))
		}
		next = max(next, int64(index)+1)
	}
	return names
}

// noteMissing makes the audit inconclusive if a broker may have lost a replica of an audited topic.
func (e *estate) noteMissing(in *input) {
	topics, logs := map[string]bool{}, map[string][]*Log{}
	for _, p := range e.Partitions {
		topic, _, _ := logdir.SplitName(p.Partition)
		topics[topic] = true
		for _, l := range append([]*Log{p.Source, p.Mirror}, p.OtherReplicas...) {
			if in.missing != nil && l != nil && l.Side == in.side {
				logs[p.Partition] = append(logs[p.Partition], l)
			}
		}
	}
	var lost, moved []string
	for _, x := range in.missing {
		topic, _, _ := logdir.SplitName(x.Name)
		switch {
		case !topics[topic]:
		case hasMoved(x, logs[x.Name]):
			moved = append(moved, filepath.Join(x.LogDir, x.Name))
		default:
			lost = append(lost, filepath.Join(x.LogDir, x.Name))
		}
	}
	if lost != nil {
		e.Inconclusive = append(e.Inconclusive, fmt.Sprintf("the %s lacks %s that a broker's checkpoint lists: %s",
			in.side, plural(len(lost), "replica"), listNames(lost)))
	}
	if moved != nil {
		e.Warnings = append(e.Warnings, fmt.Sprintf("an old checkpoint of the %s lists %s that moved to another disk or broker: %s",
			in.side, plural(len(moved), "replica"), listNames(moved)))
	}
}

// hasMoved reports whether a checkpoint entry is merely out of date. One of the side's logs must reach its offset, and either the
// entry's disk was emptied or that log is on the same broker, which holds a partition only once.
func hasMoved(x logdir.MissingReplica, logs []*Log) bool {
	return slices.ContainsFunc(logs, func(l *Log) bool {
		return l.End >= x.HighWatermark && (x.Emptied || sameBroker(x.LogDir, filepath.Dir(l.Dir)))
	})
}

func sameBroker(logDir, other string) bool {
	id := metaProperty(logDir, nodeIDLine)
	return id != "" && id == metaProperty(other, nodeIDLine)
}
