package mirrortest

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/spell"
	"mirrorsim/model/protocol"
)

// The names of the fields of protocol.Rules.
const (
	lmeRule        = "LastMirroredEpoch"
	truncationRule = "TruncationOffset"
	bumpRule       = "BumpEpoch"
)

func rulesIn(rules protocol.Rules) (names []string) {
	if rules.LastMirroredEpoch != nil {
		names = append(names, lmeRule)
	}
	if rules.TruncationOffset != nil {
		names = append(names, truncationRule)
	}
	if rules.BumpEpoch != nil {
		names = append(names, bumpRule)
	}
	return names
}

// ruleCall is the input and the result of one call of a rule.
type ruleCall struct {
	rule             string
	standard, result int64 // standard is the input's Default
	logEnd           int64
	epoch            int32 // the LME for truncationRule, otherwise the leader epoch
}

type ruleCalls []ruleCall

// record returns rules that also append each of their calls to c.
func (c *ruleCalls) record(rules protocol.Rules) *protocol.Rules {
	recorded := &protocol.Rules{
		LastMirroredEpoch: c.recordStop(lmeRule, rules.LastMirroredEpoch),
		BumpEpoch:         c.recordStop(bumpRule, rules.BumpEpoch),
	}
	if rules.TruncationOffset != nil {
		recorded.TruncationOffset = func(in protocol.TruncationInput) int64 {
			offset := rules.TruncationOffset(in)
			*c = append(*c, ruleCall{truncationRule, in.Default, offset, in.Log.End(), in.LastMirroredEpoch})
			return offset
		}
	}
	return recorded
}

func (c *ruleCalls) recordStop(name string, rule func(protocol.StopInput) int32) func(protocol.StopInput) int32 {
	if rule == nil {
		return nil
	}
	return func(in protocol.StopInput) int32 {
		epoch := rule(in)
		*c = append(*c, ruleCall{name, int64(in.Default), int64(epoch), in.Log.End(), in.LeaderEpoch})
		return epoch
	}
}

func (c ruleCalls) where(keep func(ruleCall) bool) ruleCalls {
	return slices.DeleteFunc(slices.Clone(c), func(x ruleCall) bool { return !keep(x) })
}

func (c ruleCalls) of(rule string) ruleCalls {
	return c.where(func(x ruleCall) bool { return x.rule == rule })
}

func (c ruleCalls) include(rule string) bool { return len(c.of(rule)) > 0 }

// span returns the range of a value over the calls, of which there is at least one.
func (c ruleCalls) span(value func(ruleCall) int64) string {
	low, high := value(c[0]), value(c[0])
	for _, x := range c {
		low, high = min(low, value(x)), max(high, value(x))
	}
	return fmt.Sprint(low, " to ", high)
}

// describe returns a line about the inputs of each rule.
func (c ruleCalls) describe(rules []string) string {
	var lines []string
	for _, rule := range rules {
		calls := c.of(rule)
		if len(calls) == 0 {
			lines = append(lines, rule+": not called")
			continue
		}
		epoch, truncating := "LeaderEpoch", ""
		if rule == truncationRule {
			below := calls.where(func(x ruleCall) bool { return x.standard < x.logEnd })
			epoch, truncating = "LastMirroredEpoch", fmt.Sprintf(" Default was below the log end in %d.", len(below))
		}
		lines = append(lines, fmt.Sprintf("%s: %s with Default %s, %s %s, log end %s.%s The result differed from Default in %d.",
			rule, spell.Several(len(calls), "call", "calls"),
			calls.span(func(x ruleCall) int64 { return x.standard }),
			epoch, calls.span(func(x ruleCall) int64 { return int64(x.epoch) }),
			calls.span(func(x ruleCall) int64 { return x.logEnd }),
			truncating, len(calls.where(func(x ruleCall) bool { return x.result != x.standard }))))
	}
	return strings.Join(lines, "\n")
}
