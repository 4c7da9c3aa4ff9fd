package broker

import (
	"encoding/binary"

	"mirrorsim/model/broker/internal/process"
	"mirrorsim/model/coordinator"
	"mirrorsim/model/disk"
	"mirrorsim/model/event"
	"mirrorsim/model/group"
	"mirrorsim/model/id"
	"mirrorsim/model/internal/sorted"
	"mirrorsim/model/metadata"
	"mirrorsim/model/mirror"
	"mirrorsim/model/node"
	"mirrorsim/model/point"
	"mirrorsim/model/protocol"
	"mirrorsim/model/replica"
	"mirrorsim/model/setting"
	"mirrorsim/model/txn"
	"mirrorsim/model/wire"
)

// The timers of a broker itself. Kinds up to 15 are the replicas', 16 to 23 the mirror coordinator's, 24 to 27 those of
// transactions, 28 to 31 the group coordinator's, 32 to 47 the mirror manager's.
const (
	timerHeartbeat  uint8 = iota + 48 // keep the session with the active controller
	timerMetadata                     // the answer to the metadata fetch was lost
	timerCheckpoint                   // write the high-watermark and log-start checkpoints
	timerProducerId                   // ask for producer ids again

	timerHighWatermarks = process.TimerShutdown + 1 // write the high-watermark checkpoint
	timerISRCheck       = process.TimerShutdown + 2 // remove the late followers from each ISR
)

// ExitTimers returns the timers that end a broker's process, or begin its shutdown, unless something cancels them.
func ExitTimers() []node.Timer {
	return []node.Timer{{Kind: process.TimerFullDisk}, {Kind: process.TimerUnreported}, {Kind: process.TimerShutdown}}
}

// Spec is what a broker is booted with.
type Spec struct {
	Cluster  id.Cluster
	Log      id.Node // the metadata log of its cluster
	Config   *protocol.Config
	Settings *setting.Settings

	Number     uint8 // see [replica.Env]
	Unmodified bool  // the broker has none of the APIs and response fields that mirroring adds to Kafka

	SyncsArePlaced bool // see [replica.Env]
}

// Broker is one broker.
type Broker struct {
	self       id.Node
	spec       *Spec
	disk       *disk.Disk
	image      metadata.Image
	controller id.Node // the active controller as the metadata log told last
	epoch      int32   // its controller epoch
	lifecycle  process.Lifecycle
	lent       replica.Env

	replicas    []*replica.Replica // ordered by partition
	keys        sorted.Keys        // of replicas
	coordinator coordinator.Coordinator
	mirror      mirror.Manager
	transaction txn.Coordinator
	verifier    txn.Verifier
	group       group.Coordinator

	sequence uint32 // of its own requests
	fetches  uint32 // correlation of the metadata fetch under way
	retired  uint32 // the highest correlation of a replica that was moved away
	ids      producerIds
	held     []heldRequest // oldest first

	highWatermarksDue bool // timerHighWatermarks is armed
	isrCheckDue       bool // timerISRCheck is armed
}

// Boot boots a broker from what its disk kept. It leads and follows nothing until its image shows the registration of
// this incarnation, for what the metadata say of the one before has been taken back by then (KIP-631).
func Boot(spec *Spec) node.Boot {
	return func(self id.Node, d *disk.Disk, out *node.Effects) node.Node {
		first := d.Incarnation << 20
		b := &Broker{self: self, spec: spec, disk: d, controller: id.None, sequence: first, lifecycle: process.Start(d)}
		env := b.env(out)
		for _, files := range d.Partitions {
			r := replica.Open(files, env)
			b.replicas, b.keys = append(b.replicas, r), append(b.keys, r.ID())
		}
		b.fetchMetadata(out)
		b.mirror.Start(first, env)
		b.transaction.Start(first)
		b.verifier.Start(first)
		out.Arm(node.Timer{Kind: timerHeartbeat}, spec.Settings.BrokerHeartbeat, 0)
		out.Arm(node.Timer{Kind: timerCheckpoint}, spec.Settings.Checkpoint, 0)
		return b
	}
}

// env is what a step lends to the parts.
func (b *Broker) env(out *node.Effects) *replica.Env {
	b.lent = b.newEnv(out)
	return &b.lent
}

func (b *Broker) newEnv(out *node.Effects) replica.Env {
	return replica.Env{Self: b.self, Cluster: b.spec.Cluster, Number: b.spec.Number, Config: b.spec.Config, Settings: b.spec.Settings,
		Image: &b.image, Controller: b.controller, DiskFull: b.disk.Full, Out: out, Retired: b.retired,
		SyncsArePlaced: b.spec.SyncsArePlaced}
}

