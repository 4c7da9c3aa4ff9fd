package vectors

import kip "mirrorsim/model/kip1279"

type epochQuery struct {
	Log   kip.Log `json:"log"`
	Epoch int32   `json:"epoch"`
}

type alignment struct {
	Log kip.Log `json:"log"`
	LME kip.LME `json:"lme"`
}

type fetch struct {
	Log     kip.Log          `json:"log"`
	Request kip.FetchRequest `json:"request"`
}

type fetched struct {
	Log      kip.Log           `json:"log"`
	Response kip.FetchResponse `json:"response"`
	Unclean  bool              `json:"unclean"`
}

type truncated struct {
	Log         kip.Log `json:"log"`
	SourceStart int64   `json:"sourceLogStartOffset"`
}

type epochs struct {
	Batch        int32 `json:"batchEpoch"`
	SourceLeader int32 `json:"sourceLeaderEpoch"`
	Leader       int32 `json:"leaderEpoch"`
}

// fetchRules are the rules of alignment and of the mirror fetcher.
func fetchRules() []anyRule {
	offsets, lastEpochs := span[int64](0, 10), span[int32](kip.None, 5)
	queries := vary(each(logs(), func(q *epochQuery, l kip.Log) { q.Log = l }), lastEpochs, func(q *epochQuery, e int32) { q.Epoch = e })
	alignments := vary(each(logs(), func(a *alignment, l kip.Log) { a.Log = l }), lastEpochs, func(a *alignment, e int32) { a.LME.Epoch = e })
	alignments = vary(alignments, span[int64](kip.None, 10), func(a *alignment, offset int64) { a.LME.Offset = offset })
	fetches := each(logs(), func(f *fetch, l kip.Log) { f.Log = l })
	fetches = vary(fetches, lastEpochs, func(f *fetch, e int32) { f.Request.LastFetchedEpoch = e })
	fetches = vary(fetches, offsets, func(f *fetch, offset int64) { f.Request.Offset = offset })
	answers := each(logs(), func(f *fetched, l kip.Log) { f.Log = l })
	answers = vary(answers, responses(), func(f *fetched, res kip.FetchResponse) { f.Response = res })
	answers = vary(answers, booleans, func(f *fetched, unclean bool) { f.Unclean = unclean })
	remains := each(logs(), func(t *truncated, l kip.Log) { t.Log = l })
	remains = vary(remains, offsets, func(t *truncated, start int64) { t.SourceStart = start })
	fences := vary(each(lastEpochs, func(e *epochs, n int32) { e.Batch = n }), span[int32](0, 9), func(e *epochs, n int32) { e.Leader = n })
	fences = vary(fences, []int32{5, 8}, func(e *epochs, n int32) { e.SourceLeader = n })
	return []anyRule{
		define("end-offset-for", queries, func(_ kip.Revision, q epochQuery) *kip.EpochEnd { return orNull(q.Log.EndOffsetFor(q.Epoch)) }),
		define("truncate", alignments, func(r kip.Revision, a alignment) int64 { return r.Truncate(a.Log, a.LME) }),
		define("answer-fetch", fetches, func(r kip.Revision, f fetch) kip.FetchResponse { return r.Fetch.Answer(f.Log, f.Request) }),
		define("on-fetch", answers, func(r kip.Revision, f fetched) kip.Action { return r.Fetch.OnFetch(f.Log, f.Response, f.Unclean) }),
		define("discards", remains, func(r kip.Revision, t truncated) bool { return r.Fetch.Discards(t.Log, t.SourceStart) }),
		define("admits-epoch", fences, func(r kip.Revision, e epochs) bool { return r.Fetch.AdmitsEpoch(e.Batch, e.Leader) }),
		define("bump-ahead", fences, func(r kip.Revision, e epochs) *int32 {
			return orNull(r.Fetch.BumpAhead(e.Batch, e.SourceLeader, e.Leader))
		}),
	}
}

// logs returns the logs that start at 0 or 3 and cache some of the epochs 0, 2 and 4. Each epoch has two records, but the last may
// have none. A log with an empty cache may have records too.
func logs() (all []kip.Log) {
	for _, start := range []int64{0, 3} {
		for _, cached := range [][]int32{{}, {0}, {2}, {4}, {0, 2}, {0, 4}, {2, 4}, {0, 2, 4}} {
			log := kip.Log{Start: start, End: start}
			for i, epoch := range cached {
				log.End = start + 2*int64(i)
				log.Epochs = append(log.Epochs, kip.EpochEntry{Epoch: epoch, Start: log.End})
			}
			all = append(all, log, kip.Log{Start: start, End: log.End + 2, Epochs: log.Epochs})
		}
	}
	return all
}

func responses() []kip.FetchResponse {
	plain := each([]int64{0, 2, 3, 4, 5, 10}, func(r *kip.FetchResponse, start int64) { r.LogStart = start })
	plain = vary(plain, []int64{0, 2, 5}, func(r *kip.FetchResponse, size int64) { r.LogEnd = r.LogStart + size })
	plain = vary(plain, booleans, func(r *kip.FetchResponse, outOfRange bool) { r.OutOfRange = outOfRange })
	ends := vary(each(span[int32](0, 5), func(e *kip.EpochEnd, n int32) { e.Epoch = n }), []int64{1, 3, 4, 6, 10},
		func(e *kip.EpochEnd, end int64) { e.End = end })
	return append(plain, vary([]kip.FetchResponse{{LogEnd: 10}}, ends, func(r *kip.FetchResponse, e kip.EpochEnd) { r.Diverging = &e })...)
}
