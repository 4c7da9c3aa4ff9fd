package mirror

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/internal/sorted"
	"mirrorsim/model/metadata"
	"mirrorsim/model/mirror/internal/host"
	"mirrorsim/model/mirror/internal/metasync"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
)

// The manager's timers. The broker passes them to Fired.
const (
	TimerRetry   uint8 = iota + 32 // timeout or back-off of a partition's activity
	TimerFetch                     // timeout or back-off of its fetcher
	TimerScan                      // periodic reconciliation of all partitions
	TimerGather                    // timeout of the reads for a lookup or an admin request
	TimerFailure                   // retry of a FAILED partition
	TimerEpoch                     // periodic check of the source's leader epoch
	TimerBehind                    // timeout or back-off of a state write under persist-order=act-first
	TimerSync                      // start of a metadata sync
	TimerPass                      // timeout of a metadata sync
	TimerOffsets                   // timeout of an offset sync's requests to one broker
)

// Manager drives the mirrored partitions that its broker leads.
type Manager struct {
	partitions []*partition   // ordered by id
	keys       sorted.Keys    // of partitions
	hosts      host.Hosts     // instead of partitions; see hosted.go
	yielded    []id.Partition // in the order in which they reached a failpoint
	gathers    []*gather      // ordered by slot
	strays     []stray
	syncer     metasync.Syncer
	upstream   uint8  // which broker of a source to ask about a chain
	sequence   uint32 // the last correlation id
	fences     uint32 // how often this broker has raised a fencing token
}

// Start arms the periodic timers. first must exceed every correlation id that the broker used before it restarted.
func (m *Manager) Start(first uint32, env *replica.Env) {
	m.sequence = first
	m.syncer.Start(first, m.syncEnv(env))
	env.Out.Arm(node.Timer{Kind: TimerScan}, env.Settings.PeriodicScan, 0)
	env.Out.Arm(node.Timer{Kind: TimerSync}, env.Settings.MetadataRefresh, 0)
}

// Led reports that this broker leads r in a new leader epoch, after an election or an epoch bump.
func (m *Manager) Led(r *replica.Replica, env *replica.Env) {
	if m.changeHosted(r, env) {
		return
	}
	m.strays = slices.DeleteFunc(m.strays, func(s stray) bool { return s.stored.Partition == r.ID() })
	if l, ok := m.leader(r.ID(), env); ok {
		l.epochChanged()
	} else if t := env.Image.Topic(r.ID().Topic); t != nil {
		m.add(r, t, env)
	}
}

// add creates the state machine of r if its topic is in a mirror.
func (m *Manager) add(r *replica.Replica, t *metadata.Topic, env *replica.Env) {
	if t.Desired == record.WantNone {
		return
	}
	p := &partition{
		id: r.ID(), replica: r, mirror: t.Mirror, desired: t.Desired,
		wait:    wait{timer: TimerRetry},
		store:   stateStore{wait: wait{timer: TimerBehind}},
		offsets: offsetLowering{due: true}, // the previous leader may have truncated and then crashed
	}
	i, _ := m.keys.Search(p.id)
	m.partitions, m.keys = slices.Insert(m.partitions, i, p), m.keys.With(i, p.id)
	leader{p, env, m}.start(&stateRead{})
}

// Lost reports that this broker no longer leads x. The state machine is dropped, whatever it was doing.
func (m *Manager) Lost(x id.Partition, env *replica.Env) {
	m.hosts.Lost(x, m.hostEnv(env))
	if l, ok := m.leader(x, env); ok {
		l.setWritable(false)
		l.leaveStray()
		m.remove(l)
	}
}

func (m *Manager) remove(l leader) {
	l.stopFetcher()
	for _, kind := range [...]uint8{TimerRetry, TimerFailure, TimerEpoch, TimerBehind} {
		l.Out.Cancel(l.timer(kind))
	}
	if i := slices.Index(m.partitions, l.partition); i >= 0 {
		m.partitions, m.keys = slices.Delete(m.partitions, i, i+1), m.keys.Without(i)
	}
}

