// Package leader is the interface of a mirrored partition's leader, and a safe implementation of it.
//
// A [Machine] takes one [Input] and returns commands. It decides what to do and in which order: what to wait for, what to store, when to
// truncate, and when the partition is writable. A host runs the commands. It sends each request to the right broker, repeats it after a
// timeout or a retriable error, and returns the reply as another Input.
//
//	m := leader.NewReference(kip1279.Hardened())
//	out := m.Step(leader.Input{Kind: leader.Elected, Config: &config, View: view})
//
// A host creates a Machine when its broker becomes the partition's leader, and drops it when the broker no longer is. So a Machine
// inherits nothing from its predecessor but the log and the coordinator's records.
//
// To learn the protocol, read reference.go from the top. To test your own Machine, in Go or as a child process in any language, see
// docs/implementing.md. The JSON tags and string constants of this package are the child's protocol. An absent JSON field has its zero
// value.
package leader
