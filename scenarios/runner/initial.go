package runner

import (
	"cmp"
	"slices"

	"mirrorsim/model/controller"
	"mirrorsim/model/disk"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/metadata"
	"mirrorsim/model/node"
	"mirrorsim/model/plog"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// preload turns the initial statements of a scenario into disks. The checkers know only what events tell them, so it also writes
// the shortest history that ends in those disks.
type preload struct {
	*wiring
	disks  []*disk.Disk     // by node
	images []metadata.Image // by cluster
	logs   map[*disk.Partition]*plog.Log
	out    node.Effects
	past   []event.Event
}

// initialDisks returns the disks that the nodes boot from and the events before the boot, or nothing for empty clusters.
func (w *wiring) initialDisks() ([]*disk.Disk, []event.Event) {
	in := &w.Scenario.Initial
	if len(in.Logs)+len(in.Offsets) == 0 {
		return nil, nil
	}
	p := &preload{wiring: w, images: make([]metadata.Image, len(w.Scenario.Clusters)), logs: map[*disk.Partition]*plog.Log{}}
	for range w.boots {
		p.disks = append(p.disks, &disk.Disk{})
	}
	for c := range p.images {
		p.writeMetadata(id.Cluster(c))
	}
	for i := range in.Logs {
		p.writeLog(&in.Logs[i], true)
	}
	for i := range in.States {
		p.writeStates(&in.States[i])
	}
	for i := range in.Logs {
		p.writeLog(&in.Logs[i], false)
	}
	for _, x := range in.Offsets {
		c, part := w.partition(x.TP)
		g := record.GroupRecord{Kind: record.OffsetCommit, Group: record.Group{Client: w.Node[x.Group], Name: x.Group}, Partition: part,
			Generation: -1, Offset: x.Offset, Epoch: -1, Origin: record.CommitAdmin, CreatedAt: p.images[c].Topic(part.Topic).CreatedAt}
		at, _ := p.images[c].GroupsOf(g.Group)
		p.appendInternal(c, at, record.NewGroups([]record.GroupRecord{g}))
	}
	for _, d := range p.disks {
		for _, files := range d.Partitions {
			p.logs[files].Checkpoint()
			files.Sync()
		}
	}
	return p.disks, p.past
}

// flush attributes the events emitted so far to node n.
func (p *preload) flush(n id.Node) {
	for _, e := range p.out.Events {
		p.addPast(n, e)
	}
	p.out.Reset()
}

// addPast adds an event of node n to those that stand for the initial state.
func (p *preload) addPast(n id.Node, e event.Event) {
	e.Node = n
	p.past = append(p.past, e)
}

// writeMetadata formats a cluster's metadata log with the initial leaders, ISRs and desired mirror states.
func (p *preload) writeMetadata(c id.Cluster) {
	records := p.firstRecords(c)
	for _, r := range records {
		if reg, ok := r.(*record.PartitionRecord); ok {
			p.register(c, reg)
		}
	}
	p.appendMetadata(c, records...)
	for _, x := range p.Scenario.Initial.States {
		if m, on := p.mirrorOf(x.Mirror); on == c {
			_, part := p.partition(x.TP)
			p.desire(c, m, part.Topic, desiredIn(x.State))
		}
	}
}

func (p *preload) appendMetadata(c id.Cluster, records ...record.Metadata) {
	for _, r := range records {
		p.images[c].Apply(r)
	}
	n := p.Node[p.Scenario.Clusters[c].Log()]
	p.disks[n].Metadata = append(p.disks[n].Metadata, records...)
	controller.BootLog(records, &p.Settings)(n, &disk.Disk{}, &p.out) // for its events
	p.flush(n)
}

func (p *preload) register(c id.Cluster, reg *record.PartitionRecord) {
	for _, x := range p.Scenario.Initial.Logs {
		if on, part := p.partition(x.TP); on != c || part != reg.Partition {
			continue
		}
		if x.ISR != nil {
			reg.ISR, reg.Eligible = id.SetOf(p.layout.Nodes(x.ISR...)...), id.SetOf(p.layout.Nodes(x.ELR...)...)
		}
		if reg.ISR == 0 && reg.Eligible != 0 {
			reg.LastKnown = id.SetOf(p.layout.Nodes(x.ELR[:1]...)...)
		}
		if reg.Leader, reg.LeaderEpoch = firstInSync(reg), x.LeaderEpoch; x.Leaderless {
			reg.Leader = id.None
		}
	}
}

// firstInSync returns the replica that leads, or that led last.
func firstInSync(reg *record.PartitionRecord) id.Node {
	return reg.Replicas[max(slices.IndexFunc(reg.Replicas, cmp.Or(reg.ISR, reg.LastKnown).Has), 0)]
}

// log returns the replica of a partition on broker n, which it creates empty at start if need be.
func (p *preload) log(n id.Node, part id.Partition, start int64) *plog.Log {
	files := p.disks[n].Create(part)
	if p.logs[files] == nil {
		files.CreatedAt, files.Start, files.End = p.images[p.Cluster[n]].Topic(part.Topic).CreatedAt, start, start
		p.logs[files] = plog.Open(files, &p.config, &p.out)
	}
	return p.logs[files]
}

// writeLog writes an initial log to its replicas. It is called twice, since a STOPPED partition's own batches follow its stop.
func (p *preload) writeLog(x *format.InitialLog, beforeStop bool) {
	c, part := p.partition(x.TP)
	reg := p.images[c].Partition(part)
	failover, deleted := p.stopOf(x.TP).Failover, p.deletedFrom(x)
	batches, start, leader := append(deleted, x.Batches...), x.Start, firstInSync(reg)
	if len(deleted) > 0 {
		start = deleted[0].First
	}
	followers := slices.DeleteFunc(slices.Clone(reg.Replicas), func(n id.Node) bool { return n == leader })
	replicas := append(followers, leader) // the leader's high watermark rises last
	for _, n := range replicas {
		log := p.log(n, part, start)
		for i, b := range batches {
			committed := i < len(batches)-x.Uncommitted
			if (b.First < failover) != beforeStop || !committed && n != leader {
				continue
			}
			origin := event.FromLeader
			if n == leader && b.First == failover { // the checkers find the failover offset by this batch
				origin = event.FromStop
			}
			log.AppendAsIs(initialBatch(b, c, part), x.LeaderEpoch, origin, &p.out)
			if committed {
				log.SetHighWatermark(log.End(), x.LeaderEpoch, &p.out)
			}
		}
		p.flush(n)
	}
	if beforeStop {
		return
	}
	for _, n := range replicas { // retention deletes only what the leader has committed
		p.log(n, part, start).MoveStart(x.Start, &p.out)
		p.flush(n)
	}
}

// deletedFrom returns batches that retention must have removed from a log: the shared ones that another cluster still has, and
// those around the failover offset.
func (p *preload) deletedFrom(x *format.InitialLog) (deleted []format.InitialBatch) {
	next := int64(-1)
	add := func(b format.InitialBatch) { deleted, next = append(deleted, b), b.Last+1 }
	for _, other := range p.Scenario.Initial.Logs {
		for _, b := range other.Batches {
			shared := other.TP.Topic == x.TP.Topic && other.TP.Partition == x.TP.Partition && !b.Own && !b.Reset
			if shared && b.Last < x.Start && (next < 0 || b.First == next) {
				add(b)
			}
		}
	}
	if stop := p.stopOf(x.TP); stop.Failover <= x.Start {
		if next < 0 {
			next = max(stop.Failover-1, 0)
		}
		if next < stop.Failover {
			add(format.InitialBatch{First: next, Last: stop.Failover - 1, Epoch: max(stop.Epoch, 0)})
		}
	}
	if next >= 0 && next < x.Start {
		epoch := x.LeaderEpoch
		if len(x.Batches) > 0 {
			epoch = x.Batches[0].Epoch
		}
		add(format.InitialBatch{First: next, Last: x.Start - 1, Epoch: epoch, Own: true})
	}
	return deleted
}

const (
	maxDenseBatch = 50  // a wider initial batch stores only its first record, like a compacted one
	initialKey    = 256 // times the topic id: above the keys of clients, which are node numbers
)

func initialBatch(x format.InitialBatch, c id.Cluster, part id.Partition) *record.Batch {
	if x.Reset {
		return record.NewReset().At(x.First, x.Epoch)
	}
	b := &record.Batch{Base: x.First, Last: x.Last, LeaderEpoch: x.Epoch, ProducerID: record.NoProducer, ProducerEpoch: -1,
		BaseSequence: record.NoSequence}
	key, stored := initialKey*uint64(part.Topic), b.Count()
	if x.Own {
		key += 1 + uint64(c)
	}
	if stored > maxDenseBatch {
		stored, b.Deltas = 1, []int32{0}
	}
	for i := range stored {
		b.Records = append(b.Records, record.Record{Key: key, Value: uint64(x.First + i)})
	}
	return b.Sealed()
}

// appendInternal commits a batch on every replica of an internal partition, and returns its leader and the batch's offset.
func (p *preload) appendInternal(c id.Cluster, at id.Partition, b *record.Batch) (leader id.Node, offset int64) {
	reg := p.images[c].Partition(at)
	log := p.log(reg.Leader, at, 0)
	if log.End() == 0 {
		p.out.Report(typed.BecameLeader{Partition: at}.Pack())
	}
	b = log.AppendLeader(b, 0, event.FromInternal, &p.out)
	p.flush(reg.Leader)
	for _, n := range slices.Backward(reg.Replicas) { // the leader comes last
		if log = p.log(n, at, 0); n != reg.Leader {
			log.AppendAsIs(b, 0, event.FromLeader, &p.out)
		}
		log.SetHighWatermark(log.End(), 0, &p.out)
		p.flush(n)
	}
	return reg.Leader, b.Base
}
