package main

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

type verb string

// The operations and their arguments. Each is valid in every state, so any subsequence of a sequence can be run.
const (
	produce       verb = "produce"        // batch kind, then the arguments argLeaderEpoch to argSequence
	replicate     verb = "replicate"      // the same, and argGap
	stage         verb = "stage"          // as replicate, but the batch is appended with that of the next replicate, in one call
	fetch         verb = "fetch"          // offset, batches; as a read_committed consumer
	elect         verb = "elect"          // leader epoch
	highWatermark verb = "high-watermark" // offset
	deleteRecords verb = "delete-records" // offset, capped at the high watermark
	truncate      verb = "truncate"       // offset
	startAt       verb = "start-at"       // offset at which the emptied log starts
	roll          verb = "roll"
	restart       verb = "restart"    // checkpointed high watermark; the shutdown is clean
	crash         verb = "crash"      // checkpointed high watermark
	powerLoss     verb = "power-loss" // checkpointed high watermark, lost batches, lost epoch entries
)

var arity = map[verb]int{
	produce: 5, replicate: 6, stage: 6, fetch: 2, elect: 1, highWatermark: 1, deleteRecords: 1, truncate: 1, startAt: 1,
	roll: 0, restart: 1, crash: 1, powerLoss: 3,
}

type batchKind string

const (
	data     batchKind = "data" // idempotent, or plain if the producer id is -1
	txn      batchKind = "txn"
	verified batchKind = "verified" // transactional, and verified with the coordinator (KIP-890)
	commit   batchKind = "commit"
	abort    batchKind = "abort"
)

var batchKinds = []batchKind{data, txn, verified, commit, abort}

// The arguments of produce, replicate and stage.
const (
	argLeaderEpoch = iota
	argRecords
	argProducer
	argProducerEpoch
	argSequence // for a marker, the coordinator epoch
	argGap      // distance from the log end, or from the end of the last staged batch, to the base offset
)

type arguments [argGap + 1]int64

// op is one operation on a log. Its text form is the harness's input.
type op struct {
	verb verb
	kind batchKind
	args arguments
}

func (o op) String() string {
	s := string(o.verb)
	if o.kind != "" {
		s += " " + string(o.kind)
	}
	for _, n := range o.args[:arity[o.verb]] {
		s += " " + strconv.FormatInt(n, 10)
	}
	return s
}

func parseOp(line string) (op, error) {
	name, rest, _ := strings.Cut(line, " ")
	o, words := op{verb: verb(name)}, strings.Fields(rest)
	n, known := arity[o.verb]
	if !known {
		return op{}, fmt.Errorf("unknown operation %q", name)
	}
	var least arguments
	if o.verb == produce || o.verb == replicate || o.verb == stage {
		if len(words) == 0 || !slices.Contains(batchKinds, batchKind(words[0])) {
			return op{}, fmt.Errorf("%s needs a batch kind, one of %v", name, batchKinds)
		}
		o.kind, words = batchKind(words[0]), words[1:]
		least = arguments{argRecords: 1, argProducer: -1, argProducerEpoch: -1, argSequence: -1}
	}
	if len(words) != n {
		return op{}, fmt.Errorf("%s has %d numbers, want %d", name, len(words), n)
	}
	for i, word := range words {
		var err error
		if o.args[i], err = strconv.ParseInt(word, 10, 16); err != nil || o.args[i] < least[i] {
			return op{}, fmt.Errorf("%q is not a number from %d to 32767", word, least[i])
		}
	}
	return o, nil
}
