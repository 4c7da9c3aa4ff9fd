package audit

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// Checkpoint files of a log directory.
const (
	cleanerFile   = "/cleaner-offset-checkpoint"
	watermarkFile = "/replication-offset-checkpoint"
	recoveryFile  = "/recovery-point-offset-checkpoint"
	startFile     = "/log-start-offset-checkpoint"
	epochFile     = "/leader-epoch-checkpoint"
	idFile        = "/partition.metadata"
	firstTxnIndex = "00000000000000000000.txnindex"
)

// edits change a directory tree. The value says what the path becomes:
//
//	"rm", "mkdir", "cp FROM", "ln TARGET", "log BATCHES" (see writeLog), "states ENTRIES" (see stateLog),
//	"entries A,B" (a checkpoint), or a file's text
type edits map[string]string

func (e edits) apply(t *testing.T, root string) {
	for path, edit := range e {
		path = filepath.Join(root, path)
		check(t, os.MkdirAll(filepath.Dir(path), 0o755))
		switch verb, arg, _ := strings.Cut(edit, " "); verb {
		case "rm":
			check(t, os.RemoveAll(path))
		case "mkdir":
			check(t, os.MkdirAll(path, 0o755))
		case "cp":
			data, err := os.ReadFile(filepath.Join(root, arg))
			check(t, err)
			writeFile(t, path, data)
		case "ln":
			check(t, os.Symlink(arg, path))
		case "log":
			check(t, os.CopyFS(path, os.DirFS(writeLog(t, arg))))
		case "states":
			writeFile(t, segment(path, 0), stateLog(t, arg))
		case "entries":
			entries := strings.FieldsFunc(arg, func(r rune) bool { return r == ',' })
			writeFile(t, path, fmt.Appendf(nil, "0\n%d\n%s\n", len(entries), strings.Join(entries, "\n")))
		default:
			writeFile(t, path, []byte(edit))
		}
	}
}

// verdict is a report in one line: the exit status, the partitions compared, and all but the plainly consistent ones.
func verdict(r *Report) string {
	s := fmt.Sprintf("exit %d, %d of %d", r.ExitStatus(), r.Compared.Partitions, len(r.Partitions))
	for _, p := range r.Partitions {
		if line := summary(p); line != "consistent" {
			s += "; " + p.Partition + " " + line
		}
	}
	return s
}

func wantVerdict(t *testing.T, root, want, text string) {
	t.Helper()
	r := run(t, filepath.Join(root, "source"), filepath.Join(root, "mirror"))
	if got := verdict(r); got != want || !strings.Contains(r.String(), text) || r.Consistent != (r.ExitStatus() == 0) {
		t.Errorf("got %q, want %q and %q in:\n%v", got, want, text, r)
	}
}

// twinCase is a directory in testdata, which holds logs with one fault or with what only looks like one. Its twin is the same
// directory with one fact changed.
type twinCase struct {
	dir, want, text string
	change          edits
	twin            string
}

func runTwins(t *testing.T, cases []twinCase) {
	for _, c := range cases {
		t.Run(c.dir, func(t *testing.T) {
			root := t.TempDir()
			check(t, os.CopyFS(root, os.DirFS("testdata/"+c.dir)))
			wantVerdict(t, root, c.want, c.text)
			c.change.apply(t, root)
			wantVerdict(t, root, c.twin, "")
		})
	}
}

func seg(dir string, base int) string { return segment(dir+"/orders-0", base) }

