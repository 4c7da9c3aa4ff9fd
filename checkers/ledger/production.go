package ledger

import (
	"cmp"
	"math"
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/production"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Production records the failovers of each partition, and which cluster is in production, in its [Losses]. It also keeps what decides
// that: the topics that each mirror includes, and the operator's requests.
//
// A [Failover] is recorded when STOPPED takes effect, and the batches that the source had and the destination lacks are listed then. A
// batch stops counting as lost once the cluster in production holds it again. The lists here are replaced on every change, so a copy of
// the struct is a clone.
type Production struct {
	ledger *Ledger

	moment        production.Moment // of the latest step of any partition's timeline
	inclusions    []inclusion       // never changed in place
	topicFilters  []topicFilter     // oldest first; never changed in place
	repeatedStops []repeatedStop    // never changed in place
}

// appendState leaves out the failovers, which are appended with their partitions.
func (pr *Production) appendState(dst []byte) []byte {
	dst = Words(dst, uint64(len(pr.inclusions)), uint64(len(pr.topicFilters)), uint64(len(pr.repeatedStops)))
	for _, x := range pr.inclusions {
		dst = Words(dst, x.word())
	}
	for _, x := range pr.topicFilters {
		dst = Words(dst, x.word(), uint64(x.after), flagBits(x.exclude, x.passes, x.declared, x.rejectedAt > 0))
	}
	for _, x := range pr.repeatedStops {
		dst = Words(dst, uint64(x.op), uint64(x.cluster), uint64(x.topic))
	}
	return dst
}

func (x inclusion) word() uint64 {
	return uint64(x.cluster)<<40 | uint64(x.mirror)<<32 | uint64(x.topic)
}

// This file passes the operator's steps to each partition's production.Timeline. Losses.Authority and Failover.Undone follow from it.

// inclusion says that the patterns of a mirror on a cluster cover a topic.
type inclusion struct {
	cluster id.Cluster
	mirror  id.Mirror
	topic   id.Topic
}

func (pr *Production) foldMirrorIncludes(c id.Cluster, includes typed.MirrorIncludes) {
	if includes.Topic != 0 {
		pr.inclusions = append(slices.Clip(pr.inclusions), inclusion{c, includes.Mirror, includes.Topic})
	}
}

// actOf returns an act of cluster c at the present moment.
func (pr *Production) actOf(c id.Cluster) production.Act {
	return production.Act{Cluster: c, At: pr.moment}
}

// nextMoment returns the moment of a new step of some timeline. All timelines share the count, because partitions borrow them.
func (pr *Production) nextMoment() production.Moment {
	pr.moment++
	return pr.moment
}

// recordPromotion applies a completed failover, which is the last of Losses.Failovers.
func (pr *Production) recordPromotion(pt *Part) {
	l := pr.ledger
	x := &pt.Loss
	f := &x.Failovers[len(x.Failovers)-1]
	source := f.Source
	if source == NoCluster {
		source = f.Destination
	}
	if l.Topic(pt).Desired[f.Destination] != record.WantStopped { // the latest request did not ask for this
		x.timeline.Request(f.Destination)
	}
	l.Records.bookkeeper(pt).deleteOverdue(f.Destination)
	f.moment = pr.nextMoment()
	x.timeline.Promote(f.Destination, source, f.moment)
	x.moved, x.repointed = f.moment, x.repointed&^book.Only(f.Destination)
	l.Metadata.markFailedOver(pt)
	pr.applyTimeline(pt, f.Source == x.Authority)
	l.Records.bookkeeper(pt).activated(f.Destination, f.began)
	x.inheritAborts(l.Logs.OfCluster(pt, f.Destination))
}

// recordFollowing applies that cluster c is about to align its log to source.
func (pr *Production) recordFollowing(pt *Part, c, source id.Cluster) {
	x := &pt.Loss
	if source == NoCluster || x.timeline.Unchanged(c, source) {
		return
	}
	wasActive := x.Authority == c
	if own := pr.ledger.Logs.OfCluster(pt, c); own == nil || own.End == 0 {
		x.timeline.Relay(c, source, pr.nextMoment())
	} else {
		x.timeline.Follow(c, source, pr.nextMoment())
	}
	pr.applyTimeline(pt, false)
	if wasActive && x.Authority != c && x.between(c, source) < 0 {
		x.repointed |= book.Only(c)
	}
}

// recordTopicDeletion applies that cluster c is about to delete the topic.
func (pr *Production) recordTopicDeletion(pt *Part, c id.Cluster) {
	pt.Loss.timeline.Delete(c, pr.nextMoment())
	pt.Loss.repointed &^= book.Only(c)
	pr.applyTimeline(pt, false)
}

// foldProductionNamed applies the operator's statement that a topic is in production on cluster c.
func (pr *Production) foldProductionNamed(c id.Cluster, topic id.Topic) {
	for _, t := range pr.ledger.Metadata.Topics {
		if t.ID == topic || pr.isReplacedBy(t, c, topic) {
			pr.name(c, t.ID)
		}
	}
}

// isReplacedBy reports whether the clients of t move when the operator names its namesake on cluster c. Clients know a topic by its name,
// so they do if a mirror leads from t to c, unless the namesake serves clients of its own: it has records, and the mirror leaves t out.
func (pr *Production) isReplacedBy(t *Topic, c id.Cluster, namesake id.Topic) bool {
	l := pr.ledger
	if names := l.Topology.Names; t.Partitions[c].N > 0 || names.BaseName(t.ID) != names.BaseName(namesake) {
		return false
	}
	inUse := slices.ContainsFunc(l.Parts, func(pt *Part) bool {
		log := l.Logs.OfCluster(pt, c)
		return pt.ID.Topic == namesake && log != nil && log.End > 0
	})
	for m, source := range l.Metadata.Sources[c] {
		if source != NoCluster && t.Partitions[source].N > 0 && (!inUse || pr.selects(inclusion{c, id.Mirror(m), t.ID}, pr.moment+1)) {
			return true
		}
	}
	return false
}

// name puts a topic in production on cluster c.
func (pr *Production) name(c id.Cluster, topic id.Topic) {
	l := pr.ledger
	parts := slices.DeleteFunc(slices.Clone(l.Parts), func(pt *Part) bool { return pt.ID.Topic != topic })
	for _, pt := range parts { // before any is named, which would look like a failover that the others have missed
		pt.Loss.timeline = *pr.productionOf(pt)
	}
	for _, pt := range parts {
		for home, cp := range pt.In {
			if cp.Registered { // without a mirror, the topic has been in production where it is
				pt.Loss.timeline.Begin(id.Cluster(home))
			}
		}
		l.Records.bookkeeper(pt).deleteOverdue(c)
		pt.Loss.timeline.Name(c, pr.nextMoment())
		pt.Loss.moved = pr.moment
		l.Metadata.markFailedOver(pt)
		pr.applyTimeline(pt, false)
	}
}

// applyTimeline updates what follows from the timeline of pt. tookOver says that a new active cluster has taken over from the old one.
func (pr *Production) applyTimeline(pt *Part, tookOver bool) {
	l := pr.ledger
	x := &pt.Loss
	x.Failovers = slices.Clone(x.Failovers) // clones share it
	for i := range x.Failovers {
		f := &x.Failovers[i]
		f.Undone = x.timeline.InDrill(production.Act{Cluster: f.Destination, At: f.moment})
	}
	switch current, ok := x.timeline.Current(); {
	case !ok:
		x.Authority = NoCluster
	case current != x.Authority:
		if x.moved > 0 {
			x.moved = pr.moment
		}
		pr.setAuthority(pt, current, tookOver)
		l.Records.bookkeeper(pt).activated(current, math.MaxUint64)
	}
	for i := range l.Groups.reads {
		l.Groups.countSkips(&l.Groups.reads[i])
	}
}

// productionOf returns the timeline that decides where pt is in production.
func (pr *Production) productionOf(pt *Part) *production.Timeline {
	return &pr.leadingPart(pt).Loss.timeline
}

// leadingPart returns the partition whose failovers move the clients of pt. That is pt itself, unless it has missed one.
//
// Clients move by topic, and an operator who mirrors by pattern moves every topic that it covers. A cluster that was promoted for one of
// those partitions therefore has to serve pt too, even if it never had it, unless its own mirror of pt is still running.
func (pr *Production) leadingPart(pt *Part) *Part {
	leading := cmp.Or(pr.coveringPart(pt), pr.namesakePart(pt))
	if latest := pr.ledger.Topic(pt).failedOver; latest != nil {
		leading = pr.ledger.Seek(*latest)
	}
	if leading == nil {
		return pt
	}
	c, _ := leading.Loss.timeline.Current()
	own, _ := pt.Loss.timeline.Current()
	if missed := pt.Loss.moved == 0 || own != c && pt.Loss.moved < leading.Loss.moved; missed && !pt.In[c].Mirrored {
		return leading
	}
	return pt
}

// coveringPart returns a partition that has failed over through a mirror whose patterns cover the topic of pt, or nil. It also returns
// nil once that topic has failed over itself.
func (pr *Production) coveringPart(pt *Part) *Part {
	if len(pr.inclusions)+len(pr.topicFilters) == 0 || pr.ledger.Topic(pt).failedOver != nil {
		return nil
	}
	for _, other := range pr.ledger.Parts {
		covers := func(f Failover) bool {
			hadTopic := f.Source != NoCluster && (pt.In[f.Source].Registered || pt.In[f.Source].born > 0)
			return !f.Undone && hadTopic && pr.movesWith(pt.ID.Topic, f, other.ID.Topic)
		}
		if slices.ContainsFunc(other.Loss.Failovers, covers) {
			return other
		}
	}
	return nil
}

// namesakePart returns a partition of the topic that pt has replaced on an old source, or nil. Clients know a topic by its name, so
// production stays where that topic has moved.
func (pr *Production) namesakePart(pt *Part) *Part {
	l := pr.ledger
	name := l.Topology.Names.BaseName(pt.ID.Topic)
	recreated := name != l.Topology.Names.Topic(pt.ID.Topic)
	if !recreated {
		return nil
	}
	for _, t := range slices.Backward(l.Metadata.Topics) {
		if l.Topology.Names.BaseName(t.ID) != name || t.failedOver == nil {
			continue
		}
		namesake := l.Seek(*t.failedOver)
		_, exists := namesake.Loss.timeline.Current()
		for c, cp := range pt.In {
			if exists && cp.Registered && namesake.Loss.timeline.HasLeft(id.Cluster(c)) {
				return namesake
			}
		}
	}
	return nil
}

// ProductionLeft reports whether the production of p has moved away from cluster c, other than in a drill, and whether it is back there.
func (pr *Production) ProductionLeft(p id.Partition, c id.Cluster) (left, back bool) {
	pt := pr.ledger.Seek(p)
	if pt == nil {
		return false, false
	}
	timeline := pr.productionOf(pt)
	return timeline.HasLeft(c), timeline.IsCandidate(c)
}

// DrillTest returns a function that reports whether cluster c is in a drill of pt at the present moment. Only later steps tell a drill
// from a failover, so the function takes a later ledger of the same run.
func (pt *Part) DrillTest(l *Ledger, c id.Cluster) func(later *Ledger) bool {
	p, now := pt.ID, l.Production.actOf(c)
	return func(later *Ledger) bool { return later.Production.productionOf(later.Seek(p)).InDrill(now) }
}

// ForgottenOn returns the cluster on which p has stayed because its topic was never mirrored, while another topic has failed over from
// there. Otherwise it returns NoCluster. inMirror says that a mirror has the topic, and has copied nothing yet.
func (pr *Production) ForgottenOn(p id.Partition) (on id.Cluster, inMirror bool) {
	l := pr.ledger
	pt := l.Seek(p)
	if pt == nil || slices.ContainsFunc(l.Parts, func(other *Part) bool { return other.Topic == pt.Topic && pr.wasMirrored(other) }) {
		return NoCluster, false
	}
	serving := pr.serving(pt)
	for c, cp := range pt.In {
		left := func(other *Part) bool { return other.Loss.timeline.HasLeft(id.Cluster(c)) }
		if cp.Registered && (serving == 0 || serving.Has(id.Cluster(c))) && slices.ContainsFunc(l.Parts, left) {
			return id.Cluster(c), slices.ContainsFunc(l.Topic(pt).Desired, mirrors)
		}
	}
	return NoCluster, false
}

// wasMirrored reports whether a copy of pt has been promoted, or has a log that is not empty.
func (pr *Production) wasMirrored(pt *Part) bool {
	for c, cp := range pt.In {
		if log := pr.ledger.Logs.OfCluster(pt, id.Cluster(c)); cp.Mirrored && log != nil && log.End > 0 {
			return true
		}
	}
	return len(pt.Loss.Failovers) > 0
}

// answersFor reports whether the protocol has to keep the records of cluster c, because c is in production. A read-only copy that the
// operator has named still follows its source, so what it lacks is the runbook's loss.
func (x *Losses) answersFor(c id.Cluster) bool { return c == x.Authority && !x.timeline.OnCopy() }

// stayedOn returns the cluster on which pt has stayed, although a mirror whose patterns cover it has failed over, or NoCluster.
func (a *audit) stayedOn() id.Cluster {
	covering := a.Production.coveringPart(a.pt)
	if covering == nil {
		return NoCluster
	}
	moved, _ := covering.Loss.timeline.Current()
	for c, cp := range a.pt.In {
		if cp.Registered && !cp.Mirrored && id.Cluster(c) != moved {
			return id.Cluster(c)
		}
	}
	return NoCluster
}

// serving returns the clusters that have to serve all records of a partition: those that may be in production. It is empty until
// production has moved for the first time.
func (pr *Production) serving(pt *Part) (set book.Clusters) {
	if x := &pr.leadingPart(pt).Loss; x.moved > 0 {
		for _, c := range x.timeline.Candidates() {
			set |= book.Only(c)
		}
	}
	return set
}

// responsible returns the clusters that have to serve w, given the result of serving. Without a failover that is the source, or the
// cluster that w was written to if the source never had it.
func (pt *Part) responsible(w *book.Write, serving book.Clusters) book.Clusters {
	switch source, _ := pt.Loss.timeline.Current(); {
	case serving != 0:
		return serving
	case pt.Loss.timeline.Begun() && w.Copies.Has(source):
		return book.Only(source)
	}
	return book.Only(w.Cluster)
}

// wasPromoted reports whether the last failover that involved the cluster of an act, before that act, was to it. A failover from it that
// was undone has taken nothing from it.
func (x *Losses) wasPromoted(act production.Act) bool {
	for _, f := range slices.Backward(x.Failovers) {
		if f.moment <= act.At && (f.Destination == act.Cluster || f.Source == act.Cluster && !f.Undone) {
			return f.Destination == act.Cluster
		}
	}
	return false
}
