package audit

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"os"
	"slices"
	"strings"
	"testing"

	"mirrorsim/scenarios/internal/kafka/logdir"
)

func TestCleaningInProgress(t *testing.T) {
	const rest = " |2 2@0:c=1 3@0:a=2 |4 4@0:b=2 5@0:c=2"
	first, second := segment("mirror/t-0", 0), segment("mirror/t-0", 2)
	base := edits{"source/t-0": twoRecords + rest, "mirror/t-0": "log |0" + rest, "mirror" + cleanerFile: "entries"}
	runTextCases(t, base, []textCase{
		{"the next group is being written", 0, "a cleaner at offset 2", edits{second + ".cleaned": ""}},
		{"the next group is ready", 0, "a cleaner at offset 2", edits{second + ".swap": ""}},
		{"between two groups", 0, "a cleaner at offset 2", edits{first + ".deleted": ""}},
		{"during the swap", 0, "a cleaner at offset 2",
			edits{first: "rm", first + ".deleted": "", first + ".swap": "", strings.TrimSuffix(first, "log") + "index": ""}},
		{"interrupted", 4, "may have been interrupted", nil},
		{"a gap ahead of the cleaner", 4, "offsets 2-2", edits{second + ".cleaned": "", second: string(encode(t, "3@0:a=2"))}},
		{"a gap in the active segment", 1, "uncleaned-gap", edits{second + ".cleaned": "",
			"source/t-0": "log |6 6@0:b=3", segment("mirror/t-0", 4): string(encode(t, "5@0:c=2")) + string(encode(t, "6@0:b=3"))}},
		{"a key is lost", 1, `key "x"`, edits{second + ".cleaned": "", segment("source/t-0", 0): string(encode(t, "0@0:a=1,x=1"))}},
		{"records without keys are lost", 1, "has no key",
			edits{second + ".cleaned": "", segment("source/t-0", 0): string(encode(t, "0@0:=1,=2"))}},
	})
}

func TestTailAfterACrash(t *testing.T) {
	whole, next := string(encode(t, "0@0:a=1"))+string(encode(t, "1@0:b=1")), string(encode(t, "2@0:c=1"))
	log, torn, zeros := segment("source/t-0", 0), whole+next[:30], strings.Repeat("\x00", 200)
	last := string(encode(t, "3@0:d=1"))
	sized := func(length int) string {
		return next[:8] + string(binary.BigEndian.AppendUint32(nil, uint32(length))) + next[12:]
	}
	base := edits{log: torn, "mirror/t-0": twoRecords, "source" + watermarkFile: "entries t 0 2"}
	runTextCases(t, base, []textCase{
		{"torn", 0, "cuts it off", nil},
		{"inside the header", 0, "cuts it off", edits{log: whole + next[:5]}},
		{"preallocated", 0, "cuts it off", edits{log: torn + zeros}},
		{"in a new segment", 0, "cuts it off", edits{log: whole, segment("source/t-0", 2): next[:30]}},
		{"on a follower", 0, "cuts it off", edits{"source/2/t-0": twoRecords + " 2@0:c=1"}},
		{"an indexed ABORT marker", 0, "cuts it off",
			edits{"source/t-0/00000000000000000000.index": "", "source/t-0/" + firstTxnIndex: txnIndex([4]int64{7, 2, 2, 3})}},
		{"the mirror has the batch", 4, "beyond the end of the source", edits{"mirror/t-0": "log |2 2@0:c=1"}},
		{"without a checkpoint", 4, "shows that the batch was uncommitted", edits{"source" + watermarkFile: "rm"}},
		{"committed", 1, "corrupt", edits{"source" + watermarkFile: "entries t 0 3"}},
		{"flushed", 1, "corrupt", edits{"source" + recoveryFile: "entries t 0 3"}},
		{"after a clean shutdown", 1, "corrupt", edits{"source/.kafka_cleanshutdown": ""}},
		{"before the active segment", 1, "corrupt", edits{segment("source/t-0", 2): ""}},
		{"a batch follows", 1, "corrupt", edits{log: whole, "source/t-0": "log |2 !2@0:c=1 3@0:d=1"}},
		{"a bad length in the last batch", 0, "cuts it off", edits{log: whole + sized(900_000)}},
		{"a length beyond the file hides a batch", 1, "intact batches follow", edits{log: whole + sized(900_000) + last}},
		{"a length into preallocated space hides a batch", 1, "corrupt", edits{log: whole + sized(200) + last + zeros}},
		{"a zero length hides a batch", 1, "corrupt", edits{log: whole + sized(0) + last}},
		{"a batch far behind the damage", 1, "corrupt", edits{log: whole + sized(-1) + strings.Repeat(zeros, 2000) + last}},
		{"only a torn batch follows", 0, "cuts it off", edits{log: whole + sized(900_000) + last[:len(last)-1]}},
		{"a torn value holds older batches", 0, "cuts it off", edits{log: whole + sized(900_000) + whole}},
		{"a repeated batch", 1, "corrupt", edits{log: whole + next + next}},
	})
}

