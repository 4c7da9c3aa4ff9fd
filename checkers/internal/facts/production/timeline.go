package production

import (
	"encoding/binary"
	"math"
	"slices"

	"mirrorsim/model/id"
)

// Moment orders acts against the steps of a timeline. An act at a step's moment comes after that step.
type Moment uint32

// Act is something that a cluster did, such as deleting a record.
type Act struct {
	Cluster id.Cluster
	At      Moment
}

// Timeline is the history of production for one partition. The zero value has not begun. A copy is independent of the original,
// because steps change no slice in place.
type Timeline struct {
	steps []step // in the operator's order; the other fields follow from them

	terms      []term
	candidates []termIndex // the terms that may be production now, the most recent last; never empty once the timeline has begun
	mirrors    []mirror    // at most one for each destination
}

// termIndex is an index into Timeline.terms.
type termIndex int

const noTerm termIndex = -1

// term is a period in which a cluster accepts writes. Only the last term of a cluster can still be running.
type term struct {
	cluster  id.Cluster
	from     Moment    // 0 if the cluster was writable from the start
	previous termIndex // the term from which it took over production
	promoted bool      // a promotion has begun or confirmed it
	named    bool      // the operator has said that it is production
	declared bool      // that statement has begun it, and no promotion has followed
	readOnly bool      // and the cluster was a mirror then, which has not been promoted since
	deleted  bool      // the cluster has deleted the topic
	drill    bool      // it never was production
	drillEnd Moment    // if it is a drill, the moment from which the cluster is no longer in it
}

// stillRunning is the drillEnd of a drill whose cluster has neither become a mirror nor deleted the topic.
const stillRunning Moment = math.MaxUint32

type mirror struct{ destination, source id.Cluster }

// Begun reports whether production is known. It is not before the first mirror starts.
func (t *Timeline) Begun() bool { return len(t.candidates) > 0 }

// Current returns the cluster in production, or the most recent of several candidates. ok is false if the timeline has not begun, or
// that cluster has deleted the topic.
func (t *Timeline) Current() (c id.Cluster, ok bool) {
	if !t.Begun() {
		return 0, false
	}
	current := &t.terms[t.current()]
	return current.cluster, !current.deleted
}

// Candidates returns the clusters that may be in production. There are several if the steps do not decide between them. A cluster that
// has deleted the topic is still listed if production had nowhere to go.
func (t *Timeline) Candidates() []id.Cluster {
	clusters := make([]id.Cluster, len(t.candidates))
	for i, candidate := range t.candidates {
		clusters[i] = t.terms[candidate].cluster
	}
	return clusters
}

// IsCandidate reports whether cluster c may be in production.
func (t *Timeline) IsCandidate(c id.Cluster) bool { return t.isCandidate(t.termOf(c)) }

// OnCopy reports whether production is on a read-only copy, because the operator has named one.
func (t *Timeline) OnCopy() bool { return t.Begun() && t.terms[t.current()].readOnly }

// HasLeft reports whether production has at some time moved away from cluster c. It may have returned since. A drill does not count.
func (t *Timeline) HasLeft(c id.Cluster) bool {
	for _, candidate := range t.candidates {
		for i := t.terms[candidate].previous; i != noTerm; i = t.terms[i].previous {
			if x := &t.terms[i]; x.cluster == c && !x.drill {
				return true
			}
		}
	}
	return false
}

// Unchanged reports whether Follow has already been applied to this mirror, and has moved production away from its destination.
func (t *Timeline) Unchanged(c, source id.Cluster) bool {
	return slices.Contains(t.mirrors, mirror{c, source}) && !t.IsCandidate(c)
}

// ByProduction reports whether the cluster of an act was in production at that moment, given that production ends on cluster end.
// If end is no candidate, the most recent candidate stands for it. Before the timeline has begun, every cluster is its own production.
func (t *Timeline) ByProduction(end id.Cluster, act Act) bool {
	if !t.Begun() {
		return act.Cluster == end
	}
	last := t.termOf(end)
	if !t.isCandidate(last) {
		last = t.current()
	}
	return t.descends(last, act)
}

