// Package host runs a leader.Machine inside a simulated broker, in place of the built-in leader.
//
// The machine decides what to do. The host does it: it changes the log (commands.go), sends and repeats requests (calls.go, requests.go),
// and turns responses into replies (responses.go). The machine reports nothing about itself, so the host also tells the checkers and the
// failpoints what it has seen happen (events.go, stopsteps.go). A machine that breaks the contract ends the run (contract.go).
package host
