// Package retention says which records a topic's configs allow a cluster to remove. The checkers use it to tell a deletion that the
// operator meant from one that a missing config caused. It shares no code with the clock that deletes the records.
//
//	kept := !retention.Policy{RetentionMs: config}.Deletes(age)
package retention
