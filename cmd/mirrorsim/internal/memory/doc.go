// Package memory keeps the process within its address-space limit (ulimit -v), of which Go's runtime knows nothing. A valid input can
// need more memory than that: a run keeps every record, and the checkers keep every batch of a history.
//
//	memory.Guard(func(limit uint64) { os.Exit(2) })
package memory
