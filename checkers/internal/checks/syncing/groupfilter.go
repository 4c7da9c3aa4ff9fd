package syncing

import (
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// groupFilters checks, for metadata-sync, that a mirror stops syncing a group's offsets once a changed filter rejects the group.
// A sync that is under way, or whose broker has not replayed the change, has ledger.SyncSettles without a fault to finish.
type groupFilters struct {
	checks.Defaults
	rejections []rejection
}

// rejection is a changed filter that has rejected a group ever since.
type rejection struct {
	cluster id.Cluster
	mirror  id.Mirror
	group   id.Node
	exclude bool
	since   id.Duration
	index   uint64 // of the change
}

func (*groupFilters) Properties() []property.ID { return []property.ID{property.MetadataSync} }

func (*groupFilters) Kinds() []event.Kind {
	return []event.Kind{event.GroupFilterChanged, event.MirrorRemoved, event.OffsetStored}
}

func (c *groupFilters) Clone() checks.Checker {
	return &groupFilters{rejections: slices.Clone(c.rejections)}
}

func (c *groupFilters) AppendState(dst []byte) []byte {
	for _, x := range c.rejections {
		dst = append(dst, byte(x.cluster), byte(x.mirror), byte(x.group), id.Bit(x.exclude))
	}
	return dst
}

func (c *groupFilters) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	here := l.Cluster(e.Node)
	ofMirror := func(x rejection) bool { return x.cluster == here && x.mirror == e.Mirror }
	switch e.Kind {
	case event.MirrorRemoved:
		c.rejections = slices.DeleteFunc(c.rejections, ofMirror)
	case event.GroupFilterChanged:
		change := typed.AsGroupFilterChanged(e)
		same := func(x rejection) bool { return ofMirror(x) && x.group == change.Group && x.exclude == change.Exclude }
		if change.Passes {
			c.rejections = slices.DeleteFunc(c.rejections, same)
		} else if !slices.ContainsFunc(c.rejections, same) {
			c.rejections = append(c.rejections, rejection{here, e.Mirror, change.Group, change.Exclude, e.At, e.Index})
		}
	case event.OffsetStored:
		stored := typed.AsOffsetStored(e)
		oldest := slices.IndexFunc(c.rejections, func(x rejection) bool { return ofMirror(x) && x.group == stored.Group })
		if oldest >= 0 && stored.Origin == record.CommitMirror {
			c.rejections[oldest].synced(l, e, stored.Offset, r)
		}
	}
}

// synced judges an offset that the mirror has stored for the rejected group.
func (x *rejection) synced(l *ledger.Ledger, e *event.Event, offset int64, r *checks.Reporter) {
	r.Exercised(property.MetadataSync)
	if !longSince(r, l, x.cluster, l.Metadata.SourceCluster(x.cluster, x.mirror), x.since) {
		return
	}
	filter := "mirror.groups.include"
	if x.exclude {
		filter = "mirror.groups.exclude"
	}
	what := "committed offset " + spell.Num(offset) + " for group " + l.Name(x.group) + ", which " + filter + " now rejects"
	reportWrite(l, e, written(l, symptom.SyncOfExcluded, e).Client(x.group).At(offset), what, x.index, r)
}
