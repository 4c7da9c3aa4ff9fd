package audit

import (
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// ordersID is the topic id of orders in testdata.
const ordersID = "EsUA7Qt4eRBftGrw8ka-hw"

// stateLog encodes a segment of __mirror_state for ordersID in the July 2026 layout. Each word is [MIRROR/]PARTITION=STATE, written
// later than the one before. The state "none" is a tombstone, and any other unknown name has an unknown layout.
func stateLog(t testing.TB, text string) (log []byte) {
	names := []string{"PREPARING", "EPOCH_FENCING", "MIRRORING", "PAUSING", "PAUSED", "STOPPING", "STOPPED", "FAILED"}
	topicID, err := base64.RawURLEncoding.DecodeString(ordersID)
	check(t, err)
	for i, word := range strings.Fields(text) {
		mirror, entry, named := strings.Cut(word, "/")
		if !named {
			mirror, entry = "dr", word
		}
		var index uint32
		var state string
		_, err := fmt.Sscanf(entry, "%d=%s", &index, &state)
		check(t, err)
		key := slices.Concat([]byte{0, 2, 0, byte(len(mirror))}, []byte(mirror), topicID)
		r := kmsg.Record{Key: binary.BigEndian.AppendUint32(key, index)}
		if number := slices.Index(names, state); number >= 0 {
			r.Value = []byte{0, 0, byte(number), 0, 0, 0, 4, 'w', 'h', 'y', 0}
		} else if state != "none" {
			r.Value = []byte(state)
		}
		r.Length = int32(len(r.AppendTo(nil)) - 1)
		b := kmsg.RecordBatch{Magic: 2, ProducerID: -1, FirstOffset: int64(i), FirstTimestamp: int64(i), NumRecords: 1, Records: r.AppendTo(nil)}
		b.Length = int32(49 + len(b.Records))
		log = append(log, seal(b.AppendTo(nil))...)
	}
	return log
}

// textCase is a change to an estate, with the exit status and a part of the report that it leads to.
type textCase struct {
	name  string
	exit  int
	text  string
	edits edits
}

func runTextCases(t *testing.T, base edits, cases []textCase) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			root := t.TempDir()
			base.apply(t, root)
			c.edits.apply(t, root)
			r := run(t, root+"/source", root+"/mirror")
			word := map[int]string{0: "YES: ", 1: "NO: ", 4: "UNKNOWN: "}[c.exit]
			if text := r.String(); r.ExitStatus() != c.exit || !strings.HasPrefix(text, word) || !strings.Contains(text, c.text) {
				t.Errorf("want exit %d and %q, got exit %d:\n%v", c.exit, c.text, r.ExitStatus(), r)
			}
		})
	}
}

const stateDir = "mirror/1/__mirror_state-0"

// mirroredPartitions is an estate whose topic t has n partitions without lag.
func mirroredPartitions(n int) edits {
	e := edits{stateDir: "states"}
	for i := range n {
		e[fmt.Sprint("source/1/t-", i)], e[fmt.Sprint("mirror/1/t-", i)] = twoRecords, twoRecords
		e[fmt.Sprint("mirror/1/t-", i, idFile)] = "topic_id: " + ordersID
		e[stateDir] += fmt.Sprintf(" %d=MIRRORING", i)
	}
	return e
}