// Step handles one input.
func (b *Broker) Step(in node.Input, out *node.Effects) {
	env := b.env(out)
	env.Throttle = in.Throttle
	if b.lifecycle.WatchDisk(b.disk, env.Settings, out); b.lifecycle.Exited() {
		return
	}
	b.failReplicas(env)
	switch {
	case b.refuses(in):
		refuseConnection(in, out)
	case in.Resume:
		b.resume(env)
	case in.Body != nil:
		b.receive(in.From, in.Body, env)
	default:
		b.fired(in.Timer, env)
	}
	b.holdReads(env)
	if b.spec.Unmodified {
		withoutMirroring(out.Sends)
	}
	b.stampLives(out.Events)
	b.scheduleHighWatermarks(out)
	b.scheduleISRCheck(env)
	out.Yield = b.point()
}

// stampLives sets the incarnation in the events that do not state one.
func (b *Broker) stampLives(events []event.Event) {
	for i := range events {
		switch e := &events[i]; {
		case e.Life != 0 || e.Partition.Topic == 0:
		case e.Mirror != 0 && e.Kind.Group() == event.MirrorEvents:
			e.Life = b.image.Life(e.Mirror, e.Partition.Topic)
		default:
			e.Life = -1
			if t := b.image.Topic(e.Partition.Topic); t != nil {
				e.Life = t.CreatedAt
			}
		}
	}
}

// point is the point that the broker is at: of several parts that are at one, the first part's.
func (b *Broker) point() point.Point {
	for _, at := range [...]point.Point{b.mirror.Point(), b.coordinator.Point(), b.transaction.Point()} {
		if at != point.None {
			return at
		}
	}
	return point.None
}

// resume goes on behind a point, unless the part that was there is somewhere else by now.
func (b *Broker) resume(env *replica.Env) {
	var r *replica.Replica
	switch {
	case b.mirror.Point() != point.None:
		if p, ok := b.mirror.Resume(env); ok {
			r = b.find(p)
		}
	case b.coordinator.Point() != point.None:
		r = b.coordinator.Resume(b.find, env)
	case b.transaction.Point() != point.None:
		r = b.transaction.Resume(b.find, env)
	}
	b.after(r, env)
}

func (b *Broker) fired(t node.Timer, env *replica.Env) {
	switch t.Kind {
	case timerHeartbeat:
		b.heartbeat(env)
		return
	case timerMetadata:
		b.fetchMetadata(env.Out)
		return
	case timerCheckpoint:
		for _, r := range b.replicas {
			r.Log.Checkpoint()
		}
		env.Out.Arm(t, env.Settings.Checkpoint, 0)
		return
	case timerProducerId:
		b.allocate(env)
		return
	case timerHighWatermarks:
		b.storeHighWatermarks()
		return
	case timerISRCheck:
		b.checkISRs(env)
		return
	case process.TimerFullDisk, process.TimerUnreported, process.TimerShutdown:
		b.perform(b.lifecycle.Fired(t, env.Out), env)
		return
	case mirror.TimerRetry, mirror.TimerFetch, mirror.TimerScan, mirror.TimerGather, mirror.TimerFailure, mirror.TimerEpoch,
		mirror.TimerBehind, mirror.TimerSync, mirror.TimerPass, mirror.TimerOffsets:
		b.mirror.Fired(t, env)
		if t.Kind == mirror.TimerScan {
			for _, r := range b.replicas {
				b.after(r, env)
			}
			return
		}
	case txn.TimerVerify:
		b.verifier.TimedOut(t.Partition, t.Peer, env)
		return
	}
	if r := b.find(t.Partition); r != nil {
		b.firedFor(r, t, env)
	}
}

// firedFor handles a timer of a replica, or of the coordinator whose partition that is.
func (b *Broker) firedFor(r *replica.Replica, t node.Timer, env *replica.Env) {
	switch t.Kind {
	case replica.TimerFetch:
		r.FetchAgain(env)
	case replica.TimerParked:
		r.ParkedTimedOut(t.Peer, env)
	case replica.TimerLag:
		r.Lagging(t.Peer, env)
	case replica.TimerAlter:
		r.AlterAgain(env)
	case replica.TimerTruncated:
		r.ExpireTruncated()
	case coordinator.TimerLoad:
		b.coordinator.Load(r, env)
	case coordinator.TimerSweep:
		b.coordinator.SweepAgain(r, env)
	case txn.TimerLoad:
		b.transaction.Load(r, env)
	case txn.TimerExpire:
		b.transaction.Expired(t.Peer, r, env)
	case txn.TimerMarkers:
		b.transaction.MarkersAgain(t.Peer, r, env)
	case group.TimerLoad:
		b.group.Load(r, env)
	case group.TimerSweep:
		b.group.SweepAgain(r, env)
	case group.TimerSession:
		b.group.Expired(t.Peer, r, env)
	}
	b.after(r, env)
}

