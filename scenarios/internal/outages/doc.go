// Package outages defines the questions with the label choice.Outage and their answers. The runner asks them, and rapid and the fuzzer
// answer them.
//
// The subject says what has just happened, and answer 0 tries nothing. If the subject is a mirror state that a partition has entered, the
// answer is a [Blocker], which goes down for good. If it is [StepBegun] or [Degraded], the answer is a [Lasting] fault. If it is
// [Committed], the answer selects a source broker that the destination can then no longer reach.
//
//	lasting := outages.LastingOf(answer)
package outages
