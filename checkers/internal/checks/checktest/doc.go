// Package checktest writes small histories by hand, and judges them, for the tests of the checkers. Tests import it with a dot,
// from an external test package.
//
// A [Builder] emits the events of two clusters with two brokers each. A test takes a correct history, adds or changes an event, and
// names the violation that it wants:
//
//	b := Mirrored()
//	b.Append(A1, b.Data(P2, 1, -1, -1), event.FromClient)
//	WantViolated(t, Judge(t, b.Events), "leader-epoch", "a0 and a1 both appended as leader")
//
// [RunStates] also tests that a property holds. histories.go has the usual starting points, and cases.go the two kinds of table test.
package checktest
