// Package audit compares the log files of a real source broker and its mirror. It reports where each partition diverges,
// the defects in either log, and what a failback would discard. It only reads.
//
//	report, err := audit.Run(ctx, "east/kafka-logs", "west/kafka-logs", audit.Options{})
//
// docs/audit.md describes the rules and their limits.
package audit
