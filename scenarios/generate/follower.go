package generate

import (
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// strikeFollowerTwice puts two faults on one follower. The first leaves a belief about it at the controller or the leader, and the
// second loses writes, so that the belief is wrong.
func (d *dense) strikeFollowerTwice() {
	cluster := d.writable()
	follower := faults.Target{Node: d.replica(cluster, 1)}
	if d.chance(variantOf, 50) { // it has shut down cleanly once
		d.inject(faults.Fault{Kind: faults.Shutdown, Target: follower, For: id.Second})
	} else { // its leader's request to change the ISR is lost or late
		d.inject(faults.Fault{Kind: faults.Crash, Target: follower, For: id.Second})
		d.hinderMessage(leaderOf(d.target(cluster)), wire.AlterPartition, d.duration())
	}
	d.now += id.Second + pick(d, gapOf, roundTrips, 3*id.Second, recovery)
	d.doAndWait(d.smallWrite(cluster))
	d.inject(faults.Fault{Kind: pick(d, variantOf, faults.PowerLoss, faults.EmptyDisk), Target: follower,
		For: pick(d, durationOf, roundTrips, d.duration()), Spare: d.level.Promised()})
}
