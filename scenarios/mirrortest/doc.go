// Package mirrortest runs mirroring scenarios from go test.
//
//	func TestFailback(t *testing.T) {
//		mirrortest.RunFile(t, "testdata/failback.scn", mirrortest.Strict(), mirrortest.Seeds(100))
//	}
//
// A failure prints the violation, a minimized scenario and the commands that reproduce it. A seed selects the same run
// here as in the mirrorsim command. See docs/go-testing.md for rapid, fuzzing, custom invariants, rules and leaders.
package mirrortest
