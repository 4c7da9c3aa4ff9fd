// Package webpage shows a run as one self-contained HTML page: a timeline, every replica's log, and the violations.
//
// Call [Attach] before the run, and [Recorder.Write] after it.
// The page loads nothing from the network. Its trace is embedded as compressed JSON and drawn by the scripts in assets.
package webpage
