package plan

import (
	"cmp"
	"math"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/plan/internal/forecast"
)

// lost answers Q1 for a partition.
func (a *answerer) lost(p *part, f *forecast.Prediction) {
	stops := [2]bool{a.requests(p, actStop, 0), a.requests(p, actStop, 1)}
	already := p.state == record.Stopped && !a.requests(p, actStart, p.to)
	stops[p.to] = stops[p.to] && !already || p.state == record.Stopping
	for to, stopped := range stops {
		if source := 1 - to; stopped && a.countable(p) {
			loss := &f.Lost[source]
			i := a.removal("lost", p, source, loss)
			i.Why = joinClauses(p.gapWarning(), when(p.Sides[to].absent, a.Clusters[to].Name+" does not have the partition yet"),
				includes(loss.Worst.Expired, "that "+a.Clusters[to].Name+" has already deleted"+p.whyNeeded()),
				includes(loss.Worst.Aborted, "in transactions that the stop aborts"))
			if p.MirroredEnd == nil && to == p.to {
				end, age := p.sides[source].end, max(a.age(&p.Sides[0]), a.age(&p.Sides[1]), *cmp.Or(p.LagAge, new(id.Duration)))
				i.SourceEnd, i.MirroredEnd, i.Beyond, i.AgeUs = &end, new(p.mirrored), new(max(end-p.mirrored, 0)), new(int64(age))
			}
			a.add(p, i, &loss.Tally, a.unreached(&loss.Tally, "the stop did not complete (see Q5)"), a.unlistedWrites(p, source),
				when(loss.Unbounded, "the stop may abort transactions of any size; "+
					"give last-stable-offset on both clusters, and list every transactional producer"),
				a.unknownExpiry(p, source, loss.Excused), a.unforeseen(p, Lost, f.Lost[0].Most+f.Lost[1].Most > 0))
		}
	}
}

// abandoned adds to Q1 the records that a rollback without a failback leaves on the promoted cluster.
func (a *answerer) abandoned(p *part, f *forecast.Prediction) {
	for c := range letters {
		if loss := &f.Abandoned[c]; loss.Most > 0 && a.countable(p) {
			i := a.removal("lost", p, c, loss)
			i.Why = "the producers return to " + a.Clusters[1-c].Name + ", and no mirror copies the records that are left on " + i.Cluster
			a.add(p, i, &loss.Tally)
		}
	}
}

// discarded answers Q2 for a partition.
func (a *answerer) discarded(p *part, f *forecast.Prediction) {
	for c := range letters {
		if !a.requests(p, actStart, c) || !a.countable(p) {
			continue
		}
		loss, cut := &f.Discarded[c], &f.Truncated[c]
		i := a.removal("discarded", p, c, loss)
		if cut.Of > 0 {
			least, most, about := rounded(cut.Interval)
			i.Cut = &CutPoint{Least: least, Most: most, About: about, Runs: cut.Of, Anew: cut.Restarts.Runs}
		}
		if i.CopiedAgain = roundUp(cut.Recopied); loss.Worst.Unexplained {
			i.Unexplained = roundUp(loss.Worst.Records - loss.Worst.Expired)
		}
		i.Why = joinClauses(
			includes(loss.Worst.Expired, "below the log start of "+a.Clusters[1-c].Name+", which "+i.Cluster+" adopts"+p.whyNeeded()),
			includes(loss.Worst.Aborted, "whose COMMIT is replaced by the ABORT of the stop"),
			includes(float64(i.Unexplained), "that no failover accounts for"),
			when(i.CopiedAgain > 0, "up to "+records(i.CopiedAgain)+" truncated and copied again"))
		a.add(p, i, &loss.Tally, a.unreached(&loss.Tally, "the failback did not align the log (see Q5)"), a.unlistedWrites(p, c),
			when(loss.Unbounded, "transactions of any size may lose their COMMIT; "+
				"give last-stable-offset and their producers, or use mirrorsim audit"),
			a.unknownExpiry(p, c, loss.Excused), a.unforeseen(p, Discarded, f.Discarded[0].Most+f.Discarded[1].Most > 0))
	}
}

// countable notes that the question applies to p, and reports whether its offsets are known.
func (a *answerer) countable(p *part) bool {
	why := a.unknownOffsets(p)
	if a.applies = true; why != "" {
		a.open(p.title(), why)
	}
	return why == ""
}

func includes(n float64, what string) string {
	return when(n != 0, "the worst case includes "+records(roundUp(n))+" "+what)
}

// removal reports records that are lost or discarded.
func (a *answerer) removal(what string, p *part, c int, loss *forecast.Loss) Item {
	i := a.item(what, p, c, &loss.Tally, p.load.stored(loss.Interval), p.load.sparse())
	a.expired, a.unacknowledged = a.expired+loss.Worst.Expired, a.unacknowledged+loss.Worst.Uncommitted
	if i.OrMore = loss.Unbounded; i.OrMore {
		i.Sentence += ", plus aborted transactions of unknown size"
		if i.Runs == 0 {
			i.Answer = NotAnswered
		}
	}
	if i.Worst != nil {
		i.Worst.Acknowledged = i.Most - int64(loss.Worst.Uncommitted)
		if first, end := roundDown(loss.Worst.Offsets.Least), min(roundUp(loss.Worst.Offsets.Most), p.sides[c].end); first < end {
			i.Worst.Offsets = []Range{{first, end - 1}}
		}
	}
	return i
}

// stored turns a range of offsets into a range of records. Compaction can leave only the last, and every other one can be a marker.
func (w *workload) stored(x interval) interval {
	if w.transactional() {
		x.Least = math.Floor(x.Least / 2)
	}
	if w.topic.compacted {
		x.Least = min(x.Least, 1)
	}
	return x
}
