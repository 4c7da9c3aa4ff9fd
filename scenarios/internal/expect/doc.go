// Package expect judges the expectations about lost records: no-loss with its allowances, and the bounds on a category of the loss report.
// The ledger decides which records are lost. This package selects those that an expectation covers, and puts them
// into words.
//
//	losses := expect.Counter{Run: run, Final: true}.Losses(format.NoLossExcept{}, verdicts)
package expect
