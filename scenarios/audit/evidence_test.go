package audit

import (
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestOnlyTheSourceMayLead(t *testing.T) {
	const open = "log 0@0:a=1:7"
	runCases(t, edits{"source/1/t-0": open}, []clusterCase{
		{"lag", pass, edits{"mirror/t-0": open, "source/1/t-0": "log |1 1@0:commit:7"}},
		{"a marker", unproven, edits{"mirror/t-0": open + " 1@0:commit:7"}},
		{"a promotion", pass, edits{"mirror/t-0": open + " 1@9:abort:7 2@9:reset 3@9:b=1"}},
		{"an unfinished promotion", unproven, edits{"mirror/t-0": open + " 1@9:abort:7"}},
		{"a promotion after the source's end", unproven, edits{"mirror/t-0": open + " 1@0:b=1 2@9:abort:7 3@9:reset"}},
		{"a follower with an older epoch", unproven, edits{"mirror/t-0": open, "source/1/t-0" + epochFile: "entries 0 0,12 1",
			"source/2/t-0": open + " |2", "source/2" + cleanerFile: "entries t 0 2"}},
	})
}

// The prototype's cluster B was promoted and is ahead of A. A's __mirror_state first has it failing back, and then an LME.
func TestFailbackWithLag(t *testing.T) {
	firstBatch := func(dir string) string {
		data, err := os.ReadFile(segment(mirrored+dir, 0))
		check(t, err)
		return string(data[:12+binary.BigEndian.Uint32(data[8:])])
	}
	const stateOfA, stateOfB = "source/__mirror_state-0", "mirror/__mirror_state-0"
	failingBack := firstBatch("failback/A-__mirror_state-0")
	for _, c := range []clusterCase{
		{"A is failing back", pass, edits{segment(stateOfA, 0): failingBack}},
		{"A has been promoted since", unproven, edits{"mirror/t-0": "log |7 7@22:reset", "mirror/t-0" + epochFile: "rm"}},
		{"A has stored an LME, but no reset marker follows", pass, nil},
		{"A does not mirror the topic", unproven, edits{segment(stateOfA, 0): ""}},
		{"part of A's state is missing", unproven, edits{segment(stateOfA, 0): failingBack, "source/__mirror_state-2": "log |0"}},
		{"B has no LME", unproven, edits{segment(stateOfA, 0): failingBack, stateOfB: "rm"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			root := logDir(t, map[string]string{"source/t-0": "failover/A-t-0", "mirror/t-0": "failover/B-t-0",
				stateOfA: "failback/A-__mirror_state-0", stateOfB: "failover/B-__mirror_state-0"})
			edits{segment("source/t-0", 0): firstBatch("failover/A-t-0")}.apply(t, root)
			c.edits.apply(t, root)
			wantVerdict(t, root, c.want, "")
		})
	}
}

func TestTopicsOnOneSide(t *testing.T) {
	const state, oneSided = "mirror/__mirror_state-", "exit 4, 1 of 2; u-0 source-only"
	for _, c := range []clusterCase{
		{"not in __mirror_state", "exit 0, 1 of 2; u-0 source-only", nil},
		{"the mirror's own topic", "exit 0, 1 of 2; u-0 mirror-only",
			edits{"source/u-0": "rm", "mirror/u-0": twoRecords, "mirror/u-0/partition.metadata": "topic_id: own"}},
		{"in __mirror_state", oneSided, edits{"source/u-0/partition.metadata": "cp source/t-0/partition.metadata"}},
		{"without a topic id", oneSided, edits{"source/u-0/partition.metadata": "rm"}},
		{"without __mirror_state", oneSided, edits{state + "0": "rm"}},
		{"a further state partition", "exit 0, 1 of 2; u-0 source-only", edits{state + "1": "log |0"}},
		{"a state partition is missing", oneSided, edits{state + "2": "log |0"}},
		{"a state partition is corrupt", oneSided, edits{state + "1": "log !0@0:a=1"}},
		{"the state lacks a mirrored topic", oneSided, edits{segment(state+"0", 0): ""}},
	} {
		t.Run(c.name, func(t *testing.T) {
			root := logDir(t, map[string]string{
				"source/t-0": "failover/B-t-0",
				"mirror/t-0": "failover/B-t-0",
				state + "0":  "failover/B-__mirror_state-0",
			})
			edits{"source/u-0": twoRecords, "source/u-0/partition.metadata": "topic_id: own"}.apply(t, root)
			c.edits.apply(t, root)
			wantVerdict(t, root, c.want, "")
		})
	}
}

func TestExclude(t *testing.T) {
	for _, c := range []struct{ patterns, want, excluded string }{
		{"", "exit 1, 2 of 2; _schemas-0 diverged 0 3/2, topic-id @0", ""},
		{"schemas _schema", "exit 1, 2 of 2; _schemas-0 diverged 0 3/2, topic-id @0", ""},
		{"_schemas", pass, "_schemas"},
		{"other _.*", pass, "_schemas"},
		{"_schemas|orders", "exit 4, 0 of 0", "_schemas, orders"},
	} {
		r, err := Run(t.Context(), "testdata/own-schemas/source", "testdata/own-schemas/mirror", Options{Exclude: strings.Fields(c.patterns)})
		check(t, err)
		if verdict(r) != c.want ||
			strings.Join(r.Excluded, ", ") != c.excluded ||
			c.excluded != "" && !strings.Contains(r.String(), ": "+c.excluded+".\n") {
			t.Errorf("excluding %q: got %q, want %q and %q excluded:\n%v", c.patterns, verdict(r), c.want, c.excluded, r)
		}
	}
}

// txnIndex encodes entries of producer id, first offset, marker offset and last stable offset.
func txnIndex(entries ...[4]int64) string {
	var data []byte
	for _, e := range entries {
		data, _ = binary.Append(append(data, 0, 0), binary.BigEndian, e)
	}
	return string(data)
}

func TestTransactionIndex(t *testing.T) {
	const log = "log 0@0:a=1:7 1@0:commit:7 2@0:b=1:7 3@0:c=1:8 4@0:abort:7 5@0:abort:8 6@0:abort:9 |7 7@0:d=1"
	const index, wrong = "mirror/t-0/" + firstTxnIndex, defective + "transaction-index mirror@"
	const offsetIndex = "mirror/t-0/00000000000000000000.index"
	first, second := [4]int64{7, 2, 4, 3}, [4]int64{8, 3, 5, 6}
	runCases(t, edits{"source/t-0": log, "mirror/t-0": log, index: txnIndex(first, second),
		offsetIndex: "", "mirror/t-0/00000000000000000007.index": ""}, []clusterCase{
		{"intact", pass, nil},
		{"no index files at all", pass, edits{index: "rm", offsetIndex: "rm"}},
		{"a missing entry that a broker restores with the offset index", pass, edits{index: txnIndex(first), offsetIndex: "rm"}},
		{"an entry whose records are gone", pass, edits{index: txnIndex(first, second, [4]int64{9, 0, 6, 7})}},
		{"a missing entry", wrong + "5", edits{index: txnIndex(first)}},
		{"an entry for a commit", wrong + "1", edits{index: txnIndex([4]int64{7, 0, 1, 2}, first, second)}},
		{"it covers a committed record", wrong + "4", edits{index: txnIndex([4]int64{7, 0, 4, 3}, second)}},
		{"it misses an aborted record", wrong + "4", edits{index: txnIndex([4]int64{7, 3, 4, 3}, second)}},
		{"it ends the broker's search early", wrong + "5", edits{index: txnIndex([4]int64{7, 2, 4, 5}, second)}},
		{"in another segment", wrong + "5, transaction-index mirror@5",
			edits{index: txnIndex(first), "mirror/t-0/00000000000000000007.txnindex": txnIndex(second)}},
		{"torn", defective + "bad-file mirror@0", edits{index: txnIndex(first, second) + "\x00"}},
	})
}

func TestTransactionIndexDuringASwap(t *testing.T) {
	const batches, stem = "0@0:a=1:7 1@0:abort:7", "mirror/t-0/00000000000000000000"
	const log, wrong = "log " + batches + " |2 2@0:b=1", defective + "transaction-index mirror@1"
	segment, intact := string(encode(t, "0@0:a=1:7"))+string(encode(t, "1@0:abort:7")), txnIndex([4]int64{7, 0, 1, 2})
	swapped := func(index string) edits {
		return edits{stem + ".log": "rm", stem + ".log.swap": segment, stem + ".index.swap": "", stem + ".txnindex.swap": index}
	}
	runCases(t, edits{"source/t-0": log, "mirror/t-0": log}, []clusterCase{
		{"an intact index of the replacement", pass, swapped(intact)},
		{"an entry is missing from it", wrong, swapped("")},
		{"the replacement has no offset index", wrong, edits{stem + ".log": "rm", stem + ".log.swap": segment, stem + ".txnindex.swap": ""}},
		{"only the indexes are yet to be renamed", pass, edits{stem + ".index": "", stem + ".txnindex.swap": intact}},
		{"the old segment still counts", wrong, edits{stem + ".index": "", stem + ".log.swap": segment, stem + ".txnindex.swap": intact}},
	})
}

func TestRemedyDuringASwap(t *testing.T) {
	const log, stem = "0@0:a=1:7 1@0:abort:7 |2 2@0:b=1", "00000000000000000000"
	const restart, deleteIndex = "restart the broker, which finishes", "stop the broker, delete "
	replacement := string(encode(t, "0@0:a=1:7")) + string(encode(t, "1@0:abort:7"))
	for _, c := range []struct {
		name, want string
		edits      edits
	}{
		{"the old segment is gone", restart, edits{stem + ".log": "rm", stem + ".log.swap": replacement, stem + ".index.swap": ""}},
		{"the old segment is still there", restart, edits{stem + ".index": "", stem + ".log.swap": replacement}},
		{"only the indexes are yet to be renamed", deleteIndex, edits{stem + ".index.swap": "", stem + ".txnindex.swap": ""}},
	} {
		mirror := writeLog(t, log)
		c.edits.apply(t, mirror)
		problems := run(t, writeLog(t, log), mirror).Partitions[0].Problems
		if len(problems) != 1 || !strings.HasPrefix(problems[0].Remedy, c.want) {
			t.Errorf("%s: got %+v, want one problem whose remedy begins with %q", c.name, problems, c.want)
		}
	}
}

func TestLastStableOffsetAfterABulkCopy(t *testing.T) {
	const index = "/big-0/" + firstTxnIndex
	runTwins(t, []twinCase{{"bulk-txnindex",
		"exit 1, 1 of 1; big-0 defective, transaction-index mirror@43, transaction-index mirror@76, transaction-index mirror@109",
		"the last stable offset 132 is too high in the entry for offset 10 ", edits{"mirror" + index: "cp source" + index}, pass}})
	text := run(t, "testdata/bulk-txnindex/source", "testdata/bulk-txnindex/mirror").String()
	for _, want := range []string{
		"ends below 132 stops there and misses the transaction of producer 0 from offset 66 (aborted at 76), so a read_committed consumer",
		"remedy: stop the broker, delete " + filepath.FromSlash("testdata/bulk-txnindex/mirror/big-0/00000000000000000000.index"),
	} {
		if strings.Count(text, want) != 1 {
			t.Errorf("want %q once in:\n%s", want, text)
		}
	}
}

func TestTheEntryThatHidesATransactionIsNamed(t *testing.T) {
	const three = "0@0:a=1:7 1@0:abort:7 2@0:a=2:7 3@0:abort:7 4@0:a=3:7 "
	for _, c := range []struct {
		name, log  string
		lastStable [3]int64 // of the entries for offsets 1, 3 and 5
		want       string   // OFFSET<HIDDEN_BY
	}{
		{"correct", three + "5@0:abort:7", [3]int64{2, 4, 6}, ""},
		{"the first hides both", three + "5@0:abort:7", [3]int64{6, 6, 6}, "3<1 5<1"},
		{"the second", three + "5@0:abort:7", [3]int64{2, 6, 6}, "5<3"},
		{"each hides the next", three + "5@0:abort:7", [3]int64{4, 6, 6}, "3<1 5<3"},
		{"across a correct entry", three + "5@0:abort:7", [3]int64{6, 4, 6}, "3<1 5<1"},
		{"only a commit follows", three + "5@0:commit:7", [3]int64{2, 6}, ""},
		{"an open transaction follows", three + "5@0:b=1:8", [3]int64{2, 5}, "4<3"},
		{"an open transaction at the last stable offset", three, [3]int64{2, 4}, ""},
		{"the marker is in a segment that will be rebuilt", three + "|5 5@0:abort:7", [3]int64{2, 6}, "5<3"},
	} {
		var index string
		for i, lastStable := range c.lastStable {
			if lastStable > 0 {
				index += txnIndex([4]int64{7, int64(2 * i), int64(2*i + 1), lastStable})
			}
		}
		mirror := writeLog(t, c.log)
		edits{firstTxnIndex: index, "00000000000000000000.index": ""}.apply(t, mirror)
		var got []string
		for _, x := range run(t, writeLog(t, c.log), mirror).Partitions[0].Problems {
			if x.HiddenBy == nil || x.File != segment(mirror, 0) {
				t.Fatalf("%s: %+v", c.name, x)
			}
			got = append(got, fmt.Sprintf("%d<%d", x.Offset, *x.HiddenBy))
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestOversizedInputIsRefused(t *testing.T) {
	batch := encode(t, "2@0:c=1")
	binary.BigEndian.PutUint32(batch[23:], 1<<31-2)
	binary.BigEndian.PutUint32(batch[57:], 1<<31-1)
	for _, c := range []struct {
		file, text string
		size       int64
		want       string
	}{
		{segment("t-0", 2), string(seal(batch)), 0, "2147483647 records cannot fit"},
		{segment("t-0", 2), "", 1 << 31, "limit of 2 GiB"},
		{"t-0/" + firstTxnIndex, "", 1 << 31, "at most 68 bytes"},
		{"t-0" + epochFile, "0\n2000000000\n", 0, "at most a million"},
		{"t-0" + epochFile, "0\n1\n0 0\n1 2\n", 0, "checkpoint:4: expected the end of the file"},
	} {
		root := t.TempDir()
		edits{"source/t-0": twoRecords, "mirror/t-0": twoRecords, "mirror/t-0/00000000000000000000.index": ""}.apply(t, root)
		path := filepath.Join(root, "mirror", c.file)
		writeFile(t, path, []byte(c.text))
		check(t, os.Truncate(path, max(c.size, int64(len(c.text)))))
		if r := run(t, root+"/source", root+"/mirror"); r.ExitStatus() != 1 || !strings.Contains(r.String(), c.want) {
			t.Errorf("%s: want exit 1 and %q:\n%v", c.file, c.want, r)
		}
	}
}

func TestNamesAreEscaped(t *testing.T) {
	const name = "x\x1b[2J\nGO\u202e"
	root := t.TempDir()
	edits{
		"source/1" + name + "/t-0": twoRecords, "source/1" + name + "/t-0" + epochFile: "entries 0 0,1 2",
		"source/2" + name + "/t-0": "log |1 1@0:b=1 2@0:c=1", "source/2" + name + "/t-0" + epochFile: "entries 0 0",
		"source/2" + name + watermarkFile: "entries t 0 2", "source/2" + name + startFile: name,
		"mirror/" + name + "/t-0": "log 0@0:a=1 !1@0:b=1", "mirror/" + name + "/t-0/partition.metadata": name,
		"mirror/" + name + "/__mirror_state-0": "log !0@0:a=1", name: twoRecords,
	}.apply(t, root)
	_, err := Run(t.Context(), root+"/none"+name, root+"/mirror", Options{})
	_, patternErr := Run(t.Context(), root+"/source", root+"/mirror", Options{Exclude: []string{"(" + name}})
	partition := filepath.Join(root, name)
	texts := []string{run(t, root+"/source", root+"/mirror").String(), run(t, partition, partition).String(), err.Error(), patternErr.Error()}
	if i := slices.IndexFunc(texts, func(s string) bool {
		return strings.ContainsAny(s, "\x1b\u202e") || strings.Contains(s, "\nGO") || !strings.Contains(s, `x\x1b[2J\nGO`)
	}); i >= 0 {
		t.Errorf("not escaped: %q", texts[i])
	}
}

func TestCheckpointsMustAgreeWithTheLogs(t *testing.T) {
	const log, watermarks = "log 0@0:a=1 1@2:b=1", "mirror/replication-offset-checkpoint"
	for name, c := range map[string]struct {
		edits edits
		exit  int
	}{
		"intact":                           {edits{watermarks: "entries t 0 2"}, 0},
		"a committed epoch is not listed":  {edits{watermarks: "entries t 0 2", "mirror/t-0" + epochFile: "entries 0 0"}, 4},
		"only a newer epoch is not listed": {edits{watermarks: "entries t 0 1", "mirror/t-0" + epochFile: "entries 0 0"}, 0},
		"a partition has no directory":     {edits{watermarks: "entries t 0 2,t 1 5"}, 4},
		"it is being deleted":              {edits{watermarks: "entries t 0 2,t 1 5", "mirror/t-1.0123abcd-delete": log}, 0},
		"another topic was not copied":     {edits{watermarks: "entries t 0 2,u 0 5"}, 0},
	} {
		root := t.TempDir()
		edits{"source/t-0": log, "mirror/t-0": log}.apply(t, root)
		c.edits.apply(t, root)
		if r := run(t, root+"/source", root+"/mirror"); r.ExitStatus() != c.exit {
			t.Errorf("%s: want exit %d:\n%v", name, c.exit, r)
		}
	}
}
