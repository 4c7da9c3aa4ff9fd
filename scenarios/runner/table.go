package runner

import (
	"mirrorsim/scenarios/internal/failure"
	"mirrorsim/scenarios/internal/result"
)

// ResultTable gives a run's result for each topic and group, and the cause of each loss. docs/file-formats.md describes its keys.
type ResultTable = result.Table

// Table returns the result table of a finished run, or nil for another. It has causes and times only if [Run] made the result.
func (r *Result) Table() *ResultTable {
	if r.Ledger == nil {
		return nil
	}
	return result.New(r.Ledger, r.journal)
}

// lossFirst returns the failures in the order in which reports print them.
func (r *Result) lossFirst() (list []Failure) {
	for _, f := range failure.LossFirst(r.failures()) {
		list = append(list, Failure(f.Statement))
	}
	return list
}
