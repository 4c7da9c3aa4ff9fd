// Package linearize checks with porcupine that client operations, mirror state writes and admin requests are
// linearizable. It folds the events itself, so a bug in the ledger cannot hide a violation from it.
// The entry point is [NewCrossCheck].
package linearize
