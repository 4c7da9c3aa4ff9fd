package layout

import (
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// StoredFilters returns the filters that a mirror has after the records of a metadata log. No event has their text.
func StoredFilters(log []record.Metadata, mirror id.Mirror) (m format.Mirror, exists bool) {
	for _, x := range log {
		switch x := x.(type) {
		case *record.MirrorRecord:
			if x.Mirror == mirror {
				m, exists = format.Mirror{Include: x.Include, Exclude: x.Exclude, Groups: x.Groups, NoGroups: x.NoGroups}, true
			}
		case *record.RemoveMirrorRecord:
			exists = exists && x.Mirror != mirror
		case *record.TopicFilterRecord:
			if x.Mirror == mirror {
				*filterOf(x.Exclude, &m.Include, &m.Exclude) = x.Patterns
			}
		case *record.GroupFilterRecord:
			if x.Mirror == mirror {
				*filterOf(x.Exclude, &m.Groups, &m.NoGroups) = x.Patterns
			}
		}
	}
	return m, exists
}

func filterOf(excludes bool, include, exclude *[]string) *[]string {
	if excludes {
		return exclude
	}
	return include
}