// after hands on what the step did to a replica: completed waits, and progress for the coordinators and the mirror
// manager, until there is nothing more.
func (b *Broker) after(r *replica.Replica, env *replica.Env) {
	for r != nil && (len(r.Done) > 0 || r.Progress) {
		for len(r.Done) > 0 {
			c := r.Done[0]
			r.Done = append(r.Done[:0], r.Done[1:]...)
			switch c.Kind {
			case replica.ForProduce:
				r.AnswerProduce(c, env)
			case replica.ForMarker:
				r.AnswerMarker(c, env)
			default:
				b.mirror.AppendDone(r.ID(), c, env)
			}
		}
		if r.Progress {
			r.Progress = false
			if b.isState(r.ID()) {
				b.coordinator.Advanced(r, env)
			}
			if b.isTransactions(r.ID()) {
				b.transaction.Advanced(r, env)
			}
			if b.isGroups(r.ID()) {
				b.group.Advanced(r, env)
			}
			b.mirror.Progressed(r, env)
		}
	}
}

func (b *Broker) isState(p id.Partition) bool {
	return b.image.StateTopic != nil && b.image.StateTopic.Topic == p.Topic
}

// find is the replica of p here, nil if there is none.
func (b *Broker) find(p id.Partition) *replica.Replica {
	if i, ok := b.keys.Search(p); ok {
		return b.replicas[i]
	}
	return nil
}

// create is the replica of p here, made empty if there is none.
func (b *Broker) create(p id.Partition, env *replica.Env) *replica.Replica {
	i, ok := b.keys.Search(p)
	if ok {
		return b.replicas[i]
	}
	files := b.disk.Create(p)
	files.CreatedAt, files.AssignedAt = b.image.Topic(p.Topic).CreatedAt, b.image.Offset
	r := replica.Open(files, env)
	b.replicas = append(b.replicas, nil)
	copy(b.replicas[i+1:], b.replicas[i:])
	b.replicas[i], b.keys = r, b.keys.With(i, p)
	return r
}

// report has every replica report its state into the history, as they stand at the end of a run.
func (b *Broker) report(env *replica.Env) {
	for _, r := range b.replicas {
		r.Report(event.ReportEnd, env)
	}
}

// Replicas returns the broker's replicas, ordered by partition. The caller must not change them.
func (b *Broker) Replicas() []*replica.Replica { return b.replicas }

// Clone is a deep copy that keeps its durable state on d.
func (b *Broker) Clone(d *disk.Disk) node.Node {
	c := *b
	c.disk = d
	c.image = b.image.Clone()
	c.replicas = make([]*replica.Replica, len(b.replicas))
	for i, r := range b.replicas {
		c.replicas[i] = r.Clone(d.Find(r.ID()))
	}
	c.coordinator = b.coordinator.Clone()
	c.mirror = b.mirror.Clone(c.find)
	c.transaction = b.transaction.Clone()
	c.verifier = b.verifier.Clone()
	c.group = b.group.Clone()
	c.held = append([]heldRequest(nil), b.held...)
	c.ids.waiting = append([]waitingClient(nil), b.ids.waiting...)
	return &c
}

// AppendState appends the broker's memory. The sum of its image stands for the image.
func (b *Broker) AppendState(dst []byte) []byte {
	dst = b.lifecycle.AppendState(append(dst, byte(b.controller), byte(b.epoch), id.Bit(b.highWatermarksDue), id.Bit(b.isrCheckDue)))
	dst = binary.LittleEndian.AppendUint64(dst, b.image.Sum)
	for _, r := range b.replicas {
		dst = r.AppendState(dst)
	}
	dst = b.coordinator.AppendState(dst)
	dst = b.mirror.AppendState(dst)
	dst = b.transaction.AppendState(dst)
	dst = b.verifier.AppendState(dst)
	dst = b.group.AppendState(dst)
	return b.ids.appendState(b.appendHeld(dst))
}

// Waits says in words what each unfinished partition of this broker waits for.
func (b *Broker) Waits(names *id.Names, yield func(string) bool) {
	own := *b // forks share b, and env writes to it
	mirrorWaits := func(p id.Partition, wait mirror.Wait) bool {
		return yield(names.Where(b.spec.Cluster, p) + " " + wait.Text(names))
	}
	if !b.mirror.Waits(own.env(nil), mirrorWaits) || !b.coordinator.Waits(yield) || !b.transaction.Waits(yield) || !b.group.Waits(yield) {
		return
	}
	for _, r := range b.replicas {
		for _, what := range r.Waits() {
			if !yield(names.Where(b.spec.Cluster, r.ID()) + ": " + what) {
				return
			}
		}
	}
}

