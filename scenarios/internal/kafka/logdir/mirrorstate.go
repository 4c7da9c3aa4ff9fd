package logdir

import (
	"encoding/base64"
	"encoding/binary"

	"mirrorsim/model/record"
)

// MirrorKey identifies a mirrored partition in __mirror_state.
type MirrorKey struct {
	Mirror    string
	TopicID   string
	Partition int32
}

// LastMirrored is the last mirrored epoch and offset that a failover stored.
type LastMirrored struct {
	Epoch     int32
	Offset    int64 // -1 if not stored
	Timestamp int64 // of the record, in milliseconds
}

// ReadLastMirrored replays a partition of __mirror_state and returns the positions that it holds. It reads the layout of
// the July 2026 prototype, which has only the epoch, and the later layouts, in which the offset follows. With an error it
// returns the positions up to there.
func ReadLastMirrored(dir string) (map[MirrorKey]LastMirrored, error) {
	stored := map[MirrorKey]LastMirrored{}
	err := replay(dir, func(r *Record) bool { return replayLastMirrored(stored, r) })
	return stored, err
}

// replay passes each data record of a __mirror_state partition to apply, which reports whether it knows the layout.
func replay(dir string, apply func(*Record) bool) error {
	segments, _, errs := listSegments(dir)
	if len(errs) > 0 {
		return errs[0]
	}
	var records Records
	return each(segments, func(b *Batch) error {
		for records.Reset(b); b.Control == record.Data && records.Next(); {
			if !apply(&records.Record) {
				return b.corrupt("the __mirror_state record at offset %d has an unknown layout", records.Offset)
			}
		}
		return records.Err()
	})
}

// replayLastMirrored applies one record and reports whether its layout is known.
//
//	key:   int16 type, int16 length and mirror name, 16-byte topic id, int32 partition
//	value: int16 version, int32 epoch, [int64 offset, further fields,] tagged fields
func replayLastMirrored(stored map[MirrorKey]LastMirrored, r *Record) bool {
	if len(r.Key) < 4 {
		return false
	}
	if binary.BigEndian.Uint16(r.Key) != uint16(record.LastMirroredEpochs) {
		return true
	}
	key, ok := parseMirrorKey(r.Key)
	if !ok {
		return false
	}
	const epochOnly, withOffset = 2 + 4 + 1, 2 + 4 + 8 + 1
	switch v := r.Value; {
	case v == nil:
		delete(stored, key)
	case len(v) != epochOnly && len(v) < withOffset || binary.BigEndian.Uint16(v) != 0:
		return false
	case len(v) == epochOnly:
		stored[key] = LastMirrored{int32At(v, 2), record.NoPosition, r.Timestamp}
	default:
		stored[key] = LastMirrored{int32At(v, 2), int64At(v, 6), r.Timestamp}
	}
	return true
}

func parseMirrorKey(key []byte) (MirrorKey, bool) {
	idAt := len(key) - 16 - 4
	if idAt < 4 || idAt != 4+int(binary.BigEndian.Uint16(key[2:])) {
		return MirrorKey{}, false
	}
	return MirrorKey{string(key[4:idAt]), base64.RawURLEncoding.EncodeToString(key[idAt : idAt+16]), int32At(key, idAt+16)}, true
}
