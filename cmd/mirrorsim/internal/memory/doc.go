// Package memory keeps the process within its address-space limit (ulimit -v), of which Go's runtime knows nothing. A valid input can
// need more memory than that: a run keeps every record, and the checkers keep every batch of a history.
//
//	memory.Guard(func(limit uint64) { os.Exit(2) })
//
// Under a limit, importing the package restarts the program once, with MALLOC_ARENA_MAX=1.
package memory
