package logdir

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// FuzzRecords bypasses the CRC to reach the codecs, the record parser and the __mirror_state parser.
func FuzzRecords(f *testing.F) {
	for _, dir := range []string{kafka + "a/mixed-0", mirrored + "failover/B-__mirror_state-0"} {
		p, err := Open(dir)
		check(f, err)
		check(f, each(p.Segments, func(b *Batch) error { f.Add(bytes.Clone(b.Bytes)); return nil }))
	}
	var records Records
	f.Fuzz(func(t *testing.T, src []byte) {
		var b Batch
		if len(src) < headerSize || b.parse(src) != nil {
			return
		}
		var n int64
		for records.Reset(&b); records.Next(); n++ {
			newStateReadings().apply(&records.Record)
			if records.Offset < b.Base+n || records.Offset > b.Last {
				t.Fatalf("record %d of batch %d-%d has offset %d", n, b.Base, b.Last, records.Offset)
			}
		}
		if records.Err() == nil && n != b.Count {
			t.Errorf("read %d of %d records without an error", n, b.Count)
		}
	})
}

// FuzzSegment checks that every byte is in a batch, is preallocated, or follows a reported position.
func FuzzSegment(f *testing.F) {
	f.Add(append(batches(0, 1, 5), make([]byte, 20)...))
	dir := f.TempDir()
	f.Fuzz(func(t *testing.T, data []byte) {
		p, err := Open(files{"0.log": data}.write(t, dir))
		check(t, err)
		var read int64
		err = each(p.Segments, func(b *Batch) error { read += int64(len(b.Bytes)); return nil })
		if e, ok := errors.AsType[*CorruptError](err); ok && e.Position == read {
			return
		}
		if e, ok := errors.AsType[*UnsupportedError](err); ok && e.Position == read {
			return
		}
		if err != nil || len(bytes.Trim(data[read:], "\x00")) > 0 {
			t.Errorf("stopped at byte %d of %d: %v", read, len(data), err)
		}
	})
}

func FuzzCheckpoint(f *testing.F) {
	f.Add([]byte("0\n2\n0 0\n11 4\n"))
	f.Add([]byte("0\n1\norders 0 22\n"))
	path := filepath.Join(f.TempDir(), "checkpoint")
	f.Fuzz(func(t *testing.T, data []byte) {
		check(t, os.WriteFile(path, data, 0o644))
		_, epochsErr := ReadEpochs(path)
		_, offsetsErr := readOffsets(path)
		for _, err := range []error{epochsErr, offsetsErr} {
			if err != nil && (!strings.HasPrefix(err.Error(), path+":") || len(err.Error()) > len(path)+500) {
				t.Errorf("want a short error that names the file, got %v", err)
			}
		}
	})
}