func TestStatesInTheVerdict(t *testing.T) {
	const healthy = "YES: the mirror matches the source in 1 partition.\nWorst lag: 0 records.\nMirror state: 1 of 1 partition MIRRORING.\n\n"
	torn := stateLog(t, "0=MIRRORING 0=PAUSED")
	tornState := string(torn[:len(torn)-1])
	runTextCases(t, mirroredPartitions(1), []textCase{
		{"healthy", 0, healthy, nil},
		{"lag", 0, "apart from lag.\nWorst lag: 2 records, in t-0.", edits{"source/1/t-0": "log |2 2@0:c=1,d=1"}},
		{"failed without lag", 1, "as FAILED: why", edits{stateDir: "states 0=MIRRORING 0=FAILED"}},
		{"recovered", 0, healthy, edits{stateDir: "states 0=FAILED 0=MIRRORING"}},
		{"paused", 0, "BUT 1 of them is not MIRRORING", edits{stateDir: "states 0=PAUSED"}},
		{"stopped", 0, "\n  STOPPED: t-0\n", edits{stateDir: "states 0=STOPPED"}},
		{"no entry", 0, "\n  UNKNOWN (no state in __mirror_state): t-0\n", edits{stateDir: "states 0=STOPPED 0=none"}},
		{"not among the inputs", 0, "Mirror state: not known", edits{stateDir: "rm"}},
		{"an earlier mirror failed", 0, healthy, edits{stateDir: "states old/0=FAILED 0=MIRRORING"}},
		{"a later mirror failed", 1, "FAILED: t-0", edits{stateDir: "states 0=STOPPED new/0=FAILED"}},
		{"a stale replica has FAILED", 0, healthy,
			edits{stateDir: "states 0=FAILED 0=MIRRORING", "mirror/2/__mirror_state-0": "states 0=FAILED"}},
		{"the newest replica has FAILED", 1, "FAILED: t-0", edits{"mirror/0/__mirror_state-0": "states 0=MIRRORING 0=FAILED"}},
		{"a failed failback", 1, "STOPPED, and FAILED on the source: t-0",
			edits{stateDir: "states 0=STOPPED", "source/1/__mirror_state-0": "states 0=FAILED"}},
		{"the source was once a mirror", 0, healthy, edits{"source/1/__mirror_state-0": "states 0=STOPPED"}},
		{"an unknown layout", 4, "cannot read the mirror's __mirror_state-0", edits{stateDir: "states 0=MIRRORING 0=unheard-of"}},
		{"an unknown layout on the source", 4, "cannot read the source's __mirror_state-0",
			edits{"source/1/__mirror_state-0": "states 0=unheard-of"}},
		{"a committed state is lost on the source", 4, "cannot read the source's __mirror_state-0",
			edits{"source/1/__mirror_state-0": "states 0=STOPPED", "source/1" + watermarkFile: "entries __mirror_state 0 2"}},
		{"a state has the name that brokers show", 0, "LOG_ALIGNMENT: t-0", edits{stateDir: "states 0=PREPARING"}},
		{"torn by a crash", 0, healthy, edits{segment(stateDir, 0): tornState, "mirror/1" + watermarkFile: "entries __mirror_state 0 1"}},
		{"a committed state is torn", 4, "could go unnoticed",
			edits{segment(stateDir, 0): tornState, "mirror/1" + watermarkFile: "entries __mirror_state 0 2"}},
		{"a committed state is lost", 4, "could go unnoticed", edits{"mirror/1" + watermarkFile: "entries __mirror_state 0 2"}},
	})
}

func TestHealthyPartitionsHideNoState(t *testing.T) {
	estate := mirroredPartitions(shownHealthy + 5)
	paused := estate[stateDir]
	for i := range shownNames + 3 {
		paused += fmt.Sprintf(" %d=PAUSED", i)
	}
	runTextCases(t, estate, []textCase{
		{"failed last", 1, "t-9 and 3 more\n", edits{stateDir: paused + " 24=FAILED"}},
		{"stopped last", 0, "\n  STOPPED: t-24\n", edits{stateDir: paused + " 24=STOPPED"}},
	})
}

// batchAt is encode with a maximum timestamp.
func batchAt(t testing.TB, text string, millis uint64) string {
	batch := encode(t, text)
	binary.BigEndian.PutUint64(batch[35:], millis)
	return string(seal(batch))
}

