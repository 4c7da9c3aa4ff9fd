package outside

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// answer is a value that a client or operator was told at position at. It was current at some time since from.
type answer struct {
	key      key
	value    int64
	from, at int
}

func (h *history) indexAnswers() {
	tell := func(a answer) {
		h.answers = append(h.answers, a)
		if _, told := h.final[a.key]; !told && a.from == h.lastRound {
			h.final[a.key] = a
		}
	}
	var listings []int
	for at := range h.events {
		e := &h.events[at]
		v, ok := h.valueOf(e)
		switch {
		case e.Kind == event.OffsetFetched, e.Kind == event.MirrorDescribed && typed.AsMirrorDescribed(e).Op != 0:
			tell(answer{v.key, v.value, min(h.stale(at), h.lastRound-1), at})
		case at < h.lastRound:
		case e.Kind == event.ClusterRead:
			listings = append(listings, at)
		case ok && v.stage == event.Described:
			tell(answer{v.key, v.value, h.lastRound, at})
		}
	}
	for _, at := range listings { // what a listing omits is unset
		for _, k := range h.keys {
			k = k.on(h.Cluster[h.events[at].Node])
			listed := k.kind == event.ACLValue || k.kind == event.ConfigValue || k.kind == event.TopicValue && !h.internal(k.partition.Topic)
			if _, told := h.final[k]; listed && !told {
				tell(answer{k, unset, h.lastRound, at})
			}
		}
	}
}

const (
	groupTopic       = "__consumer_offsets"
	transactionTopic = "__transaction_state"
	stateTopic       = "__mirror_state"
)

func (h *history) internal(t id.Topic) bool {
	return slices.Contains([]string{groupTopic, transactionTopic, stateTopic}, h.Names.Topic(t))
}

var valueNames = map[event.Kind]string{event.TopicValue: "partitions", event.ConfigValue: "config", event.ACLValue: "acl",
	event.OffsetValue: "offset", event.MirrorDescribed: "desired-state"}

// checkValues requires every answer to be a value that its own cluster was asked for, or one that a mirror was to copy.
func (h *history) checkValues() {
	for _, a := range h.answers {
		h.result.Checks[property.ClientMetadata]++
		k := a.key
		if k.kind == event.MirrorDescribed {
			k.partition.Index = 0
			if a != h.final[a.key] { // only the first answer is repeated until its broker has caught up
				a.from = min(a.from, h.stale(a.at))
			}
		}
		last := h.lastCertain(k, a.from)
		if h.may(k, a.from, a.at, is(a.value)) || h.anyMirror(k.cluster, func(m *Mirror) bool { return h.mayCopy(m, a, last.called) }) {
			continue
		}
		x := evidence{a.key.place, last.done, a.at, Structural}
		var stored []depend.Dependency
		if k.kind == event.OffsetValue {
			x.class, stored = Derived, append(stored, k.stored().Offset(id.Node(k.name)))
		}
		h.report(property.ClientMetadata, valueAnomaly("unexplained", symptom.ForeignValue, k), x,
			"%s is %s, but the accepted requests leave it %s and no mirror was to change it",
			h.keyName(k), valueName(k, a.value), valueName(k, last.value)).ofValue(k).dependsOn(stored...)
	}
}

// includes reports whether m's filters select k at the end of the run.
func (h *history) includes(m *Mirror, k key) bool {
	switch k.kind {
	case event.ConfigValue:
		return !m.ExcludedConfigs[k.name]
	case event.ACLValue:
		return slices.ContainsFunc(m.ACLs, func(a ACL) bool { return a.Word == k.name })
	case event.OffsetValue:
		_, selected := h.selectsGroup(m, id.Node(k.name), h.lastRound, h.end())
		return selected
	}
	return k.kind == event.TopicValue
}

// aclTopics returns the topics that an included ACL binding is about.
func (m *Mirror) aclTopics(k key) []id.Topic {
	return m.ACLs[slices.IndexFunc(m.ACLs, func(a ACL) bool { return a.Word == k.name })].Topics
}

// maySync reports whether m can have been syncing k between from and to. It syncs an ACL while it mirrors any topic, unless the
// ACL's own topic is paused or stopped.
func (h *history) maySync(m *Mirror, k key, from, to int) bool {
	running := func(t id.Topic) bool { return h.may(desiredKey(m, t), from, to, is(record.WantMirroring)) }
	if k.kind != event.ACLValue {
		return running(k.partition.Topic) || k.kind == event.ConfigValue && h.mayAlignPaused(m, k.partition.Topic, from, to)
	}
	about := m.aclTopics(k)
	return slices.ContainsFunc(h.topics, running) && (len(about) == 0 ||
		slices.ContainsFunc(about, func(t id.Topic) bool { return running(t) || h.may(desiredKey(m, t), from, to, isUnset) }))
}

