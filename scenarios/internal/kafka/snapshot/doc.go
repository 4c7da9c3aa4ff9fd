// Package snapshot holds a snapshot of a Kafka cluster. [ReadSaved] fills one from saved tool output, and package admin
// from running brokers. Package planwriter writes a plan from two. A fact that is missing from a map is not known.
package snapshot
