package logdir

import (
	"maps"

	"mirrorsim/model/record"
)

// MirrorKey identifies a mirrored partition in __mirror_state.
type MirrorKey struct {
	Mirror    string
	TopicID   string
	Partition int32
}

// StoredState is a mirror partition's state.
type StoredState struct {
	State     record.State
	Timestamp int64  // of the record, in milliseconds
	Error     string // why the partition is FAILED, if that is stored
}

// LastMirrored is the last mirrored epoch and offset that a failover stored.
type LastMirrored struct {
	Epoch     int32
	Offset    int64 // -1 if not stored
	Timestamp int64 // of the record, in milliseconds
}

// MirrorState is what one partition of __mirror_state holds.
type MirrorState struct {
	States map[MirrorKey]StoredState
	LMEs   map[MirrorKey]LastMirrored
	// UnknownLayout says that the records have no certain meaning. Then LMEs is empty, and States has every key, as UNKNOWN.
	UnknownLayout bool
}

// ReadMirrorState replays a partition of __mirror_state. With an error, it returns what the records up to there hold.
//
// The builds of Kafka give the same record types to different records, and every record has version 0, so one record may fit two
// layouts. A layout therefore counts only if every record of the partition fits it, and no other such layout reads them differently.
func ReadMirrorState(dir string) (MirrorState, error) {
	readings := newStateReadings()
	segments, _, errs := listSegments(dir)
	if len(errs) > 0 {
		return readings.result(), errs[0]
	}
	var records Records
	err := each(segments, func(b *Batch) error {
		for records.Reset(b); b.Control == record.Data && records.Next(); {
			readings.apply(&records.Record)
		}
		return records.Err()
	})
	return readings.result(), err
}

// stateReadings replays one partition under every layout.
type stateReadings struct {
	fitting map[*stateLayout]MirrorState // the layouts that every record so far has fitted
	keys    map[MirrorKey]StoredState    // of all records, each as UNKNOWN
}

func newStateReadings() *stateReadings {
	x := &stateReadings{fitting: map[*stateLayout]MirrorState{}, keys: map[MirrorKey]StoredState{}}
	for _, layout := range stateLayouts {
		x.fitting[layout] = MirrorState{States: map[MirrorKey]StoredState{}, LMEs: map[MirrorKey]LastMirrored{}}
	}
	return x
}

func (x *stateReadings) apply(r *Record) {
	recordType, key, ok := parseMirrorKey(r.Key)
	if !ok {
		clear(x.fitting)
		return
	}
	x.keys[key] = StoredState{State: record.Unknown, Timestamp: r.Timestamp}
	for layout, state := range x.fitting {
		if !layout.apply(state, recordType, key, r) {
			delete(x.fitting, layout)
		}
	}
}

func (x *stateReadings) result() MirrorState {
	unknown := MirrorState{States: x.keys, UnknownLayout: true}
	agreed := unknown
	for _, state := range x.fitting {
		if !agreed.UnknownLayout && (!maps.Equal(state.States, agreed.States) || !maps.Equal(state.LMEs, agreed.LMEs)) {
			return unknown
		}
		agreed = state
	}
	return agreed
}
