package vectors

import (
	"slices"

	kip "mirrorsim/model/kip1279"
)

// Leader epochs in the ranges of BumpToOwnRange. The stopping cluster is 9.
const (
	unownedEpoch = 9 << 16 // generation 0 has no owner
	ownEpoch     = 1<<20 | 9<<16
	foreignEpoch = 2 << 20
)

type markerStep struct {
	Step        kip.Step              `json:"step"`
	LogEnd      int64                 `json:"logEndOffset"`
	LeaderEpoch int32                 `json:"leaderEpoch"`
	Open        []kip.OpenTransaction `json:"open"`
}

func stopRules() []anyRule {
	steps := each([]kip.Step{kip.BumpEpoch, kip.TruncateToLSO, kip.AbortTransactions, kip.ResetProducers},
		func(m *markerStep, s kip.Step) { *m = markerStep{Step: s, LogEnd: 9, LeaderEpoch: 4} })
	open := []kip.OpenTransaction{{ProducerID: 0, ProducerEpoch: 2, CoordinatorEpoch: 5, Start: 6}, {ProducerID: 7, Start: 1}}
	steps = vary(steps, [][]kip.OpenTransaction{nil, open[:1], open}, func(m *markerStep, open []kip.OpenTransaction) { m.Open = open })
	repeated := vary(stops(), booleans, func(s *kip.Stop, repeated bool) { s.Repeated = repeated })
	return []anyRule{
		define("stop-steps", make([]struct{}, 1), func(r kip.Revision, _ struct{}) [5]kip.Step { return r.Stop.Steps }),
		define("markers", steps, func(_ kip.Revision, m markerStep) []kip.Batch {
			return kip.Markers(m.Step, m.LogEnd, m.LeaderEpoch, m.Open)
		}),
		define("lme", stops(), func(r kip.Revision, s kip.Stop) *kip.LME { return orNull(r.Stop.LME(s)) }),
		define("replaces-lme", repeated, func(r kip.Revision, s kip.Stop) bool { return r.Stop.ReplacesLME(s) }),
		define("bump", bumps(), func(r kip.Revision, s kip.Stop) *int32 { return orNull(r.Stop.Bump(s)) }),
	}
}

// stopOf returns a log with a batch of two records in each given epoch, or a reset marker in the cluster's own.
// A gap of the given size precedes each batch and the log end. The cache may end in an epoch without records.
func stopOf(epochs []int32, gap int64, unusedEpoch bool) kip.Stop {
	s := kip.Stop{Cluster: 9, Log: kip.Log{Start: gap, End: gap}}
	for _, epoch := range epochs {
		b := kip.Batch{Type: kip.Data, Base: s.Log.End, Last: s.Log.End + 1, LeaderEpoch: epoch,
			ProducerID: kip.None, ProducerEpoch: kip.None, BaseSequence: kip.None}
		if epoch == ownEpoch {
			b.Type, b.Last = kip.PIDReset, b.Base
		}
		if epoch != s.Log.LatestEpoch() {
			s.Log.Epochs = append(s.Log.Epochs, kip.EpochEntry{Epoch: epoch, Start: b.Base})
		}
		s.Batches, s.Log.End, s.LeaderEpoch = append(s.Batches, b), b.Last+1+gap, epoch
	}
	if s.LeaderEpoch += 3; unusedEpoch {
		s.Log.Epochs = append(s.Log.Epochs, kip.EpochEntry{Epoch: s.LeaderEpoch - 1, Start: s.Log.End})
	}
	return s
}

// stops returns logs of up to three batches. Each comes with no stored LME, an empty one, one beyond the log,
// and one at each boundary of a batch.
func stops() (all []kip.Stop) {
	for _, epochs := range sequences([]int32{0, unownedEpoch, ownEpoch, foreignEpoch}, 3) {
		if !slices.IsSorted(epochs) {
			continue
		}
		uncached := stopOf(epochs, 0, false)
		uncached.Log.Epochs = nil
		variants := []kip.Stop{
			stopOf(epochs, 0, false),
			stopOf(epochs, 0, true),
			stopOf(epochs, 1, false),
			stopOf(epochs, 1, true),
			uncached,
		}
		for _, s := range variants {
			stored := []*kip.LME{nil, new(kip.NoLME()), {Epoch: 0, Offset: s.Log.End + 1}, {Epoch: foreignEpoch, Offset: s.Log.End + 1}}
			for _, b := range s.Batches {
				stored = append(stored, &kip.LME{Epoch: b.LeaderEpoch, Offset: b.Last + 1}, &kip.LME{Epoch: 0, Offset: b.Base})
			}
			all = append(all, vary([]kip.Stop{s}, stored, func(s *kip.Stop, lme *kip.LME) { s.Stored = lme })...)
		}
	}
	return all
}

func bumps() []kip.Stop {
	epochs := []int32{0, 2, 3, 4, 1 << 16, ownEpoch, foreignEpoch, 2047<<20 - 1, 2047 << 20}
	var all []kip.Stop
	for _, last := range sequences(epochs, 1) {
		uncached := stopOf(last, 0, false)
		uncached.Log.Epochs = nil
		all = append(all, stopOf(last, 0, false), stopOf(last, 0, true), uncached)
	}
	all = vary(all, epochs, func(s *kip.Stop, epoch int32) { s.LeaderEpoch = epoch })
	all = vary(all, []int32{0, 3<<20 | 1<<16, 3<<20 | 9<<16 + 10}, func(s *kip.Stop, epoch int32) { s.RequestedEpoch = epoch })
	return vary(all, []uint8{1, 9}, func(s *kip.Stop, cluster uint8) { s.Cluster = cluster })
}
