package audit

import (
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mirrorsim/model/disk"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// none is the value of a checkpoint entry that does not exist.
const none = -1

// image is the files of one replica, as values that a test can damage and then write.
type image struct {
	side     Side
	broker   string
	name     string
	topic    id.Topic
	index    uint16
	segments []segmentImage
	epochs   []disk.Epoch

	logStart, watermark, recoveryPoint int64
	cleaned                            int64 // 0: no entry; none: no file

	absent bool             // the directory is missing
	garble func(dir string) // if not nil, makes a written file invalid
}

type segmentImage struct {
	base    int64
	batches []*record.Batch
	aborted [][4]int64 // producer id, first offset, marker offset, last stable offset
	lost    bool       // the .log file is missing, and its indexes are not
}

// newImage lays out a simulated replica as Kafka does. roll says whether a further segment begins at a batch.
func newImage(f *disk.Partition, roll func() bool) *image {
	m := &image{topic: f.ID.Topic, index: f.ID.Index,
		epochs: f.Epochs, logStart: none, watermark: f.HighWatermark, recoveryPoint: f.End}
	// A copied gap can rely on records beyond the log's end, which the cleaner's checkpoint never passes.
	m.cleaned = min(f.CleanedTo, f.End)
	batches, end := slices.Concat(f.Hidden, f.Batches), f.Start
	if len(batches) > 0 && batches[0].Base < f.Start {
		end, m.logStart = batches[0].Base, f.Start
	}
	m.segments = []segmentImage{{base: end}}
	for i, b := range batches {
		if i > 0 && (slices.Contains(f.Segments, b.Base) || roll()) {
			m.segments = append(m.segments, segmentImage{base: b.Base})
		}
		s := &m.segments[len(m.segments)-1]
		s.batches, end = append(s.batches, b), b.Last+1
		for _, t := range f.Aborted {
			if t.Last == b.Base && b.Control == record.Abort { // hardened also indexes reset markers
				s.aborted = append(s.aborted, [4]int64{t.ProducerID, t.First, t.Last, stableAfter(f.Aborted, batches, t.Last)})
			}
		}
	}
	if end < f.End || len(batches) > 0 && roll() {
		m.segments = append(m.segments, segmentImage{base: f.End})
	}
	return m
}

// stableAfter returns the last stable offset after a marker, as held back by the transactions that abort later or never end.
func stableAfter(aborted []disk.Aborted, batches []*record.Batch, marker int64) int64 {
	stable := marker + 1
	ended := map[int64]bool{}
	for _, b := range slices.Backward(batches) {
		if !b.IsData() {
			ended[b.ProducerID] = true
		} else if b.Transactional && !ended[b.ProducerID] {
			stable = min(stable, b.Base)
		}
	}
	for _, t := range aborted {
		if t.Last > marker {
			stable = min(stable, t.First)
		}
	}
	return stable
}

func (m *image) clone() *image {
	c := *m
	c.epochs, c.segments = slices.Clone(m.epochs), slices.Clone(m.segments)
	for i, s := range c.segments {
		c.segments[i].batches, c.segments[i].aborted = slices.Clone(s.batches), slices.Clone(s.aborted)
	}
	return &c
}

// logDir gives each replica a log directory of its own, so that it can be rewritten alone.
func (m *image) logDir(root string) string {
	return filepath.Join(root, string(m.side), m.broker, "for-"+m.name+".d")
}

func (m *image) write(t testing.TB, root string) {
	if check(t, os.RemoveAll(m.logDir(root))); m.absent {
		return
	}
	dir := filepath.Join(m.logDir(root), m.name)
	check(t, os.MkdirAll(dir, 0o755))
	put := func(path string, data []byte) { check(t, os.WriteFile(path, data, 0o644)) }
	checkpoint := func(path string, lines ...string) {
		put(path, fmt.Appendf(nil, "0\n%d\n%s", len(lines), strings.Join(lines, "")))
	}
	for _, s := range m.segments {
		var log []byte
		for _, b := range s.batches {
			log = b.AppendV2(log)
		}
		stem := strings.TrimSuffix(segment(dir, int(s.base)), ".log")
		if put(stem+".index", nil); !s.lost {
			put(stem+".log", log)
		}
		if len(s.aborted) > 0 {
			put(stem+".txnindex", []byte(txnIndex(s.aborted...)))
		}
	}
	topicID := binary.BigEndian.AppendUint64(make([]byte, 8), uint64(m.topic))
	put(dir+"/partition.metadata", []byte("version: 0\ntopic_id: "+base64.RawURLEncoding.EncodeToString(topicID)))
	if m.epochs != nil {
		var lines []string
		for _, e := range m.epochs {
			lines = append(lines, fmt.Sprintln(e.Epoch, e.Start))
		}
		checkpoint(dir+epochFile, lines...)
	}
	dash := strings.LastIndex(m.name, "-")
	offsets := map[string]int64{
		startFile:     m.logStart,
		watermarkFile: m.watermark,
		recoveryFile:  m.recoveryPoint,
		cleanerFile:   m.cleaned,
	}
	for file, offset := range offsets {
		if offset == 0 && file == cleanerFile {
			checkpoint(m.logDir(root) + file)
		} else if offset != none {
			checkpoint(m.logDir(root)+file, fmt.Sprintln(m.name[:dash], m.name[dash+1:], offset))
		}
	}
	if m.garble != nil {
		m.garble(dir)
	}
}

func (m *image) String() string {
	s := fmt.Sprintf("%s %s: start %d, watermark %d, recovery point %d, cleaned %d, epochs %v\n  ",
		m.side, m.broker, m.logStart, m.watermark, m.recoveryPoint, m.cleaned, m.epochs)
	for _, seg := range m.segments {
		s += fmt.Sprint(" |", seg.base)
		for _, b := range seg.batches {
			s += fmt.Sprintf(" %d-%d@%d", b.Base, b.Last, b.LeaderEpoch)
			if !b.IsData() {
				s += fmt.Sprint(":", b.Control)
			}
			if b.Transactional {
				s += fmt.Sprint(":p", b.ProducerID)
			}
			for _, r := range b.Records {
				s += fmt.Sprintf(",k%d", r.Key)
			}
		}
		if seg.aborted != nil {
			s += fmt.Sprint(" aborted", seg.aborted)
		}
	}
	return s + "\n"
}
