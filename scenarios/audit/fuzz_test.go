package audit

import (
	"bytes"
	"encoding/binary"
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/scenarios/internal/fuzzrun"
)

// sealAll corrects every CRC, so that mutations reach the code behind the CRC check.
func sealAll(data []byte) []byte {
	data = bytes.Clone(data)
	for rest := data; len(rest) >= 61; {
		size := 12 + int64(binary.BigEndian.Uint32(rest[8:]))
		if size < 61 || size > int64(len(rest)) {
			break
		}
		seal(rest[:size])
		rest = rest[size:]
	}
	return data
}

// FuzzAudit checks that any two segments give a report, with the same divergence in either argument order.
func FuzzAudit(f *testing.F) {
	fuzzing := fuzzrun.Start(f)
	read := func(dir string) []byte {
		data, err := os.ReadFile(segment(dir, 0))
		check(f, err)
		return data
	}
	fuzzing.Add(read(mirrored+"failover/A-t-0"), read(mirrored+"failover/B-t-0"), int8(0))
	fuzzing.Add(read(mirrored+"gap/B-c-0"), read(mirrored + "gap/B-c-0")[72:], int8(11))
	fuzzing.Add(read(kafka+"a/compacted-0"), read(kafka+"b/compacted-0"), int8(-1))
	fuzzing.Add(read(kafka+"a/mixed-0"), read(kafka+"a/mixed-0"), int8(2))
	a, b := filepath.Join(f.TempDir(), "t-0"), filepath.Join(f.TempDir(), "t-0")
	f.Fuzz(func(t *testing.T, source, mirror []byte, lme int8) {
		defer fuzzing.Count(t)
		writeFile(t, segment(a, 0), sealAll(source))
		writeFile(t, segment(b, 0), sealAll(mirror))
		r, err := Run(t.Context(), a, b, Options{LME: map[string]LME{"": {Epoch: max(int32(lme), -1)}}})
		check(t, err)
		p, q := r.Partitions[0], run(t, b, a).Partitions[0]
		if !cmp.Equal(p.FirstDifferingOffset, q.FirstDifferingOffset) || p.OnlyOnSource != q.OnlyOnMirror || p.OnlyOnSource < 0 {
			t.Errorf("%s, but swapped: %s", summary(p), summary(q))
		}
	})
	fuzzing.Finish()
}
