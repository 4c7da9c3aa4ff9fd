package processing

import (
	"cmp"
	"iter"
	"maps"
	"slices"

	"mirrorsim/checkers/internal/account"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Logs is the partitions as a consumer finds them, each on the cluster that counts.
type Logs interface {
	// Read yields the records of p that are not aborted. stable is false for those that a read_committed consumer does not get yet.
	Read(p id.Partition) iter.Seq2[account.Key, bool]
	// Cluster returns the cluster that Read reads p on.
	Cluster(p id.Partition) id.Cluster
	// On returns the logs of one cluster, wherever production is.
	On(c id.Cluster) Logs
	// Start returns the log start offset of p.
	Start(p id.Partition) int64
	// Removed reports whether retention or compaction is the reason why Read does not yield a committed record of p.
	Removed(p id.Partition, k account.Key) bool
	// Compacted reports whether some cleaner has removed a record of p. Replicas are cleaned separately, so Read may still yield it.
	Compacted(p id.Partition, k account.Key) bool
	// Deleted reports whether the cluster of p has ever deleted a record on purpose. An election can bring it back.
	Deleted(p id.Partition, k account.Key) bool
	// Partitions returns the partitions of a topic.
	Partitions(t id.Topic) []id.Partition
	// Name returns the name of a topic.
	Name(t id.Topic) string
}

// Tally is the verdict on an application's inputs. Each list is ordered by partition and offset.
type Tally struct {
	Inputs    int     // that were judged
	NoResult  []Fault // one for each input that lacks a result in some output topic
	Several   []Fault // one for each input that has more than one result in some output topic
	NoInput   []Fault // one for each result whose input is not there
	Undecided int64   // inputs that may have exactly one result, and offsets that were deleted before the application read them
}

// Fault is an input whose results are wrong in one output topic.
type Fault struct {
	Partition   id.Partition
	Offset      int64
	Output      string
	ProcessedOn account.Clusters // where it was processed in a transaction that committed
}

// Faults returns the number of faults.
func (t *Tally) Faults() int { return len(t.NoResult) + len(t.Several) + len(t.NoInput) }

// add appends the verdict on further inputs.
func (t *Tally) add(u Tally) {
	t.Inputs, t.Undecided = t.Inputs+u.Inputs, t.Undecided+u.Undecided
	t.NoResult, t.Several, t.NoInput = append(t.NoResult, u.NoResult...), append(t.Several, u.Several...), append(t.NoInput, u.NoInput...)
}

// Judge counts the results of every input from where the application first started.
//
// The results must be where their own topic is in production. If the application last ran where its input is in production, they must be
// on that cluster too, which may have lost the output topic or have another one of that name. The worse count stands.
func (a *App) Judge(logs Logs) (total Tally) {
	inProduction, local := newJudge(logs, a.batches), map[id.Cluster]*judge{}
	for _, in := range a.allInputs(logs) {
		owed := func(k account.Key, _ bool) bool { return k.Offset >= in.from }
		tally := inProduction.judgeInputs(in.partition, in.outputs, owed)
		if c := in.cluster; c == logs.Cluster(in.partition) {
			if local[c] == nil {
				local[c] = newJudge(logs.On(c), a.batches)
			}
			if there := local[c].judgeInputs(in.partition, in.outputs, owed); there.Faults() > tally.Faults() {
				tally = there
			}
		}
		tally.Undecided += in.missed(logs.Start(in.partition))
		total.add(tally)
	}
	return total
}

// allInputs returns the inputs in order, with the partitions that were added to a whole topic after its assignment.
func (a *App) allInputs(logs Logs) []input {
	all := slices.Clone(a.inputs)
	for _, in := range a.inputs {
		for _, p := range logs.Partitions(in.partition.Topic) {
			if in.wholeTopic && !slices.ContainsFunc(all, func(x input) bool { return x.partition == p }) {
				all = append(all, input{partition: p, outputs: in.outputs, cluster: in.cluster, reached: min(in.reached, 0)})
			}
		}
	}
	slices.SortFunc(all, func(x, y input) int { return cmp.Compare(x.partition.Word(), y.partition.Word()) })
	return all
}

// judge counts results against one reading of the logs.
type judge struct {
	logs    Logs
	results map[id.Partition]map[record.Record]copies // by output partition; filled on demand
	inputs  map[id.Partition]map[account.Key]*results // what the application has polled
}

// copies counts how often a log has one result.
type copies struct{ stable, pending int }

// results is what has become of the results of one input.
type results struct {
	certain, possible map[string]int // by output topic; possible results were removed, and the outcome of their commit is unknown
	processedOn       account.Clusters
}

// newJudge credits the results of the batches to their inputs. A transaction has committed if a consumer gets any of its results, even if
// the application was never told so.
func newJudge(logs Logs, batches []resultBatch) *judge {
	j := &judge{logs: logs, results: map[id.Partition]map[record.Record]copies{}, inputs: map[id.Partition]map[account.Key]*results{}}
	sent := slices.DeleteFunc(slices.Clone(batches), func(b resultBatch) bool { return b.output == id.Partition{} })
	seen := map[int]bool{}
	for _, b := range sent {
		if first, ok := b.firstResult(); ok && b.outcome == unknown && j.copiesOf(b.output, first.Record).stable > 0 {
			seen[b.commit] = true
		}
	}
	for _, b := range sent {
		if seen[b.commit] {
			b.outcome = committed
		}
		j.addResults(&b)
	}
	return j
}

// copiesOf looks a result up in its output partition.
func (j *judge) copiesOf(p id.Partition, r record.Record) copies {
	if j.results[p] == nil {
		found := map[record.Record]copies{}
		for k, stable := range j.logs.Read(p) {
			n := found[k.Record]
			n.stable, n.pending = n.stable+int(id.Bit(stable)), n.pending+int(id.Bit(!stable))
			found[k.Record] = n
		}
		j.results[p] = found
	}
	return j.results[p][r]
}

func (j *judge) resultsOf(p id.Partition, k account.Key) *results {
	if j.inputs[p] == nil {
		j.inputs[p] = map[account.Key]*results{}
	}
	if j.inputs[p][k] == nil {
		j.inputs[p][k] = &results{certain: map[string]int{}, possible: map[string]int{}}
	}
	return j.inputs[p][k]
}

// addResults credits the results of b to their inputs.
func (j *judge) addResults(b *resultBatch) {
	output := j.logs.Name(b.output.Topic)
	for in, result := range b.pairs {
		certain, possible := j.count(b, result)
		r := j.resultsOf(b.partition, in)
		r.certain[output] += certain
		r.possible[output] += possible
		if certain > 0 || b.outcome == committed {
			r.processedOn |= account.Only(b.cluster)
		}
	}
}

// count returns how often a consumer of the output gets one result of b, and how often it may get or may have got it besides.
func (j *judge) count(b *resultBatch, result account.Key) (certain, possible int) {
	found := j.copiesOf(b.output, result.Record)
	unseen := 0
	switch {
	case found.pending > 0 && j.logs.Cluster(b.output) == b.cluster: // only the cluster that wrote it can still add a marker
		unseen = found.pending
	case found == copies{} && b.base >= 0 && j.logs.Removed(b.output, result):
		unseen = 1
	}
	switch b.outcome {
	case committed:
		return found.stable + unseen, 0
	case unknown:
		return found.stable, unseen
	}
	return found.stable, 0
}

// judgeInputs returns the verdict on the inputs of p. owed says whether an input must have its results by now.
func (j *judge) judgeInputs(p id.Partition, outputs []string, owed func(k account.Key, inLog bool) bool) (t Tally) {
	inLog := map[account.Key]bool{}
	for k, stable := range j.logs.Read(p) {
		if inLog[k] = true; stable {
			j.resultsOf(p, k)
		}
	}
	byOffset := func(x, y account.Key) int {
		return cmp.Or(cmp.Compare(x.Offset, y.Offset), cmp.Compare(x.Key, y.Key), cmp.Compare(x.Value, y.Value))
	}
	for _, k := range slices.SortedFunc(maps.Keys(j.inputs[p]), byOffset) {
		r := j.inputs[p][k]
		fault := Fault{Partition: p, Offset: k.Offset, ProcessedOn: r.processedOn}
		if inLog[k] || j.logs.Removed(p, k) {
			superseded := r.processedOn == 0 && j.logs.Compacted(p, k) // the application may have been served the log without it
			t.addInput(fault, r, outputs, !superseded && owed(k, inLog[k]))
			continue
		}
		for _, fault.Output = range outputs {
			t.NoInput = append(t.NoInput, slices.Repeat([]Fault{fault}, r.certain[fault.Output])...)
		}
	}
	return t
}

// addInput adds the verdict on one input that exists.
func (t *Tally) addInput(fault Fault, r *results, outputs []string, owed bool) {
	t.Inputs += int(id.Bit(owed))
	before := t.Faults()
	report := func(list *[]Fault, wrong func(output string) bool) {
		if i := slices.IndexFunc(outputs, wrong); i >= 0 {
			fault.Output = outputs[i]
			*list = append(*list, fault)
		}
	}
	report(&t.NoResult, func(output string) bool { return owed && r.certain[output]+r.possible[output] == 0 })
	report(&t.Several, func(output string) bool { return r.certain[output] > 1 })
	if t.Faults() == before && slices.ContainsFunc(outputs, func(output string) bool { return r.possible[output] > 0 }) {
		t.Undecided++
	}
}
