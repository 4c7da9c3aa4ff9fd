package metasync

import (
	"encoding/binary"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/metadata"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// Syncer holds one broker's syncs in progress.
type Syncer struct {
	passes []*pass      // over topics, configs and ACLs; ordered by mirror
	syncs  []*groupSync // over group offsets; the latest of each mirror
	turns  []uint8      // by mirror: the source broker that was asked last
	newest []int64      // by source cluster: the highest metadata offset seen in a response

	writes    []sentWrite // oldest first
	abandoned uint32      // the controller is to refuse the writes up to this correlation id
}

// Env is the broker, for the duration of one input.
type Env struct {
	*replica.Env
	Manager
	Timer       uint8 // the kind of timer whose expiry the broker reports with EndPass
	OffsetTimer uint8 // the kind that it reports with OffsetTimerFired
}

// Manager is what a sync needs from the mirror manager.
type Manager interface {
	NextCorrelation() uint32
	// Watches reports whether this broker needs the source's topic list even if another broker syncs mirror x.
	Watches(x id.Mirror, env *replica.Env) bool
	// SourceListed receives that list.
	SourceListed(x id.Mirror, topics []wire.SourceTopic, env *replica.Env)
}

// Run starts a sync of each mirror that this broker is responsible for.
func (m *Syncer) Run(env Env) {
	for i := range env.Image.Mirrors {
		if x := env.Image.Mirrors[i].Mirror; responsible(x, env) {
			m.syncTopics(x, env)
			m.syncGroups(x, env)
			stopExcluded(x, env)
		} else if env.Watches(x, env.Env) {
			m.syncTopics(x, env)
		}
	}
}

func responsible(x id.Mirror, env Env) bool {
	at, ok := env.Image.MirrorWide(x)
	if !ok {
		return false
	}
	reg := env.Image.Partition(at)
	return reg != nil && reg.Leader == env.Self
}

// syncsOffsets reports whether group offsets are synced for a topic in that desired state (offset-after-stop).
func syncsOffsets(desired record.Desired, c *protocol.Config) bool {
	return desired == record.WantMirroring || desired == record.WantStopped && c.OffsetsAfterStop() == protocol.SyncContinues
}

// Overtaken reports whether an offset sync in progress notices that mirror x no longer syncs the topic (sync-recheck).
func Overtaken(t *metadata.Topic, x id.Mirror, c *protocol.Config) bool {
	rechecks := c.RechecksSync() || c.OffsetsAfterStop() == protocol.SyncFenced
	return rechecks && (t.Mirror != x || !syncsOffsets(t.Desired, c))
}

// Clone returns a deep copy.
func (m *Syncer) Clone() Syncer {
	c := Syncer{turns: slices.Clone(m.turns), newest: slices.Clone(m.newest), writes: slices.Clone(m.writes), abandoned: m.abandoned}
	for _, p := range m.passes {
		q := *p
		c.passes = append(c.passes, &q)
	}
	for _, s := range m.syncs {
		c.syncs = append(c.syncs, s.clone())
	}
	return c
}

// AppendState appends the syncs in progress and the recent writes, without their correlation ids.
func (m *Syncer) AppendState(dst []byte) []byte {
	for _, s := range m.syncs {
		dst = s.appendState(dst)
	}
	return m.appendPasses(m.appendWrites(dst))
}

func appendVersion(dst []byte, v record.SourceVersion) []byte {
	return binary.AppendVarint(binary.AppendVarint(append(dst, byte(v.Cluster)), int64(v.Epoch)), v.Offset)
}
