package plan

import (
	"cmp"
	"fmt"
	"slices"

	"mirrorsim/model/record"
)

// lost answers Q1.
func (a *answerer) lost() {
	for _, p := range a.parts {
		stops := [2]bool{a.requests(p, actStop, 0), a.requests(p, actStop, 1)}
		already := p.state == record.Stopped && !a.requests(p, actStart, p.to)
		stops[p.to] = stops[p.to] && !already || p.state == record.Stopping
		switch {
		case stops[0] || stops[1]:
			a.lostOf(p, stops)
		case already:
			a.open(p.title(), "it is already STOPPED, and no step fails it over again")
		default:
			a.open(p.title(), "no step stops its mirror; add - stop: {mirror: "+a.Mirrors[p.load.topic.Mirror].Name+"}")
		}
	}
}

func (a *answerer) lostOf(p *part, stops [2]bool) {
	var t tally
	var aborted int64
	for _, b := range p.results.losses.bins {
		complete := (b.value.stopped[0] || !stops[0]) && (b.value.stopped[1] || !stops[1])
		if (complete || len(b.value.pieces) > 0) && t.take(b.sample, a.measure(p, b.value.pieces, b.value.unacked)) {
			aborted = a.measure(p, b.value.aborted, nil).records
		}
	}
	source := p.from
	if !stops[p.to] {
		source = p.to
	}
	i := a.item("lost", p, source, &t)
	a.acknowledged += t.acknowledged
	i.Why = joinClauses(p.gapWarning(), when(aborted > 0, fmt.Sprintf("the worst run includes %s in transactions that %s committed and "+
		"the stop aborted; read_committed consumers never see them", records(aborted), i.Cluster)))
	if p.MirroredEnd == nil {
		age := max(a.age(&p.Sides[0]), a.age(&p.Sides[1]))
		if p.LagAge != nil {
			age = max(age, *p.LagAge)
		}
		end := p.sides[p.from].end
		i.SourceEnd, i.MirroredEnd, i.Beyond, i.AgeUs = &end, new(p.mirrored), new(max(end-p.mirrored, 0)), new(int64(age))
	}
	a.add(p, i, a.unreached(&t, "the stop did not complete (see Q5)"), a.unseenWrites(p, source), a.undrained(p, i.Most))
}

// discarded answers Q2.
func (a *answerer) discarded() {
	for _, p := range a.parts {
		some := false
		for c := range letters {
			if a.requests(p, actStart, c) {
				some = true
				a.discardedOf(p, c)
			}
		}
		if !some {
			a.open(p.title(), "no step starts a mirror that leads back; add - start: {mirror: MIRROR}, or leave Q2 out of ask")
		}
	}
}

func (a *answerer) discardedOf(p *part, c int) {
	var t tally
	var worst discard
	var cut *CutPoint
	var recopied int64
	size := func(pieces []piece) int64 { return a.measure(p, pieces, nil).records }
	for _, b := range p.results.discards[c].bins {
		d := b.value
		if !d.reached {
			continue
		}
		if t.take(b.sample, a.measure(p, d.pieces, d.unacked)) {
			worst = d
		}
		if d.truncated {
			cut, recopied = cut.with(a.place(p, d.kept), b), max(recopied, size(d.recopied))
		}
	}
	i := a.item("discarded", p, c, &t)
	a.acknowledged, a.expired = a.acknowledged+t.acknowledged, a.expired+size(worst.trimmed)
	i.Cut, i.CopiedAgain, i.Unexplained = cut, recopied, size(worst.unexplained)
	includes := func(pieces []piece, what string) string {
		return when(len(pieces) > 0, "the worst run includes "+records(size(pieces))+" "+what)
	}
	i.Why = joinClauses(includes(worst.trimmed, "below the log start of "+a.Clusters[1-c].Name+", which "+i.Cluster+" adopts"),
		includes(worst.aborted, "whose COMMIT is replaced by the ABORT of the stop"),
		includes(worst.unexplained, "that no failover accounts for"),
		when(recopied > 0, "up to "+records(recopied)+" truncated and copied again"))
	a.add(p, i, a.unreached(&t, "the failback did not align the log (see Q5)"), a.unseenWrites(p, c), a.undrained(p, i.Most))
}

// with adds the runs that truncated a log to the end of kept. c may be nil.
func (c *CutPoint) with(kept placedLog, b bin[discard]) *CutPoint {
	at := kept.logEnd()
	if c == nil {
		c = &CutPoint{Least: at}
	}
	c.Least, c.Most, c.Runs, c.About = min(c.Least, at), max(c.Most, at), c.Runs+b.runs, c.About || b.estimate
	for i, x := range kept.pieces {
		c.About = c.About || x.kind == produced && !kept.exact[i]
	}
	if b.value.restarted {
		c.Anew += b.runs
	}
	return c
}

