package audit

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// encode builds a batch with franz-go from "OFFSET@EPOCH:RECORDS[:PRODUCER]". A producer makes it transactional.
// RECORDS is commit, abort, reset, emptied (a marker), or a comma-separated list of k=v, k (a tombstone), =v (no key)
// and _ (compacted away).
func encode(t testing.TB, text string) []byte {
	parts := strings.Split(text, ":")
	b := kmsg.RecordBatch{Magic: 2, ProducerID: -1}
	_, err := fmt.Sscanf(parts[0], "%d@%d", &b.FirstOffset, &b.PartitionLeaderEpoch)
	check(t, err)
	if len(parts) > 2 {
		b.Attributes = 0x10
		b.ProducerID, err = strconv.ParseInt(parts[2], 10, 64)
		check(t, err)
	}
	for i, word := range strings.Split(parts[1], ",") {
		b.LastOffsetDelta = int32(i)
		r := kmsg.Record{OffsetDelta: int32(i)}
		key, value, hasValue := strings.Cut(word, "=")
		if key != "" {
			r.Key = []byte(key)
		}
		if hasValue {
			r.Value = []byte(value)
		}
		if kind, ok := map[string]byte{"abort": 0, "commit": 1, "reset": 7, "emptied": 0}[word]; ok {
			b.Attributes |= 0x20
			r.Key, r.Value = []byte{0, 0, 0, kind}, make([]byte, 6)
		}
		if word != "_" && word != "emptied" {
			r.Length = int32(len(r.AppendTo(nil)) - 1)
			b.Records = r.AppendTo(b.Records)
			b.NumRecords++
		}
	}
	b.Length = int32(49 + len(b.Records))
	return seal(b.AppendTo(nil))
}

func seal(batch []byte) []byte {
	binary.BigEndian.PutUint32(batch[17:], crc32.Checksum(batch[21:], castagnoli))
	return batch
}

func segment(dir string, base int) string { return filepath.Join(dir, fmt.Sprintf("%020d.log", base)) }

func writeFile(t testing.TB, path string, data []byte) {
	check(t, os.MkdirAll(filepath.Dir(path), 0o755))
	check(t, os.WriteFile(path, data, 0o644))
}

// writeLog writes partition t-0 and returns its directory. Each word is a batch for encode, or |OFFSET to start a segment.
// A batch that begins with ! has a bad CRC.
func writeLog(t testing.TB, text string) string {
	dir := filepath.Join(t.TempDir(), "t-0")
	segments, base := map[int][]byte{}, 0
	for word := range strings.FieldsSeq(text) {
		if _, err := fmt.Sscanf(word, "|%d", &base); err == nil {
			segments[base] = nil
			continue
		}
		batch := encode(t, strings.TrimPrefix(word, "!"))
		if word[0] == '!' {
			batch[17]++
		}
		segments[base] = append(segments[base], batch...)
	}
	for base, data := range segments {
		writeFile(t, segment(dir, base), data)
	}
	return dir
}

func run(t testing.TB, source, mirror string) *Report {
	t.Helper()
	r, err := Run(t.Context(), source, mirror, Options{})
	check(t, err)
	return r
}

// summary is a partition's result in one line.
func summary(p Partition) string {
	s := string(p.Status)
	if p.FirstDifferingOffset != nil {
		s += fmt.Sprintf(" %d %d/%d", *p.FirstDifferingOffset, p.OnlyOnSource, p.OnlyOnMirror)
	}
	for _, x := range p.Problems {
		s += fmt.Sprintf(", %s %s@%d", x.Kind, x.Side, x.Offset)
	}
	return s + strings.Repeat(", warning", len(p.Warnings))
}
