package admin

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"mirrorsim/model/disk"
	"mirrorsim/scenarios/internal/kafka/snapshot"
)

// maxEpochRounds bounds the requests to a broker. Each round reads one epoch of every partition.
const maxEpochRounds = 1000

// epochWalk rebuilds a leader epoch cache from OffsetForLeaderEpoch. Asked for an epoch, a broker returns the highest epoch that is
// not above it and the start of the next one, or the log end. Above its newest epoch it returns -1.
//
// The walk first searches for the newest epoch. That is normally the leader epoch, but a mirror has only its source's epochs.
// It then descends, one entry a request.
type epochWalk struct {
	ask      int64
	logStart int64
	found    int64 // the highest epoch that was answered, or -1
	missing  int64 // the lowest epoch that was not
	logEnd   int64
	current  int32        // the epoch whose start is the next answer
	history  []disk.Epoch // newest first
	done     bool
	err      error
}

func (w *epochWalk) answer(epoch int32, end int64) {
	if w.missing-w.found > 1 {
		w.search(epoch, end)
	} else {
		w.descend(epoch, end)
	}
	if w.done || w.missing-w.found > 1 {
		return
	}
	if w.ask = int64(w.current) - 1; w.current == 0 { // no lower epoch can be asked for
		w.history = append(w.history, disk.Epoch{Start: w.logStart})
	}
	w.done = w.ask < 0
}

func (w *epochWalk) search(epoch int32, end int64) {
	first := w.found < 0 && w.missing == math.MaxInt32
	if end < 0 {
		w.missing = w.ask
	} else {
		w.found, w.current, w.logEnd = w.ask, epoch, end
	}
	if w.ask = (w.found + w.missing) / 2; first && end >= 0 {
		w.ask = w.found + 1
	}
	w.done = w.missing == 0 // the cache is empty
}

func (w *epochWalk) descend(epoch int32, end int64) {
	switch n := len(w.history); {
	case end < 0 || epoch >= w.current || end > w.logEnd || n > 0 && end > w.history[n-1].Start:
		w.done, w.err = true, errors.New("the log was truncated meanwhile")
	case n > 0 && end == w.history[n-1].Start: // below its oldest entry, a broker repeats that entry's start
		w.done = true
	default:
		w.history = append(w.history, disk.Epoch{Epoch: w.current, Start: end})
		w.current, w.done = epoch, end <= w.logStart
	}
}

// readEpochs reads the leader epoch histories and the log end offsets.
func (r *reading) readEpochs(ctx context.Context) {
	const what = "leader epochs and log end offsets"
	r.Epochs, r.LogEnds = map[snapshot.Partition][]disk.Epoch{}, map[snapshot.Partition]int64{}
	walks := map[snapshot.Partition]*epochWalk{}
	for _, p := range r.led {
		walks[p] = &epochWalk{logStart: r.Earliest[p], found: -1, missing: math.MaxInt32}
		if epoch := r.Topics[p.Topic].Partitions[p.Index].LeaderEpoch; epoch != nil {
			walks[p].ask = int64(*epoch)
		}
	}
	step := func(pending []snapshot.Partition, accept func(snapshot.Partition, error) bool) error {
		for _, shard := range r.client.RequestSharded(ctx, epochRequest(pending, walks)) {
			if shard.Err != nil {
				for _, t := range shard.Req.(*kmsg.OffsetForLeaderEpochRequest).Topics {
					for _, entry := range t.Partitions {
						accept(partition(t.Topic, entry.Partition), shard.Err)
					}
				}
				continue
			}
			for _, t := range shard.Resp.(*kmsg.OffsetForLeaderEpochResponse).Topics {
				for _, entry := range t.Partitions {
					p := partition(t.Topic, entry.Partition)
					if accept(p, kerr.ErrorForCode(entry.ErrorCode)) {
						walks[p].answer(entry.LeaderEpoch, entry.EndOffset)
					}
				}
			}
		}
		return nil
	}
	for round, open := 0, slices.Clone(r.led); round < maxEpochRounds && len(open) > 0; round++ {
		for _, p := range ask(ctx, r, what, open, step) {
			*walks[p] = epochWalk{done: true}
		}
		open = slices.DeleteFunc(open, func(p snapshot.Partition) bool { return walks[p].done })
	}
	for _, p := range r.led {
		if w := walks[p]; !w.done || w.err != nil {
			r.unread(p.String(), what, cmp.Or(w.err, errors.New("the history is too long")))
		} else if w.history != nil {
			slices.Reverse(w.history)
			r.Epochs[p], r.LogEnds[p] = w.history, w.logEnd
		}
	}
}

// epochRequest asks for the next epoch of each partition's walk.
func epochRequest(partitions []snapshot.Partition, walks map[snapshot.Partition]*epochWalk) *kmsg.OffsetForLeaderEpochRequest {
	request := kmsg.NewPtrOffsetForLeaderEpochRequest()
	for topic, indexes := range byTopic(partitions) {
		t := kmsg.OffsetForLeaderEpochRequestTopic{Topic: topic}
		for _, index := range indexes {
			entry := kmsg.NewOffsetForLeaderEpochRequestTopicPartition()
			entry.Partition = index
			entry.LeaderEpoch = int32(walks[partition(topic, index)].ask)
			t.Partitions = append(t.Partitions, entry)
		}
		request.Topics = append(request.Topics, t)
	}
	return request
}
