package processing

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Judge counts the results of every input from where the application first started. There is one reading of the logs for each cluster
// on which production may end.
//
// The results must be where their own topic is in production. If the application last ran where its input is in production, they must be
// on that cluster too, which may have lost the output topic or have another one of that name.
func (a *App) Judge(readings ...Logs) (total Tally) {
	inputs := a.allInputs(readings[0])
	byInput := make([]verdicts, len(inputs))
	for i := range byInput {
		byInput[i] = verdicts{}
	}
	for _, logs := range readings {
		inProduction, withInput := newJudge(logs, a.batches), map[id.Topic]*judge{}
		for i, in := range inputs {
			p, duty := in.partition, in.past.duty()
			byInput[i].merge(inProduction.judgeInputs(&in, duty))
			if in.cluster != logs.Cluster(p) {
				continue
			}
			if j := withInput[p.Topic]; j == nil || j.logs.Cluster(p) != in.cluster {
				withInput[p.Topic] = newJudge(logs.With(p), a.batches)
			}
			byInput[i].merge(withInput[p.Topic].judgeInputs(&in, duty))
		}
	}
	for _, all := range byInput {
		total.add(all)
	}
	return total
}

// duty is what an application has to do about an input.
type duty uint8

const (
	owesResult duty = iota
	owesNothing
	hasResult // an earlier run of it has made one, which no log shows
)

// duty returns the duty for each input of a partition that has the past p.
func (p Past) duty() func(k book.Key, inLog bool) duty {
	past := make(map[book.Key]bool, len(p.Inputs))
	for _, k := range p.Inputs {
		past[k] = true
	}
	return func(k book.Key, _ bool) duty {
		switch {
		case !past[k]:
			return owesResult
		case p.Processed:
			return hasResult
		}
		return owesNothing
	}
}

// allInputs returns the inputs in order, with the partitions that were added to a whole topic after its assignment.
func (a *App) allInputs(logs Logs) []input {
	all := slices.Clone(a.inputs)
	for _, in := range a.inputs {
		for _, p := range logs.Partitions(in.partition.Topic) {
			if in.wholeTopic && !slices.ContainsFunc(all, func(x input) bool { return x.partition == p }) {
				all = append(all, input{partition: p, outputs: in.outputs, cluster: in.cluster})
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
	inputs  map[id.Partition]map[book.Key]*results    // what the application has polled
}

// copies counts how often a log has one result.
type copies struct{ stable, pending int }

// results is what has become of the results of one input.
type results struct {
	certain, possible map[string]int // by output topic; possible results were removed, and the outcome of their commit is unknown
	processedOn       book.Clusters
}

// newJudge credits the results of the batches to their inputs. A transaction has committed if a consumer gets or could get any of its
// results, even if the application was never told so.
func newJudge(logs Logs, batches []resultBatch) *judge {
	j := &judge{logs: logs, results: map[id.Partition]map[record.Record]copies{}, inputs: map[id.Partition]map[book.Key]*results{}}
	sent := slices.DeleteFunc(slices.Clone(batches), func(b resultBatch) bool { return b.output == id.Partition{} })
	seen := map[int]bool{}
	for _, b := range sent {
		if first, ok := b.firstResult(); ok && b.outcome == unknown {
			certain, _ := j.count(&b, first)
			seen[b.commit] = seen[b.commit] || certain > 0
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

func (j *judge) resultsOf(p id.Partition, k book.Key) *results {
	if j.inputs[p] == nil {
		j.inputs[p] = map[book.Key]*results{}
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
			r.processedOn |= book.Only(b.cluster)
		}
	}
}

// count returns how often a consumer of the output gets one result of b, and how often it may get or may have got it besides.
func (j *judge) count(b *resultBatch, result book.Key) (certain, possible int) {
	found := j.copiesOf(b.output, result.Record)
	unseen := 0
	switch {
	case found.pending > 0 && j.logs.Cluster(b.output) == b.cluster: // only the cluster that wrote it can still add a marker
		unseen = found.pending
	case found == copies{} && b.base >= 0:
		settled := j.logs.Settled(b.output, result)
		found.stable, unseen = int(id.Bit(settled == SettledCommitted)), int(id.Bit(settled == SettledInDoubt))
	}
	switch b.outcome {
	case committed:
		return found.stable + unseen, 0
	case unknown:
		return found.stable, unseen
	}
	return found.stable, 0
}

// judgeInputs returns the verdicts on the inputs of a partition. Those are the records that the application has polled, that a consumer
// gets, or that were promised and have since been deleted or superseded by production.
func (j *judge) judgeInputs(in *input, dutyFor func(k book.Key, inLog bool) duty) verdicts {
	p, outputs := in.partition, in.outputs
	inLog := map[book.Key]bool{}
	for k, stable := range j.logs.Read(p) {
		if inLog[k] = true; stable {
			j.resultsOf(p, k)
		}
	}
	for k := range j.logs.Promised(p) {
		if !inLog[k] {
			j.resultsOf(p, k)
		}
	}
	all := verdicts{}
	for k, r := range j.inputs[p] {
		fault := Fault{Cluster: j.logs.Cluster(p), Partition: p, Offset: k.Offset, ProcessedOn: r.processedOn}
		switch {
		case !inLog[k] && j.logs.Settled(p, k) == Unsettled:
			all[k] = r.withoutInput(fault, outputs)
		case r.processedOn == 0 && (in.wasReadPast(k) || j.logs.Superseded(p, k)): // a newer value stands in for it
			all[k] = r.withInput(fault, outputs, owesNothing)
		default:
			all[k] = r.withInput(fault, outputs, dutyFor(k, inLog[k]))
		}
	}
	return all
}

// withoutInput returns the verdict on an input that is lost.
func (r *results) withoutInput(fault Fault, outputs []string) (v verdict) {
	for _, fault.Output = range outputs {
		v.noInput = append(v.noInput, slices.Repeat([]Fault{fault}, r.certain[fault.Output])...)
	}
	return v
}

// withInput returns the verdict on an input that exists, or existed until production removed it.
func (r *results) withInput(fault Fault, outputs []string, d duty) verdict {
	first := func(wrong func(output string) bool) []Fault {
		i := slices.IndexFunc(outputs, wrong)
		if i < 0 {
			return nil
		}
		fault.Output = outputs[i]
		return []Fault{fault}
	}
	earlier := int(id.Bit(d == hasResult))
	return verdict{
		judged:    d == owesResult || d == hasResult && r.processedOn != 0,
		undecided: slices.ContainsFunc(outputs, func(output string) bool { return r.possible[output] > 0 }),
		noResult:  first(func(output string) bool { return d == owesResult && r.certain[output]+r.possible[output] == 0 }),
		several:   first(func(output string) bool { return earlier+r.certain[output] > 1 }),
	}
}