func TestFaultsAndHarmlessTwins(t *testing.T) {
	runTwins(t, []twinCase{
		{"brokers", "exit 1, 4 of 4; orders-1 diverged 5 3/3", "Compared 4 of 4 partitions",
			edits{segment("mirror/broker-2/orders-1", 0): "cp " + segment("source/broker-1/orders-1", 0)}, "exit 0, 4 of 4"},
		{"broker-directories", "exit 1, 1 of 1; orders-0 diverged 1 1/1", "",
			edits{seg("mirror/kafka-1", 0): "cp " + seg("source/kafka-1", 0)}, "exit 0, 1 of 1"},
		{"lost-tombstones", "exit 1, 1 of 1; orders-0 defective, missing-key mirror@10, missing-key mirror@11", `tombstone of key "k3"`,
			edits{seg("mirror", 0): "cp " + seg("source", 0)}, "exit 0, 1 of 1"},
		{"source-truncated", "exit 1, 1 of 1; orders-0 diverged 10 0/6", "began leader epoch 4 at offset 10",
			edits{"source/orders-0" + epochFile: "entries 3 0", seg("source", 0): "cp " + seg("mirror", 0)}, "exit 0, 1 of 1"},
		{"lost-segment", "exit 1, 1 of 1; orders-0 defective, uncleaned-gap mirror@10", "10 records at offsets 10-19",
			edits{seg("mirror", 0): "", "mirror" + cleanerFile: "entries orders 0 30"}, "exit 0, 1 of 1"},
		{"no-overlap", "exit 4, 0 of 1; orders-0 no-overlap, warning", "nothing was compared",
			edits{seg("mirror", 0): "rm", seg("mirror", 100): "cp " + seg("source", 100)}, "exit 0, 1 of 1"},
		{"lost-tail", "exit 1, 1 of 1; orders-0 defective, lost-tail mirror@10", "checkpoint files reach 30",
			edits{"mirror" + watermarkFile: "entries orders 0 10"}, "exit 0, 1 of 1"},
		{"uncommitted", "exit 1, 1 of 1; orders-0 diverged 10 2/5, warning", "stale replica",
			edits{seg("source", 0): "cp " + seg("mirror", 0)}, "exit 0, 1 of 1"},
		{"tiered", "exit 4, 0 of 1; orders-0 no-overlap", "no segment for offsets 0-99", edits{seg("mirror", 0): "rm",
			seg("mirror", 100): "cp " + seg("source", 100), "source/orders-0" + epochFile: "entries 0 100"}, pass},
		{"bad-checkpoint", "exit 1, 1 of 2; orders-0 diverged 0 10/10; other-0 defective, bad-file source@0", "leader-epoch-checkpoint:1",
			edits{seg("mirror", 0): "cp " + seg("source", 0), "source/other-0" + epochFile: "entries 0 0",
				segment("mirror/other-0", 0): "cp " + segment("source/other-0", 0)}, "exit 0, 2 of 2"},

		{"promoted-gap", "exit 1, 1 of 1; orders-0 defective, uncleaned-gap mirror@20", "10 records at offsets 20-29",
			edits{"mirror" + cleanerFile: "entries orders 0 30"}, pass},
		{"gap-beyond-mirror", "exit 1, 1 of 1; orders-0 defective, uncleaned-gap source@20", "",
			edits{"source" + cleanerFile: "entries orders 0 30"}, pass},
		{"shared-gap", "exit 1, 1 of 1; orders-0 defective, uncleaned-gap source@10, uncleaned-gap mirror@10", "",
			edits{"source" + cleanerFile: "entries orders 0 20"}, pass},
		{"null-values-gap", "exit 1, 1 of 1; orders-0 defective, uncleaned-gap mirror@10", "",
			edits{"mirror" + cleanerFile: "entries orders 0 20"}, pass},
		{"mirror-ahead", "exit 4, 1 of 1; orders-0 unproven", "offsets 30-39 beyond the end of the source",
			edits{seg("mirror", 20): "rm", seg("mirror", 30): "rm", "mirror" + watermarkFile: "entries orders 0 20"}, pass},
		{"mirror-own-epoch", "exit 4, 1 of 1; orders-0 unproven", "offsets 10-19 beyond the end of the source",
			edits{
				seg("mirror", 0):  "cp " + seg("source", 0),
				"mirror/orders-0": "log |10 10@11:reset 11@11:a=1,b=1,c=1,d=1,e=1,f=1,g=1,h=1,i=1",
			}, pass},
		{"lost-head", "exit 4, 1 of 1; orders-0 unproven", "no segment for offsets 5-19",
			edits{"mirror/orders-0" + epochFile: "entries 0 20"}, pass},
		{"lost-txnindex", "exit 1, 1 of 1; pay-0 defective, transaction-index mirror@3", "lacks the transaction",
			edits{"mirror/pay-0/" + firstTxnIndex: "cp source/pay-0/" + firstTxnIndex}, pass},
		{"old-source-restarted", pass, "", edits{"source/orders-0" + epochFile: "entries 0 0,2 10"}, pass},
		{"idle-expired", "exit 0, 1 of 2", "", edits{"mirror/orders-1": "log |10"}, "exit 0, 1 of 2"},
	})
}

