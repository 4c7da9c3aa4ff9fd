// Package scenarios is the root of the packages that build, run and search scenarios.
//
// To test from Go, start with [mirrorsim/scenarios/mirrortest]. It runs scenarios, sweeps, rapid and fuzzing under go test.
// A program without a testing.T uses these subpackages:
//
//	format     parses, builds and prints scenarios
//	catalogue  has the built-in test cases
//	findings   has the scenarios in which a protocol revision fails
//	generate   makes the scenario of a seed
//	inject     adds the faults of a seed to a written scenario
//	runner     runs, records and replays a scenario
//	verdict    decides whether a scenario passes, as the command does
//	report     formats a result as text
//	history    reads and writes history files
//	shrink     minimizes a failure and finds its point of no return
//	explain    names the findings and fixes of a failure
//	sweep      runs many seeds in parallel and groups the failures
//	explore    tries every schedule within a bound
//	plan       predicts the cost of a failover plan
//	audit      compares the log files of real clusters
//	brokers    runs a scenario on real brokers
//
// A zero Options.Protocol or a nil design means the scenario's own protocol, and &runner.Design{Revision: "hardened"} selects a
// revision. A sweep of zero seeds has the verdict "unknown". runner.Run, shrink.Shrink and sweep.Sweep return a panic in a rule or
// invariant as a *runner.PanicError.
package scenarios