// Intent reports a new desired state for the topic of r, which this broker leads.
func (m *Manager) Intent(r *replica.Replica, t *metadata.Topic, env *replica.Env) {
	if m.changeHosted(r, env) {
		return
	}
	switch l, ok := m.leader(r.ID(), env); {
	case !ok:
		m.add(r, t, env)
	case t.Desired == record.WantNone:
		m.remove(l) // an ordinary, writable topic from now on
	case t.Mirror != l.mirror:
		m.Lost(l.id, env) // each mirror stores its own state
		m.add(r, t, env)
	default:
		l.desired = t.Desired
		if l.desired != record.WantStopped {
			l.setWritable(false)
		}
		l.reconcile()
	}
}

// CoordinatorMoved reports a new leader epoch of a __mirror_state partition. The partitions stored there read their state again and
// repeat its activity, as under a new leader. Meanwhile a fetcher keeps running and a writable partition stays writable.
// With coordinator-move=local-leader only the new coordinator's own broker reacts.
func (m *Manager) CoordinatorMoved(state id.Partition, env *replica.Env) {
	if reg := env.Image.Partition(state); !env.Config.RerunsRemoteLeaders() && (reg == nil || reg.Leader != env.Self) {
		return
	}
	for _, p := range m.partitions {
		if at, ok := env.Image.CoordinatorOf(p.mirror, p.id); ok && at == state && !p.stoppedEarly() {
			leader{p, env, m}.start(&stateRead{})
		}
	}
}

// Progressed reports that the ISR, the high watermark or a follower's log end offset of r may have changed.
func (m *Manager) Progressed(r *replica.Replica, env *replica.Env) {
	m.hosts.Progressed(r.ID(), m.hostEnv(env))
	if l, ok := m.leader(r.ID(), env); ok && l.wait.on == onReplication {
		l.resume()
	}
}

// Writable reports whether r accepts client writes: its topic is in no mirror, or this leader has entered STOPPED.
func (m *Manager) Writable(r *replica.Replica, env *replica.Env) bool {
	if t := env.Image.Topic(r.ID().Topic); t == nil || t.Desired == record.WantNone {
		return true
	}
	if status, _ := m.hosts.Status(r.ID()); env.Config.Leader != nil {
		return status.Writable
	}
	if p := m.find(r.ID()); p != nil && p.known {
		return p.writable
	}
	return env.Config.UnknownIsWritable()
}

// State returns the state of a partition that this broker leads, once it has been read.
func (m *Manager) State(x id.Partition) (record.State, bool) {
	if status, ok := m.hosts.Status(x); ok {
		return status.State, status.StateKnown
	}
	if p := m.find(x); p != nil && p.known {
		return p.state, true
	}
	return record.Unknown, false
}

// Fired handles one of the manager's timers.
func (m *Manager) Fired(t node.Timer, env *replica.Env) {
	switch t.Kind {
	case TimerScan:
		for _, p := range m.partitions {
			leader{p, env, m}.reconcile()
		}
		m.hosts.Scan(m.hostEnv(env))
		env.Out.Arm(t, env.Settings.PeriodicScan, 0)
	case TimerSync:
		m.syncer.Run(m.syncEnv(env))
		m.syncSourceLeaders(env)
		env.Out.Arm(t, env.Settings.MetadataRefresh, 0)
		m.checkEpochsAfterSync(env)
	case TimerPass:
		m.syncer.EndPass(id.Mirror(t.Partition.Index), m.syncEnv(env))
	case TimerOffsets:
		m.syncer.OffsetTimerFired(t, m.syncEnv(env))
	case TimerGather:
		m.gatherAgain(t.Partition.Index, env)
	default:
		m.hosts.Fired(t, m.hostEnv(env))
		if l, ok := m.leader(t.Partition, env); ok {
			l.fired(t.Kind)
		} else if t.Kind == TimerFailure {
			m.retryStray(t.Partition, env)
		}
	}
}

func (l leader) fired(timer uint8) {
	switch timer {
	case TimerRetry:
		l.timerFired()
	case TimerFetch:
		l.fetchTimerFired()
	case TimerFailure:
		l.retryFailed()
	case TimerEpoch:
		l.checkSourceEpoch()
	case TimerBehind:
		l.writeQueued()
	}
}

func (m *Manager) nextCorrelation() uint32 {
	m.sequence++
	return m.sequence
}

func (m *Manager) leader(x id.Partition, env *replica.Env) (leader, bool) {
	p := m.find(x)
	return leader{p, env, m}, p != nil
}

func (m *Manager) find(x id.Partition) *partition {
	if i, ok := m.keys.Search(x); ok {
		return m.partitions[i]
	}
	return nil
}
