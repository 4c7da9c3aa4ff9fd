package mismatch

import (
	"errors"
	"fmt"
)

// Kind tells apart the ways in which one statement can fail.
type Kind uint8

// The kinds.
const (
	OtherValue   Kind = iota // also that of an error without facts
	Absent                   // the log, topic, offset or result does not exist
	Empty                    // there is nothing to compare
	OtherStart               // of two logs
	OtherEnd                 // of two logs
	OtherRecord              // two logs differ at an offset
	OtherOutcome             // of a transaction
	LacksRecord              // one of two logs does
	OtherLosses              // a bound is exceeded only with the losses of other categories
)

// Found is what an expectation has found instead. It has no quantities, which change when a scenario is minimized.
type Found struct {
	Kind Kind
	Name string // of the state, error code or other value that is no number; only ever compared
}

// Errorf returns an error that carries f.
func (f Found) Errorf(format string, args ...any) error {
	return &mismatchError{fmt.Errorf(format, args...), f, Quantities{Offset: -1}}
}

// Quantities are the numbers that an expectation has found.
type Quantities struct {
	Count  int64 // of records or transactions
	Offset int64 // where a log is wrong; -1 if there is no such offset
}

// Counted adds a count to an error.
func Counted(n int64, err error) error { return &mismatchError{err, Of(err), Quantities{n, -1}} }

// At adds an offset to an error.
func At(offset int64, err error) error { return &mismatchError{err, Of(err), Quantities{0, offset}} }

type mismatchError struct {
	error
	found      Found
	quantities Quantities
}

// Of returns what err has found, or the zero value.
func Of(err error) Found {
	if x, ok := errors.AsType[*mismatchError](err); ok {
		return x.found
	}
	return Found{}
}

// QuantitiesOf returns what Counted or At has added to err, which may be nil.
func QuantitiesOf(err error) Quantities {
	if x, ok := errors.AsType[*mismatchError](err); ok {
		return x.quantities
	}
	return Quantities{Offset: -1}
}
