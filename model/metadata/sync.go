package metadata

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Version returns the end of the last record that changed a topic, a mirror, a config or an ACL. Images with the same version give a
// metadata sync the same answers. Elections and the sync's own bookkeeping leave it alone, so an idle sync writes nothing.
func (m *Image) Version() int64 { return m.changedAt }

// SyncOffset returns the offset that a broker reports to a metadata sync: Version if the sync is versioned, otherwise Offset.
func (m *Image) SyncOffset(versioned bool) int64 {
	if versioned {
		return m.Version()
	}
	return m.Offset
}

func visibleToSync(r record.Metadata) bool {
	switch r.(type) {
	case *record.TopicRecord, *record.RemoveTopicRecord, *record.TopicPartitionsRecord, *record.TopicConfigRecord, *record.AclRecord,
		*record.MirrorRecord, *record.RemoveMirrorRecord, *record.MirrorTopicRecord:
		return true
	}
	_, isFilter := r.(*record.TopicFilterRecord) // discovery=skip-copies reads the source's lists
	return isFilter
}

// Synced returns the newest version of a source cluster's metadata that a sync has applied. It outlives the mirrors of that source.
func (m *Image) Synced(source id.Cluster) record.SourceVersion {
	for _, v := range m.synced {
		if v.Cluster == source {
			return v
		}
	}
	return record.SourceVersion{Cluster: source}
}

func (m *Image) applySync(r *record.SyncRecord) {
	others := slices.DeleteFunc(slices.Clone(m.synced), func(v record.SourceVersion) bool { return v.Cluster == r.Source.Cluster })
	m.synced = append(others, r.Source)
}
