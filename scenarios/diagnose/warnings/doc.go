// Package warnings finds the harm that no line of a scenario accepts, and the statements that did not test what they seem to.
//
//	r := warnings.New(timeline, obstacles, true)
//	r.Observe(e) // for each event
//	r.Step(note) // for each note of the runner
//	found, remarks := r.Finish(table, julySteps)
//
// This is the last stage of a diagnosis. It reads the run, the timeline, the result table and the obstacles, and changes none of them.
//
// # Subjects
//
// A [Review] passes the run to its subjects, such as losses, outages and groups. Each subject is a type that keeps the state which only
// its own warnings need. All of them read one run (run.go), and add to one list (list.go). The list drops a warning that adds nothing
// to an earlier one, so [Review.Finish] calls the subjects in a fixed order.
//
// A line accepts only the harm that is present when the line is met. acceptance.go passes each such line to the subjects, and each
// subject remembers what the line has shown of its own harm.
//
// To add a warning, give it a [Kind], find it in the subject that has its facts, and call that from review.go.
//
// # A lost record
//
// When the run has ended, losses.checkLostRecords (lostrecords.go) takes the records that the ledger reports as lost or skipped. It
// leaves out those that an allowance, a bound or an exact count accepts. The others become one warning of kind [RecordsLost] and class
// [Harm], with the line that would accept them. They are also returned as [Remarks.Rejected]. Package diagnose marks their rows of the
// result table, and fails a runbook by the warning.
package warnings
