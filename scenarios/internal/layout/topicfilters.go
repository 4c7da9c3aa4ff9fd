package layout

import (
	"maps"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// TopicFilterRecord returns the record that sets a topic list of mirror m, with what the list means for each topic.
func TopicFilterRecord(l *Layout, m *format.Mirror, exclude bool, entries []string) *record.TopicFilterRecord {
	filter := &record.TopicFilterRecord{Mirror: l.Mirror[m.Name], Exclude: exclude, Patterns: entries}
	for _, t := range slices.Sorted(maps.Keys(l.Names.Topics)) {
		filter.Intent = append(filter.Intent, record.TopicIntent{Topic: t, Passes: PassesTopic(exclude, entries, l.TopicName(t))})
	}
	return filter
}

// Exclusion is a topic that a config step has excluded from a mirror.
type Exclusion struct {
	Mirror format.MirrorRef
	Topic  string
	Paused bool // its failover waits for a resume
}

// PendingExclusions returns the excluded topics that are still mirrored or paused. Each has a failover ahead that no verdict covers yet.
func PendingExclusions(r Reader) (list []Exclusion) {
	l, layout := r.Ledger(), r.Layout()
	for _, t := range l.Metadata.Topics {
		for c := range id.Cluster(l.Clusters) {
			paused := t.Desired[c] == record.WantPaused
			if _, excluded := l.Production.TopicRejected(c, t.Mirror[c], t.ID); excluded && (paused || t.Desired[c] == record.WantMirroring) {
				mirror := format.MirrorRef{Cluster: layout.Names.Cluster(c), Name: layout.Names.Mirror(t.Mirror[c])}
				list = append(list, Exclusion{mirror, layout.TopicName(t.ID), paused})
			}
		}
	}
	return list
}

// ExclusionsSettled reports whether every failover by exclusion that needs no further step has begun.
func ExclusionsSettled(r Reader) bool {
	return !slices.ContainsFunc(PendingExclusions(r), func(x Exclusion) bool { return !x.Paused })
}
