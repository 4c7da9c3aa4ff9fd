// Package guide is a coverage-guided search: it forks runs that reach rare states and extends them with new faults.
// The entry point is [Guide].
//
// The package is experimental: it has not found failures faster than a blind sweep.
//
// The search abstracts a partition to its mirror state, its last stop step, and each replica's role, ISR membership, and
// epoch, log and high watermark relative to the leader or log end. It snapshots a run that enters a state seen in at most 1%
// of runs. It keeps six snapshots per run and 64 in all, and extends each up to eight times, rarest first. About half of the
// runs are such extensions, with a new schedule; half of those get an extra fault.
package guide
