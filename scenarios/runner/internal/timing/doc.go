// Package timing chooses when each cluster's retention check and metadata sync first fire. A broker starts both timers at its boot, so on
// a real cluster they can have any phase relative to an operator's steps.
//
//	shifts := timing.Choose(layout, choices, odds)
//
// The default schedule has both timers at the multiples of their periods. Half of the other answers divide the period evenly. The rest
// aim at a step, because a window of a few seconds would otherwise be rare: a retention check comes shortly after the step, and a sync
// has just been missed.
package timing