// mayAlignPaused reports whether m can have aligned t, which copies its configs, while it was paused between from and to.
// A pause needs the state MIRRORING. So it precedes an alignment only after a stop, when that state is of the earlier run.
func (h *history) mayAlignPaused(m *Mirror, t id.Topic, from, to int) bool {
	k := desiredKey(m, t)
	return h.may(k, from, to, is(record.WantPaused)) && h.may(k, 0, to, is(record.WantStopped))
}

// mayCopy reports whether m can have written the answer's value after position since.
func (h *history) mayCopy(m *Mirror, a answer, since int) bool {
	k, included := a.key, h.includes(m, a.key)
	if a.value == unset && k.kind == event.ConfigValue {
		return included && h.mayDisplace(m, a, since)
	}
	if a.value == unset { // only the deletion of an ACL is mirrored
		return k.kind == event.ACLValue && included && h.maySync(m, k, since, a.at)
	}
	for c := range id.Cluster(len(h.Names.Clusters)) {
		for _, w := range h.writes[k.on(c)] {
			from, fits := max(since, w.called), included && w.value == a.value
			if k.kind == event.OffsetValue { // brokers clamp offsets to the log, and lower any group's after a truncation
				from = h.stale(from)
				selected, _ := h.selectsGroup(m, id.Node(k.name), from, a.at)
				fits = (selected || c == k.cluster) && (a.value <= w.value || h.trimmed(place{anyCluster, k.partition}, a.value-1, 0))
			}
			if fits && w.called <= a.at && (h.maySync(m, k, from, a.at) || c == k.cluster && h.mayFence(m, a, w)) {
				return true
			}
		}
	}
	return false
}

// mayFence reports whether an unfinished stop can have lowered the group offset w to the answer.
func (h *history) mayFence(m *Mirror, a answer, w write) bool {
	if at, promoted := h.promoted[a.key.place]; a.key.kind != event.OffsetValue || promoted && at < w.called {
		return false
	}
	return a.value < w.value && h.mayBeStopOffset(a) &&
		h.may(desiredKey(m, a.key.partition.Topic), w.called, a.at, is(record.WantStopped))
}

// mayBeStopOffset reports whether the final log allows that a stop lowered group offsets to the answer. That is the offset of the
// stop's first marker or, under ClampsToStable, the last stable offset before the stop aborted the open transactions.
func (h *history) mayBeStopOffset(a answer) bool {
	b, known := h.batchThen(a.key.place, a.value, a.at)
	if !known || b != nil && (b.Control == record.Abort || b.Control == record.MirrorPidReset) {
		return true
	}
	log := h.leaders[a.key.place]
	switch {
	case !h.ClampsToStable:
		return false
	case a.value < log.firstKnown(): // the open transaction's records may have been deleted
		return true
	case b == nil: // or compacted
		return a.value < log.to
	}
	return b.Transactional && b.IsData() && b.Base == a.value && log.outcome(entry{batch: b, offset: b.Base}) != record.Commit
}

func (h *history) keyName(k key) string {
	topic := h.Names.Cluster(k.cluster) + "/" + h.Names.Topic(k.partition.Topic)
	switch k.kind {
	case event.TopicValue:
		return "the partition count of " + topic
	case event.ConfigValue:
		return record.ConfigKey(k.name).String() + " of " + topic
	case event.ACLValue:
		return fmt.Sprintf("ACL %q on %s", h.Names.Acl(k.name), h.Names.Cluster(k.cluster))
	case event.OffsetValue:
		return "the offset of group " + h.Names.Node(id.Node(k.name)) + " for " + h.placeName(k.place)
	}
	return "the desired state of " + topic + " in mirror " + h.Names.Mirror(id.Mirror(k.name))
}

func valueName(k key, value int64) string {
	switch {
	case value == unset:
		return "absent"
	case k.kind == event.ACLValue:
		return "present"
	case k.kind == event.ConfigValue:
		return record.ConfigText(record.ConfigKey(k.name), value)
	case k.kind == event.MirrorDescribed:
		return record.Desired(value).String()
	}
	return fmt.Sprint(value)
}