func TestCheckpointOfAMovedPartition(t *testing.T) {
	const meta, moved, lost = "/meta.properties", "moved to another disk or broker", "the mirror lacks 1 replica"
	base := edits{"source/t-0": twoRecords, "mirror/new/t-0": twoRecords, "mirror/old" + watermarkFile: "entries t 0 2"}
	runTextCases(t, base, []textCase{
		{"an emptied disk", 0, moved, nil},
		{"only the metadata log is left", 0, moved, edits{"mirror/old/__cluster_metadata-0": twoRecords}},
		{"a disk in use", 4, lost, edits{"mirror/old/__consumer_offsets-0": twoRecords, "mirror/old" + meta: "node.id=1",
			"mirror/new" + meta: "node.id=2"}},
		{"a disk in use on the same broker", 0, moved, edits{"mirror/old/__consumer_offsets-0": twoRecords, "mirror/old" + meta: "node.id=1",
			"mirror/new" + meta: "node.id=1"}},
		{"the emptied disk had more", 4, lost, edits{"mirror/old" + watermarkFile: "entries t 0 3"}},
		{"the partition is nowhere", 4, lost, edits{"mirror/old" + watermarkFile: "entries t 0 2,t 1 0"}},
	})
}

func TestManyMissingReplicasGiveAShortReport(t *testing.T) {
	var entries strings.Builder
	for i := range 20_001 {
		fmt.Fprintf(&entries, "t %d 2,", i)
	}
	root := t.TempDir()
	edits{"source/t-0": twoRecords, "mirror/t-0": twoRecords, "mirror" + watermarkFile: "entries " + entries.String()}.apply(t, root)
	wantVerdict(t, root, "exit 4, 1 of 1", "the mirror lacks 20000 replicas")
	if r := run(t, root+"/source", root+"/mirror"); len(r.Inconclusive) != 1 || !strings.HasSuffix(r.Inconclusive[0], " and 19990 more") {
		t.Errorf("got %d reasons and a report of %d bytes", len(r.Inconclusive), len(r.String()))
	}
}

// legacyMessage encodes a message of format v0 or v1 with a null key and value.
func legacyMessage(offset uint64, magic byte) string {
	body := slices.Concat([]byte{magic, 0}, make([]byte, 8*magic), bytes.Repeat([]byte{0xff}, 8))
	head := binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint64(nil, offset), uint32(4+len(body)))
	return string(binary.BigEndian.AppendUint32(head, crc32.ChecksumIEEE(body))) + string(body)
}

// withPayload replaces the records of a batch with bytes of the given codec.
func withPayload(batch []byte, codec byte, payload []byte) string {
	batch = append(batch[:61], payload...)
	batch[22] |= codec
	binary.BigEndian.PutUint32(batch[8:], uint32(len(batch)-12))
	return string(seal(batch))
}

