// Package webpage shows a run as one self-contained HTML page: a summary for an approver, then a timeline and every replica's log.
//
// Call [Attach] before the run, and [Recorder.Write] after it.
// The page loads nothing from the network. Its trace is embedded as compressed JSON and drawn by the scripts in assets.
package webpage
