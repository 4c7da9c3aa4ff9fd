package book

import "slices"

// Category is a cause of loss, or of other harm to records. Each fate that is a loss has one, Category(fate).
type Category uint8

// The categories that are no fate.
const (
	NotCopiedAgain Category = Category(ExpiredEarly) + 1 + iota
	CopiedAgain
	Undeleted
	Returned
	Unaborted
	Skipped // by a reader; the only one for which the loss report has no list of records
)

// Wording is how reports and scenarios name and treat a category.
type Wording struct {
	Category  Category
	Name      string // in JSON and in scenarios; empty if they do not have the category
	Label     string // begins its line in a summary; empty if it has none
	Heading   string // precedes its records in a verbose report
	Meaning   string // follows that heading
	Predicate string // completes a sentence about its records; empty if they are no loss

	Allowable bool // an allowance can accept it
	Intended  bool // a runbook may mean to cause it, so advice offers the allowance
}

// Wording returns the row of c in Categories.
func (c Category) Wording() *Wording {
	return &Categories[slices.IndexFunc(Categories, func(w Wording) bool { return w.Category == c })]
}

// Categories is the table of loss categories, in the order of every report.
var Categories = []Wording{
	{
		Category:  Category(NotMirrored),
		Name:      "lost",
		Label:     "Not mirrored before the failover",
		Heading:   "lost",
		Meaning:   "not yet mirrored when the failover began",
		Predicate: "lost at failover",
		Allowable: true,
		Intended:  true,
	},
	{
		Category:  Category(WrittenAfter),
		Name:      "after",
		Label:     "Written to the old source after the failover",
		Heading:   "after",
		Meaning:   "written to the old source after the failover and stored only there",
		Predicate: "written to the old source after the failover, and only there",
		Allowable: true,
		Intended:  true,
	},
	{
		Category:  Category(CutByStop),
		Name:      "cut-by-stop",
		Label:     "Truncated to the last stable offset",
		Heading:   "cut-by-stop",
		Meaning:   "removed when the failover truncated to the last stable offset",
		Predicate: "truncated by the failover",
		Allowable: true,
	},
	{
		Category:  Category(Discarded),
		Name:      "discarded",
		Label:     "Discarded at failback",
		Heading:   "discarded",
		Meaning:   "truncated during alignment and missing from the new source",
		Predicate: "discarded at failback, or at the end of a drill",
		Allowable: true,
		Intended:  true,
	},
	{
		Category:  Category(Trimmed),
		Name:      "trimmed",
		Label:     "Dropped below the source's log start",
		Heading:   "trimmed",
		Meaning:   "truncated, and below the new source's log start offset",
		Predicate: "trimmed: truncated below the new source's log start offset",
		Allowable: true,
	},
	{
		Category:  Category(Faulted),
		Name:      "outside-the-fault-model",
		Label:     "Removed by a fault outside the fault model",
		Heading:   "outside the fault model",
		Meaning:   "removed by an unclean election or a power loss on the whole ISR",
		Predicate: "removed by an unclean election or the loss of every replica",
		Allowable: true,
	},
	{
		Category:  Category(Unexplained),
		Name:      "unexplained",
		Label:     "Lost without explanation",
		Heading:   "unexplained",
		Meaning:   "missing, with no failover, retention or compaction to explain it",
		Predicate: "gone, with no failover to explain it",
	},
	{
		Category:  Category(Followed),
		Name:      "followed",
		Label:     "Truncated to follow the source",
		Heading:   "followed",
		Meaning:   "truncated from the destination to match the source",
		Predicate: "truncated because the source had lost them",
		Allowable: true,
	},
	{
		Category: CopiedAgain,
		Name:     "copied-again",
		Heading:  "copied again",
		Meaning:  "truncated, but still on the new source or the active cluster",
	},
	{
		Category: NotCopiedAgain,
		Label:    "Truncated from a mirror and not copied again",
		Heading:  "not copied again",
		Meaning:  "truncated from a mirror, which still lacks them",
	},
	{
		Category:  Category(Reversed),
		Name:      "turned-round",
		Label:     "Committed, but aborted or left open by a failover",
		Heading:   "turned-round",
		Meaning:   "committed by their producer, but aborted or left open by the failover",
		Predicate: "committed, but aborted or left open by the failover",
		Allowable: true,
		Intended:  true,
	},
	{
		Category:  Category(Overtaken),
		Name:      "overtaken",
		Label:     "Deleted before a running mirror had copied them",
		Heading:   "overtaken",
		Meaning:   "removed by retention or DeleteRecords before a running mirror had copied them",
		Predicate: "removed by retention or DeleteRecords before being mirrored",
		Allowable: true,
	},
	{
		Category:  Category(ExpiredEarly),
		Name:      "expired-early",
		Label:     "Deleted for lack of the source's config",
		Heading:   "expired-early",
		Meaning:   "deleted by a promoted cluster that lacks its source's retention.ms or cleanup.policy",
		Predicate: "deleted after the failover, for lack of the source's retention.ms or cleanup.policy",
		Allowable: true,
	},
	{
		Category:  Category(Unreplicated),
		Name:      "unreplicated",
		Label:     "Acknowledged with acks=1, and lost with the leader",
		Heading:   "unreplicated",
		Meaning:   "acknowledged with acks=1, and lost with the leader",
		Predicate: "acknowledged with acks=1, but lost with the leader",
		Allowable: true,
	},
	{
		Category:  Category(NeverStored),
		Name:      "never-stored",
		Label:     "Acknowledged as a duplicate, and never stored",
		Heading:   "never-stored",
		Meaning:   "acknowledged as a duplicate of another batch, and never stored",
		Predicate: "acknowledged as a duplicate of another batch, and never stored",
		Allowable: true,
	},
	{
		Category:  Category(TopicDeleted),
		Name:      "topic-deleted",
		Label:     "Deleted with the topic",
		Heading:   "topic-deleted",
		Meaning:   "deleted with the topic",
		Predicate: "acknowledged, but deleted with the topic",
		Allowable: true,
	},
	{
		Category:  Category(Unavailable),
		Name:      "unavailable",
		Label:     "Not readable when the run ends",
		Heading:   "unavailable",
		Meaning:   "out of a consumer's reach when the run ends",
		Predicate: "acknowledged, but unreadable when the run ends",
		Allowable: true,
	},
	{
		Category:  Category(TombstoneExpired),
		Name:      "tombstone-expired",
		Label:     "Tombstones that expired before they were copied",
		Heading:   "tombstone-expired",
		Meaning:   "tombstones that expired before they were copied",
		Predicate: "lost, because the tombstone expired before it was copied",
		Allowable: true,
	},
	{
		Category:  Undeleted,
		Name:      "undeleted",
		Label:     "Kept because the tombstone expired before it was copied",
		Heading:   "undeleted",
		Meaning:   "kept by a replica, because the tombstone expired before it was copied",
		Predicate: "kept, because the key's tombstone expired before it was copied",
	},
	{
		Category: Returned,
		Name:     "returned",
		Label:    "Served again after DeleteRecords succeeded",
		Heading:  "returned",
		Meaning:  "served again after DeleteRecords had succeeded",
	},
	{
		Category: Unaborted,
		Name:     "unaborted",
		Label:    "No longer aborted, because the marker expired",
		Heading:  "unaborted",
		Meaning:  "aborted, but open or committed on a replica that missed the expired ABORT marker",
	},
	{
		Category:  Category(MarkerExpired),
		Name:      "uncommitted",
		Label:     "No longer committed, because the marker expired",
		Heading:   "uncommitted",
		Meaning:   "committed, but open or aborted on a replica that missed the expired COMMIT marker",
		Predicate: "no longer committed, because the COMMIT marker expired before it was copied",
		Allowable: true,
	},
	{
		Category:  Skipped,
		Name:      "passed-over",
		Allowable: true,
	},
}
