package ledger

import "mirrorsim/checkers/internal/account"

// LossCategory is one list of records in a [LossReport].
type LossCategory struct {
	Name    string // in JSON reports and scenarios; empty if they do not have the category
	Label   string // begins its line in a summary; empty if it has none
	Records []LostRecord
}

// Categories returns every list of records in the report, even an empty one, in the order in which they are printed.
func (r *LossReport) Categories() []LossCategory {
	all := make([]LossCategory, len(account.Categories))
	for i, w := range account.Categories {
		all[i] = LossCategory{Name: w.Name, Label: w.Label, Records: *r.field(w.Category)}
	}
	return all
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
