// Package scenarios is the root of the packages that build, run and search scenarios.
//
// To test from Go, start with [mirrorsim/scenarios/mirrortest]. It runs scenarios, sweeps, rapid and fuzzing under go test.
// A program without a testing.T uses the others:
//
//	format                          parse, build and print scenarios
//	catalogue, findings, corpus     the built-in test cases, the protocol's flaws, and past failures
//	generate, inject                make the scenario of a seed, or add its faults to a written one
//	runner, history                 run, record and replay a scenario; read and write history files
//	diagnose                        run a scenario, and get its result table, its causes and its warnings
//	verdict                         decide whether a scenario passes, as the command does
//	shrink, explain, report         minimize a failure, name its findings and fixes, and print it
//	sweep, explore                  run many seeds, or every schedule within a bound
//	plan, audit, brokers            predict a real failover, compare real log files, run a scenario on real brokers
//	textfile, wording               read and write files, and word messages, for the packages above and the command
//
// docs/architecture.md says where a change belongs.
//
// A zero Options.Protocol or a nil design means the scenario's own protocol, and &runner.Design{Revision: "hardened"} selects a
// revision. A sweep of zero seeds has the verdict "unknown". runner.Run, shrink.Shrink and sweep.Sweep return a panic in a rule or
// invariant as a *runner.PanicError.
package scenarios
