package book

// Fate is what has become of a record on a cluster that has to serve it.
type Fate uint8

// The fates. After every fate but the first three, the record is missing. If several causes removed a record, its fate is the first of
// them in this list.
const (
	Readable   Fate = iota // a read_committed consumer gets it, or will once its transaction's coordinator has written the marker
	Superseded             // compaction removed it, and the cluster has a newer record of its key
	Deleted                // on purpose, by the cluster then in production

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
	ExpiredEarly
)

// String returns the name of the fate, which for a loss is its category in a JSON report.
func (f Fate) String() string {
	if !f.Lost() {
		return [...]string{"readable", "superseded", "deleted"}[f]
	}
	return Category(f).Wording().Name
}

// Description completes a sentence that begins with the records that have this fate.
func (f Fate) Description() string {
	if !f.Lost() {
		return [...]string{"readable", "compacted in favour of a newer record", "deleted on purpose"}[f]
	}
	return Category(f).Wording().Predicate
}

// Lost reports whether the record is missing, although nothing superseded or deleted it.
func (f Fate) Lost() bool { return f > Deleted }

// Provisional reports whether the record can still become readable, because a broker or a failover may recover.
func (f Fate) Provisional() bool { return f == Unavailable }
