// Command proof shows that every property can fail: that its checker sees it fall when the design or the code is wrong.
//
//	go run ./cmd/dev/proof
//	go run ./cmd/dev/proof exact-cut durability
//	go run ./cmd/dev/proof -tell cut-keeps-log-start
//	go run ./cmd/dev/proof -score DIR -keep
//
// Three kinds of files say what is wrong. checkers/defects has small wrong changes of the code, checkers/options has scenarios
// that an option of a decision spoils, and so have cases of the catalogue: their wrong lines. All defects are laid over the
// source by go build -overlay, each behind an environment variable, and so are the model's assertions, which are off; so one
// build serves all, and nothing in the tree changes. Every scenario is run without what is wrong, and must hold, and with it,
// and must violate the property by its id. The name on a file's scenario line ends in -shrunk, which exempts it from the runbook checks.
//
// It prints a table, and its exit status is 1 when something is not caught. The same runs are the tests of this package, which
// also check the table in docs/properties.md. Read proof.go first, then defect.go and overlay.go, prove.go.
//
// With -score it instead measures the CPU time in which a search detects each defect of a directory, without a prepared scenario.
// -search selects a swarm sweep, a rapid property test, or the fuzz target, all under hardened, and -count bounds their runs.
// Each .defect file needs only "file", "--- old" and "--- new". A bug is detected by the first run that fails with it and passes
// without it, also when minimized. Assertions count, and for the sweep so do panics and hangs; they are shown as such. -keep
// adds a minimized scenario to each detected bug, which make proof then runs if the directory is under checkers/defects. Bugs
// marked "violates expectation" violate no property, so a search cannot detect them.
//
// # The control
//
// An excuse claims that a fault caused a failure. "make test-long" tests that claim with every stored defect, harmful option and finding.
// Each must still fail beside three causes that have nothing to do with it: a record that was lost a minute earlier, a broker and its
// disk that are one microsecond slower, and cut links that carry no message.
//
//	go test ./cmd/dev/proof -short=false -run TestStoredBugsFailBesideUnrelatedCauses
//
// None of the 361 stored bugs is hidden by any of the three. Some cannot be tried, because adding the cause changes their schedule so
// that they do not occur: 35 beside the lost record, and 8 beside the slow broker. checkers/defects/hidden.txt lists them.
package main
