// Package webpage shows a run as one self-contained HTML page: a timeline, every replica's log, and the violations.
//
//	result, err := webpage.RunExplained(ctx, file, scenario, design, options, diagnose.Policy{}, "mirrorsim run failback.scn")
//
// The page loads nothing from the network. Its trace is embedded as compressed JSON and drawn by the scripts in assets.
package webpage
