package generate

import (
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/setting"
	"mirrorsim/scenarios/format"
)

// isrTrialPercent is the share of the dense scenarios without drills that have an ISR trial. Few other faults last long enough for a
// follower to be late, and few topics have two followers.
const isrTrialPercent = 4

// isrTrial puts the ISR of a cluster into a situation that depends on how Kafka maintains it. The topic has three replicas. The faults
// outlast the trial, so that they meet the next operator request.
type isrTrial func(d *dense, cluster string)

// chooseISRTrial returns the scenario's trial, or nil.
func (d *dense) chooseISRTrial() isrTrial {
	if d.drilled || !d.chance(isrTrialOf, isrTrialPercent) {
		return nil
	}
	return pick[isrTrial](d, isrTrialOf, (*dense).electIdleFollower, (*dense).loseBothFollowers, (*dense).lowerMinimum)
}

// tryISR runs the trial on a cluster whose replicas have had time to catch up.
func (d *dense) tryISR() {
	d.now = max(d.now, d.healedAt) + id.Second
	d.trial(d, pick(d, isrTrialOf, d.writable(), d.writable(), d.to))
}

// replicaLag returns replica.lag.time.max.ms.
func (d *dense) replicaLag() id.Duration {
	if d.x.unclean {
		return uncleanLag
	}
	return setting.Default().ReplicaLag
}

// electIdleFollower elects a follower that has been cut off from the other replicas for longer than the lag time.
func (d *dense) electIdleFollower(cluster string) {
	silence := d.replicaLag() + id.Second
	follower, length := d.replica(cluster, 1), silence+d.duration()
	for _, other := range []string{d.replica(cluster, 0), d.replica(cluster, 2)} {
		d.inject(faults.Fault{Kind: faults.Cut, Target: faults.Target{Node: follower, Peer: other}, For: length})
		d.inject(faults.Fault{Kind: faults.Cut, Target: faults.Target{Node: other, Peer: follower}, For: length})
	}
	d.now += silence
	d.leader[cluster]++
	d.doAndWait(&format.Elect{Partition: d.target(cluster), To: follower})
	d.do(d.smallWrite(d.writable()))
}

// loseBothFollowers has one check remove both followers. One of them may then be elected as an eligible replica.
func (d *dense) loseBothFollowers(cluster string) {
	leader, removal := d.replica(cluster, 0), removalTime(d.replicaLag())
	for _, follower := range []string{d.replica(cluster, 1), d.replica(cluster, 2)} {
		d.inject(faults.Fault{Kind: faults.Cut, Target: faults.Target{Node: follower, Peer: leader}, For: removal + d.duration()})
	}
	d.do(d.smallWrite(d.writable()))
	d.now += removal
	if d.chance(isrTrialOf, 50) {
		d.leader[cluster]++
		d.inject(faults.Fault{Kind: faults.Shutdown, Target: faults.Target{Node: leader}, For: d.duration()})
	}
}

// lowerMinimum lowers min.insync.replicas while the leader is alone, and has records above its high watermark.
func (d *dense) lowerMinimum(cluster string) {
	length := recovery + d.duration()
	for _, follower := range []string{d.replica(cluster, 1), d.replica(cluster, 2)} {
		d.inject(faults.Fault{Kind: faults.Crash, Target: faults.Target{Node: follower}, For: length})
	}
	d.do(d.smallWrite(d.writable()))
	d.now += recovery // both are fenced
	d.doAndWait(&format.Config{Topics: []string{"t"}, On: d.writable(), Key: record.MinInsyncReplicas.String(), Value: "1"})
}

// removalTime returns a time within which a follower that lacks a record leaves the ISR. The check runs every half of the lag time.
func removalTime(lag id.Duration) id.Duration { return lag + lag/2 + roundTrips }
