// Package operands lists the partitions, topics and clients that a statement of a scenario names.
//
//	partitions := operands.Of(step.Do).Partitions
package operands
