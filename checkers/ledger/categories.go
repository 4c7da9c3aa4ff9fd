package ledger

import (
	"mirrorsim/checkers/internal/facts/book"
)

// Category is a cause of loss, or of other harm to records. A [Fate] that is a loss converts to its category.
type Category uint8

func (c Category) row() *book.Wording { return book.Category(c).Wording() }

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
	LossUnexplained      = Category(book.Unexplained)
	LossFaulted          = Category(book.Faulted)
	LossNotMirrored      = Category(book.NotMirrored)
	LossWrittenAfter     = Category(book.WrittenAfter)
	LossCutByStop        = Category(book.CutByStop)
	LossDiscarded        = Category(book.Discarded)
	LossTrimmed          = Category(book.Trimmed)
	LossFollowed         = Category(book.Followed)
	LossReversed         = Category(book.Reversed)
	LossMarkerExpired    = Category(book.MarkerExpired)
	LossTombstoneExpired = Category(book.TombstoneExpired)
	LossOvertaken        = Category(book.Overtaken)
	LossNeverStored      = Category(book.NeverStored)
	LossTopicDeleted     = Category(book.TopicDeleted)
	LossUnavailable      = Category(book.Unavailable)
	LossExpiredEarly     = Category(book.ExpiredEarly)
	LossCopiedAgain      = Category(book.CopiedAgain)
	LossUndeleted        = Category(book.Undeleted)
	LossSkipped          = Category(book.Skipped)
)

// Categories returns every category, in the order of the reports.
func Categories() []Category {
	all := make([]Category, len(book.Categories))
	for i, w := range book.Categories {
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
	for _, w := range book.Categories {
		if w.Category != book.Skipped {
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
	return *r.field(book.Category(c))
}

// field returns the field that has the records of a category.
func (r *LossReport) field(c book.Category) *[]LostRecord {
	return [...]*[]LostRecord{
		book.Unexplained:      &r.Unexplained,
		book.Faulted:          &r.Faulted,
		book.NotMirrored:      &r.Lost,
		book.WrittenAfter:     &r.After,
		book.CutByStop:        &r.CutByStop,
		book.Discarded:        &r.Discarded,
		book.Trimmed:          &r.Trimmed,
		book.Followed:         &r.Followed,
		book.Reversed:         &r.Reversed,
		book.MarkerExpired:    &r.Uncommitted,
		book.TombstoneExpired: &r.ExpiredTombstones,
		book.Overtaken:        &r.Overtaken,
		book.Unreplicated:     &r.Unreplicated,
		book.NeverStored:      &r.NeverStored,
		book.TopicDeleted:     &r.TopicDeleted,
		book.Unavailable:      &r.Unavailable,
		book.ExpiredEarly:     &r.ExpiredEarly,
		book.NotCopiedAgain:   &r.NotCopiedAgain,
		book.CopiedAgain:      &r.Recopied,
		book.Undeleted:        &r.Undeleted,
		book.Returned:         &r.Returned,
		book.Unaborted:        &r.Unaborted,
	}[c]
}
