package kipsteps

import (
	"cmp"
	"slices"
	"strconv"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// lme is a last mirrored epoch. The texts have no offset, but marker=epoch-and-offset adds one.
type lme struct {
	epoch  int32
	offset int64
}

var noLME = lme{record.NoPosition, record.NoPosition}

func (x lme) compare(y lme) int {
	return cmp.Or(cmp.Compare(x.epoch, y.epoch), cmp.Compare(x.offset, y.offset))
}

func (x lme) String() string {
	if x.offset == record.NoPosition {
		return "LME " + strconv.Itoa(int(x.epoch))
	}
	return "LME " + strconv.Itoa(int(x.epoch)) + " (offset " + spell.Num(x.offset) + ")"
}

// preparation is a leader's progress through PREPARING.
type preparation struct {
	phase    phase
	informed id.Set // the source's brokers whose answer is known; see knowledge.go
	own, lme lme    // this cluster's own LME (lookup-over=latest-run-or-own), and the one to truncate to
	recalled bool   // it has read its own
	found    bool   // either cluster has recorded one
	offset   int64  // at which the log has to be truncated; see remember
}

type phase uint8

const (
	lookingUp phase = iota
	truncating
	waiting
	prepared
)

func (p phase) String() string {
	return [...]string{"has no LME yet", "has not truncated", "has not waited for the replicas", "has finished"}[p]
}

func (j *judge) beginPreparing(x *leader) {
	x.unprepared, x.prepare.own = true, noLME
	if source, ok := j.l.Metadata.Source(j.cluster, j.e.Mirror); ok && j.storeIsKnown(source) && j.clusters[source].absent == 0 {
		x.prepare.informed = j.informedBrokers(source)
	}
}

// lookupReturned checks the source's answer: the LME that its stop recorded for this partition, or -1 if it has none.
func (j *judge) lookupReturned(x *leader, answer typed.LookupReturned) {
	got := lme{answer.Epoch, answer.Offset}
	if answer.Code == wire.OK && x.prepare.informed.Has(answer.Source) {
		j.checkLookup(j.l.Cluster(answer.Source), got)
	}
	x.prepare.found = x.prepare.found || answer.Found
	switch {
	case answer.Code == wire.OK, answer.Code == wire.UnsupportedVersion: // a source without mirroring has no LME
		x.prepare.phase, x.prepare.lme = truncating, slices.MaxFunc([]lme{got, x.prepare.own}, lme.compare)
	case j.option("lookup-failure", "minus-one"):
		x.prepare.phase, x.prepare.lme = truncating, noLME
	default:
		x.prepare.phase = lookingUp
		return
	}
	x.prepare.informed = 0 // the lookup is over, so a crash on the source no longer changes this state
}

func (j *judge) checkLookup(source id.Cluster, got lme) {
	recorded, known := j.recordedLMEs(source, func(m id.Mirror) bool {
		from, _ := j.l.Metadata.Source(source, m)
		return from == j.cluster && (m == j.e.Mirror || !j.option("lookup-over", "same-name"))
	})
	if len(recorded) == 0 {
		recorded = []lme{noLME}
	}
	if known && (len(recorded) == 1 || j.option("lookup-over", "max")) {
		want := slices.MaxFunc(recorded, lme.compare)
		j.require(returnLME, got == want, "expected %v, as stored on the source, but the lookup returned %v", want, got)
	}
}

// truncationOffset is Add 7: with an LME of -1 the destination truncates everything, and otherwise it truncates at the start offset
// of the first epoch beyond the LME.
func (j *judge) truncationOffset(log *ledger.Shadow, last lme) int64 {
	if last == noLME {
		return 0
	}
	offset, epochs := log.End, log.Epochs()
	if i := slices.IndexFunc(epochs, func(e ledger.Epoch) bool { return e.Epoch > last.epoch }); i >= 0 && last.epoch >= 0 {
		offset = min(offset, epochs[i].Start)
	}
	// The rest is the prototype's: an offset limits the log too, and an epoch that the log cannot place empties it.
	if j.option("marker", "epoch-and-offset") {
		offset = min(offset, max(last.offset, 0))
	}
	if j.option("lookup-above", "cut-all") && len(epochs) > 0 && (last.epoch < 0 || last.epoch > log.NewestEpoch().Epoch) {
		return 0
	}
	return offset
}

// truncatedToLME checks the truncation when it happens. Afterwards a fetch may repair a wrong one.
func (j *judge) truncatedToLME(x *leader, log *ledger.Shadow, cut typed.Truncated) {
	p := &x.prepare
	if x.entered != record.Preparing {
		s := truncateToLME
		if x.resumed {
			s = resumeDirectly
		}
		j.require(s, false, "expected no truncation to the LME in %s, but it truncated to offset %d", j.name(x.entered), cut.LogEnd)
		return
	}
	before := p.phase
	if p.phase = waiting; j.replacesTruncation(p, log, before == waiting) {
		return
	}
	j.require(truncateToLME, before == truncating, "expected one truncation after the lookup, but it truncated when it %v", before)
	j.require(truncateToLME, before != truncating || cut.LogEnd == p.offset,
		"expected offset %d for %v, but it truncated to offset %d", p.offset, p.lme, cut.LogEnd)
}

// replacesTruncation reports whether an option puts something else in place of Add 7's truncation.
func (j *judge) replacesTruncation(p *preparation, log *ledger.Shadow, second bool) bool {
	switch {
	case !j.option("marker", "epoch", "epoch-and-offset"): // the LME has no epoch
		return true
	case j.option("lookup-over", "latest-run-or-own") && !p.recalled: // the history lacks the other LME
		return true
	case j.option("divergence", "truncate-or-recover", "refill-first") && (log.Compacted || second): // it goes back to refill a gap
		return true
	case j.option("alignment-truncation", "divergence"): // given an LME, it leaves the truncation to the first fetch
		return p.found
	}
	return !j.option("alignment-truncation", "lme")
}

// replicasAwaited checks the end of the wait: all ISR members have truncated, or all replicas if the topic supports unclean elections.
// The leader goes by their fetch offsets, so a replica that has grown since its last fetch does not count against it.
func (j *judge) replicasAwaited(x *leader, log *ledger.Shadow) {
	j.require(truncateToLME, x.prepare.phase >= waiting, "expected a truncation, but the leader %v", x.prepare.phase)
	x.unprepared, x.prepare.phase = false, prepared
	if !j.option("alignment-wait", "isr", "isr-or-all", "source-then-isr-or-all") {
		return
	}
	members := j.knownMembers(log)
	awaited := members.isr
	if !j.option("alignment-wait", "isr") && j.knowsUncleanSupport() {
		awaited = members.replicas
	}
	for n := range id.Node(id.MaxBrokers) {
		if follower := j.l.Log(n, j.e.Partition); awaited.Has(n) && n != j.e.Node && follower != nil {
			j.require(awaitReplicas, follower.End <= log.End || j.replica(n).mayHaveFetchedUpTo(log.End),
				"expected it to wait until %s has truncated to offset %d, but that log ends at %d", j.l.Name(n), log.End, follower.End)
		}
	}
}
