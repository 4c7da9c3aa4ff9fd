package main

import (
	"math/rand/v2"
	"slices"
)

const sequenceLength = 60

// generator draws operations that suit the current state of a model log, so that most appends are accepted.
type generator struct {
	*rand.Rand
	log         *modelLog
	leaderEpoch int64
	sent        []op // earlier appends, for retries

	gaps, fallingEpochs, badProducers bool
	manyAborts                        bool // most batches are transactional, and most transactions are short and aborted
}

// generate returns the sequence of a seed. Each sequence enables a random subset of the features (swarm testing).
func generate(seed uint64) []op {
	g := &generator{Rand: rand.New(rand.NewPCG(seed, 0)), log: newModelLog()}
	g.gaps, g.fallingEpochs, g.badProducers = g.oneIn(2), g.oneIn(3), g.oneIn(2)
	verbs := []verb{produce, produce, produce, produce, produce, produce, replicate, replicate, highWatermark, highWatermark}
	if g.manyAborts = g.oneIn(2); g.oneIn(2) { // a follower that catches up, and a consumer
		verbs = append(verbs[4:], slices.Repeat([]verb{stage, fetch, fetch}, 3)...)
	}
	for _, v := range []verb{elect, deleteRecords, deleteRecords, truncate, truncate, roll, restart, crash, powerLoss} {
		if g.oneIn(2) {
			verbs = append(verbs, v)
		}
	}
	ops := make([]op, sequenceLength)
	for i := range ops {
		choices := verbs
		if i > 0 && ops[i-1].verb == stage {
			choices = []verb{stage, stage, stage, stage, stage, stage, replicate}
		}
		ops[i] = g.draw(choices[g.IntN(len(choices))])
		applied := ops[i]
		if applied.verb == stage { // so that the next batch continues this one
			applied.verb = replicate
		}
		g.log.apply(applied)
	}
	return ops
}

func (g *generator) oneIn(n int) bool { return g.IntN(n) == 0 }

func (g *generator) draw(v verb) op {
	o := op{verb: v}
	switch v {
	case produce, replicate, stage:
		o = g.batch()
		o.verb = v
		if g.oneIn(10) {
			g.changeLeader()
		}
		o.args[argLeaderEpoch] = g.leaderEpoch
		if v != produce && g.gaps {
			o.args[argGap] = g.Int64N(3)
		}
	case elect:
		g.changeLeader()
		o.args[0] = g.leaderEpoch
	case powerLoss:
		o.args = arguments{g.offset(), g.Int64N(4), g.Int64N(3)}
	case fetch:
		if g.log.HighWatermark() < g.log.End() && g.oneIn(2) {
			return op{verb: highWatermark, args: arguments{g.log.End()}}
		}
		o.args = arguments{g.log.Start() + g.Int64N(g.log.LastStable()-min(g.log.Start(), g.log.LastStable())+2), 1 + g.Int64N(8)}
	case roll:
	default:
		o.args[0] = g.offset()
		if v == truncate && g.oneIn(10) {
			o.verb = startAt
		}
	}
	return o
}

func (g *generator) changeLeader() {
	step := 1 + g.Int64N(2)
	if g.fallingEpochs && g.oneIn(2) {
		step = -step
	}
	g.leaderEpoch = max(0, g.leaderEpoch+step)
}

// offset is near the log end, or anywhere from just below the log start offset to just above the end.
func (g *generator) offset() int64 {
	low := max(0, g.log.Start()-2)
	if g.oneIn(2) {
		low = max(low, g.log.End()-4)
	}
	return low + g.Int64N(g.log.End()+2-low)
}

// batch draws a plain batch, a retry, or the next batch of producer 1 (idempotent), 2 or 3 (transactional).
func (g *generator) batch() op {
	if n := len(g.sent); n > 0 && g.oneIn(5) {
		return g.sent[n-1-g.IntN(min(n, 15))]
	}
	producer, records := g.Int64N(4), 1+g.Int64N(3)
	if g.manyAborts && !g.oneIn(6) {
		producer = 2 + g.Int64N(6)/5
	}
	if producer == 0 {
		return op{kind: data, args: arguments{0, records, -1, -1, -1}}
	}
	var epoch, sequence int64
	for _, p := range g.log.producers() {
		if p.ProducerID == producer {
			epoch, sequence = int64(p.ProducerEpoch), int64(p.LastSequence)+1
		}
	}
	kind := data
	if producer > 1 || g.badProducers && g.oneIn(5) {
		kind = []batchKind{txn, txn, txn, verified, commit, abort}[g.IntN(6)]
	}
	if g.manyAborts && producer > 1 && g.oneIn(3) {
		kind = abort
	}
	if kind == commit || kind == abort {
		records, epoch, sequence = 1, epoch+1, 1
	}
	if g.badProducers && g.oneIn(3) {
		epoch, sequence = max(0, epoch+g.Int64N(4)-2), max(0, sequence+g.Int64N(3)-1)
	}
	o := op{kind: kind, args: arguments{0, records, producer, epoch, sequence}}
	g.sent = append(g.sent, o)
	return o
}
