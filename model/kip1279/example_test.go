package kip1279_test

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/model/kip1279"
)

// partition is one cluster's copy of a partition, with a single replica.
type partition struct {
	rules       kip1279.Revision
	log         kip1279.Log
	batches     []kip1279.Batch
	producers   kip1279.ProducerState
	leaderEpoch int32
}

func (p *partition) append(b kip1279.Batch) {
	if b.LeaderEpoch > p.log.LatestEpoch() {
		p.log.Epochs = append(p.log.Epochs, kip1279.EpochEntry{Epoch: b.LeaderEpoch, Start: b.Base})
	}
	p.batches, p.log.End = append(p.batches, b), b.Last+1
	p.producers.Apply(b, p.rules.Reset)
}

// produce appends one record, unless the producer state takes it for a retry.
func (p *partition) produce(producerID int64, sequence int32, transactional bool) {
	b := kip1279.Batch{Type: kip1279.Data, Base: p.log.End, Last: p.log.End, LeaderEpoch: p.leaderEpoch,
		ProducerID: producerID, BaseSequence: sequence, Transactional: transactional}
	if code, duplicateOf := p.producers.Check(b); code == kip1279.OK && duplicateOf == kip1279.None {
		p.append(b)
	}
}

// truncate rebuilds the log and its producer state from the batches below offset.
func (p *partition) truncate(offset int64) {
	kept := slices.DeleteFunc(p.batches, func(b kip1279.Batch) bool { return b.Last >= offset })
	*p = partition{rules: p.rules, leaderEpoch: p.leaderEpoch}
	for _, b := range kept {
		p.append(b)
	}
}

// mirror is PREPARING, and then MIRRORING until the copy has caught up.
func (p *partition) mirror(source *partition, lme kip1279.LME) {
	p.truncate(p.rules.Truncate(p.log, lme))
	for range len(p.batches) + 1 { // each truncation removes at least one batch
		res := source.rules.Fetch.Answer(source.log, kip1279.FetchRequest{Offset: p.log.End, LastFetchedEpoch: p.log.LatestEpoch()})
		switch action := p.rules.Fetch.OnFetch(p.log, res, false); action.Kind {
		case kip1279.Truncate:
			p.truncate(action.Offset)
		case kip1279.Append:
			for _, b := range source.batches[p.log.End:] { // each batch has one record
				p.append(b)
			}
			return
		default:
			panic("no record is deleted in this example")
		}
	}
	panic("the fetcher makes no progress")
}

// failOver is STOPPING. It returns the LME that the coordinator would store.
func (p *partition) failOver() (lme kip1279.LME) {
	for _, step := range p.rules.Stop.Steps {
		stop := kip1279.Stop{Log: p.log, Batches: p.batches, LeaderEpoch: p.leaderEpoch}
		switch step {
		case kip1279.RecordLME:
			lme, _ = p.rules.Stop.LME(stop)
		case kip1279.BumpEpoch:
			p.leaderEpoch, _ = p.rules.Stop.Bump(stop)
		case kip1279.TruncateToLSO:
			p.truncate(p.producers.LastStable(p.log.End))
		case kip1279.AbortTransactions, kip1279.ResetProducers:
			for _, marker := range kip1279.Markers(step, p.log.End, p.leaderEpoch, p.producers.Open) {
				p.append(marker)
			}
		}
	}
	return lme
}

func (p *partition) String() string {
	var words []string
	for _, b := range p.batches {
		words = append(words, fmt.Sprintf("%d@%d:%s", b.Base, b.LeaderEpoch, b.Type))
	}
	return strings.Join(words, " ")
}

// A failover from cluster A to B and a failback, under the start-stop revision. 2@1 is offset 2 in leader epoch 1.
func Example() {
	a, b := &partition{rules: kip1279.StartStop()}, &partition{rules: kip1279.StartStop()}
	a.produce(7, 0, false)
	a.produce(8, 0, true) // a transaction that stays open
	b.mirror(a, kip1279.NoLME())

	lme := b.failOver()
	b.produce(7, 0, false) // a new producer with a reused id; without the reset marker this would count as a retry
	fmt.Println("LME:", lme.Epoch)
	fmt.Println("B:", b)

	a.produce(7, 1, false) // two late writes, with an election between them
	a.leaderEpoch++
	a.produce(7, 2, false)
	fmt.Println("A:", a)

	a.mirror(b, lme) // the LME removes 3@1, and the first fetch removes 2@0
	fmt.Println("A after the failback:", a)

	// Output:
	// LME: 0
	// B: 0@0:DATA 1@0:DATA 2@1:ABORT 3@1:MIRROR_PID_RESET 4@1:DATA
	// A: 0@0:DATA 1@0:DATA 2@0:DATA 3@1:DATA
	// A after the failback: 0@0:DATA 1@0:DATA 2@1:ABORT 3@1:MIRROR_PID_RESET 4@1:DATA
}
