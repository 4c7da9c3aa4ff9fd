package logdir

import (
	"encoding/base64"
	"encoding/binary"

	"mirrorsim/model/record"
)

// stateLayout is how one build of Kafka writes __mirror_state. A value begins with an int16 version, and ends with tagged fields.
type stateLayout struct {
	stateType, lmeType uint16 // the record types in the keys
	state              stateValue
	lme                lmeValue
}

// stateValue is a form of the state record. The int8 state follows the version, and the error message is a compact nullable string.
type stateValue struct {
	states    []record.State // by their stored number; -1 is UNKNOWN
	messageAt int
	tagsAfter int // bytes between the message and the tagged fields
}

// lmeValue is a form of the LME record. The int32 epoch follows the version.
type lmeValue struct {
	hasOffset bool // an int64 offset follows the epoch
	tagsAt    int
}

var (
	// State, int32 leader epoch, int32 state epoch, message, int16 attempt, int8 previous state.
	apacheState = stateValue{messageAt: 11, tagsAfter: 3, states: []record.State{record.Preparing, record.EpochFencing,
		record.UleRecovery, record.Mirroring, record.Pausing, record.Paused, record.Stopping, record.Stopped, record.Failed}}
	// Epoch, offset, int32 leader epoch, int32 state epoch.
	apacheLME = lmeValue{hasOffset: true, tagsAt: 22}

	// State, int8 previous state, int16 attempt, message.
	julyState = stateValue{messageAt: 6, states: []record.State{record.Preparing, record.EpochFencing,
		record.Mirroring, record.Pausing, record.Paused, record.Stopping, record.Stopped, record.Failed}}
	// Only the epoch.
	julyLME = lmeValue{tagsAt: 6}
)

var stateLayouts = []*stateLayout{
	{stateType: 0, state: apacheState, lmeType: 1, lme: apacheLME}, // Apache Kafka's trunk, 2af3d9adac1
	{stateType: 1, state: apacheState, lmeType: 2, lme: apacheLME}, // the December 2026 prototype, d9454425e8
	{stateType: 2, state: julyState, lmeType: 1, lme: julyLME},     // the July 2026 prototype, c941059667
}

// apply replays one record into s, and reports whether it fits the layout. If it does not, s has no meaning afterwards.
func (l *stateLayout) apply(s MirrorState, recordType uint16, key MirrorKey, r *Record) (fits bool) {
	switch isTombstone := r.Value == nil; {
	case recordType == l.stateType && isTombstone:
		delete(s.States, key)
		return true
	case recordType == l.lmeType && isTombstone:
		delete(s.LMEs, key)
		return true
	case recordType == l.stateType:
		s.States[key], fits = l.state.parse(r)
	case recordType == l.lmeType:
		s.LMEs[key], fits = l.lme.parse(r)
	}
	return fits
}

// parseMirrorKey reads the key that all layouts share: int16 type, int16 length and mirror name, 16-byte topic id, int32 partition.
func parseMirrorKey(key []byte) (recordType uint16, _ MirrorKey, ok bool) {
	idAt := len(key) - 16 - 4
	if idAt < 4 || idAt != 4+int(binary.BigEndian.Uint16(key[2:])) {
		return 0, MirrorKey{}, false
	}
	topicID := base64.RawURLEncoding.EncodeToString(key[idAt : idAt+16])
	return binary.BigEndian.Uint16(key), MirrorKey{string(key[4:idAt]), topicID, int32At(key, idAt+16)}, true
}

func (v stateValue) parse(r *Record) (_ StoredState, ok bool) {
	if len(r.Value) <= v.messageAt || binary.BigEndian.Uint16(r.Value) != 0 {
		return StoredState{}, false
	}
	message, rest, ok := cutSized(r.Value[v.messageAt:], 1)
	number := int(int8(r.Value[2]))
	if !ok || len(rest) < v.tagsAfter || !isTaggedFields(rest[v.tagsAfter:]) || number < -1 || number >= len(v.states) {
		return StoredState{}, false
	}
	stored := StoredState{State: record.Unknown, Timestamp: r.Timestamp, Error: string(message)}
	if number >= 0 {
		stored.State = v.states[number]
	}
	return stored, true
}

func (v lmeValue) parse(r *Record) (_ LastMirrored, ok bool) {
	if len(r.Value) <= v.tagsAt || binary.BigEndian.Uint16(r.Value) != 0 || !isTaggedFields(r.Value[v.tagsAt:]) {
		return LastMirrored{}, false
	}
	stored := LastMirrored{Epoch: int32At(r.Value, 2), Offset: record.NoPosition, Timestamp: r.Timestamp}
	if v.hasOffset {
		stored.Offset = int64At(r.Value, 6)
	}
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

// isTaggedFields reports whether src is exactly a count and that many tagged fields, in ascending order of their tags.
func isTaggedFields(src []byte) bool {
	count, n := binary.Uvarint(src)
	if n <= 0 {
		return false
	}
	lowest := uint64(0)
	for src = src[n:]; count > 0; count-- {
		tag, n := binary.Uvarint(src)
		_, rest, ok := cutSized(src[max(n, 0):], 0)
		if n <= 0 || !ok || tag < lowest {
			return false
		}
		src, lowest = rest, tag+1
	}
	return len(src) == 0
}
