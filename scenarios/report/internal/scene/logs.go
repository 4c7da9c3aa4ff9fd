package scene

import (
	"fmt"
	"slices"
	"sort"
	"strings"
	"text/tabwriter"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/report/internal/inspect"
)

// Log is a log at one moment, with the brokers of one cluster that hold it.
type Log struct {
	Name    string // cluster/partition
	Brokers []string
	Runs    []format.Run
	Status  string
}

// logsOf copies the logs of a partition on every cluster. Identical replicas share an entry, and the leader's comes first.
// A deposed leader that still acts as one has an entry of its own.
func logsOf(l *checkers.Ledger, about subject) []Log {
	var logs []Log
	for _, p := range l.Partitions() {
		if int(p.Index) == about.partition && l.Topology.Names.Topic(p.Topic) == about.topic {
			for c := range l.Topology.Names.Clusters {
				logs = append(logs, clusterLogs(l, id.Cluster(c), p)...)
			}
		}
	}
	return logs
}

func clusterLogs(l *checkers.Ledger, c id.Cluster, p id.Partition) (logs []Log) {
	names := l.Topology.Names
	leader, epoch := l.Leader(c, p)
	var brokers []id.Node
	for n := range id.Node(min(len(l.Topology.Cluster), id.MaxBrokers)) {
		switch {
		case !l.Replicas(c, p).Has(n) || l.Log(n, p) == nil:
		case n == leader:
			brokers = slices.Insert(brokers, 0, n)
		default:
			brokers = append(brokers, n)
		}
	}
	type replica struct {
		batches []*record.Batch
		deposed bool
	}
	var shown []replica // by entry
	for _, n := range brokers {
		broker, log := names.Node(n), l.Log(n, p)
		if l.Metadata.Nodes[n].Down {
			broker += "(down)"
		}
		this := replica{log.Batches(), n != leader && log.Role == ledger.Leading}
		sharesEntry := func(other replica) bool {
			return !this.deposed && !other.deposed && slices.EqualFunc(this.batches, other.batches, sameBatch)
		}
		if i := slices.IndexFunc(shown, sharesEntry); i >= 0 {
			logs[i].Brokers = append(logs[i].Brokers, broker)
			continue
		}
		status := "follower"
		switch {
		case n == leader:
			status = fmt.Sprintf("leader %s, epoch %d, HW %d", names.Node(n), epoch, log.HighWatermark)
		case this.deposed:
			status = fmt.Sprintf("old leader, epoch %d, HW %d", log.LeaderEpoch, log.HighWatermark)
		case leader == id.None:
			status = "no leader"
		}
		if state := narrate.MirrorState(l, c, p); state != "" && len(logs) == 0 {
			status += ", " + state
		}
		shown = append(shown, this)
		logs = append(logs, Log{names.Cluster(c) + "/" + names.Partition(p), []string{broker}, inspect.Runs(this.batches), status})
	}
	return logs
}

func sameBatch(a, b *record.Batch) bool {
	return a.Base == b.Base && a.LeaderEpoch == b.LeaderEpoch && a.CRC == b.CRC
}

// stripWidth leaves room on a line for the brokers and the status.
const stripWidth = 42

// strip formats as many runs around an offset as fit in stripWidth.
func strip(runs []format.Run, around int64) string {
	if len(runs) == 0 {
		return "empty"
	}
	window := func(from, to int) string {
		text := string(format.AppendRuns(nil, runs[max(from, 0):min(to, len(runs))]))
		if from > 0 {
			text = "... " + text
		}
		if to < len(runs) {
			text += " ..."
		}
		return text
	}
	at := sort.Search(len(runs)-1, func(i int) bool { return runs[i].Last >= around })
	for extra := stripWidth; ; extra-- {
		if text := window(at-extra/2, at+1+(extra+1)/2); len(text) <= stripWidth || extra == 0 {
			return text
		}
	}
}

// LogLines formats logs as aligned columns.
func LogLines(logs []Log, around int64) []string {
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	for _, log := range logs {
		brokers := strings.ReplaceAll(narrate.List(log.Brokers), ", ", ",")
		fmt.Fprintf(w, "  | %s %s\t%s\t%s\n", log.Name, brokers, strip(log.Runs, around), log.Status)
	}
	_ = w.Flush() // a strings.Builder does not fail
	return strings.FieldsFunc(b.String(), func(c rune) bool { return c == '\n' })
}
