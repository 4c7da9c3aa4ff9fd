package mechanism

import (
	"cmp"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// alignment is the log alignment on the violated cluster that the violation depends on.
type alignment struct {
	lookup  *event.Event // the source's response with the LME; nil if the partition never aligned, and then all is empty
	cut     *event.Event // the leader's truncation; nil if it removed nothing
	earlier events       // on the violated cluster, before the lookup
	later   events
	source  events // on the source cluster, before the lookup

	lme        int32 // the epoch that the lookup returned, or -1
	cutTo      int64 // the log end offset after the truncation, if there was one
	isFailback bool  // the source was a mirror of this cluster, and has been stopped
}

var answeredLookup = is(func(lookup typed.LookupReturned) bool { return lookup.Code == wire.OK })

// sourceOf returns the cluster that answered a lookup.
func (s *scene) sourceOf(lookup *event.Event) id.Cluster {
	return s.clusterOf(typed.AsLookupReturned(lookup).Source)
}

// findAlignment prefers the lookup or the truncation that the violation cites, then the last truncation that removed the batch it names,
// then the last one.
func (s *scene) findAlignment() alignment {
	cuts := s.here.where(removal, s.aligns)
	cited := func(e *event.Event) bool { return slices.Contains(s.cites[:], e.Index) }
	cut := cmp.Or(cuts.last(cited), cuts.last(truncationOf(s.offset())), cuts.last())
	lookup := cmp.Or(s.here.before(cut).last(answeredLookup), s.here.last(answeredLookup))
	if revealing := s.here.last(answeredLookup, cited); revealing != nil && revealing.Index > lookup.Index {
		lookup, cut = revealing, nil
	}
	if lookup == nil {
		return alignment{}
	}
	source := s.on(s.sourceOf(lookup)).before(lookup)
	reverse := source.last(answeredLookup)
	a := alignment{
		lookup:     lookup,
		cut:        cut,
		earlier:    s.here.before(lookup),
		later:      s.here.after(lookup),
		source:     source,
		lme:        typed.AsLookupReturned(lookup).Epoch,
		isFailback: source.after(reverse).has(stopped) && s.sourceOf(reverse) == s.cluster,
	}
	if cut != nil {
		a.cutTo = typed.AsTruncated(cut).LogEnd
	}
	return a
}

// aligns selects the events of a leader between its lookup and its first mirrored batch.
func (s *scene) aligns(e *event.Event) bool {
	previous := s.here.before(e).last(by(e.Node), func(x *event.Event) bool {
		return answeredLookup(x) || x.Kind == event.Appended || x.Kind == event.BecameFollower
	})
	return previous != nil && answeredLookup(previous)
}

// inAlignment makes a fact of a statement about that alignment. It is false if there was none.
func inAlignment(holds func(alignment) bool) fact {
	return func(s *scene) bool {
		a := s.alignment()
		return a.lookup != nil && holds(a)
	}
}

func (a alignment) truncates() bool { return a.cut != nil }

func (a alignment) hasLME() bool { return a.lme >= 0 }

// wipes: without an LME, the leader removed its whole log.
func (a alignment) wipes() bool { return a.truncates() && !a.hasLME() && a.cutTo == 0 }

func (a alignment) failsBack() bool { return a.isFailback }

func (a alignment) isFirstStart() bool { return !a.isFailback && !a.earlier.has(answeredLookup) }

// sourceLacksPartition: a user added the partition here, and the source has it only from a metadata sync, if at all.
func (a alignment) sourceLacksPartition() bool {
	grown := func(h events) *event.Event {
		return h.before(h.last(created)).last(kind(event.TopicCreated, event.TopicGrown))
	}
	here, there := grown(a.earlier), grown(a.source)
	synced := there == nil || there.Kind == event.TopicGrown && !byUser(there) && !a.source.has(kind(event.Appended))
	return here != nil && here.Kind == event.TopicGrown && byUser(here) && synced
}

// restartsStoppedMirror: this cluster was stopped after the source's last stop, so its own LME is the newer one.
func (a alignment) restartsStoppedMirror() bool {
	own := a.earlier.last(stopped)
	copied := a.earlier.before(own).last(is(func(fetch typed.MirrorFetched) bool { return fetch.Code == wire.OK }))
	sameSource := copied != nil && a.source.has(by(typed.AsMirrorFetched(copied).Source))
	return sameSource && !a.source.after(copied).has(stopped)
}

// missesLMEOfAnotherMirror: the source returned no LME, although it stores one under another mirror name.
func (a alignment) missesLMEOfAnotherMirror() bool {
	commit := a.source.last(kind(event.PositionCommitted))
	return !a.hasLME() && commit != nil && typed.AsPositionCommitted(commit).Epoch >= 0 && commit.Mirror != a.lookup.Mirror
}

func (a alignment) followsCompaction() bool {
	return a.truncates() && a.earlier.has(kind(event.Compacted))
}

// truncatesNewerEpoch: the cluster had written records of its own in an epoch above the LME.
func (a alignment) truncatesNewerEpoch() bool {
	return a.hasLME() && a.earlier.has(ownWrite, is(func(write typed.Appended) bool { return write.Batch.LeaderEpoch > a.lme }))
}

// followerHadCompacted: a replica other than the aligning leader had compacted its log, and truncated it afterwards.
func (a alignment) followerHadCompacted() bool {
	return a.earlier.has(kind(event.Compacted), func(e *event.Event) bool {
		return e.Node != a.lookup.Node && a.later.has(removal, by(e.Node))
	})
}

// waitedForSourcePartition: the partition had failed, and a user has since added partitions on the source.
func (a alignment) waitedForSourcePartition() bool {
	failure := a.earlier.first(stored(record.Failed))
	return failure != nil && a.source.after(failure).has(kind(event.TopicGrown), byUser)
}

// compactsNamedBatch: before the alignment, compaction had removed records of the batch that the violation names.
func (s *scene) compactsNamedBatch() bool {
	return s.alignment().earlier.has(compactionOf(s.offset()))
}

// cutsNamedBatch: the alignment truncated the batch that the violation names.
func (s *scene) cutsNamedBatch() bool {
	cut := s.alignment().cut
	return cut != nil && truncationOf(s.offset())(cut)
}

func (a alignment) followsDeletion() bool { return a.earlier.has(kind(event.StartMoved)) }

// alignsAfterDeletionAtSource: the source had deleted records when the leader truncated or, if it did not, when it looked up the LME.
func (s *scene) alignsAfterDeletionAtSource() bool {
	a := s.alignment()
	return a.lookup != nil && s.on(s.sourceOf(a.lookup)).before(cmp.Or(a.cut, a.lookup)).has(kind(event.StartMoved))
}

func (a alignment) isPromoted() bool { return a.later.has(stored(record.Stopping)) }

// gapFarBelowCut: a later batch, which compaction has not touched, lies between the gap and the truncation offset.
func (s *scene) gapFarBelowCut() bool {
	a := s.alignment()
	return a.truncates() && s.compactsNamedBatch() && !a.earlier.has(compactionOf(a.cutTo-1))
}

// loop returns the number of clusters in the chain of running mirrors that led from the aligning cluster back to it, or 0. The chain
// must exist at the lookup. A batch that comes back can also have used one that another cluster closed later.
func (s *scene) loop() int {
	lookup := s.alignment().lookup
	if lookup == nil {
		return 0
	}
	if s.property == "no-loop" {
		return cmp.Or(s.loopAt(lookup, lookup), s.loopAt(lookup, s.history.last()))
	}
	return s.loopAt(lookup, lookup)
}

func (s *scene) loopAt(lookup, moment *event.Event) int {
	source := s.sourceOf(lookup)
	for length := 2; length <= s.ledger.Clusters; length++ {
		h := s.on(source).before(moment)
		own := h.last(answeredLookup)
		if own == nil || h.after(own).has(stopped) {
			return 0
		}
		source = s.sourceOf(own)
		if source == s.cluster {
			return length
		}
	}
	return 0
}

func (s *scene) mirrorsOwnMirror() bool { return s.loop() == 2 }

func (s *scene) closesRing() bool { return s.loop() > 2 }

// sharedEpochs returns the leader epochs in which two clusters have written batches of their own.
func (s *scene) sharedEpochs() (epochs []int32) {
	writer := map[int32]id.Cluster{}
	for _, e := range s.history.where(ownWrite, func(e *event.Event) bool { return e.Partition == s.partition }) {
		epoch := typed.AsAppended(&e).BatchEpoch
		if c, seen := writer[epoch]; seen && c != s.clusterOf(e.Node) {
			epochs = append(epochs, epoch)
		}
		writer[epoch] = s.clusterOf(e.Node)
	}
	return epochs
}

func (s *scene) sharesEpoch() bool { return len(s.sharedEpochs()) > 0 }

// lastOnAnyCluster returns the partition's last event of kind k, or nil.
func (s *scene) lastOnAnyCluster(k event.Kind) (last *event.Event) {
	for c := range id.Cluster(s.ledger.Clusters) {
		if e := s.on(c).last(kind(k)); e != nil && (last == nil || e.Index > last.Index) {
			last = e
		}
	}
	return last
}

// looksUpSharedEpoch: the last LME that a leader looked up on its source is an epoch that two clusters have used.
func (s *scene) looksUpSharedEpoch() bool {
	lookup := s.lastOnAnyCluster(event.LookupReturned)
	return lookup != nil && slices.Contains(s.sharedEpochs(), typed.AsLookupReturned(lookup).Epoch)
}

// recallsSharedEpoch: the last LME that a leader read from its own cluster is an epoch that two clusters have used.
func (s *scene) recallsSharedEpoch() bool {
	recall := s.lastOnAnyCluster(event.PositionRecalled)
	return recall != nil && slices.Contains(s.sharedEpochs(), typed.AsPositionRecalled(recall).Epoch)
}

// followsDeposedSource: the leader truncated on the word of a broker that no longer led the source partition.
func (s *scene) followsDeposedSource() bool {
	return s.here.has(kind(event.MirrorFetched), func(e *event.Event) bool {
		fetch := typed.AsMirrorFetched(e)
		if !fetch.Diverging {
			return false
		}
		registration := s.on(s.clusterOf(fetch.Source)).before(e).last(kind(event.PartitionChanged))
		return registration != nil && typed.AsPartitionChanged(registration).Leader != fetch.Source
	})
}

// sourceTruncatesBelowEmptyMirror: a mirror has a log start offset and no batch, and its source truncated below that offset.
func (s *scene) sourceTruncatesBelowEmptyMirror() bool {
	for c := range id.Cluster(s.ledger.Clusters) {
		h := s.on(c)
		start := h.last(truncated(event.RestartedAt))
		lookup := h.before(start).last(answeredLookup)
		if lookup == nil {
			continue
		}
		logStart := typed.AsTruncated(start).LogEnd // the log is empty
		belowStart := is(func(cut typed.Truncated) bool { return cut.LogEnd < logStart })
		cut := s.on(s.sourceOf(lookup)).after(start).first(removal, belowStart)
		if cut != nil && !h.after(start).before(cut).has(kind(event.Appended)) {
			return true
		}
	}
	return false
}
