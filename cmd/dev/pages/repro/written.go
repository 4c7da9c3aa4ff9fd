package repro

import (
	"embed"
	"regexp"
)

// writtenFiles has a script for each key of written and unmodelled, and the functions that those scripts share.
//
//go:embed written
var writtenFiles embed.FS

const byControl = "as the control shows"

// writtenResult matches the lines of a written script's result that show what clients got.
var writtenResult = regexp.MustCompile(`(?m)^[\w-]+: (leader|second) .*`)

// written has the steps that cannot be derived, because they need a race or a pause that no tool can make. The model predicts nothing
// for them, so each script has a control that shows the expected result.
var written = map[string]Steps{
	"divergence-below-the-log-start": {
		Expected: "`txn` reads `2:later`, and `ack` reads `2:second`",
		Actual: "neither reads anything. `txn` ends at offset 3, but the transaction from offset 0 is still open. " +
			"On `ack`, `second` is acknowledged at offset 1, which held `other`",
		flawed: []string{
			"ack-control: second acknowledged at offset 2",
			"ack: second acknowledged at offset 1",
			"ack: leader 0, log start 2, last stable 2, reads []",
			"ack-control: leader 0, log start 0, last stable 3, reads [0:first, 1:other, 2:second]",
			"txn: leader 0, log start 2, last stable 2, reads []",
			"txn-control: leader 0, log start 0, last stable 3, reads [2:later]",
		},
	},
	"migration-follower-starts-above-a-record": {
		Expected: "each topic reads the same after the election as before it",
		Actual:   "`few` has lost both its records, and `many` its first three",
		flawed: []string{
			"few: leader 1, log start 0, last stable 2, reads [0:new1, 1:new2]",
			"many: leader 1, log start 0, last stable 5, reads [0:new1, 1:new2, 2:new3, 3:new4, 4:new5]",
			"control: leader 1, log start 0, last stable 2, reads [0:new1, 1:new2]",
			"few: leader 0, log start 2, last stable 2, reads []",
			"many: leader 0, log start 3, last stable 5, reads [3:new4, 4:new5]",
			"control: leader 0, log start 0, last stable 2, reads [0:new1, 1:new2]",
		},
	},
	"refused-isr-change-arrives-late": {
		Expected: "the consumer of `t` prints `r1`, `r2`, `r3`",
		Actual:   "it prints only `r1`, although all three were acknowledged",
		flawed: []string{
			"control: leader 2, log start 0, last stable 3, reads [0:r1, 1:r2, 2:r3]",
			"t: leader 1, log start 0, last stable 1, reads [0:r1]",
		},
	},
}

// withScripts returns steps whose block is the named scripts.
func withScripts(steps Steps, names ...string) (*Steps, error) {
	for _, name := range names {
		text, err := writtenFiles.ReadFile("written/" + name + ".sh")
		if err != nil {
			return nil, err
		}
		steps.Block += string(text)
	}
	return &steps, nil
}
