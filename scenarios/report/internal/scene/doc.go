// Package scene selects what a reader needs in order to understand a failure: the lead violation, its partition, its key events and
// the event to look at first. The summary of a run and its HTML page both use an [Observer], so they agree.
package scene