func TestEmptyMirror(t *testing.T) {
	const mirrorLog = "mirror/1/t-1/00000000000000000000.log"
	base := mirroredPartitions(2)
	base["mirror/1/t-1"] = "log |0"
	busy := segment("source/1/t-0", 2)
	runTextCases(t, base, []textCase{
		{"two batches behind while MIRRORING", 0, "Worst lag: 2 records, in t-1", nil},
		{"two batches behind while PAUSED", 4, "the mirror is empty and 2 records behind", edits{stateDir: "states 0=MIRRORING 1=PAUSED"}},
		{"two batches behind without a state", 4, "the mirror is empty", edits{stateDir: "rm"}},
		{"over a minute behind", 4, "the mirror is empty", edits{segment("source/1/t-1", 2): batchAt(t, "2@0:c=1", firstFetchMillis+1)}},
		{"recent records", 0, "", edits{busy: batchAt(t, "2@0:c=1", recentMillis)}},
		{"old records", 4, "in t-1, the mirror is empty", edits{busy: batchAt(t, "2@0:c=1", recentMillis+1)}},
		{"one batch without a state", 0, "", edits{stateDir: "rm", segment("source/1/t-1", 0): batchAt(t, "0@0:a=1", 0)}},
		{"one batch while PAUSED", 4, "the mirror is empty",
			edits{stateDir: "states 0=MIRRORING 1=PAUSED", segment("source/1/t-1", 0): batchAt(t, "0@0:a=1", 0)}},
		{"one old batch", 4, "in t-1, the mirror is empty",
			edits{busy: batchAt(t, "2@0:c=1", recentMillis+1), segment("source/1/t-1", 0): batchAt(t, "0@0:a=1", 0)}},
		{"over one fetch behind", 4, "the mirror is empty", edits{"source/1/t-1": "log |2 2@0:c=" + strings.Repeat("x", firstFetchBytes)}},
		{"emptied", 4, "skipped 2 records", edits{mirrorLog: "rm", "mirror/1/t-1": "log |2"}},
		{"emptied and behind", 4, "skipped 1 record", edits{mirrorLog: "rm", "mirror/1/t-1": "log |1"}},
		{"expired on both sides, then one record", 0, "Worst lag: 1 record",
			edits{mirrorLog: "rm", "mirror/1/t-1": "log |1", "source/1" + startFile: "entries t 1 1"}},
		{"only a marker is left", 4, "skipped 2 records",
			edits{mirrorLog: "rm", "mirror/1/t-1": "log |2 2@0:commit:7", "source/1/t-1": "log |2 2@0:commit:7"}},
		{"retention is ahead", 0, "Retention: the mirror lacks 1 old record that the source still has, in t-1",
			edits{mirrorLog: "rm", "mirror/1/t-1": "log |1 1@0:b=1"}},
		{"a new mirror of an idle topic", 0, "Compared 0 of 2", edits{segment("source/1/t-0", 0): "", segment("mirror/1/t-0", 0): ""}},
	})
}

func TestAbsentPartitions(t *testing.T) {
	runTextCases(t, mirroredPartitions(1), []textCase{
		{"the last one", 4, "t-2 (FAILED), t-1 (MIRRORING);", edits{stateDir: "states 0=MIRRORING 1=MIRRORING 2=FAILED"}},
		{"a removed entry", 0, "", edits{stateDir: "states 0=MIRRORING 1=STOPPED 1=none"}},
		{"a whole topic", 4, "partition 0 of topic id " + ordersID + " (MIRRORING)", edits{"mirror/1/t-0" + idFile: "topic_id: other"}},
		{"a stopped topic was deleted", 0, "", edits{"mirror/1/t-0" + idFile: "topic_id: other", stateDir: "states 0=STOPPED"}},
		{"skipped numbers", 4, "t-1 to t-1999999999;", edits{"source/1/t-2000000000": twoRecords, "mirror/1/t-2000000000": twoRecords}},
		{"of a topic that is not mirrored", 0, "on one side only: 1 partition",
			edits{"source/1/u-3": twoRecords, "source/1/u-3" + idFile: "topic_id: own"}},
	})
}

func TestAbsentPartitionsThatWereNotAskedFor(t *testing.T) {
	root := t.TempDir()
	mirroredPartitions(1).apply(t, root)
	edits{stateDir: "states 0=MIRRORING 1=FAILED", "source/1/u-0": twoRecords, "mirror/1/u-0": twoRecords}.apply(t, root)
	wantExit := func(source, exclude string, exit int) {
		t.Helper()
		r, err := Run(t.Context(), root+source, root+"/mirror", Options{Exclude: strings.Fields(exclude)})
		check(t, err)
		if r.ExitStatus() != exit {
			t.Errorf("%s without %q: want exit %d:\n%v", source, exclude, exit, r)
		}
	}
	wantExit("/source", "", 4)
	wantExit("/source", "t", 0)
	wantExit("/source/1/t-0", "", 0)
	edits{"source/1/t-0": "rm", "mirror/1/t-0": "rm"}.apply(t, root)
	wantExit("/source", "", 4)
	wantExit("/source", ordersID, 0)
}

