// Package guide is a coverage-guided search: it forks runs that reach rare states and extends them with new faults.
// The entry point is [Guide].
package guide
