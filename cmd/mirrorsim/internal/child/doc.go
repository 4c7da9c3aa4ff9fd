// Package child runs a partition leader in another process, which speaks JSON lines on its stdin and stdout.
//
// A process keeps one machine per slot and cannot copy it. So a machine here is the list of its inputs and answers. If no slot holds
// that list, as after a fork, the inputs are replayed into the least recently used slot, and the answers must be the same.
//
// A process that breaks the protocol is killed, and the step panics with an assert.Breach. The next step starts a new process.
package child