func TestDeadMirrorsAndLeftovers(t *testing.T) {
	runTwins(t, []twinCase{
		{"failed-mirror", "exit 1, 1 of 1; orders-0 defective, mirror-failed mirror@0", "NO: mirroring has FAILED for orders-0.",
			edits{"mirror/__mirror_state-0": "states 0=MIRRORING"}, pass},
		{"mirror-emptied", "exit 4, 1 of 2; orders-0 no-overlap", "UNKNOWN: in orders-0, the mirror is empty",
			edits{"source" + startFile: "entries orders 0 8"}, "exit 0, 1 of 2"},
		{"partition-hole", "exit 4, 2 of 2", "neither side has a directory for orders-1 (MIRRORING);",
			edits{"source/orders-1": twoRecords, "mirror/orders-1": twoRecords,
				"source/orders-1" + idFile: "cp source/orders-0" + idFile}, "exit 0, 3 of 3"},
		{"mid-clean", "exit 0, 1 of 1; orders-0 consistent, warning", "the mirror was being compacted",
			edits{seg("source", 0): string(encode(t, "0@0:lost=1,_,_,_"))},
			"exit 1, 1 of 1; orders-0 defective, missing-key mirror@0, warning"},
		{"drained-disk", pass, "moved to another disk or broker",
			edits{"mirror/disk2" + watermarkFile: "entries orders 0 9"}, "exit 4, 1 of 1"},
		{"first-record", "exit 0, 1 of 2", "Worst lag: 1 record, in orders-0.",
			edits{"mirror" + watermarkFile: "entries orders 0 1"}, "exit 1, 1 of 2; orders-0 defective, lost-tail mirror@0"},
		{"crash-tail", "exit 0, 1 of 1; orders-0 consistent, warning", "the broker cuts it off",
			edits{"source" + watermarkFile: "entries orders 0 9"}, "exit 1, 1 of 1; orders-0 defective, corrupt source@8, lost-tail source@8"},
	})
}

// The values are what the failback did on brokers of the July 2026 prototype.
func TestPrototypeFailback(t *testing.T) {
	got := map[string][3]int64{}
	var problems []ProblemKind
	for _, p := range run(t, "testdata/prototype-failover/source", "testdata/prototype-failover/mirror").Partitions {
		got[p.Partition] = [3]int64{p.Failback.TruncateTo, p.Failback.Discarded, int64(p.Failback.LostKeys)}
		for _, x := range p.Problems {
			problems = append(problems, x.Kind)
		}
	}
	want := map[string][3]int64{
		"orders-0": {100, 75}, "orders-1": {100, 60}, "orders-2": {100, 7}, "payments-0": {17, 60}, "payments-1": {21},
		"profiles-0": {20, 3, 2}, "profiles-1": {20, 4, 3},
	}
	if d := cmp.Diff(want, got) + cmp.Diff([]ProblemKind{TransactionOutcome}, problems); d != "" {
		t.Errorf("truncation offset, discarded records and lost keys (-brokers +audit):\n%s", d)
	}
}

