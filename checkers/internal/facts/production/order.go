package production

import (
	"slices"

	"mirrorsim/model/id"
)

// step is one call of a method that changes a timeline.
type step struct {
	kind            stepKind
	cluster, source id.Cluster
	at              Moment
}

type stepKind uint8

const (
	requested stepKind = iota // only keeps a place in the order
	began
	followed
	relayed
	promoted
	deleted
	named
)

// Begin puts production on cluster c, unless the timeline has begun.
func (t *Timeline) Begin(c id.Cluster) {
	if !t.Begun() {
		t.insert(0, step{kind: began, cluster: c})
	}
}

// Request records that the operator has asked cluster c to start or to stop mirroring. Until the next request for c, its Follow, Relay
// and Promote steps take this place in the order of steps, however late they happen.
func (t *Timeline) Request(c id.Cluster) {
	t.forgetRequest(c)
	t.steps = append(slices.Clip(t.steps), step{kind: requested, cluster: c})
}

// Follow records that cluster c has begun to mirror source.
func (t *Timeline) Follow(c, source id.Cluster, now Moment) {
	t.insertStart(step{followed, c, source, now})
}

// Relay is Follow for a cluster without records. If it was production from the start, that was only because a chain of mirrors was
// started from its far end.
func (t *Timeline) Relay(c, source id.Cluster, now Moment) {
	t.insertStart(step{relayed, c, source, now})
}

// Promote records that cluster c has stopped mirroring source, and accepts writes. If the source is not known, it is c.
func (t *Timeline) Promote(c, source id.Cluster, now Moment) {
	t.insert(t.placeOf(c), step{promoted, c, source, now})
}

// Delete records that cluster c has deleted the topic.
func (t *Timeline) Delete(c id.Cluster, now Moment) {
	t.forgetRequest(c)
	t.insert(len(t.steps), step{kind: deleted, cluster: c, at: now})
}

// Name records that the operator says that cluster c is in production. Any promotion that has replaced c since it last became writable
// was a drill.
func (t *Timeline) Name(c id.Cluster, now Moment) {
	t.insert(len(t.steps), step{kind: named, cluster: c, at: now})
}

// insertStart adds a step by which a cluster begins to mirror. If that closes a loop, the other mirrors have aligned their logs first and
// this one has to wait, whichever the operator asked for first.
func (t *Timeline) insertStart(s step) {
	if upstream, _ := t.chain(s.source); slices.Contains(upstream, s.cluster) {
		t.Request(s.cluster)
	}
	t.insert(t.placeOf(s.cluster), s)
}

// placeOf returns the index in steps of the request for cluster c, or the end if there is none.
func (t *Timeline) placeOf(c id.Cluster) int {
	if i := slices.Index(t.steps, step{kind: requested, cluster: c}); i >= 0 {
		return i
	}
	return len(t.steps)
}

func (t *Timeline) forgetRequest(c id.Cluster) {
	if i := t.placeOf(c); i < len(t.steps) {
		t.steps = slices.Concat(t.steps[:i], t.steps[i+1:])
	}
}

// insert adds a step at index i. If a later step has been applied already, it derives the timeline from scratch.
func (t *Timeline) insert(i int, s step) {
	steps := slices.Concat(t.steps[:i], []step{s}, t.steps[i:])
	if slices.ContainsFunc(t.steps[i:], func(later step) bool { return later.kind != requested }) {
		*t, i = Timeline{steps: steps}, 0
	} else {
		*t = Timeline{steps, slices.Clone(t.terms), slices.Clone(t.candidates), slices.Clone(t.mirrors)}
	}
	for _, next := range steps[i:] {
		t.apply(next)
	}
}

func (t *Timeline) apply(s step) {
	switch s.kind {
	case requested:
	case began:
		t.begin(s.cluster)
	case followed:
		t.follow(s.cluster, s.source, s.at)
	case relayed:
		t.relay(s.cluster, s.source, s.at)
	case promoted:
		t.promote(s.cluster, s.source, s.at)
	case deleted:
		t.deleteTopic(s.cluster, s.at)
	case named:
		t.name(s.cluster, s.at)
	}
}
