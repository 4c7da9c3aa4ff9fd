package generate

import (
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/point"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// deposesPercent is the share of the dense scenarios without drills in which each failover deposes the writer of the LME.
const deposesPercent = 45

// deposeDuringLMEWrite makes the coordinator reject the LME of the stop that is requested next. The write is held up until another
// leader has stored its state. The writer's metadata is stale meanwhile, so it is still leading when the rejection arrives.
func (d *dense) deposeDuringLMEWrite() {
	if !d.deposes {
		return
	}
	const held = 4 * roundTrips // less than the request timeout, so that the response is not discarded
	// A writer that is its own coordinator would hold that up too, and the coordinator would not hear of the election.
	d.do(&format.Elect{Partition: d.target(d.to), Coordinator: format.MirrorRef{Cluster: d.to, Name: "m"}, To: d.replica(d.to, 1)})
	// The revisions write the LME either before or after the epoch bump. The other choice holds up a later step of the stop.
	beforeWrite := faults.When{Point: pick(d, lmeWriteOf, point.FetcherRemoved, point.EpochBumped), Nth: 1}
	writer := faults.Target{Role: faults.There}
	d.injectAt(beforeWrite, faults.Fault{Kind: faults.Stale, Target: writer, For: held + 2*roundTrips})
	d.injectAt(beforeWrite, pick(d, lmeWriteOf,
		faults.Fault{Kind: faults.Pause, Target: writer, For: held},
		faults.Fault{Kind: faults.Late, Target: writer, API: wire.WriteMirrorStates, Nth: 1, Amount: int64(held), Overtaken: true},
	))
	for n := range id.Duration(1 + d.ask(lmeWriteOf, 2)) { // a second election can return the leadership before the writer has noticed
		d.leader[d.to]++
		d.at(d.now+(n+1)*roundTrips, &format.Elect{Partition: d.target(d.to)})
	}
}
