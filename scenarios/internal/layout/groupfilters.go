package layout

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// GroupFilterRecord returns the record that sets a group filter of mirror m, with what the filter means for each group.
func GroupFilterRecord(l *Layout, m *format.Mirror, exclude bool, entries []string) *record.GroupFilterRecord {
	filter := &record.GroupFilterRecord{Mirror: l.Mirror[m.Name], Exclude: exclude, Patterns: entries}
	for _, g := range l.Groups() {
		filter.Intent = append(filter.Intent, record.GroupIntent{Group: g.Client, Passes: passesGroup(exclude, entries, g.Name)})
	}
	return filter
}

// GroupFilters follows the changes to the group filters of all mirrors. The zero value has none. A copy of the value is independent.
type GroupFilters struct {
	changes []groupChange // oldest first; never changed in place
}

// groupChange is a change to a group filter of a mirror on a cluster, for one group.
type groupChange struct {
	cluster id.Cluster
	typed.GroupFilterChanged
}

// Observe takes the next event, which happened on cluster c. A mirror that is deleted returns to the filters of its declaration.
func (g *GroupFilters) Observe(c id.Cluster, e *event.Event) {
	switch e.Kind {
	case event.GroupFilterChanged:
		g.changes = append(slices.Clip(g.changes), groupChange{c, typed.AsGroupFilterChanged(e)})
	case event.MirrorRemoved:
		removed := typed.AsMirrorRemoved(e).Mirror
		g.changes = slices.DeleteFunc(slices.Clone(g.changes), func(x groupChange) bool { return x.cluster == c && x.Mirror == removed })
	}
}

// Syncs reports whether the present filters of mirror m on cluster c let a group through.
func (g *GroupFilters) Syncs(l *Layout, c id.Cluster, m id.Mirror, group id.Node) bool {
	declared, name := l.Scenario.FindMirror(format.MirrorRef{Cluster: l.Names.Cluster(c), Name: l.Names.Mirror(m)}), l.Names.Node(group)
	passes := map[bool]bool{false: passesGroup(false, declared.Groups, name), true: passesGroup(true, declared.NoGroups, name)}
	for _, x := range g.changes {
		if x.cluster == c && x.Mirror == m && x.Group == group {
			passes[x.Exclude] = x.Passes
		}
	}
	return passes[false] && passes[true]
}

// AppendState appends the changes.
func (g *GroupFilters) AppendState(dst []byte) []byte {
	for _, x := range g.changes {
		dst = append(dst, byte(x.cluster), byte(x.Mirror), byte(x.Group), id.Bit(x.Exclude)|id.Bit(x.Passes)<<1)
	}
	return dst
}