func TestLimitsOfTheReaderAreNotDefects(t *testing.T) {
	var megabyte bytes.Buffer
	w := gzip.NewWriter(&megabyte)
	_, err := w.Write(make([]byte, 1<<20))
	check(t, err)
	check(t, w.Close())
	large := withPayload(encode(t, "1@0:b=1"), 1, bytes.Repeat(megabyte.Bytes(), logdir.MaxBatchBytes>>20+1))
	source, mirror := segment("source/t-0", 0), segment("mirror/t-0", 0)
	first, second := string(encode(t, "0@0:a=1")), string(encode(t, "1@0:b=1"))
	v0, v1 := legacyMessage(0, 0), legacyMessage(1, 1)
	runTextCases(t, edits{"source/t-0": twoRecords, "mirror/t-0": twoRecords, "mirror" + watermarkFile: "entries t 0 2"}, []textCase{
		{"v0 before v2", 4, "message format v0 is not supported", edits{source: v0 + second, mirror: v0 + second}},
		{"only old formats", 4, "was not read in full", edits{source: v0 + v1, mirror: v0 + v1}},
		{"v1 on one side", 4, "message format v1 is not supported", edits{mirror: first + v1}},
		{"a damaged v1 message", 1, "bad CRC", edits{mirror: first + v1[:len(v1)-1] + "x"}},
		{"a damaged magic byte", 1, "bad CRC", edits{mirror: first + second[:16] + "\x01" + second[17:]}},
		{"it expands too far", 4, "beyond the limit of 64 MiB", edits{mirror: first + large}},
		{"it does not decompress", 1, "cannot decompress", edits{mirror: first + withPayload(encode(t, "1@0:b=1"), 1, []byte("not gzip"))}},
	})
}

func TestBatchOverTheLimitOnDisk(t *testing.T) {
	root := t.TempDir()
	edits{"source/t-0": twoRecords, "mirror/t-0": twoRecords}.apply(t, root)
	batch, path := encode(t, "2@0:c=1")[:61], segment(root+"/source/t-0", 2)
	binary.BigEndian.PutUint32(batch[8:], 49+logdir.MaxBatchBytes)
	sum, zeros := crc32.Checksum(batch[21:], castagnoli), make([]byte, 1<<20)
	for range logdir.MaxBatchBytes >> 20 {
		sum = crc32.Update(sum, castagnoli, zeros)
	}
	for stored, want := range map[uint32]string{sum: unproven, sum + 1: defective + "corrupt source@2"} {
		binary.BigEndian.PutUint32(batch[17:], stored)
		writeFile(t, path, batch)
		check(t, os.Truncate(path, 61+logdir.MaxBatchBytes))
		wantVerdict(t, root, want, "a batch of over 64 MiB")
	}
}

// growingLogs appends a record to every log whenever the audit polls for cancellation, which it does after opening each replica.
type growingLogs struct {
	context.Context
	t    *testing.T
	dirs []string
	log  []byte
	end  int
}

func (g *growingLogs) Err() error {
	g.log = append(g.log, encode(g.t, fmt.Sprintf("%d@0:a=1", g.end))...)
	g.end++
	for _, dir := range g.dirs {
		writeFile(g.t, segment(dir, 0), g.log)
	}
	return nil
}

func TestALiveMirrorIsNotAhead(t *testing.T) {
	root := t.TempDir()
	live := &growingLogs{Context: t.Context(), t: t}
	for _, dir := range []string{"/source/1/t-0", "/source/2/t-0", "/mirror/1/t-0", "/mirror/2/t-0"} {
		live.dirs = append(live.dirs, root+dir)
	}
	check(t, live.Err())
	r, err := Run(live, root+"/source", root+"/mirror", Options{})
	check(t, err)
	if verdict(r) != pass || r.Partitions[0].Source.Ahead == 0 {
		t.Errorf("want a pass with lag:\n%v", r)
	}
}
