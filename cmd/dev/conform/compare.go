package main

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// outcome classifies a sequence by its first difference.
type outcome string

// model/plog/doc.go explains the deliberate differences.
const (
	identical     outcome = "identical"
	failedReplay  outcome = "deliberate (failed replay)"
	partialAppend outcome = "deliberate (partial append)"
	epochReturns  outcome = "deliberate (producer epoch falls within an append)"
	unexplained   outcome = "unexplained"
)

// comparison is a sequence up to and including its first difference, with the two answers that differ.
type comparison struct {
	outcome      outcome
	ops          []op
	kafka, model string
}

func (c comparison) String() string {
	s := ""
	for _, o := range c.ops {
		s += fmt.Sprintf("  %v\n", o)
	}
	return s + fmt.Sprintf("    Kafka: %s\n    model: %s\n", c.kafka, c.model)
}

func firstDifference(ops []op, kafka []string) comparison {
	for i, answer := range modelAnswers(ops) {
		if answer != kafka[i] {
			return comparison{unexplained, ops[:i+1], kafka[i], answer}
		}
	}
	return comparison{outcome: identical, ops: ops}
}

// compare runs ops on both logs.
func compare(kafka oracle, ops []op) (comparison, error) {
	answers, err := kafka(ops)
	if err != nil {
		return comparison{}, err
	}
	c := firstDifference(ops, answers)
	const rejected = "INVALID_TXN_STATE"
	switch {
	case c.outcome == identical:
	case c.kafka == "offline "+rejected:
		c.outcome = failedReplay
	case endsWithChunk(c.ops) && strings.HasPrefix(c.kafka, rejected) && strings.HasPrefix(c.model, rejected):
		c.outcome = partialAppend
	case epochFallsInChunk(c.ops) && c.differsInProducerState():
		c.outcome = epochReturns
	}
	return c, nil
}

// endsWithChunk reports whether the last operation appends several batches.
func endsWithChunk(ops []op) bool {
	if ops[len(ops)-1].verb != replicate {
		return false
	}
	for _, o := range slices.Backward(ops[:len(ops)-1]) {
		if o.verb == stage || o.verb == replicate {
			return o.verb == stage
		}
	}
	return false
}

// epochFallsInChunk reports whether an append of several batches has one whose producer epoch is below an earlier one of its producer.
func epochFallsInChunk(ops []op) bool {
	highest := map[int64]int64{}
	for i, o := range ops {
		if producer, epoch := o.args[argProducer], o.args[argProducerEpoch]; o.kind != "" && producer >= 0 {
			if epoch < highest[producer] && (o.verb == stage || endsWithChunk(ops[:i+1])) {
				return true
			}
			highest[producer] = max(highest[producer], epoch)
		}
	}
	return false
}

// differsInProducerState reports whether the difference is in the producer entries, or in a write that is checked against them.
func (c comparison) differsInProducerState() bool {
	return c.ops[len(c.ops)-1].verb == produce || withoutProducers(c.kafka) == withoutProducers(c.model)
}

var producerEntries = regexp.MustCompile(`; producers[^;]*`)

func withoutProducers(answer string) string { return producerEntries.ReplaceAllString(answer, "") }

// minimize removes operations and lowers offsets until no such step preserves the outcome.
func minimize(kafka oracle, c comparison) (comparison, error) {
	for _, ops := range simpler(c.ops) {
		smaller, err := compare(kafka, ops)
		if err != nil {
			return c, err
		}
		if smaller.outcome == c.outcome {
			return minimize(kafka, smaller)
		}
	}
	return c, nil
}

// simpler returns the sequences that are one step simpler than ops, the largest steps first.
func simpler(ops []op) [][]op {
	var candidates [][]op
	for n := len(ops) / 2; n > 0; n /= 2 {
		for i := 0; i+n < len(ops); i += n {
			candidates = append(candidates, slices.Concat(ops[:i], ops[i+n:]))
		}
	}
	for i, o := range ops {
		for step := o.args[0]; step > 0; step /= 2 {
			lowered := slices.Clone(ops)
			lowered[i].args[0] -= step
			candidates = append(candidates, lowered)
		}
	}
	return candidates
}
