// Package kip1279 holds the rules of Kafka cluster mirroring (KIP-1279) as functions of plain values. It has no clock, network or
// disk, and imports only the standard library. The simulator runs these functions.
//
// The rules alone do not make a safe mirror. Package leader has the rest of a partition's leader: the order, the waits and what is stored.
//
// Each [Revision] is one literal that picks a variant of every rule:
//
//	rules := kip1279.StartStop()
//	lme, _ := rules.Stop.LME(stop)    // at failover, on the promoted cluster
//	offset := rules.Truncate(log, lme) // at failback, on the old source
//
// Start with revisions.go and the Example. `mirrorsim vectors` prints test vectors for a port. Their keys are the JSON tags and
// the string constants of this package, and docs/rules.md relates them to the steps of the KIP.
//
// An end offset is always exclusive. [None] stands for a missing epoch, offset or producer id.
package kip1279
