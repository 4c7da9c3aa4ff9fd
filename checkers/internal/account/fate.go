package account

// Fate is what has become of a record on a cluster that has to serve it.
type Fate uint8

// The fates. Every fate after Deleted is a loss. If several causes removed a record, its fate is the first of them in this list.
const (
	Readable   Fate = iota // a read_committed consumer gets it, or will once its transaction's coordinator has written the marker
	Superseded             // compaction removed it, and the cluster has a newer record of its key
	Deleted                // on purpose, by a cluster that had to serve it

	Unexplained
	Faulted
	NotMirrored
	WrittenAfter
	CutByStop
	Discarded
	Trimmed
	Followed
	Reversed
	MarkerExpired
	TombstoneExpired
	Overtaken
	Unreplicated
	NeverStored
	TopicDeleted
	Unavailable
)

var fates = [...]struct{ name, description string }{
	Readable:   {"readable", "readable"},
	Superseded: {"superseded", "compacted in favour of a newer record"},
	Deleted:    {"deleted", "deleted on purpose"},

	Unexplained:      {"unexplained", "gone, with no failover to explain it"},
	Faulted:          {"outside-the-fault-model", "removed by an unclean election or the loss of every replica"},
	NotMirrored:      {"lost", "lost at failover"},
	WrittenAfter:     {"after", "written to the old source after the failover, and only there"},
	CutByStop:        {"cut-by-stop", "truncated by the failover"},
	Discarded:        {"discarded", "discarded at failback"},
	Trimmed:          {"trimmed", "trimmed: truncated below the new source's log start offset"},
	Followed:         {"followed", "truncated because the source had lost them"},
	Reversed:         {"turned-round", "committed, but aborted or left open by the failover"},
	MarkerExpired:    {"uncommitted", "no longer committed, because the COMMIT marker expired before it was copied"},
	TombstoneExpired: {"tombstone-expired", "lost, because the tombstone expired before it was mirrored"},
	Overtaken:        {"overtaken", "removed by retention or DeleteRecords before being mirrored"},
	Unreplicated:     {"unreplicated", "acknowledged with acks=1, but lost with the leader"},
	NeverStored:      {"never-stored", "acknowledged as a duplicate of another batch, and never stored"},
	TopicDeleted:     {"topic-deleted", "acknowledged, but deleted with the topic"},
	Unavailable:      {"unavailable", "acknowledged, but unreadable when the run ends"},
}

// String returns the name of the fate, which for a loss is its category in a JSON report.
func (f Fate) String() string { return fates[f].name }

// Description completes a sentence that begins with the records that have this fate.
func (f Fate) Description() string { return fates[f].description }

// Lost reports whether a consumer misses something that a producer may rely on.
func (f Fate) Lost() bool { return f > Deleted }

// Provisional reports whether the record can still become readable, because a broker or a failover may recover.
func (f Fate) Provisional() bool { return f == Unavailable }