// On brokers of the July 2026 prototype, this failback removed offsets 0-99 from the source.
func TestFailbackDeletesHistory(t *testing.T) {
	root := t.TempDir()
	check(t, os.CopyFS(root, os.DirFS("testdata/failback-deletes-history")))
	wantVerdict(t, root, pass, "and a failback would remove 100 records from the source.\n")
	wantVerdict(t, root, pass, "the source loses 100 records: 0 by truncating to offset 110, and 100 by taking")

	r := run(t, root+"/mirror", root+"/source")
	if f := r.Partitions[0].Failback; f.Truncates != Mirror || f.Deleted != 100 {
		t.Errorf("with the sides swapped:\n%v", r)
	}

	check(t, os.CopyFS(root+"/mirror/2/dfl-0", os.DirFS(root+"/mirror/dfl-0")))
	edits{"mirror/2" + startFile: "entries dfl 0 104"}.apply(t, root)
	r, err := RunClusters(t.Context(), []string{root + "/source"}, []string{root + "/mirror", root + "/mirror/2"}, Options{})
	check(t, err)
	if f := r.Partitions[0].Failback; f.Deleted != 104 || f.DeletesBelow != 104 {
		t.Errorf("with a replica that starts higher:\n%v", r)
	}
}

type clusterCase struct {
	name, want string
	edits      edits
}

// runCases applies each case to its own copy of base.
func runCases(t *testing.T, base edits, cases []clusterCase) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			root := t.TempDir()
			base.apply(t, root)
			c.edits.apply(t, root)
			wantVerdict(t, root, c.want, "")
		})
	}
}

const twoRecords, pass, defective = "log 0@0:a=1 1@0:b=1", "exit 0, 1 of 1", "exit 1, 1 of 1; t-0 defective, "

const unproven = "exit 4, 1 of 1; t-0 unproven"

func TestReplicasWithinASide(t *testing.T) {
	runCases(t, edits{"source/b-1/t-0": twoRecords, "mirror/b-2/t-0": twoRecords}, []clusterCase{
		{"lagging and empty", pass, edits{"source/b-0/t-0": "log 0@0:a=1", "mirror/b-1/t-0": "log |0"}},
		{"the newest has expired", "exit 0, 1 of 2; u-0 consistent, warning", edits{"source/b-1/u-0": twoRecords, "source/b-2/u-0": "log |3",
			"source/b-2/u-0" + epochFile: "entries 0 3", "mirror/b-1/u-0": "log |3"}},
		{"source follower", defective + "replica-divergence source@1", edits{"source/b-2/t-0": "log 0@0:a=1 1@0:b=2"}},
		{"mirror follower", defective + "replica-divergence mirror@0", edits{"mirror/b-3/t-0": "log 0@0:a=2"}},
		{"only the longest replicas overlap", "exit 1, 1 of 1; t-0 diverged 2 1/1",
			edits{"source/b-2/t-0": twoRecords + " 2@0:c=1", "mirror/b-3/t-0": twoRecords + " 2@0:c=2"}},
		{"a later epoch outranks a longer log", defective + "replica-divergence source@2, warning", edits{
			"source/b-0/t-0":             twoRecords + " 2@0:c=1",
			"source/b-0" + watermarkFile: "entries t 0 2",
			"source/b-1/t-0" + epochFile: "entries 0 0,1 2",
		}},
		{"a former leader that never wrote", pass, edits{
			"source/b-0/t-0": twoRecords + " 2@0:c=1 3@2:d=1", "source/b-1/t-0" + epochFile: "entries 0 0,1 2"}},
		{"a follower lacks a key", defective + "missing-key mirror@0", edits{"mirror/b-3/t-0": "log 1@0:b=1"}},
		{"a follower lacks a marker", defective + "transaction-outcome @2", edits{
			"source/b-2/t-0": twoRecords + " 2@0:c=1:7 3@0:abort:7 4@0:d=1", "source/b-3/t-0": twoRecords + " 2@0:c=1:7 4@0:d=1"}},
		{"a defect is reported once", defective + "open-across-reset mirror@2",
			edits{"mirror/b-1/t-0": twoRecords + " 2@0:c=1:7 3@5:reset", "mirror/b-3/t-0": twoRecords}},
		{"on one side only", "exit 1, 1 of 2; u-0 defective, replica-divergence source@0",
			edits{"source/b-1/u-0": "log 0@0:a=1", "source/b-2/u-0": "log 0@0:a=2"}},
	})
}

