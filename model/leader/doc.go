// Package leader is the interface of a mirrored partition's leader, and two implementations of it: the KIP as published, and
// a safe one.
//
// A [Machine] takes one [Input] and returns commands. It decides what to do and in which order: what to wait for, what to store, when to
// truncate, and when the partition is writable. A host runs the commands. It sends each request to the right broker, repeats it after a
// timeout or a retriable error, and returns the reply as another Input.
//
//	m := leader.NewKIP(kip1279.StartStop())
//	out := m.Step(leader.Input{Kind: leader.Elected, Config: &config, View: view})
//
// A host creates a Machine when its broker becomes the partition's leader, and drops it when the broker no longer is. So a Machine
// inherits nothing from its predecessor but the log and the coordinator's records.
//
// To learn the protocol, read kip.go from the top. kip_fixes.go has the fixes that it can apply one by one, and reference.go has all
// safeguards of the hardened revision. To test your own Machine, in Go or as a child process in any language, see docs/implementing.md.
// The JSON tags and string constants of this package are the child's protocol. An absent JSON field has its zero value.
package leader

// Many protocol options act inside the part that the host owns, so the built-in leader in model/mirror cannot be a Machine. A fix to
// the hardened leader therefore goes into the built-in leader, model/leader/reference.go, the Java example and
// docs/implementing-hardened.md. These tests keep the copies together:
//
//   - The stored scenarios and a sweep pass under both Go leaders, and hardened has golden hashes under each.
//   - In each revision, the built-in leader and the readable one stop a partition by the same steps in the same order.
//   - Both Go leaders leave the same log when a mirror restarts, for each kind of source and each change to the logs since the stop.
//   - The Java leader's histories equal the reference's, with an unmodified source too, and its comments cite the same findings.
//
// The checkers depend on the host's events. An event that comes too early can switch a check off without failing anything, so
// TestEachPropertyIsExercisedUnderBothLeaders compares how often each property is checked.