// WaitsOf returns the part of [Broker.Waits] that concerns replica r, without the partition's name.
func (b *Broker) WaitsOf(names *id.Names, r *replica.Replica) []string {
	if wait, ok := b.MirrorWait(r.ID()); ok {
		return append([]string{wait.Text(names)}, r.Waits()...)
	}
	return r.Waits()
}

// MirrorWait returns what this broker waits for as the leader of a mirrored partition. ok is false if it does not wait.
func (b *Broker) MirrorWait(p id.Partition) (wait mirror.Wait, ok bool) {
	env := b.newEnv(nil) // forks share b, so b.lent must stay as it is
	return b.mirror.WaitOf(p, &env)
}

// receive passes a message to the part that it concerns.
func (b *Broker) receive(from id.Node, body wire.Body, env *replica.Env) {
	switch m := body.(type) {
	case *wire.FetchRequest:
		if b.spec.Unmodified {
			m = withoutMirrorTail(m)
		}
		b.fetch(from, m, env)
	case *wire.FetchResponse:
		b.fetched(from, m, env)
	case *wire.ProduceRequest:
		b.produce(from, m, env)
	case *wire.ListOffsetsRequest:
		b.listOffsets(from, m, env)
	case *wire.OffsetForLeaderEpochRequest:
		b.offsetForLeaderEpoch(from, m, env)
	case *wire.MetadataRequest:
		if !m.Confirm || !b.holdIfMissing(from, m, m.Partition, env) {
			b.answerMetadata(from, m, env)
		}
	case *wire.InitProducerIdRequest:
		b.initProducerId(from, m, env)
	case *wire.MetadataFetchResponse:
		b.replay(m, env)
	case *wire.AlterPartitionResponse:
		if r := b.find(m.Partition); r != nil {
			r.Altered(m, env)
			b.after(r, env)
		}
	case *wire.AllocateProducerIdsResponse:
		b.allocated(m, env)
	case *wire.RetentionCommand:
		b.retain(m, env)
	case *wire.CompactCommand:
		b.compact(m, env)
	case checkedCommand:
		b.cleanChecked(m, env)
	case *wire.ShutdownCommand:
		b.perform(b.lifecycle.Signal(env.Out), env)
	case *wire.BrokerHeartbeatResponse:
		if m.Code == wire.OK {
			b.perform(b.lifecycle.Acknowledged(m.Correlation, m.ShouldShutDown, env.Out), env)
		}
	case *wire.ReportCommand:
		b.report(env)
	default:
		if !b.receiveTransaction(from, body, env) && !b.receiveGroup(from, body, env) {
			b.receiveMirror(from, body, env)
		}
	}
}

// receiveMirror passes on what concerns mirroring.
func (b *Broker) receiveMirror(from id.Node, body wire.Body, env *replica.Env) {
	switch m := body.(type) {
	case *wire.ReadMirrorStatesRequest:
		b.readState(from, m, env)
	case *wire.WriteMirrorStatesRequest:
		b.writeState(from, m, env)
	case *wire.ReadMirrorStatesResponse:
		b.mirror.Read(m, env)
		b.after(b.find(m.Partition), env)
	case *wire.WriteMirrorStatesResponse:
		b.mirror.Wrote(m, env)
		b.after(b.find(m.Partition), env)
	case *wire.LastMirroredPositionRequest:
		if !b.holdLookup(from, m, env) {
			b.mirror.LookUp(from, m, env)
		}
	case *wire.LastMirroredPositionResponse:
		if !b.mirror.Traced(m, env) {
			b.mirror.LookedUp(from, m, env)
		}
	case *wire.MetadataResponse:
		if !b.mirror.SourceTold(m, env) {
			b.mirror.FoundSource(m, env)
		}
	case *wire.ListGroupsResponse:
		b.mirror.Listed(from, m, env)
	case *wire.FindCoordinatorResponse:
		b.mirror.FoundCoordinator(m, env)
	case *wire.OffsetFetchResponse:
		b.mirror.OffsetFetched(m, env)
	case *wire.BoundOffsetRequest:
		b.mirror.Bound(from, m, b.find(m.Partition), env)
	case *wire.BoundOffsetResponse:
		b.mirror.Bounded(m, env)
	case *wire.OffsetCommitResponse:
		b.mirror.OffsetCommitted(m)
	case *wire.LowerOffsetsResponse:
		b.mirror.Lowered(m, env)
		b.after(b.find(m.Partition), env)
	case *wire.BumpLeaderEpochResponse:
		b.mirror.Bumped(m, env)
		b.after(b.find(m.Partition), env)
	default:
		b.receiveAdmin(from, body, env)
	}
}
