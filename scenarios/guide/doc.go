// Package guide is a coverage-guided search: it forks runs that reach rare states and extends them with new faults.
// The entry point is [Guide].
//
// The package is experimental: it has not found failures faster than a blind sweep.
package guide