func TestDirectoriesAndBadFiles(t *testing.T) {
	const unknown = "exit 4, 1 of 1"
	runCases(t, edits{"source/b-1/t-0": twoRecords, "mirror/b-1/t-0": twoRecords}, []clusterCase{
		{"several disks, deep down", defective + "replica-divergence mirror@0", edits{"mirror/b-2/data/disk-1/t-0": "log 0@0:a=2"}},
		{"a broker without partitions", pass, edits{"mirror/b-2/meta.properties": "", "mirror/lost+found": "mkdir"}},
		{"an unmounted broker", unknown, edits{"mirror/b-2": "mkdir"}},
		{"a broken link", unknown, edits{"mirror/disk": "ln nowhere"}},
		{"a loop and a second name", pass, edits{"mirror/b-1/loop": "ln ..", "mirror/again": "ln b-1"}},
		{"the same directory", "exit 4, 0 of 1; t-0 no-overlap, warning", edits{"mirror/b-1/t-0": "rm", "mirror/b-2": "ln ../source/b-1"}},
		{"an empty mirror", "exit 4, 0 of 1; t-0 no-overlap", edits{segment("mirror/b-1/t-0", 0): ""}},
		{"no common partition", "exit 4, 0 of 2; t-0 source-only; u-0 mirror-only", edits{"mirror/b-1/t-0": "rm", "mirror/b-1/u-0": twoRecords}},
		{"no segments", "exit 1, 1 of 2; u-0 defective, bad-file mirror@0", edits{"mirror/b-1/u-0": "mkdir"}},
		{"a segment that cannot be opened", defective + "bad-file mirror@0", edits{segment("mirror/b-1/t-0", 2): "ln nowhere"}},
		{"two bad files", defective + "bad-file mirror@0, bad-file mirror@0",
			edits{"mirror/b-1/t-0/partition.metadata": "\x00", "mirror/b-1/t-0" + epochFile: "\x00"}},
		{"a bad checkpoint of a log directory", unknown, edits{"mirror/b-1" + watermarkFile: "\x00"}},
		{"below the recovery point", defective + "lost-tail source@2", edits{"source/b-1" + recoveryFile: "entries t 0 3"}},
		{"below the cleaner's offset", defective + "lost-tail source@2", edits{"source/b-1" + cleanerFile: "entries t 0 3"}},
		{"an index without its segment", defective + "bad-file mirror@0", edits{"mirror/b-1/t-0/00000000000000000002.index": ""}},
		{"below the last epoch", defective + "lost-tail source@2", edits{"source/b-1/t-0" + epochFile: "entries 0 0,1 3"}},
		{"checkpoints that lag", pass, edits{"source/b-1" + recoveryFile: "entries t 0 0", "source/b-1" + watermarkFile: "entries t 0 1,u 0 9"}},
	})
}

func TestPartialComparisons(t *testing.T) {
	const meta = "/meta.properties"
	runCases(t, edits{"source/t-0": twoRecords, "mirror/t-0": twoRecords}, []clusterCase{
		{"a partition on the source only", "exit 4, 1 of 2; t-1 source-only", edits{"source/t-1": twoRecords}},
		{"a partition on the mirror only", "exit 4, 1 of 2; t-1 mirror-only", edits{"mirror/t-1": twoRecords}},
		{"a topic on the source only", "exit 4, 1 of 2; u-0 source-only", edits{"source/u-0": twoRecords}},
		{"an empty mirror", "exit 4, 1 of 2; u-0 no-overlap", edits{"source/u-0": twoRecords, "mirror/u-0": "log |0"}},
		{"empty on both sides", "exit 0, 1 of 2", edits{"source/u-0": "log |0", "mirror/u-0": "log |0"}},
		{"one cluster", "exit 4, 1 of 1", edits{"source" + meta: "cluster.id=a\n", "mirror" + meta: "cluster.id=a\n"}},
		{"two clusters", pass, edits{"source" + meta: "cluster.id=a\n", "mirror" + meta: "cluster.id=b\n"}},
	})
}

