package processing

import (
	"encoding/binary"
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// App is what one application has done, on all clusters.
type App struct {
	Client id.Node

	inputs  []input       // in the order of their first assignment
	batches []resultBatch // oldest first
	stays   []Stay
	commits int // how many it has begun

	resumptions []resumption
}

// input is a partition that the application reads.
type input struct {
	partition  id.Partition
	outputs    []string   // the names of the topics that get its results; never changed in place
	wholeTopic bool       // the other partitions of its topic are inputs too
	cluster    id.Cluster // on which it was last assigned
	past       Past
	readPast   []book.Key // superseded records that its reads have passed without them, by offset; never changed in place
	begun      bool       // its past is known
	positioned bool       // the application has had a position in it
}

// Past is the inputs of a partition that lie below the point at which an application first started.
type Past struct {
	Inputs    []book.Key // never changed in place
	Processed bool       // an earlier run of the application has committed an offset above them, so each has one result
}

// resultBatch is the results of one polled batch, for one output topic.
type resultBatch struct {
	cluster    id.Cluster
	partition  id.Partition // of the inputs
	inputs     *record.Batch
	from       int64  // records below this offset have no result here
	firstValue uint64 // the values of the results count up from it

	output  id.Partition // the zero value until it is sent
	op      uint32       // of its produce call
	base    int64        // where it was acknowledged, or -1
	commit  int          // the number of its transaction; 0 until the commit begins
	outcome outcome
}

// pairs yields each input of b with its result. The result's offset is valid once b has been acknowledged.
func (b *resultBatch) pairs(yield func(in, result book.Key) bool) {
	n := int64(0)
	for in := range book.KeysOf(b.inputs) {
		if in.Offset < b.from {
			continue
		}
		if !yield(in, book.Key{Offset: b.base + n, Record: record.Record{Key: in.Key, Value: b.firstValue + uint64(n)}}) {
			return
		}
		n++
	}
}

func (b *resultBatch) firstResult() (book.Key, bool) {
	for _, result := range b.pairs {
		return result, true
	}
	return book.Key{}, false
}

// outcome is what the application knows of a transaction.
type outcome uint8

const (
	unknown outcome = iota
	committed
	aborted
)

func (a *App) input(p id.Partition) *input {
	if i := slices.IndexFunc(a.inputs, func(in input) bool { return in.partition == p }); i >= 0 {
		return &a.inputs[i]
	}
	return nil
}

// Assign records that the application is to process partition p on cluster c, with one result for each record in the topic named output.
// It owes all records of a partition that is added to a topic after it has started on that topic as a whole.
func (a *App) Assign(c id.Cluster, p id.Partition, output string, wholeTopic bool) {
	if a.input(p) == nil {
		added := slices.ContainsFunc(a.inputs, func(x input) bool { return x.partition.Topic == p.Topic && x.wholeTopic && x.positioned })
		a.inputs = append(a.inputs, input{partition: p, begun: added})
	}
	in := a.input(p)
	in.cluster, in.wholeTopic = c, in.wholeTopic || wholeTopic
	if !slices.Contains(in.outputs, output) {
		in.outputs = append(slices.Clip(in.outputs), output)
	}
}

// Outputs returns the names of the topics that get the results of p. The caller must not change them.
func (a *App) Outputs(p id.Partition) []string {
	if in := a.input(p); in != nil {
		return in.outputs
	}
	return nil
}

// Begin sets the past of the input p, unless it has one.
func (a *App) Begin(p id.Partition, past func() Past) {
	if in := a.input(p); in != nil && !in.begun {
		in.past, in.begun = past(), true
	}
}

// Positioned records that the application has a position in p.
func (a *App) Positioned(p id.Partition) {
	if in := a.input(p); in != nil {
		in.positioned = true
	}
}

// ReadPast records that the application was served a log of p from which compaction had removed records in favour of newer ones.
func (a *App) ReadPast(p id.Partition, superseded []book.Key) {
	if in := a.input(p); in != nil && len(superseded) > 0 {
		all := slices.Concat(in.readPast, superseded)
		slices.SortFunc(all, book.CompareKeys)
		in.readPast = slices.Compact(all)
	}
}

func (in *input) wasReadPast(k book.Key) bool {
	_, found := slices.BinarySearchFunc(in.readPast, k, book.CompareKeys)
	return found
}

// Uses reports whether the application reads a topic, or writes to one of that name.
func (a *App) Uses(t id.Topic, name string) bool {
	return slices.ContainsFunc(a.inputs, func(in input) bool { return in.partition.Topic == t || slices.Contains(in.outputs, name) })
}

// Results yields the output partition and the first record of each acknowledged batch of results.
func (a *App) Results(yield func(id.Partition, book.Key) bool) {
	for _, b := range a.batches {
		if first, ok := b.firstResult(); ok && b.base >= 0 && !yield(b.output, first) {
			return
		}
	}
}

// Process records that the application on cluster c has made results of the records of b from an offset on.
func (a *App) Process(c id.Cluster, p id.Partition, b *record.Batch, from int64, firstValue uint64) {
	a.batches = append(a.batches, resultBatch{cluster: c, partition: p, inputs: b, from: from, firstValue: firstValue, base: -1})
}

// newest returns the last batch that matches, or nil.
func (a *App) newest(match func(*resultBatch) bool) *resultBatch {
	for i := len(a.batches) - 1; i >= 0; i-- {
		if match(&a.batches[i]) {
			return &a.batches[i]
		}
	}
	return nil
}

// Sent records that the produce call op carries results to partition p.
func (a *App) Sent(op uint32, p id.Partition, results *record.Batch) {
	if results == nil || len(results.Records) == 0 {
		return
	}
	if b := a.newest(func(b *resultBatch) bool { return b.firstValue == results.Records[0].Value }); b != nil {
		b.op, b.output = op, p
	}
}

// Acknowledged records that the produce call op has succeeded at offset base.
func (a *App) Acknowledged(op uint32, base int64) {
	if b := a.newest(func(b *resultBatch) bool { return b.op == op }); b != nil {
		b.base = base
	}
}

// Committing records that the application begins to commit the results that it has just made.
func (a *App) Committing() {
	a.commits++
	for i := len(a.batches) - 1; i >= 0 && a.batches[i].commit == 0; i-- {
		a.batches[i].commit = a.commits
	}
}

// Ended records the result of the last commit on cluster c. A commit that fails may still have taken effect, unless a write had failed.
func (a *App) Ended(c id.Cluster, code wire.Code) {
	end := len(a.batches)
	for end > 0 && a.batches[end-1].cluster != c {
		end--
	}
	start := end
	for start > 0 && a.batches[start-1].commit == a.batches[end-1].commit {
		start--
	}
	transaction, result := a.batches[start:end], unknown
	if code == wire.OK {
		result = committed
	} else if slices.ContainsFunc(transaction, func(b resultBatch) bool { return b.base < 0 }) {
		result = aborted
	}
	for i := range transaction {
		transaction[i].outcome = result
	}
}

// Clone returns an independent copy.
func (a *App) Clone() App {
	c := *a
	c.inputs, c.batches, c.stays = slices.Clone(a.inputs), slices.Clone(a.batches), slices.Clone(a.stays)
	c.resumptions = slices.Clone(a.resumptions)
	return c
}

// AppendState appends a fingerprint of everything that decides a later tally.
func (a *App) AppendState(dst []byte) []byte {
	add := func(words ...int64) {
		for _, word := range words {
			dst = binary.AppendVarint(dst, word)
		}
	}
	add(int64(a.Client), int64(a.commits), int64(len(a.inputs)), int64(len(a.batches)), int64(len(a.stays)), int64(len(a.resumptions)))
	for _, in := range a.inputs {
		add(int64(in.partition.Word()), int64(in.cluster), int64(len(in.past.Inputs)), int64(len(in.readPast)))
		for _, k := range slices.Concat(in.past.Inputs, in.readPast) {
			add(k.Offset, int64(k.Key), int64(k.Value))
		}
		dst = append(dst, id.Bit(in.wholeTopic), id.Bit(in.begun), id.Bit(in.positioned), id.Bit(in.past.Processed))
		for _, name := range in.outputs {
			dst = append(append(dst, name...), 0)
		}
	}
	for _, b := range a.batches {
		add(int64(b.cluster), int64(b.partition.Word()), b.inputs.Base, int64(b.inputs.CRC), b.from, int64(b.firstValue))
		add(int64(b.output.Word()), b.base, int64(b.commit), int64(b.outcome))
	}
	for _, s := range a.stays {
		add(int64(s.Cluster), int64(s.Partition.Word()), int64(id.Bit(s.Over)), int64(id.Bit(s.Overtaken)), s.from, s.to, int64(s.firstBatch))
	}
	for _, r := range a.resumptions {
		add(int64(r.cluster), int64(r.partition.Word()), r.offset)
	}
	return dst
}