func TestLostState(t *testing.T) {
	const watermarks, lacks = "mirror/1" + watermarkFile, "could go unnoticed: the mirror lacks __mirror_state-"
	base := mirroredPartitions(2)
	base["source/1/u-0"] = twoRecords
	base["source/1/u-0"+idFile] = "topic_id: own"
	runTextCases(t, base, []textCase{
		{"complete", 0, "Not mirrored, and on one side only: 1 partition of u.", nil},
		{"listed and absent", 4, lacks + "1", edits{watermarks: "entries __mirror_state 1 0"}},
		{"listed and present", 0, "", edits{watermarks: "entries __mirror_state 1 0", "mirror/1/__mirror_state-1": "states"}},
		{"the only one is absent", 4, lacks + "0", edits{watermarks: "entries __mirror_state 0 2", stateDir: "rm"}},
		{"another replica has it all", 0, "", edits{"mirror/2" + watermarkFile: "entries __mirror_state 0 2"}},
		{"another replica is behind", 4, lacks + "0", edits{"mirror/2" + watermarkFile: "entries __mirror_state 0 3"}},
		{"skipped", 4, lacks + "1", edits{"mirror/1/__mirror_state-2": "states"}},
		{"no entry in a running topic", 4, "has no entry for t-1", edits{stateDir: "states 0=MIRRORING"}},
		{"no entry proves nothing of other topics", 4, "in u-0, one side lacks", edits{stateDir: "states 0=MIRRORING"}},
		{"no entry in a stopped topic", 0, "", edits{stateDir: "states 0=STOPPED"}},
	})
}

func TestPromotedMirror(t *testing.T) {
	const ownWrites = "log |2 2@1:reset 3@1:c=1,d=1"
	base := mirroredPartitions(1)
	base[segment("mirror/1/t-0", 2)] = string(encode(t, "2@1:reset")) + string(encode(t, "3@1:c=1,d=1"))
	runTextCases(t, base, []textCase{
		{"while MIRRORING", 4, "promoted and has its own offsets 2-4, but its state is MIRRORING", nil},
		{"while STOPPED", 0, "Promoted: the mirror has 2 records of its own that the source lacks, in t-0",
			edits{stateDir: "states 0=STOPPED"}},
		{"without a state", 0, "in 1 partition, BUT 1 of them is promoted.\n", edits{stateDir: "rm"}},
		{"a failback has copied the marker", 0, "in 1 partition.\n", edits{"source/1/t-0": ownWrites}},
		{"a failback lags after the marker", 0, "apart from lag.\n", edits{"source/1/t-0": ownWrites + " 5@1:e=1"}},
	})
}

func TestTopOfTheReport(t *testing.T) {
	const plain, mirrorLog = "in 1 partition.\nWorst lag: 0 records.\nMirror state: 1 of 1 partition MIRRORING.\n\n", "mirror/1/t-0"
	const watermarks = "mirror/1" + watermarkFile
	stuck := func(millis uint64, follower string) edits {
		tail := batchAt(t, "2@0:c=1", millis)
		return edits{segment("source/1/t-0", 2): tail, segment(mirrorLog, 2): tail, watermarks: "entries t 0 1", "mirror/2/t-0": follower}
	}
	burst := "log |2 2@0:" + strings.Repeat("c=1,", farRecords) + "c=1"
	runTextCases(t, mirroredPartitions(1), []textCase{
		{"uncommitted for long", 0, "Uncommitted: the mirror has 2 records on one replica only", stuck(farMillis+1, "log 0@0:a=1")},
		{"uncommitted for a moment", 0, plain, stuck(farMillis, "log 0@0:a=1")},
		{"a follower is close", 0, plain, stuck(farMillis+1, twoRecords)},
		{"a wiped follower", 0, "so it is new or was wiped, in t-0", edits{"mirror/2/t-0": "log |0"}},
		{"a wiped follower on the source", 0, plain, edits{"source/2/t-0": "log |0"}},
		{"an uncommitted burst", 0, "BUT 1 of them is far from committed",
			edits{"source/1/t-0": burst, mirrorLog: burst, watermarks: "entries t 0 2"}},
		{"a committed burst", 0, plain,
			edits{"source/1/t-0": burst, mirrorLog: burst, watermarks: fmt.Sprint("entries t 0 ", farRecords+3)}},
		{"deleted on the mirror", 0, "apart from 1 old record that the mirror has deleted.\n",
			edits{"mirror/1" + startFile: "entries t 0 1"}},
		{"deleted on the source", 0, plain, edits{"source/1" + startFile: "entries t 0 1"}},
		{"emptied", 4, "Worst lag: not known, because the mirror was emptied in t-0.", edits{"mirror/1" + startFile: "entries t 0 2"}},
		{"defects", 1, "NO: there are defects (lost-tail, topic-id) in t-0.",
			edits{watermarks: "entries t 0 3", "source/1/t-0" + idFile: "topic_id: other"}},
		{"swapped", 0, "may be swapped", edits{stateDir: "rm", "source/1/__mirror_state-0": "states 0=MIRRORING"}},
		{"both sides have states", 0, plain, edits{"source/1/__mirror_state-0": "states 0=STOPPED"}},
	})
}