func TestEpochCheckpoints(t *testing.T) {
	runCases(t, edits{"source/t-0": "log 0@3:a=1 1@3:b=1"}, []clusterCase{
		{"inside a gap", "exit 1, 1 of 1; t-0 diverged 1 1/1", edits{
			"mirror/t-0":             "log 0@3:a=1 2@4:b=2",
			"mirror/t-0" + epochFile: "entries 3 0,4 1",
		}},
		{"after a gap", pass, edits{"mirror/t-0": "log 0@3:a=1 2@4:b=2", "mirror/t-0" + epochFile: "entries 3 0,4 2",
			"source/t-0": "log |2 2@4:b=2"}},
		{"at the mirror's end", "exit 1, 1 of 1; t-0 diverged 1 1/0", edits{
			"mirror/t-0":             "log 0@3:a=1",
			"mirror/t-0" + epochFile: "entries 3 0,4 1",
		}},
		{"an idle leader", pass, edits{"mirror/t-0": "log 0@3:a=1", "source/t-0" + epochFile: "entries 3 0,4 2"}},
		{"first segment gone", unproven, edits{"mirror/t-0": "log |1 1@3:b=1", "mirror/t-0" + epochFile: "entries 3 0"}},
		{"without the newest epoch", pass, edits{
			"source/t-0":             "log |2 2@4:c=1",
			"source/t-0" + epochFile: "entries 3 0",
			"mirror/t-0":             "log 0@3:a=1",
		}},
		{"without an earlier epoch", unproven, edits{"source/t-0": "log |2 2@4:c=1 3@5:d=1", "source/t-0" + epochFile: "entries 3 0,5 3",
			"mirror/t-0": "log 0@3:a=1"}},
		{"retention", pass, edits{"mirror/t-0": "log 0@3:a=1 1@3:b=1", "mirror" + startFile: "entries t 0 1"}},
	})
}

// The mirror lacks offset 2, whose key is written again at offset 3.
func TestGapsNeedACleaner(t *testing.T) {
	const gap, never, compacted = defective + "uncleaned-gap mirror@2", "entries", "log 1@0:a=2 3@0:b=2"
	runCases(t, edits{"source/1/t-0": "log 0@0:a=1 1@0:a=2 2@0:b=1 3@0:b=2"}, []clusterCase{
		{"no checkpoints, uncompacted start", gap, edits{"mirror/t-0": "log 0@0:a=1 1@0:a=2 3@0:b=2"}},
		{"no checkpoints, compacted start", pass, edits{"mirror/t-0": compacted}},
		{"beyond the cleaner", gap, edits{"mirror/t-0": compacted, "mirror" + cleanerFile: "entries t 0 2"}},
		{"behind the cleaner", pass, edits{"mirror/t-0": compacted, "mirror" + cleanerFile: "entries t 0 4"}},
		{"copied from a cleaned replica", pass, edits{"mirror/t-0": compacted, "mirror" + cleanerFile: never,
			"source/1" + cleanerFile: never, "source/2/t-0": compacted, "source/2" + cleanerFile: "entries t 0 4"}},
		{"the cleaned replica has the records", defective + "uncleaned-gap mirror@0",
			edits{"mirror/t-0": compacted, "mirror" + cleanerFile: never, "source/1" + cleanerFile: "entries t 0 4"}},
	})
}

