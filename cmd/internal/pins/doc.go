// Package pins is the verdict of `mirrorsim scenarios verify --allow-known` on one run.
//
//	verdict, err := pins.Judge(ctx, scenario, design, options, check)
//
// The built-in test cases expect a correct protocol, so some of them fail under a revision that has flaws. pins.txt lists each such
// failure exactly: its findings, its violations and its unmet lines. A case may fail as its pin says, and in no other way.
//
// No tool writes pins.txt, because a regenerated pin would accept any regression. To add or change one, run
//
//	go test ./cmd/internal/pins -short=false -run TestPinsAreCurrent
//
// It prints the entry that each failure would need. Check that the finding explains every line, and copy the entry into the file.
package pins
