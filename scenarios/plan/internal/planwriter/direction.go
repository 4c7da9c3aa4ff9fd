package planwriter

import (
	"cmp"

	"mirrorsim/scenarios/internal/kafka/snapshot"
)

// link is one direction of a mirror resource.
type link struct {
	resource string
	from, to int // clusters
}

// unnamed is the name of a mirror that no output lists.
const unnamed = "dr"

func forward(resource string) link { return link{resource: resource, from: source, to: mirror} }

func back(resource string) link { return link{resource: resource, from: mirror, to: source} }

// listing is what the mirror states of one cluster say about a topic. A cluster lists the topics that are mirrored to it.
type listing struct {
	resource string // empty if the topic is not listed
	running  bool   // a partition is not STOPPED, so the topic is read-only there
}

// listings returns the listing of each topic that has a mirror state. A running mirror takes precedence over a stopped one.
func listings(x *snapshot.Cluster) map[string]listing {
	topics := map[string]listing{}
	for _, p := range sortedPartitions(x.States, nil) {
		s := x.States[p]
		running := s.State != "STOPPED"
		if old, listed := topics[p.Topic]; !listed || running && !old.running {
			topics[p.Topic] = listing{resource: s.Mirror, running: running}
		}
	}
	return topics
}

// listsEveryTopic reports whether a topic without a mirror state on x is in no mirror to x. The output of --failed does not show that.
func listsEveryTopic(x *snapshot.Cluster) bool {
	for _, s := range x.States {
		if s.State != "FAILED" {
			return !x.StatesPartial
		}
	}
	return false
}

// linkOf returns the mirror that a topic is in. It reports false if the topic is known to be in none.
func (w *writer) linkOf(name string) (link, bool) {
	onSource := w.listed[source][name]
	onMirror := w.listed[mirror][name]
	switch {
	case onSource.running && !onMirror.running:
		return back(onSource.resource), true
	case onMirror.resource != "" || w.State != "":
		if onSource.running {
			w.unknown.add(name, "the source is itself a mirror of it, but the plan takes the source to be writable: "+
				"check which mirror runs, and import again")
		} else if onSource.resource != "" && onMirror.resource != "" && !onMirror.running {
			w.unknown.add(name, "STOPPED on both clusters; the plan takes it to have failed over to the mirror last: "+
				"if it has failed back since, swap --source and --mirror")
		}
		return forward(cmp.Or(onMirror.resource, unnamed)), true
	case onSource.resource != "":
		w.unknown.add(name, "it has failed over to the source and is not mirrored back: a failover leaves its new records behind; "+
			"check that they are not needed, or start a mirror back, which discards the records that only the mirror cluster has")
		return back(onSource.resource), true
	}
	return forward(unnamed), !w.listsEveryTopic
}

// raiseOrigin corrects a partition that is mirrored to the source for the order of the readings. The mirror cluster is read first, so
// the copy of a healthy partition can appear ahead of its origin, which must have grown at least as far.
func (w *writer) raiseOrigin(p *partition) {
	origin := &p.sides[mirror]
	copied := &p.sides[source]
	if p.State != "MIRRORING" || !origin.measured || copied.end <= origin.end {
		return
	}
	raised := *origin
	raised.end = copied.end
	raised.highWatermark = copied.end
	raised.lastStable = nil
	if _, diverged := ownEpochStart(&raised, copied); diverged {
		return
	}
	*origin = raised
	w.unknown.add(p.String(), "its copy on the source is ahead, as when the mirror is measured first; "+
		"the end on the mirror is raised to that of the copy, so its lag is not known: measure the source first, and correct end")
}
