package generate

import (
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/point"
	"mirrorsim/scenarios/format"
)

// hastyFailbackPercent is how often a stopped phase of a dense scenario ends in hastyFailback.
const hastyFailbackPercent = 15

// hastyFailback fails a compacted topic back, and promotes the old source while it is still aligning. It starts and ends with a stopped
// mirror, and reverses the direction.
func (d *dense) hastyFailback() {
	d.from, d.to = d.to, d.from
	if d.source[d.to] != d.from {
		d.replaceMirror(d.to, d.from)
	}
	d.overwriteAndCompact(d.to)
	if d.chance(compactionOf, 50) {
		d.overwriteAndCompact(d.from)
	}
	switch d.ask(hastyOf, 6) {
	case 1: // the source is lost
		when := faults.When{Point: pick(d, hastyOf, point.LookupAnswered, point.LogAligned, point.ReplicasFollowed), Nth: 1}
		d.injectAt(when, faults.Fault{Kind: faults.Cut, Target: faults.Target{Node: d.from, Peer: d.to}, For: d.duration()})
	case 2:
		d.laggingFollower()
	case 3:
		d.injectAt(d.failpoint(format.StartTopics), d.interruption())
	}
	d.moment()
	d.do(request(format.StartTopics, d.to))
	d.now += d.alignmentGap()
	if d.chance(electsOf, 30) {
		d.elect(d.to, false)
		d.now += d.shortGap()
	}
	d.do(request(format.StopTopics, d.to))
	d.settle()
	if d.chance(electsOf, 50) { // a follower has to serve the same records
		d.elect(d.to, false)
		d.now += roundTrips
	}
}

// alignmentGap is a time after a start at which the alignment of a compacted topic is at some step, or has just ended.
func (d *dense) alignmentGap() id.Duration {
	return 10 * id.Millisecond * id.Duration(1+d.ask(hastyOf, 60))
}

// overwriteAndCompact gives keys of the shared records newer values on one cluster, and has its cleaners remove the older ones.
func (d *dense) overwriteAndCompact(cluster string) {
	for range 2 + d.ask(burstsOf, 2) { // the newest batch is never cleaned
		d.doAndWait(d.smallWrite(cluster))
	}
	d.do(&format.Compact{Partition: d.target(cluster)})
}
