package main

import (
	"fmt"
	"slices"
)

// outcome classifies a sequence by its first difference.
type outcome string

// docs/fidelity.md explains the one deliberate difference, failedReplay.
const (
	identical    outcome = "identical"
	failedReplay outcome = "deliberate (failed replay)"
	unexplained  outcome = "unexplained"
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
	if c.kafka == "offline INVALID_TXN_STATE" {
		c.outcome = failedReplay
	}
	return c, nil
}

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
