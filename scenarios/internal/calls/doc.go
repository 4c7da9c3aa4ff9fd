// Package calls matches what a scenario's steps ask of clients with the results in the history.
//
//	ticket := t.Ask(step, number, client, 3) // the step has the client send three batches
//	t.Observe(e)                             // for every event
//	left, done := t.Waiting(ticket)
//
// A producer or group member returns its operations in order, so a result belongs to the oldest call that lacks one. An admin's
// requests can overtake each other, so their results are matched by operation id.
package calls
