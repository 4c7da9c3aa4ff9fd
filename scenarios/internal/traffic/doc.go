// Package traffic keeps the running producers of a run, which produce steps without a count have started.
//
// They write at no rate. The runner has them write in rounds between steps, so that a wait of days stays cheap.
package traffic