// Final reports whether an act is by production wherever production may yet end, even if a failover turns out to be a drill.
func (t *Timeline) Final(act Act) bool {
	for i := range termIndex(len(t.terms)) {
		if (t.isCandidate(i) || t.running(i)) && !t.descends(i, act) {
			return false
		}
	}
	return true
}

// Move is a change of the cluster in production.
type Move struct {
	From, To id.Cluster
	At       Moment
}

// DeclaredMoves returns the moves that were no drills, and that the operator has made by naming a cluster, without a promotion.
func (t *Timeline) DeclaredMoves() (moves []Move) {
	for _, x := range t.terms {
		if !x.declared || x.drill {
			continue
		}
		from := x.previous
		for t.terms[from].drill && t.terms[from].previous != noTerm {
			from = t.terms[from].previous
		}
		moves = append(moves, Move{t.terms[from].cluster, x.cluster, x.from})
	}
	return moves
}

// InDrill reports whether an act happened during a drill on its cluster.
func (t *Timeline) InDrill(act Act) bool {
	return slices.ContainsFunc(t.terms, func(x term) bool {
		return x.drill && x.cluster == act.Cluster && x.from <= act.At && act.At < x.drillEnd
	})
}

// descends reports whether the act belongs to term last, or to the term that was production in its place at that moment.
func (t *Timeline) descends(last termIndex, act Act) bool {
	for i := last; i != noTerm; i = t.terms[i].previous {
		if x := &t.terms[i]; !x.drill && x.from <= act.At {
			return x.cluster == act.Cluster
		}
	}
	return false
}

func (t *Timeline) current() termIndex { return t.candidates[len(t.candidates)-1] }

func (t *Timeline) isCandidate(i termIndex) bool { return slices.Contains(t.candidates, i) }

// termOf returns the last term of cluster c, or noTerm.
func (t *Timeline) termOf(c id.Cluster) termIndex {
	for i, x := range slices.Backward(t.terms) {
		if x.cluster == c {
			return termIndex(i)
		}
	}
	return noTerm
}

// running reports whether production can return to term i without a promotion.
func (t *Timeline) running(i termIndex) bool {
	x := &t.terms[i]
	_, mirroring := t.sourceOf(x.cluster)
	return t.termOf(x.cluster) == i && !mirroring && !x.deleted && !x.drill
}

// precedes reports whether term later took over from term earlier, directly or through other terms.
func (t *Timeline) precedes(earlier, later termIndex) bool {
	for i := t.terms[later].previous; i != noTerm; i = t.terms[i].previous {
		if i == earlier {
			return true
		}
	}
	return false
}

func (t *Timeline) sourceOf(c id.Cluster) (source id.Cluster, ok bool) {
	i := slices.IndexFunc(t.mirrors, func(m mirror) bool { return m.destination == c })
	if i < 0 {
		return 0, false
	}
	return t.mirrors[i].source, true
}

// chain returns cluster c and the clusters from which it mirrors, in that order. loops reports whether the last one is a mirror too.
func (t *Timeline) chain(c id.Cluster) (clusters []id.Cluster, loops bool) {
	for mirroring := true; mirroring; c, mirroring = t.sourceOf(c) {
		if slices.Contains(clusters, c) {
			return clusters, true
		}
		clusters = append(clusters, c)
	}
	return clusters, false
}

// AppendState appends a fingerprint of the timeline.
func (t *Timeline) AppendState(dst []byte) []byte {
	dst = binary.AppendUvarint(dst, uint64(len(t.steps)))
	for _, s := range t.steps {
		dst = binary.AppendUvarint(append(dst, byte(s.kind), byte(s.cluster), byte(s.source)), uint64(s.at))
	}
	return dst
}
