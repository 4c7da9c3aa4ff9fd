package outside

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// mayDisplace reports whether m can have deleted the answer's compaction lag after position since, by copying a conflicting value of
// the other one.
func (h *history) mayDisplace(m *Mirror, a answer, since int) bool {
	lag := record.ConfigKey(a.key.name)
	if !lag.IsCompactionLag() {
		return false
	}
	for _, source := range h.keys {
		other := record.ConfigKey(source.name)
		here := a.key
		here.name = source.name
		if source.cluster == here.cluster || source.on(here.cluster) != here || other == lag || !other.IsCompactionLag() {
			continue
		}
		for _, w := range h.writes[source] {
			conflicts := func(value int64) bool { return lagsConflict(lag, value, w.value) }
			copied := w.called <= a.at && h.includes(m, here) && h.maySync(m, here, max(since, w.called), a.at)
			if copied && h.mayHaveHad(a, conflicts) {
				return true
			}
		}
	}
	return false
}

// mayHaveHad reports whether the answer's register can have had an acceptable value since its last certain write: by a request, or as a
// copy of another cluster's.
func (h *history) mayHaveHad(a answer, accept func(int64) bool) bool {
	written := func(w write) bool { return w.called <= a.at && accept(w.value) }
	for c := range id.Cluster(len(h.Names.Clusters)) {
		if c != a.key.cluster && slices.ContainsFunc(h.writes[a.key.on(c)], written) {
			return true
		}
	}
	return h.may(a.key, a.from, a.at, accept)
}

// blocked reports whether the source's answer is a compaction lag that conflicts with the destination's other one, which m excludes.
// Kafka refuses that pair.
func (h *history) blocked(m *Mirror, original answer) bool {
	lag := record.ConfigKey(original.key.name)
	if original.key.kind != event.ConfigValue || !lag.IsCompactionLag() {
		return false
	}
	for other := range record.ConfigKey(record.ConfigKeys) {
		if other != lag && other.IsCompactionLag() && m.ExcludedConfigs[other] {
			here := original.key.on(m.Cluster)
			here.name = uint64(other)
			local, answered := h.final[here]
			return answered && lagsConflict(lag, original.value, local.value)
		}
	}
	return false
}

// lagsConflict reports whether a value of one compaction lag conflicts with a value of the other.
func lagsConflict(lag record.ConfigKey, value, other int64) bool {
	return value != unset && other != unset && record.CompactionLagsConflict(func(k record.ConfigKey) string {
		if k == lag {
			return record.ConfigText(k, value)
		}
		return record.ConfigText(k, other)
	})
}
