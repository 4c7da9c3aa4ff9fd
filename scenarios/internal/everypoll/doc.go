// Package everypoll makes a run with the built-in leader simulate its idle polls, as a run with a leader under test does. The work of the
// two runs can then be compared.
//
//	result, err := runner.Run(s, runner.Options{Tap: everypoll.Tap{}})
//
// The request is a tap, so that it is no part of package runner's API.
package everypoll
