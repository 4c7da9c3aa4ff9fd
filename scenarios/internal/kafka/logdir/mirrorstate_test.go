package logdir

import (
	"encoding/binary"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"mirrorsim/model/record"
)

func TestEachBuildsLayoutIsToldFromTheOthers(t *testing.T) {
	key := MirrorKey{"m", "AAAAAAAAAAAAAAAAAAAAAA", 0}
	of := func(recordType byte, value []byte) Record {
		return Record{Key: slices.Concat([]byte{0, recordType, 0, 1, 'm'}, make([]byte, 16+4)), Value: value}
	}
	lmeAt := func(offset uint64) []byte {
		return slices.Concat([]byte{0, 0, 0, 0, 0, 4}, binary.BigEndian.AppendUint64(nil, offset), make([]byte, 4+4+1))
	}
	// As a state, this LME is LOG_ALIGNMENT with a message of seven bytes.
	const ambiguousOffset = 8 << 16
	var (
		failed       = []byte{0, 0, 8, 0, 0, 0, 10, 0, 0, 0, 3, 4, 'w', 'h', 'y', 0, 1, 3, 0}
		failedInJuly = []byte{0, 0, 7, 2, 0, 1, 4, 'w', 'h', 'y', 0}
		lmeInJuly    = []byte{0, 0, 0, 0, 0, 4, 0}
		unknown      = MirrorState{States: map[MirrorKey]StoredState{key: {State: record.Unknown}}, UnknownLayout: true}
	)
	failedAt := func(offset int64) MirrorState {
		return MirrorState{
			States: map[MirrorKey]StoredState{key: {State: record.Failed, Error: "why"}},
			LMEs:   map[MirrorKey]LastMirrored{key: {Epoch: 4, Offset: offset}},
		}
	}
	for _, c := range []struct {
		name    string
		records []Record
		want    MirrorState
	}{
		{"trunk", []Record{of(0, failed), of(1, lmeAt(9))}, failedAt(9)},
		{"December", []Record{of(1, failed), of(2, lmeAt(9))}, failedAt(9)},
		{"July", []Record{of(2, failedInJuly), of(1, lmeInJuly)}, failedAt(record.NoPosition)},
		{"no record", nil, MirrorState{}},
		{"only tombstones", []Record{of(1, nil), of(2, nil)}, MirrorState{}},
		{"December's tombstones", []Record{of(1, failed), of(2, lmeAt(9)), of(1, nil), of(2, nil)}, MirrorState{}},
		{"a record that fits two layouts", []Record{of(1, lmeAt(ambiguousOffset))}, unknown},
		{"another record decides", []Record{of(1, lmeAt(ambiguousOffset)), of(0, failed)}, failedAt(ambiguousOffset)},
		{"a state that is July's LME if tags may repeat", []Record{of(1, []byte{0, 0, 3, 0, 0, 0, 2, 0, 0, 0, 5, 0, 0, 0, 0xff, 0})},
			MirrorState{States: map[MirrorKey]StoredState{key: {State: record.Mirroring}}}},
		{"two builds", []Record{of(1, lmeInJuly), of(1, failed)}, unknown},
		{"a further field", []Record{of(0, failed), of(1, append(lmeAt(9), 0, 0))}, unknown},
		{"another version", []Record{of(0, failed), of(1, append([]byte{0, 1}, lmeAt(9)[2:]...))}, unknown},
		{"another type", []Record{of(0, failed), of(3, lmeAt(9))}, unknown},
		{"another key", []Record{of(0, failed), {Key: []byte{0, 0, 0}}}, unknown},
	} {
		t.Run(c.name, func(t *testing.T) {
			readings := newStateReadings()
			for _, r := range c.records {
				readings.apply(&r)
			}
			if diff := cmp.Diff(c.want, readings.result(), cmpopts.EquateEmpty()); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