// writing answers Q4.
func (a *answerer) writing() {
	if !a.ProducersSaid {
		a.open("", "the file does not list the producers; add producers: {NAME: ...}, or producers: {} for none")
		return
	}
	for _, p := range a.parts {
		fenced := slices.ContainsFunc(p.results.strays.bins, func(b bin[strayWrites]) bool { return b.value.fenced })
		for w := range p.load.writers {
			if doubt := cmp.Or(a.doubts[p], when(!fenced, "its mirror is never stopped, so it has no old side")); doubt != "" {
				a.open(p.title(), doubt)
			}
			for _, producer := range p.load.writers[w].producers {
				for c := range letters {
					a.writtenBy(p, w, producer, c)
				}
			}
		}
	}
	if x := &a.result; len(x.Items)+len(x.Unanswered) == 0 {
		x.Items = append(x.Items, Item{Subject: "all producers", What: "written", Answer: Never, Of: a.seeds,
			Sentence: "no records " + verbs["written"] + " in " + several(a.seeds, "run")})
	}
}

func (a *answerer) writtenBy(p *part, writer, producer, c int) {
	var t tally
	for _, b := range p.results.strays.bins {
		var sum amount
		for _, x := range b.value.pieces {
			if x.burst.writer == writer && x.cluster == c {
				n, exact := a.share(producer, a.burstTime(p, x.burst))
				sum.records, sum.about = sum.records+n, sum.about || !exact
			}
		}
		t.take(b.sample, sum)
	}
	if t.runs > 0 {
		i := a.item("written", p, c, &t)
		i.Producer = a.Producers[producer].Name
		i.Subject = i.Producer + " to " + i.Subject
		a.result.Items = append(a.result.Items, i)
	}
}

// finished answers Q5.
func (a *answerer) finished() {
	for k := range a.Steps {
		a.stepFinished(k)
	}
	for _, p := range a.parts {
		for c := range letters {
			a.partFinished(p, c)
		}
	}
}

// unfinished reports a tally in which one record stands for an unfinished run.
func (a *answerer) unfinished(p *part, c int, t *tally, why string) Item {
	i := a.item("unfinished", p, c, t)
	i.Least, i.Most, i.About, i.Sentence = 0, 0, false, "finished in "+several(t.of, "run")
	if i.Worst != nil {
		i.Worst.Records, i.Why = 0, a.translate(p, why)
		i.Sentence = fmt.Sprintf("unfinished in %d of %s: %s", t.runs, several(t.of, "run"), i.Why)
	}
	return i
}

func (a *answerer) partFinished(p *part, c int) {
	var t tally
	var first ending
	var ends []EndState
	for _, b := range p.results.endings[c].bins {
		e := b.value
		switch {
		case e.state == "":
			continue
		case e.pending == "":
			t.take(b.sample, amount{})
		case t.take(b.sample, amount{records: 1}):
			first = e
		}
		k := slices.IndexFunc(ends, func(x EndState) bool { return x.State == e.state && x.Finished == (e.pending == "") })
		if k < 0 {
			k, ends = len(ends), append(ends, EndState{State: e.state, Finished: e.pending == ""})
		}
		ends[k].Runs += b.runs
	}
	if t.of > 0 {
		i := a.unfinished(p, c, &t, first.pending)
		i.Subject, i.State, i.Ends = i.Subject+" on "+i.Cluster, first.state, ends
		a.add(p, i)
	}
}

// stepFinished reports a step that was refused or timed out, with the figures of the class in which that happened most often.
func (a *answerer) stepFinished(k int) {
	var worst Item
	var affected []*part
	for _, c := range a.classes {
		var t tally
		var why string
		for _, b := range c.results.problems.bins {
			if b.value.step == k && t.take(b.sample, amount{records: 1}) {
				why = b.value.why
			}
		}
		switch t.of, t.runs = a.seeds, min(t.runs, a.seeds); {
		case t.runs > worst.Runs:
			worst, affected = a.unfinished(c.parts[0], 0, &t, why), slices.Concat(c.parts, affected)
		case t.runs > 0:
			affected = append(affected, c.parts...)
		}
	}
	if worst.Runs == 0 {
		return
	}
	act := a.Steps[k].Act
	worst.Subject, worst.Step, worst.State, worst.Ends = fmt.Sprintf("step %d, %s", k+1, act), k+1, act, []EndState{{act, false, worst.Runs}}
	worst.Topic, worst.Partition, worst.Cluster = "", nil, ""
	worst.Why += fmt.Sprintf(" (%s:%d, for %s)", a.File, a.Steps[k].Line, list(few(titles(affected))))
	a.result.Items = append(a.result.Items, worst)
}
