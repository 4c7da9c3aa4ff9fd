package logdir

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// batches encodes a batch of 84 bytes at each offset.
func batches(offsets ...int64) (data []byte) {
	for _, offset := range offsets {
		data = record.NewData(-1, -1, -1, []record.Record{{Key: 1, Value: 2}}).At(offset, 0).AppendV2(data)
	}
	return data
}

// files maps names such as "5.log" to contents. The one-digit offset is padded on disk.
type files map[string][]byte

func (fs files) write(t testing.TB, dir string) string {
	for name, data := range fs {
		check(t, os.WriteFile(filepath.Join(dir, strings.Repeat("0", 19)+name), data, 0o644))
	}
	return dir
}

func TestReader(t *testing.T) {
	with := func(at int, v byte) files {
		data := batches(0, 1, 2)
		data[84+at] = v
		return files{"0.log": data}
	}
	for name, c := range map[string]struct {
		files files
		want  string
	}{
		"preallocated":     {files{"0.log": slices.Concat(batches(0), make([]byte, 3*readBytes))}, "0"},
		"data after zeros": {files{"0.log": slices.Concat(batches(0), make([]byte, 3*readBytes), batches(1))}, "0 84:batch"},
		"torn batch":       {files{"0.log": batches(0, 1)[:160], "2.log": batches(2)}, "0 84:torn 2"},
		"torn header":      {files{"0.log": batches(0, 1)[:89]}, "0 84:torn"},
		"bad CRC":          {with(70, 9), "0 84:bad 2"},
		"magic of v1":      {with(magicAt, 1), "0 84:bad"},
		"unknown magic":    {with(magicAt, 3), "0 84:magic"},
		"negative length":  {with(lengthAt, 0xff), "0 84:batch"},
		"huge length":      {with(lengthAt, 0x7f), "0 84:batch"},
		"repeated offset":  {with(7, 0), "0 84:offset 2"},
		"wild offset":      {with(1, 1), "0 84:offset 2"},
		"swap not begun":   {files{"0.log": batches(0, 1), "0.log.swap": batches(1)}, "0 1"},
		"swap half done": {files{
			"0.log.deleted": batches(0, 1),
			"0.log.swap":    batches(1, 3),
			"2.log":         batches(2, 3),
			"4.log":         batches(4),
		}, "1 3 4"},
	} {
		p, err := Open(c.files.write(t, t.TempDir()))
		check(t, err)
		var got []string
		r := NewReader(p.Segments, Position{})
		for b, err := r.Next(); !errors.Is(err, io.EOF); b, err = r.Next() {
			if e, ok := errors.AsType[*CorruptError](err); ok {
				got = append(got, fmt.Sprint(e.Position, ":", strings.Fields(e.Cause)[0]))
				continue
			}
			check(t, err)
			got = append(got, fmt.Sprint(b.Base))
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: got %v, want %s", name, got, c.want)
		}
	}
}

func TestCheckpointErrors(t *testing.T) {
	path := filepath.Join(t.TempDir(), "leader-epoch-checkpoint")
	for text, want := range map[string]string{
		"1\n0\n":       ":1: expected checkpoint version 0",
		"0\nx\n":       ":2: expected the number of entries",
		"0\n2\n0 0\n":  ":2: expected 2 entries, found 1",
		"0\n1\n0 -1\n": ":3: expected EPOCH OFFSET",
		"0\n1\n0\n":    ":3: expected EPOCH OFFSET",
	} {
		check(t, os.WriteFile(path, []byte(text), 0o644))
		if _, err := ReadEpochs(path); err == nil || !strings.HasPrefix(err.Error(), path+want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}

// The model writes Apache Kafka's layout, which has an offset.
func TestLastMirroredWithOffset(t *testing.T) {
	p := id.Partition{Topic: 1, Index: 3}
	b := record.NewStates([]record.MirrorState{
		{Kind: record.LastMirroredEpochs, Mirror: 1, Partition: p, Epoch: 4, Offset: 1 << 40},
		{Kind: record.MirrorPartitionState, Mirror: 1, Partition: p, Tombstone: true},
		{Kind: record.LastMirroredEpochs, Mirror: 2, Partition: p},
		{Kind: record.LastMirroredEpochs, Mirror: 2, Partition: p, Tombstone: true},
	})
	got, err := ReadMirrorState(files{"0.log": b.AppendV2(nil)}.write(t, t.TempDir()))
	check(t, err)
	if d := cmp.Diff(map[MirrorKey]LastMirrored{{"1", "AAAAAAAAAAAAAAAAAAAAAQ", 3}: {Epoch: 4, Offset: 1 << 40}}, got.LMEs); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
}

func TestStatesInApacheLayout(t *testing.T) {
	for state := range record.State(record.States) {
		b := record.NewStates([]record.MirrorState{{Kind: record.MirrorPartitionState, Mirror: 1, State: state}})
		got, err := ReadMirrorState(files{"0.log": b.AppendV2(nil)}.write(t, t.TempDir()))
		check(t, err)
		if stored, ok := got.States[MirrorKey{"1", "AAAAAAAAAAAAAAAAAAAAAA", 0}]; got.UnknownLayout || !ok || stored.State != state {
			t.Errorf("wrote %v, read %+v", state, got)
		}
	}
}
