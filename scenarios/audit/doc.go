// Package audit compares the log files of a real source cluster and its mirror. It reports where each partition diverges,
// the defects in any replica, and what a failback would discard. It only reads.
//
//	report, err := audit.Run(ctx, "east/kafka-logs", "west/kafka-logs", audit.Options{})
//
// docs/audit.md describes the rules and their limits.
package audit
