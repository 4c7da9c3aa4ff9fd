package ledger

import "mirrorsim/checkers/internal/account"

// Category is a cause of loss, or of other harm to records. A [Fate] that is a loss converts to its category.
type Category uint8

func (c Category) row() *account.Wording { return account.Category(c).Wording() }

// String returns the name of c in JSON and in scenarios, or "" if they do not have it.
func (c Category) String() string { return c.row().Name }

// Label begins the line of c in a summary. It is "" if c has none.
func (c Category) Label() string { return c.row().Label }

// Predicate completes a sentence about the records of c. It is "" if they are not lost.
func (c Category) Predicate() string { return c.row().Predicate }

// Allowable reports whether an allowance can accept c.
func (c Category) Allowable() bool { return c.row().Allowable }

// Intended reports whether a runbook may mean to cause c, so that advice can offer the allowance.
func (c Category) Intended() bool { return c.row().Intended }

// The categories that an expectation or a cause tells apart. The fields of [LossReport] say what each one counts.
const (
	LossUnexplained      = Category(account.Unexplained)
	LossFaulted          = Category(account.Faulted)
	LossNotMirrored      = Category(account.NotMirrored)
	LossWrittenAfter     = Category(account.WrittenAfter)
	LossCutByStop        = Category(account.CutByStop)
	LossDiscarded        = Category(account.Discarded)
	LossTrimmed          = Category(account.Trimmed)
	LossFollowed         = Category(account.Followed)
	LossReversed         = Category(account.Reversed)
	LossMarkerExpired    = Category(account.MarkerExpired)
	LossTombstoneExpired = Category(account.TombstoneExpired)
	LossOvertaken        = Category(account.Overtaken)
	LossNeverStored      = Category(account.NeverStored)
	LossTopicDeleted     = Category(account.TopicDeleted)
	LossUnavailable      = Category(account.Unavailable)
	LossExpiredEarly     = Category(account.ExpiredEarly)
	LossCopiedAgain      = Category(account.CopiedAgain)
	LossUndeleted        = Category(account.Undeleted)
	LossSkipped          = Category(account.Skipped)
)

// Categories returns every category, in the order of the reports.
func Categories() []Category {
	all := make([]Category, len(account.Categories))
	for i, w := range account.Categories {
		all[i] = Category(w.Category)
	}
	return all
}

// LossCategory is one list of records in a [LossReport].
type LossCategory struct {
	Name    string // in JSON reports and scenarios; empty if they do not have the category
	Label   string // begins its line in a summary; empty if it has none
	Records []LostRecord
}

// Categories returns every list of records in the report, even an empty one, in the order in which they are printed.
func (r *LossReport) Categories() (all []LossCategory) {
	for _, w := range account.Categories {
		if w.Category != account.Skipped {
			all = append(all, LossCategory{Name: w.Name, Label: w.Label, Records: *r.field(w.Category)})
		}
	}
	return all
}

// Records returns the records of a category. Skipped records are in Missed instead.
func (r *LossReport) Records(c Category) []LostRecord {
	if c == LossSkipped {
		return nil
	}
	return *r.field(account.Category(c))
}

// field returns the field that has the records of a category.
func (r *LossReport) field(c account.Category) *[]LostRecord {
	return [...]*[]LostRecord{
		account.Unexplained:      &r.Unexplained,
		account.Faulted:          &r.Faulted,
		account.NotMirrored:      &r.Lost,
		account.WrittenAfter:     &r.After,
		account.CutByStop:        &r.CutByStop,
		account.Discarded:        &r.Discarded,
		account.Trimmed:          &r.Trimmed,
		account.Followed:         &r.Followed,
		account.Reversed:         &r.Reversed,
		account.MarkerExpired:    &r.Uncommitted,
		account.TombstoneExpired: &r.ExpiredTombstones,
		account.Overtaken:        &r.Overtaken,
		account.Unreplicated:     &r.Unreplicated,
		account.NeverStored:      &r.NeverStored,
		account.TopicDeleted:     &r.TopicDeleted,
		account.Unavailable:      &r.Unavailable,
		account.ExpiredEarly:     &r.ExpiredEarly,
		account.NotCopiedAgain:   &r.NotCopiedAgain,
		account.CopiedAgain:      &r.Recopied,
		account.Undeleted:        &r.Undeleted,
		account.Returned:         &r.Returned,
		account.Unaborted:        &r.Unaborted,
	}[c]
}
