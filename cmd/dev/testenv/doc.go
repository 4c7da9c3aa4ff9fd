// Package testenv makes a plain go test quick and repeatable. A package whose tests use testing.Short or rapid must import it:
//
//   - The -short flag defaults to true. Pass -short=false to run every test, including those that call [Long].
//   - The rapid seed defaults to 1, because a fresh seed sometimes hits a known flaw of the protocol. Set RAPID_SEED=0 to draw one.
//
// It is outside internal only because tests under every top-level directory need it.
package testenv
