package logdir

import (
	"encoding/binary"

	"mirrorsim/model/record"
)

// StoredState is a mirror partition's state.
type StoredState struct {
	State     record.State
	Timestamp int64  // of the record, in milliseconds
	Error     string // why the partition is FAILED, if that is stored
}

// stateLayout is a form of the state record. Its value begins with an int16 version and the int8 state, and has the error
// message as a compact nullable string.
type stateLayout struct {
	states    []record.State // by their stored number; -1 is UNKNOWN
	messageAt int
	tagsAfter int // bytes between the message and the tagged fields
}

// stateLayouts are by the record type in the key.
var stateLayouts = map[uint16]stateLayout{
	// Apache Kafka: state, int32 leader epoch, int32 state epoch, message, int16 attempt, int8 previous state
	0: {messageAt: 11, tagsAfter: 3, states: []record.State{record.Preparing, record.EpochFencing, record.UleRecovery,
		record.Mirroring, record.Pausing, record.Paused, record.Stopping, record.Stopped, record.Failed}},
	// The July 2026 prototype: state, int8 previous state, int16 attempt, message
	2: {messageAt: 6, states: []record.State{record.Preparing, record.EpochFencing,
		record.Mirroring, record.Pausing, record.Paused, record.Stopping, record.Stopped, record.Failed}},
}

// ReadStates replays a partition of __mirror_state and returns the states that it holds, up to any error. The keys are valid in
// any layout. known is false if a record has none of stateLayouts; its state is UNKNOWN.
func ReadStates(dir string) (states map[MirrorKey]StoredState, known bool, err error) {
	states, known = map[MirrorKey]StoredState{}, true
	err = replay(dir, func(r *Record) bool {
		known = replayState(states, r) && known
		return true
	})
	return states, known, err
}

// replayState applies one record and reports whether its layout is known.
func replayState(states map[MirrorKey]StoredState, r *Record) bool {
	key, ok := parseMirrorKey(r.Key)
	if !ok || binary.BigEndian.Uint16(r.Key) == uint16(record.LastMirroredEpochs) {
		return ok
	}
	if r.Value == nil {
		delete(states, key)
		return true
	}
	stored, ok := stateLayouts[binary.BigEndian.Uint16(r.Key)].parse(r.Value)
	stored.Timestamp = r.Timestamp
	states[key] = stored
	return ok
}

func (l stateLayout) parse(value []byte) (stored StoredState, ok bool) {
	if l.states == nil || len(value) <= l.messageAt || binary.BigEndian.Uint16(value) != 0 {
		return StoredState{}, false
	}
	message, rest, ok := cutSized(value[l.messageAt:], 1)
	number := int(int8(value[2]))
	if !ok || len(rest) < l.tagsAfter || !isTaggedFields(rest[l.tagsAfter:]) || number < -1 || number >= len(l.states) {
		return StoredState{}, false
	}
	if number >= 0 {
		stored.State = l.states[number]
	}
	stored.Error = string(message)
	return stored, true
}

// cutSized splits off a field that follows its length, an unsigned varint that is too high by bias.
func cutSized(src []byte, bias uint64) (field, rest []byte, ok bool) {
	size, n := binary.Uvarint(src)
	size -= min(size, bias)
	if n <= 0 || size > uint64(len(src)-n) {
		return nil, nil, false
	}
	return src[n:][:size], src[n:][size:], true
}

// isTaggedFields reports whether src is exactly a count and that many tagged fields.
func isTaggedFields(src []byte) bool {
	count, n := binary.Uvarint(src)
	if n <= 0 {
		return false
	}
	for src = src[n:]; count > 0; count-- {
		_, n := binary.Uvarint(src)
		_, rest, ok := cutSized(src[max(n, 0):], 0)
		if n <= 0 || !ok {
			return false
		}
		src = rest
	}
	return len(src) == 0
}
