package logdir

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/record"
)

const (
	kafka    = "../../../testdata/kafka/"
	mirrored = "../../../testdata/kafka-mirrored/"
)

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// counts is an entry of expected.json, which holds the answers of Kafka's own tools.
type counts struct {
	Start     int64 `json:"log_start"`
	End       int64 `json:"log_end"`
	Stable    int64 `json:"last_stable"`
	Batches   int   `json:"batches_in_files"`
	Empty     int   `json:"empty_batches"`
	Records   int   `json:"records_read_uncommitted"`
	Committed int   `json:"records_read_committed"`
	Segments  int
	Epochs    [][2]int64
	Markers   map[int64]string
}

func count(t *testing.T, dir string, codecs map[codec]bool) counts {
	p, err := Open(dir)
	check(t, err)
	starts, err := readOffsets(filepath.Join(dir, "../log-start-offset-checkpoint"))
	check(t, err)
	c := counts{Start: starts[filepath.Base(dir)], Segments: len(p.Segments), Markers: map[int64]string{}}
	for _, e := range p.Epochs {
		c.Epochs = append(c.Epochs, [2]int64{int64(e.Epoch), e.Start})
	}
	var records Records
	var committed []int64
	open := map[int64][]int64{}
	check(t, each(p.Segments, func(b *Batch) error {
		c.Batches++
		c.End, codecs[b.codec()] = b.Last+1, true
		if b.Count == 0 {
			c.Empty++
		}
		for records.Reset(b); records.Next(); {
			if b.Control != record.Data {
				c.Markers[b.Base] = strings.ToUpper(b.Control.String())
			} else if records.Offset >= c.Start {
				c.Records++
				open[b.ProducerID] = append(open[b.ProducerID], records.Offset)
			}
		}
		if !b.Transactional || b.Control == record.Commit {
			committed = append(committed, open[b.ProducerID]...)
		}
		if !b.Transactional || b.Control != record.Data {
			delete(open, b.ProducerID)
		}
		return records.Err()
	}))
	c.Stable = c.End
	for _, offsets := range open {
		c.Stable = min(c.Stable, offsets[0])
	}
	for _, offset := range committed {
		if offset < c.Stable {
			c.Committed++
		}
	}
	return c
}

func TestKafkaSegments(t *testing.T) {
	text, err := os.ReadFile(kafka + "expected.json")
	check(t, err)
	var expected struct{ Partitions map[string]counts }
	check(t, json.Unmarshal(text, &expected))
	codecs := map[codec]bool{}
	for name, want := range expected.Partitions {
		if d := cmp.Diff(want, count(t, kafka+name, codecs)); d != "" {
			t.Errorf("%s (-Kafka +reader):\n%s", name, d)
		}
	}
	if len(codecs) != 5 {
		t.Errorf("read codecs %v, want all five", codecs)
	}
}

func TestModelDecodesKafkaSegments(t *testing.T) {
	dirs, err := filepath.Glob(kafka + "[ab]/*-0")
	check(t, err)
	var batches, records, compacted int
	for _, dir := range dirs {
		p, err := Open(dir)
		check(t, err)
		check(t, each(p.Segments, func(b *Batch) error {
			m, _, err := record.DecodeV2(b.Bytes)
			check(t, err)
			if m.Control != b.Control || !bytes.Equal(m.AppendV2(nil), b.Bytes) {
				t.Errorf("%s: the batch at %d does not round-trip", dir, b.Base)
			}
			batches++
			records += m.Size()
			if m.IsData() && m.Compacted() {
				compacted++
			}
			return nil
		}))
	}
	if batches != 103 || records != 275 || compacted != 21 {
		t.Errorf("%d batches, %d records, %d compacted; want 103, 275, 21", batches, records, compacted)
	}
}

func TestCoversOnDivergedLogs(t *testing.T) {
	a, err := ReadAll(kafka + "a/same-epoch-0")
	check(t, err)
	b, err := ReadAll(kafka + "b/same-epoch-0")
	check(t, err)
	for i := range 9 {
		if got := a[i].Covers(b[i]); got != (a[i].Base < 20) {
			t.Errorf("offset %d: Covers = %v; the logs diverge at 20", a[i].Base, got)
		}
	}
}

func TestPrototypeFiles(t *testing.T) {
	batches, err := ReadAll(mirrored + "failback/A-t-0")
	check(t, err)
	var got string
	for _, b := range batches[3:] {
		got += fmt.Sprintf("%d:%v@%d ", b.Base, b.Control, b.LeaderEpoch)
	}
	if want := "3:data@0 4:abort@11 5:reset@11 6:data@11 7:reset@22 8:data@22 "; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	state, err := ReadMirrorState(mirrored + "failback/A-__mirror_state-0")
	check(t, err)
	stored := state.LMEs
	if p := stored[MirrorKey{"m", "Wk0IarqNS9qja54vYsUjkg", 0}]; len(stored) != 1 || p.Epoch != 11 || p.Offset != -1 {
		t.Errorf("stored positions: %v", stored)
	}
}
