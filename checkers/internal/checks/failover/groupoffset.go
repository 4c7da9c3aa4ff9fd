package failover

import (
	"fmt"
	"math"
	"slices"

	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// groupOffset checks the offsets that a mirror commits for consumer groups:
//   - They lie between the destination's log start offset and high watermark, with the leader epoch of the record before them.
//   - They replace no commit that a group or an admin has made since STOPPED.
//   - A group skips no record that it has not received on some cluster, whether it resumes from a committed offset or keeps its
//     position while the log changes. Package delivery finds the skips, and says which are the protocol's responsibility.
type groupOffset struct {
	// What the leaders have told the offset sync. The log may change before the commit is stored.
	clamps      []clamp // oldest first
	leaderEpoch int32

	commits []groupCommit
}

// clamp is a range to which a leader has clamped synced offsets.
type clamp struct {
	start, lastStable, highWatermark int64
	index                            uint64 // of the last time
}

// yields reports whether clamping the source's offset can give result. Revisions differ in the upper bound.
func (c clamp) yields(offset, result int64) bool {
	return result == max(c.start, min(offset, c.highWatermark)) || result == max(c.start, min(offset, c.lastStable))
}

// groupCommit is a commit made since STOPPED, or a mirror's commit that a truncation has overtaken.
type groupCommit struct {
	group   id.Node
	offset  int64
	index   uint64
	lowerTo int64 // if overtaken, the offset to which it must be lowered before the log grows again; otherwise -1
}

func (x *groupOffset) observe(f fact, r *checks.Reporter) {
	switch f := f.(type) {
	case *offsetBounded:
		if last := x.lastClamp(); last.start == f.Start && last.lastStable == f.LastStable && last.highWatermark == f.HighWatermark {
			x.clamps = x.clamps[:len(x.clamps)-1]
		}
		x.clamps, x.leaderEpoch = append(x.clamps, clamp{f.Start, f.LastStable, f.HighWatermark, f.Index}), f.LeaderEpoch
	case *mirroringStarted:
		x.commits = slices.DeleteFunc(x.commits, func(c groupCommit) bool { return c.lowerTo < 0 })
	case *offsetStored:
		x.stored(f, r)
	case *resumed:
		checkResumed(f, r)
	case *batchAppended:
		x.reportOvertaken(&f.Head, f.Batch.Last, r)
	case *finished:
		x.reportOvertaken(&f.Head, 1<<62, r)
	}
}

func (x *groupOffset) stored(f *offsetStored, r *checks.Reporter) {
	l, byMirror := f.Ledger, f.By == record.CommitMirror || f.By == record.CommitLower
	x.commits = slices.DeleteFunc(x.commits, func(c groupCommit) bool {
		return c.group == f.Group && (f.Offset <= c.lowerTo || c.lowerTo < 0 && !byMirror)
	})
	if !byMirror && f.Stop.Active && f.State == record.Stopped && l.Desired(f.Cluster, f.Part.ID) == record.WantStopped {
		x.commits = append(x.commits, groupCommit{f.Group, f.Offset, f.Index, -1})
	}
	if !byMirror || f.Deposed {
		return
	}
	// A leader can act on a start after a later stop has been accepted. That run lowers offsets like any other, and may begin in STOPPING.
	runBegan := max(f.Began, f.Stop.Index)
	for _, c := range x.commits {
		if restarted := f.By == record.CommitLower && runBegan > c.index; c.group == f.Group && c.lowerTo < 0 && !restarted {
			subject := commitSubject(f, symptom.OverwrittenCommit)
			claim := fmt.Sprintf("offset %d was committed after STOPPED", c.offset)
			class := checks.Stored(r, l, depend.Since(f.place().MirrorStates(), c.index), depend.Since(f.place().Offset(f.Group), c.index))
			class.Violated(property.GroupOffset, f.violation(subject, c.index, claim, describeCommit(f)+", overwriting it"))
		}
	}
	switch log := logOfCommit(f); {
	case f.By != record.CommitMirror || log == nil:
	case l.Topology.LowersOffsets && x.leaderEpoch == f.LeaderEpoch && log.End < f.Offset && f.Offset <= x.lastClamp().highWatermark:
		x.commits = append(x.commits, groupCommit{f.Group, f.Offset, f.Index, log.End})
	default:
		class := offsetCheck(r, f.at, f.Group, f.Offset)
		class.Exercised(property.GroupOffset)
		if s, problem := x.misplaced(f, log); s != symptom.None {
			class.Violated(property.GroupOffset, f.violation(commitSubject(f, s), 0, describeCommit(f), problem))
		}
	}
}

// logOfCommit returns the log that a mirror's commit must fit, or nil if nobody leads. A broker that is back without some of its writes
// is named as the leader until the controller fences it. Its log was not truncated, so an intact electable replica stands in for it.
func logOfCommit(f *offsetStored) *ledger.Shadow {
	log := f.Ledger.Logs.OfLeader(f.Part, f.Cluster)
	if log != nil && log.LostEnd > 0 {
		return f.Ledger.Logs.OfCluster(f.Part, f.Cluster)
	}
	return log
}

// offsetCheck starts a check that compares a group's committed offset with the log.
func offsetCheck(r *checks.Reporter, a at, group id.Node, offset int64) checks.Class {
	return checks.Stored(r, a.Ledger, a.place().Position(group, offset)...)
}

// skipCheck starts a check that a group has not moved past a batch. Only damage between that batch and its position can have moved it
// so far. The loss of an offset that has been committed again cannot.
func skipCheck(r *checks.Reporter, f *resumed, first *record.Batch, position int64) checks.Class {
	at := f.place()
	passed := committed.Offsets(first.Base, position-1)
	if first.Transactional { // its marker decides whether the group gets it
		passed = committed.Either(passed, committed.ProducerState(first.ProducerID))
	}
	return checks.Stored(r, f.Ledger, append(at.Reading(f.Group, passed), depend.Since(at.Offset(f.Group), f.Index))...)
}

func commitSubject(f *offsetStored, s symptom.Symptom) about.Subject {
	return f.subject(s).Client(f.Group).At(f.Offset).InEpoch(f.Epoch)
}

func describeCommit(f *offsetStored) string {
	return fmt.Sprintf("the mirror committed offset %d (leader epoch %d) for group %s in %s", f.Offset, f.Epoch, f.Ledger.Name(f.Group), f)
}

// misplaced says what is wrong with the place of a mirror's commit in the leader's log, or returns symptom.None.
func (x *groupOffset) misplaced(f *offsetStored, log *ledger.Shadow) (s symptom.Symptom, problem string) {
	high := log.HighWatermark // a new leader's may lag behind its predecessor's
	for _, b := range f.History.Below(f.Offset) {
		undisputed := b.Fate == committed.None || b.Fate == committed.Deleted // the predecessor may also have deleted more
		if b.Held && b.Committed > 0 && undisputed {
			high = max(high, b.Last+1)
		}
	}
	var raised, hadNoEpoch bool // the group has committed a lower offset on the source, or this one without an epoch
	if original := f.Ledger.Groups.Committed(f.Group, f.CopiedFrom, f.Part.Slot); original != nil && f.Epoch < 0 {
		raised, hadNoEpoch = original.Lowest < f.Offset, slices.Contains(original.Bare, f.Offset)
	}
	switch {
	case f.Offset > high:
		return symptom.CommitAboveHighWatermark, fmt.Sprintf("that is above the high watermark %d", high)
	case x.wasInLog(f, log, raised):
		return symptom.None, "" // the log start offset has moved since
	case f.Offset < log.Start:
		return symptom.CommitBelowLogStart, fmt.Sprintf("that is below the log start offset %d", log.Start)
	case hadNoEpoch, f.Offset == log.Start && (f.Epoch >= 0 || raised):
		return symptom.None, ""
	case f.Offset == log.Start:
		return symptom.WrongCommit, "that is the log start offset, and the group committed no lower offset at the source"
	}
	for _, e := range slices.Backward(log.Log) {
		if b := e.Batch; b.Base < f.Offset && b.LeaderEpoch == f.Epoch {
			break
		} else if b.Base < f.Offset && e.Now != nil { // a copied gap has the epoch before it
			return symptom.CommitInOtherEpoch, "the preceding batch is at " + spell.Contents(b)
		}
	}
	return symptom.None, ""
}

// lastClamp returns the latest clamp, or one that contains no offset.
func (x *groupOffset) lastClamp() clamp {
	if len(x.clamps) == 0 {
		return clamp{start: math.MaxInt64}
	}
	return x.clamps[len(x.clamps)-1]
}

// wasInLog reports whether a commit fits its own clamp, although the log now starts elsewhere.
// A delayed commit may have an earlier clamp than the last. It must then be as good as one that arrived on time:
// it copies an offset that the source still had when the commit that it replaces was made here.
func (x *groupOffset) wasInLog(f *offsetStored, log *ledger.Shadow, raised bool) bool {
	if last := x.lastClamp(); last.start <= f.Offset && f.Offset < log.Start || raised && f.Offset == last.start {
		return true
	}
	original, since := f.Ledger.Groups.Committed(f.Group, f.CopiedFrom, f.Part.Slot), uint64(0)
	if replaced := f.Ledger.Groups.Committed(f.Group, f.Cluster, f.Part.Slot); replaced != nil {
		since = replaced.Last.Index
	}
	if original == nil || f.Offset >= log.Start && !raised {
		return false
	}
	for _, c := range slices.Backward(x.clamps) {
		if c.index < since {
			break
		}
		if original.Had(since, c.index, func(offset int64) bool { return c.yields(offset, f.Offset) }) {
			return true
		}
	}
	return false
}

// reportOvertaken reports the overtaken commits that were not lowered before the log reached offset last.
func (x *groupOffset) reportOvertaken(f *Head, last int64, r *checks.Reporter) {
	x.commits = slices.DeleteFunc(x.commits, func(c groupCommit) bool {
		if c.lowerTo < 0 || last < c.lowerTo {
			return false
		}
		subject := f.subject(symptom.WrongCommit).Client(c.group).At(c.offset)
		claim := fmt.Sprintf("the mirror committed offset %d for group %s in %s after the log was truncated to offset %d",
			c.offset, f.Ledger.Name(c.group), f, c.lowerTo)
		offsetCheck(r, f.at, c.group, c.offset).Violated(property.GroupOffset, f.violation(subject, c.index, claim, "it did not lower it"))
		return true
	})
}

func checkResumed(f *resumed, r *checks.Reporter) {
	resumed := f.Ledger.Was.Resumed
	if offsetCheck(r, f.at, f.Group, resumed.At).Exercised(property.GroupOffset); resumed.Skipped == 0 {
		return
	}
	class := skipCheck(r, f, resumed.First, resumed.At)
	if resumed.Stale {
		class = checks.Limit(r, "a deposed leader answered the group's offset reset, and a reset position has no leader epoch to validate")
	}
	action := "resumed at"
	if resumed.ByCommit {
		action = "committed"
	}
	subject := f.subject(symptom.SkippedRecords).Client(f.Group).Batch(resumed.First).Counting(int(resumed.Skipped))
	claim := fmt.Sprintf("group %s %s offset %d in %s", f.Ledger.Name(f.Group), action, resumed.At, f)
	contradiction := fmt.Sprintf("it skipped %s that it never read, starting with %s",
		spell.Several(resumed.Skipped, "record", "records"), spell.Contents(resumed.First))
	if resumed.Withheld {
		subject = subject.Shows(symptom.WithheldRecords)
		contradiction += ", which was withheld from it as aborted and is now committed"
	}
	class.Violated(property.GroupOffset, f.violation(subject, 0, claim, contradiction))
}

func (x *groupOffset) appendState(dst []byte) []byte {
	for _, c := range x.commits {
		dst = checks.AppendInts(dst, int64(c.group), c.offset, c.lowerTo)
	}
	for _, c := range x.clamps {
		dst = checks.AppendInts(dst, c.start, c.lastStable, c.highWatermark)
	}
	return checks.AppendInts(dst, int64(len(x.commits)), int64(len(x.clamps)), int64(x.leaderEpoch))
}
