// Package scenarios is the root of the packages that build, run and search scenarios. It declares only aliases of
// their names; new code should import the packages directly. Each package imports only packages listed above it:
//
//	format     the .scn language
//	history    the history file format
//	catalogue  embedded test cases
//	findings   embedded scenarios in which a protocol revision fails
//	generate   seed -> scenario
//	inject     scenario and seed -> scenario with faults
//	runner     scenario -> result; record and replay
//	report     result -> text
//	shrink     failing scenario -> minimal scenario; point of no return
//	sweep      many seeds: grouping, coverage, resume, comparison of revisions
//	explore    bounded exhaustive search
//	guide      coverage-guided search
//	plan       failover plan -> predicted cost
//	mirrortest helpers for go test, rapid and fuzzing: start here
//
// The tests in this directory run the catalogue, the regression corpus and the decision files end to end.
package scenarios
