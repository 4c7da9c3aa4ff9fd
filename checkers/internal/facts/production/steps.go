package production

import (
	"slices"

	"mirrorsim/model/id"
)

// This file has the rule of each step. order.go decides the order in which they apply.

func (t *Timeline) begin(c id.Cluster) {
	if !t.Begun() {
		t.candidates = []termIndex{t.ensureTerm(c)}
	}
}

// follow leaves the cluster that was in production from the start there, because no promotion has put another in its place.
func (t *Timeline) follow(c, source id.Cluster, now Moment) {
	t.begin(source)
	t.stopMirror(c)
	t.mirrors = append(t.mirrors, mirror{c, source})
	own := t.ensureTerm(c)
	chain, loops := t.chain(c)
	if loops && !t.terms[own].deleted { // a cluster that has deleted the topic is nobody's source, so it closes no loop
		return
	}
	head := t.ensureTerm(chain[len(chain)-1])
	switch {
	case t.isCandidate(own):
		t.giveBack(own, head)
	case t.precedes(head, own):
		t.eraseAsDrill(own)
	case t.precedes(own, head) && t.isCandidate(head):
		t.settleOn(head)
	}
	t.endDrill(own, now)
}

func (t *Timeline) relay(c, source id.Cluster, now Moment) {
	t.follow(c, source, now)
	own := t.termOf(c)
	if chain, loops := t.chain(c); !loops && t.current() == own && !t.terms[own].promoted {
		t.candidates = []termIndex{t.termOf(chain[len(chain)-1])}
	}
}

// giveBack moves production away from the candidate own, whose cluster now mirrors a chain that begins with term head.
func (t *Timeline) giveBack(own, head termIndex) {
	alone := len(t.candidates) == 1
	if alone && (t.terms[head].deleted || !t.terms[own].promoted && !t.terms[head].promoted) {
		return
	}
	t.eraseAsDrill(own)
	if !alone {
		return
	}
	if earlier := t.runningBefore(own); earlier != noTerm && earlier != head {
		t.candidates = append(t.candidates, earlier)
	}
	t.terms[head].drill = false
	t.candidates = append(t.candidates, head)
}

func (t *Timeline) promote(c, source id.Cluster, now Moment) {
	t.begin(source)
	t.stopMirror(c)
	if own := t.termOf(c); t.isCandidate(own) && !t.terms[own].deleted {
		t.terms[own].promoted, t.terms[own].declared, t.terms[own].readOnly = true, false, false
		t.withdraw(own)
		t.candidates = append(t.candidates, own)
		return
	}
	replaced := t.upstreamOf(source)
	own := t.beginTerm(c, replaced, now)
	current := t.terms[t.current()]
	if !current.named {
		replaced = t.reinstate(replaced)
	}
	if bystander := current.named && !current.deleted && !t.isCandidate(replaced); bystander {
		t.eraseAsDrill(own)
		return
	}
	t.candidates = slices.DeleteFunc(t.candidates, func(i termIndex) bool { return i == replaced || t.terms[i].deleted })
	t.candidates = append(t.candidates, own)
}

// reinstate is called when a mirror of term i is promoted. If that term ended with the topic's deletion, it was no drill after all, since
// its records live on. It returns the term that gives up production: i, or the one that i had replaced.
func (t *Timeline) reinstate(i termIndex) termIndex {
	for t.terms[i].drill && t.terms[i].deleted && t.terms[i].previous != noTerm {
		t.terms[i].drill = false
		i = t.terms[i].previous
	}
	return i
}

// upstreamOf returns the first candidate in the chain of mirrors that ends with cluster c, or else the term at the chain's head.
func (t *Timeline) upstreamOf(c id.Cluster) termIndex {
	chain, _ := t.chain(c)
	for _, cluster := range chain {
		if i := t.termOf(cluster); t.isCandidate(i) {
			return i
		}
	}
	return t.ensureTerm(chain[len(chain)-1])
}

func (t *Timeline) deleteTopic(c id.Cluster, now Moment) {
	t.stopMirror(c)
	own := t.ensureTerm(c)
	t.terms[own].deleted = true
	earlier := t.runningBefore(own)
	switch {
	case !t.isCandidate(own) || t.terms[own].named:
	case len(t.candidates) > 1:
		t.eraseAsDrill(own)
	case earlier != noTerm:
		t.eraseAsDrill(own)
		t.candidates = append(t.candidates, earlier)
	}
	t.endDrill(own, now)
}

func (t *Timeline) name(c id.Cluster, now Moment) {
	t.begin(c)
	own := t.termOf(c)
	interrupted := own != noTerm && t.running(own) && t.precedes(own, t.current())
	if !t.isCandidate(own) && !interrupted {
		replaced := t.current()
		t.withdraw(replaced)
		own = t.beginTerm(c, replaced, now)
		t.terms[own].declared = true
		_, t.terms[own].readOnly = t.sourceOf(c)
	}
	t.terms[own].named = true
	t.terms[own].from = min(t.terms[own].from, now) // an earlier stop may have finished later
	t.settleOn(own)
}

// settleOn makes term chosen the only candidate. The others were drills.
func (t *Timeline) settleOn(chosen termIndex) {
	for _, other := range slices.Clone(t.candidates) {
		for i := other; i != noTerm && i != chosen && !t.precedes(i, chosen); i = t.terms[i].previous {
			t.eraseAsDrill(i)
		}
	}
	t.candidates = []termIndex{chosen}
}

// runningBefore returns the latest term before own to which production can return, or noTerm.
func (t *Timeline) runningBefore(own termIndex) termIndex {
	i := t.terms[own].previous
	for i != noTerm && !t.running(i) {
		i = t.terms[i].previous
	}
	return i
}

func (t *Timeline) eraseAsDrill(i termIndex) {
	if x := &t.terms[i]; !x.drill {
		x.drill, x.drillEnd = true, stillRunning
	}
	t.withdraw(i)
}

// endDrill ends term i, if it is a drill that is still running.
func (t *Timeline) endDrill(i termIndex, now Moment) {
	if i != noTerm && t.terms[i].drill && t.terms[i].drillEnd == stillRunning {
		t.terms[i].drillEnd = now
	}
}

func (t *Timeline) withdraw(i termIndex) {
	t.candidates = slices.DeleteFunc(t.candidates, func(candidate termIndex) bool { return candidate == i })
}

func (t *Timeline) stopMirror(c id.Cluster) {
	t.mirrors = slices.DeleteFunc(t.mirrors, func(m mirror) bool { return m.destination == c })
}

func (t *Timeline) beginTerm(c id.Cluster, previous termIndex, now Moment) termIndex {
	t.endDrill(t.termOf(c), now)
	t.terms = append(t.terms, term{cluster: c, from: now, previous: previous, promoted: true})
	return termIndex(len(t.terms) - 1)
}

// ensureTerm returns the last term of cluster c. A cluster without one has been writable from the start.
func (t *Timeline) ensureTerm(c id.Cluster) termIndex {
	if t.termOf(c) == noTerm {
		t.terms = append(t.terms, term{cluster: c, previous: noTerm})
	}
	return t.termOf(c)
}
