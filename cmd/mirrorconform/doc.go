// Command mirrorconform runs the same random operations on Kafka's UnifiedLog and on model/plog, compares the result and
// the state of the log after each one, and minimizes any difference. Run it with
//
//	make conformance OPS=100000
//
// which needs JDK 17 and Maven. It exits with status 1 on a difference that docs/fidelity.md does not list, and 2 on bad
// input or a harness failure. The package's tests replay Kafka's recorded answers in testdata and need no Java.
package main
