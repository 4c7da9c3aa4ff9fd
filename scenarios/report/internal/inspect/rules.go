package inspect

import (
	"fmt"

	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/internal/narrate"
)

// observeRules returns rules that also report each call.
func (p *Probe) observeRules(rules *protocol.Rules) *protocol.Rules {
	if rules == nil {
		return nil
	}
	observed := protocol.Rules{LastMirroredEpoch: p.observeStop("LastMirroredEpoch", rules.LastMirroredEpoch),
		BumpEpoch: p.observeStop("BumpEpoch", rules.BumpEpoch)}
	if rules.TruncationOffset != nil {
		observed.TruncationOffset = func(in protocol.TruncationInput) int64 {
			offset := rules.TruncationOffset(in)
			p.ruleCalled("TruncationOffset", in.Log, offset, in.Default,
				fmt.Sprintf("LastMirroredEpoch=%d LastMirroredOffset=%d", in.LastMirroredEpoch, in.LastMirroredOffset))
			return offset
		}
	}
	return &observed
}

func (p *Probe) observeStop(name string, rule func(protocol.StopInput) int32) func(protocol.StopInput) int32 {
	if rule == nil {
		return nil
	}
	return func(in protocol.StopInput) int32 {
		epoch := rule(in)
		p.ruleCalled(name, in.Log, int64(epoch), int64(in.Default), fmt.Sprint("LeaderEpoch=", in.LeaderEpoch))
		return epoch
	}
}

// ruleCalled finds the caller by its log. It finds none for a call in a fork of the run.
func (p *Probe) ruleCalled(name string, log protocol.LogView, result, standard int64, input string) {
	for n := range id.Node(p.run.Layout().Brokers) {
		for _, r := range p.replicasOn(n) {
			if protocol.LogView(r.Log) != log {
				continue
			}
			partition, files := p.run.Layout().Names.Partition(r.ID()), p.run.World().Disk(n).Find(r.ID())
			logText := fmt.Sprintf("%s (start %d, end %d, HW %d)", logText(files.Batches), log.Start(), log.End(), log.HighWatermark())
			p.emit(&Row{
				Kind:  Rule,
				Node:  p.run.Layout().Names.Node(n),
				Role:  narrate.ReplicaRole(p.run.Ledger(), n, r.ID()),
				About: []Subject{SubjectOf(p.run.Layout().Names, r.ID())},
				Text: fmt.Sprintf("%s rule %s returns %d, the default is %d; input: %s, log %s, epoch cache %s",
					partition, name, result, standard, input, logText, epochsText(files.Epochs)),
			})
		}
	}
}
