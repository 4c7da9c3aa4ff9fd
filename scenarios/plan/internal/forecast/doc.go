// Package forecast counts the records that a plan loses, discards, skips or reads again, as ranges.
//
// A simulation supplies a [Trace] of what the protocol does to a partition in each step: where it is writable, when its mirror
// copies, and where its log is truncated. This package adds quantities. It treats writing, copying and reading as flows, and
// evaluates them with every uncertain [Fact] at each end of its range.
//
//	var result forecast.Prediction
//	forecast.New(plan).Predict(partition, &result)
//
// Offsets, records and seconds are float64, since a rate shared by many partitions gives fractions. Clusters are 0 and 1.
package forecast
