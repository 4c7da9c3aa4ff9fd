package metasync

import (
	"encoding/binary"

	"mirrorsim/model/id"
)

// A write to the controller can wait in the network while the source changes again. No newer version fences it until the next sync. So
// the broker abandons each write after a while, and its heartbeats tell the controller to refuse it (sync-recheck=versioned). That needs
// no common clock.

// writeLifetime is how long a write may take to reach the controller.
const writeLifetime = 20 * id.Second

// sentWrite is a write that has not been abandoned yet. One that has been answered can still arrive again.
type sentWrite struct {
	correlation uint32
	age         id.Duration // counted in heartbeats
}

// Start abandons the writes of the broker's earlier incarnations, whose correlation ids are at most last.
func (m *Syncer) Start(last uint32, env Env) {
	if env.Config.VersionsSync() {
		m.abandoned = last
	}
}

// numberWrite returns the correlation id of a new write, whose lifetime begins now.
func (m *Syncer) numberWrite(env Env) uint32 {
	correlation := env.NextCorrelation()
	if env.Config.VersionsSync() {
		m.writes = append(m.writes, sentWrite{correlation: correlation})
	}
	return correlation
}

// AgeWrites lets one heartbeat interval pass, and returns the highest correlation id that has been abandoned.
func (m *Syncer) AgeWrites(interval id.Duration) uint32 {
	for len(m.writes) > 0 && m.writes[0].age >= writeLifetime-interval {
		m.abandoned, m.writes = m.writes[0].correlation, m.writes[1:]
	}
	for i := range m.writes {
		m.writes[i].age += interval
	}
	return m.abandoned
}

func (m *Syncer) appendWrites(dst []byte) []byte {
	dst = binary.AppendUvarint(binary.AppendUvarint(dst, uint64(m.abandoned)), uint64(len(m.writes)))
	for _, w := range m.writes {
		dst = binary.AppendVarint(dst, int64(w.age))
	}
	return dst
}
