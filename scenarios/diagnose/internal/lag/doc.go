// Package lag decides whether a record that a failover has lost was within the lag of a running mirror. Only such a loss is what a
// recovery point objective stands for.
//
// One fact decides that, and it is recorded at the promotion: for how long the source was able to take writes since the standby last
// caught up. A standby has caught up once its own high watermark reaches one that the source has sent it. A copy of a copy is only as
// recent as its source.
//
//   - Time in which the source was down does not count, so a slow decision after a crash changes nothing.
//   - Time in which the source was below its minimum ISR counts up to the last write that it accepted in that state.
//   - If the source is up at the promotion, but cut off from the standby, that cut was the disaster. Only the time up to the record's
//     write counts, or up to the cut if that came later.
//   - A loss is not lag if the time is above [Limit], or if the record waited behind a paused or stopped mirror.
//
// The age of the record is the wrong measure: a standby that has been down for days also lacks the record of a second ago.
//
//	t := lag.NewTracker()
//	t.Observe(l, e)                // for each event
//	t.SetAcceptance(l, p, c, a)    // whenever that may have changed
//	verdict := t.Judge(report, loss)
package lag
