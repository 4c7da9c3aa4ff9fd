package outcome

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// Facts is what can be seen at a quiet point, such as "B/t-0 state": "STOPPED". Every epoch in a value follows an @.
type Facts map[string]string

// Result is the fact that holds the error of the step before the quiet point. It is absent after a success.
const Result = "result"

// Partition is a partition that has a leader.
type Partition struct {
	Log      format.Log
	ISR      int
	Replicas [][]*record.Batch // the logs of the in-sync replicas
	State    record.State
	LME      int32            // negative if none is stored
	Groups   map[string]int64 // committed offsets
	Configs  map[record.ConfigKey]string
}

// Set stores a fact. An empty value removes it.
func (f Facts) Set(name, value string) {
	if f[name] = value; value == "" {
		delete(f, name)
	}
}

// AddReads stores how many records a consumer has read.
func (f Facts) AddReads(client string, n int64) { f.Set(client+" reads", when(n > 0, fmt.Sprint(n))) }

// AddPartition stores the facts of p. They name no broker, because Kafka places replicas at random.
func (f Facts) AddPartition(tp format.TP, p *Partition) {
	set := func(name, value string) { f.Set(tp.String()+" "+name, value) }
	log := logText(p.Log.Batches, p.Log.Start)
	set("log", log)
	set("offsets", fmt.Sprintf("start=%d lso=%d hw=%d", p.Log.Start, p.Log.LastStable, p.Log.HighWatermark))
	set("isr", fmt.Sprint(p.ISR))
	set("state", when(p.State != record.Unknown, p.State.String()))
	set("lme", when(p.LME >= 0, fmt.Sprint("@", p.LME)))
	var diverged []string
	for _, batches := range p.Replicas {
		if other := logText(batches, p.Log.Start); other != log {
			diverged = append(diverged, other)
		}
	}
	slices.Sort(diverged)
	set("follower", strings.Join(diverged, "; "))
	for group, offset := range p.Groups {
		set("group "+group, fmt.Sprint(offset))
	}
	for key, value := range p.Configs {
		f.Set(fmt.Sprintf("%s/%s %v", tp.Cluster, tp.Topic, key), value)
	}
}

// logText prints the records from start on, as in "0-2:k7@0 3:reset@11". The key tells the records of different producers apart.
func logText(batches []*record.Batch, start int64) string {
	var runs []string
	var first, last int64
	previous := ""
	add := func(offset int64, label string) {
		switch {
		case offset < start:
			return
		case label == previous && offset == last+1:
			runs[len(runs)-1] = fmt.Sprintf("%d-%d:%s", first, offset, label)
		default:
			first, runs = offset, append(runs, fmt.Sprintf("%d:%s", offset, label))
		}
		last, previous = offset, label
	}
	for _, b := range batches {
		if !b.IsData() {
			add(b.Base, fmt.Sprintf("%v@%d", b.Control, b.LeaderEpoch))
		}
		for i, r := range b.Records {
			add(b.OffsetOf(i), fmt.Sprintf("k%d%s@%d", r.Key, when(r.Tombstone(), "=null"), b.LeaderEpoch))
		}
	}
	return cmp.Or(strings.Join(runs, " "), "empty")
}

var epochText = regexp.MustCompile(`@\d+`)

// ranked replaces each epoch by its rank among the epochs of the same partition on all clusters.
func (f Facts) ranked() Facts {
	partition := func(name string) string {
		tp, _, _ := strings.Cut(name, " ")
		return tp[strings.Index(tp, "/")+1:]
	}
	epochs := map[string][]string{}
	for name, value := range f {
		list := append(epochs[partition(name)], epochText.FindAllString(value, -1)...)
		slices.SortFunc(list, func(a, b string) int { return cmp.Or(len(a)-len(b), strings.Compare(a, b)) })
		epochs[partition(name)] = slices.Compact(list)
	}
	ranked := Facts{}
	for name, value := range f {
		ranked[name] = epochText.ReplaceAllStringFunc(value, func(epoch string) string {
			return "@" + strconv.Itoa(slices.Index(epochs[partition(name)], epoch))
		})
	}
	return ranked
}

// Changed returns the sorted names of the facts that are not identical in f and g.
func (f Facts) Changed(g Facts) []string {
	names := slices.AppendSeq(slices.Collect(maps.Keys(f)), maps.Keys(g))
	slices.Sort(names)
	return slices.DeleteFunc(slices.Compact(names), func(name string) bool { return f[name] == g[name] })
}

// Differing is Changed with epochs compared by order.
func (f Facts) Differing(g Facts) []string { return f.ranked().Changed(g.ranked()) }

// Marked returns the facts to point at when f and g differ. An epoch that only one of them has shifts the ranks of all others, so
// epochs are marked only if nothing else differs.
func (f Facts) Marked(g Facts) []string {
	names := slices.DeleteFunc(f.Changed(g), func(name string) bool {
		return epochText.ReplaceAllString(f[name], "@") == epochText.ReplaceAllString(g[name], "@")
	})
	if len(names) == 0 {
		return f.Changed(g)
	}
	return names
}

// Led returns the partitions that exist and have a leader, sorted.
func (f Facts) Led() (partitions []string) {
	for _, name := range slices.Sorted(maps.Keys(f)) {
		if tp, isLog := strings.CutSuffix(name, " log"); isLog {
			partitions = append(partitions, tp)
		}
	}
	return partitions
}
