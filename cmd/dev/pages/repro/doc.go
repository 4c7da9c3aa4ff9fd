// Package repro turns a finding's scenario into shell commands that need only Kafka's own tools, and stores what they printed.
//
// The model runs the scenario twice, with the flaw and with its fix. The commands wait for whatever both runs agree on, so they work
// on a broken build and on a fixed one. They end with a command whose output tells the two runs apart.
//
// A finding that needs a race, or that the model does not have, has a script in the directory written instead.
//
// To add a run to the recording of a finding, which takes a few minutes:
//
//	go test ./cmd/dev/pages/repro -run Record -finding NAME -kafka-home DIR
package repro
