// Package snapshot holds a snapshot of a Kafka cluster. Package kafkatool fills one from saved tool output, package kafkaadmin
// from running brokers, and package planwriter writes a plan from two. A fact that is missing from a map is not known.
package snapshot
