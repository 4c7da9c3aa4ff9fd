// Package measure computes the figures of a run's result from its history. It decides no verdict.
//
//   - [Costing] builds a [Cost]: how long failovers and failbacks took, and what they used up.
//   - [Covering] builds a [Coverage]: which of the situations that a sweep must include occurred.
//   - [Reaching] builds a [Reach]: how often each failpoint, state transition and fault occurred.
//
// Each builder observes every event after the ledger has, and is cloned when the run forks.
package measure