// A reassigned replica has the gaps of a compacted log, and no entry in its broker's cleaner-offset-checkpoint.
func TestGapsAfterAReassignment(t *testing.T) {
	runTwins(t, []twinCase{{"moved-compacted", "exit 4, 1 of 1; customers-0 unproven", "a reassignment may have copied a compacted log",
		edits{"source" + cleanerFile: "entries customers 0 50"}, pass}})

	const moved, whole = "log 0@0:a=1 2@0:b=2 4@0:c=2", "log 0@0:a=1 1@0:b=1 2@0:b=2 3@0:c=1 4@0:c=2"
	const lostOnBoth = defective + "uncleaned-gap source@2, uncleaned-gap mirror@2"
	both := func(log string) edits { return edits{"source/t-0": log, "mirror/t-0": log} }
	runCases(t, edits{"source" + cleanerFile: "entries", "mirror" + cleanerFile: "entries"}, []clusterCase{
		{"both sides moved", unproven, both(moved)},
		{"the last gap ends at a new segment", unproven, both("log 0@0:a=1 2@0:b=2 |4 4@0:c=2")},
		{"a thinned batch, then a new segment", unproven, both("log 0@0:a=1,_,b=2 |4 4@0:c=2")},
		{"a key repeats after the gaps", unproven, both(moved + " 5@0:a=2")},
		{"the mirror is not compacted", unproven, edits{"source/t-0": moved, "mirror/t-0": whole}},
		{"the source is less compacted", unproven,
			edits{"source/t-0": "log 0@0:a=1 2@0:b=2 3@0:c=1 4@0:c=2", "source" + cleanerFile: "entries t 0 3", "mirror/t-0": moved}},
		{"the mirror copied only the last gap", unproven, edits{"source/t-0": moved, "mirror/t-0": "log 0@0:a=1 1@0:b=1 2@0:b=2 4@0:c=2"}},
		{"the new broker has cleaned a part", unproven, edits{"source/t-0": "log 0@0:a=1 |2 2@0:b=2 4@0:c=2",
			"source" + cleanerFile: "entries t 0 2", "mirror/t-0": moved}},

		{"a latest value is missing", defective + "missing-key mirror@1",
			edits{"source/t-0": "log 0@0:a=1 1@0:x=1 2@0:b=2 4@0:c=2", "mirror/t-0": moved}},
		{"a key repeats before the gap", lostOnBoth, both("log 0@0:a=1 1@0:a=2 3@0:b=1")},
		{"a record has no key", lostOnBoth, both("log 0@0:a=1 1@0:=2 3@0:b=1")},
		{"a lost segment after the copied gaps", defective + "uncleaned-gap source@4, uncleaned-gap mirror@4",
			both("log 0@0:a=1 2@0:b=2 3@0:a=2 |6 6@0:c=1")},
		{"the mirror copied the gap of a lost segment", defective + "uncleaned-gap source@2",
			edits{"source/t-0": twoRecords + " |4 4@0:c=1", "mirror/t-0": twoRecords + " 4@0:c=1"}},
		{"a lost segment after the cleaned range", defective + "uncleaned-gap source@3", edits{"mirror/t-0": "log 0@0:a=1 2@0:b=2",
			"source/t-0": "log 0@0:a=1 2@0:b=2 |5 5@0:c=1", "source" + cleanerFile: "entries t 0 3"}},
	})
}

func TestListedProblemsAreBounded(t *testing.T) {
	var r Report
	for range 2 * maxListedInReport / maxListed {
		p := Partition{Status: Defective}
		for range maxListed {
			p.add(Problem{Kind: MissingKey}, "missing")
		}
		r.add(&p)
	}
	if last := r.Partitions[len(r.Partitions)-1]; len(last.Problems) != 1 || !strings.HasSuffix(r.String(), "... and 99 more\n") {
		t.Errorf("the last partition lists %d problems and counts %v", len(last.Problems), last.ProblemCounts)
	}
}
