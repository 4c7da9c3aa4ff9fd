package plan

import (
	"cmp"
	"fmt"
	"slices"

	"mirrorsim/scenarios/runner"
)

func (s *simulation) report(d *runner.Design) *PlanReport {
	r := &PlanReport{Schema: "mirrorsim.plan/1", Version: runner.Version, Plan: s.Name, File: s.File, Revision: d.Revision,
		Set: map[string]string{}, Faults: s.options.Level.String(), SeedStart: s.options.Start, Count: s.options.Count, Runs: s.seeds,
		StoppedEarly: !s.done(), Factor: 1, Partitions: len(s.parts), Simulated: len(s.classes), Warnings: s.warnings(), Notes: s.notes(),
		Violations: s.violations()}
	for _, x := range d.Sets {
		r.Set[x.Name] = x.Token
	}
	doubts, catchUp := s.doubts(), s.catchUp()
	for _, q := range s.Ask {
		a := &answerer{simulation: s, doubts: doubts, assumption: catchUp, said: map[Unanswered]bool{},
			result: Answer{Question: q.String(), Text: q.Text(), Items: []Item{}, Unanswered: []Unanswered{}}}
		a.answer(q)
		r.Answers = append(r.Answers, a.result)
	}
	r.Exit = r.exit()
	return r
}

// violations reports each property for the class that violates it most often.
func (s *simulation) violations() []Violation {
	all := []Violation{}
	for _, c := range s.classes {
		for _, v := range c.results.violations {
			v.Sentence, v.Command = s.translate(c.parts[0], v.Sentence), s.command(c.parts[0], v.Seed)
			if i := slices.IndexFunc(all, func(o Violation) bool { return o.Property == v.Property }); i < 0 {
				all = append(all, v)
			} else if v.Runs > all[i].Runs {
				all[i] = v
			}
		}
	}
	return all
}

// answerer builds the answer to one question.
type answerer struct {
	*simulation
	doubts map[*part]string
	said   map[Unanswered]bool
	result Answer

	assumption   string // the catch-up rate that the waits need, as a sentence
	acknowledged int64  // Q1, Q2: the most records that producers can have seen acknowledged
	expired      int64  // Q2: records of the worst runs that were mirrored and are below the other cluster's log start
}

func (a *answerer) answer(q Question) {
	switch {
	case q == Groups && a.GroupsSaid && len(a.Groups) == 0:
		a.nobody("groups", "skipped")
		return
	case q == Writing && a.ProducersSaid && len(a.Producers) == 0:
		a.nobody("producers", "written")
		return
	case !a.done():
		a.open("", "interrupted after "+several(a.seeds, "run"))
	}
	if n := len(a.unknown); n > 0 {
		a.open("", "the file lists as unknown: "+a.unknown[0]+when(n > 1, " (and "+several(n-1, "other fact")+")"))
	}
	if a.seeds > 0 {
		[questions]func(){a.lost, a.discarded, a.groups, a.writing, a.finished}[q]()
	}
	a.conclude(q)
}

// nobody answers a question about groups or producers where the file says that there are none.
func (a *answerer) nobody(who, what string) {
	x := &a.result
	x.Answer, x.Sentence, x.Bound = Never, "The plan has no "+who+".", new(min(1, 3/float64(max(a.seeds, 1))))
	x.Items = append(x.Items, Item{Subject: "all " + who, What: what, Answer: Never, Of: a.seeds, Sentence: "there are none"})
}

// open notes that part of the question is not answered.
func (a *answerer) open(subject, why string) {
	if u := (Unanswered{subject, why}); !a.said[u] {
		a.said[u] = true
		a.result.Unanswered = append(a.result.Unanswered, u)
	}
}

// add adds an item. If there is a doubt about it, it stays only as a lower bound, never as a zero.
func (a *answerer) add(p *part, i Item, doubts ...string) {
	doubt := cmp.Or(a.doubts[p], cmp.Or(doubts...))
	if doubt != "" {
		a.open(i.Subject, doubt)
	}
	if doubt == "" || i.Runs > 0 {
		a.result.Items = append(a.result.Items, i)
	}
}

// unreached says in how many runs the steps did not get far enough to count, or returns "".
func (a *answerer) unreached(t *tally, what string) string {
	if t.of == a.seeds {
		return ""
	}
	return fmt.Sprintf("%s in %d of %s", what, a.seeds-t.of, several(a.seeds, "run"))
}

// conclude puts the worst items first and sums them up.
func (a *answerer) conclude(q Question) {
	x := &a.result
	sortWorstFirst(x.Items)
	has := func(answer string) bool {
		return slices.ContainsFunc(x.Items, func(i Item) bool { return i.Answer == answer })
	}
	switch {
	case has(Certain):
		x.Answer, x.Sentence = Certain, a.found(q, "every run")
	case has(Possible):
		x.Answer, x.Sentence = Possible, a.found(q, "some runs")
	case len(x.Items) == 0:
		x.Answer, x.Sentence = NotAnswered, "Nothing could be counted."
	case len(x.Unanswered) > 0:
		x.Answer, x.Sentence = NotAnswered, "Only part of the question could be answered."
	default:
		x.Answer, x.Bound = Never, new(min(1, 3/float64(a.seeds)))
		x.Sentence = fmt.Sprintf("%s in %s (95%% upper bound per partition: %.3g%%).", nothingFound[q], several(a.seeds, "run"), 100**x.Bound)
	}
	if q != Writing && x.Answer != NotAnswered {
		x.Sentence += a.assumption
	}
}

// sortWorstFirst orders items by records, then by frequency. Items are large and many, so each is moved once, in place.
func sortWorstFirst(items []Item) {
	order := make([]int, len(items))
	for i := range order {
		order[i] = i
	}
	slices.SortFunc(order, func(i, k int) int {
		return cmp.Or(cmp.Compare(items[k].Most, items[i].Most), items[k].Runs-items[i].Runs, i-k)
	})
	for first := range order {
		saved, i := items[first], first
		for order[i] != first {
			items[i], order[i], i = items[order[i]], i, order[i]
		}
		items[i], order[i] = saved, i
	}
}

var nothingFound = [questions]string{Lost: "Nothing was lost", Discarded: "Nothing was discarded",
	Groups: "No group skipped or reread a record", Writing: "No producer wrote to the old side after the stop",
	Finished: "Nothing was left unfinished"}

var verbs = map[string]string{"lost": "lost", "discarded": "discarded", "skipped": "skipped", "read-again": "read again",
	"written": "written to the old side after the stop"}

// found returns the sentence of an answer with the sum of each item's worst run.
func (a *answerer) found(q Question, runs string) string {
	x := &a.result
	var subjects, totals []string
	sums := map[string]amount{}
	for k := range x.Items {
		if i := &x.Items[k]; i.Runs > 0 {
			subjects = append(subjects, i.Subject)
			sums[i.What] = amount{records: sums[i.What].records + i.Most, about: sums[i.What].about || i.About}
		}
	}
	for _, what := range []string{"lost", "discarded", "skipped", "read-again", "written"} {
		if sum := sums[what]; sum.records > 0 {
			totals = append(totals, a.total(sum, verbs[what]))
		}
	}
	partial := when(len(x.Unanswered) > 0, " Part of the question is not answered, so there may be more.")
	if q == Finished {
		return "Unfinished in " + runs + ": " + list(few(subjects)) + "." + partial
	}
	return fmt.Sprintf("At worst %s: %s.%s%s", list(totals), list(few(subjects)),
		a.acknowledgedOf(sums["lost"].records+sums["discarded"].records), partial)
}

// total states a sum, keeping apart the records that retention has already removed from the other cluster.
func (a *answerer) total(sum amount, verb string) string {
	const expired = " mirrored earlier and since expired on the other cluster"
	about := when(sum.about, "about ")
	if a.expired == sum.records {
		return about + records(sum.records) + " " + verb + ", all" + expired
	}
	return about + records(sum.records-a.expired) + " " + verb + when(a.expired > 0, ", plus "+about+count(a.expired)+expired)
}

// acknowledgedOf returns a sentence if fewer than all n records were acknowledged.
func (a *answerer) acknowledgedOf(n int64) string {
	switch {
	case a.acknowledged >= n:
		return ""
	case a.acknowledged == 0:
		return " None was acknowledged with acks=all."
	}
	return " At most " + count(a.acknowledged) + " had been acknowledged with acks=all."
}

// tally counts an amount over runs.
type tally struct {
	of, runs     int // runs that got far enough, and runs with records
	least        int64
	about        bool
	worst        amount
	seed         uint64 // of the worst
	acknowledged int64  // the most in any run
}

// take counts the runs of a sample and reports whether they are the first or the worst so far.
func (t *tally) take(s sample, n amount) bool {
	worst := t.of == 0 || n.records > t.worst.records
	if worst {
		t.worst, t.seed = n, s.seed
	}
	t.of, t.acknowledged = t.of+s.runs, max(t.acknowledged, n.acknowledged+n.committing)
	t.about = t.about || s.estimate
	if n.records > 0 {
		if t.runs == 0 || n.records < t.least {
			t.least = n.records
		}
		t.runs, t.about = t.runs+s.runs, t.about || n.about
	}
	return worst
}

// item reports a tally for partition p on cluster c.
func (a *answerer) item(what string, p *part, c int, t *tally) Item {
	i := Item{Subject: p.title(), Topic: p.load.topic.Name, Partition: &p.Index, Cluster: a.Clusters[c].Name, What: what,
		Answer: Never, Runs: t.runs, Of: t.of, Least: t.least, Most: t.worst.records, About: t.about}
	if t.runs == 0 {
		i.Sentence = "no records " + verbs[what] + " in " + several(t.of, "run")
		return i
	}
	if i.Answer = Possible; t.runs == a.seeds {
		i.Answer = Certain
	}
	i.Worst = &Worst{t.seed, i.Most, t.worst.acknowledged, t.worst.ranges, a.command(p, t.seed)}
	i.Sentence = fmt.Sprintf("%s record%s %s in %d of %s", i.amount(), when(i.Most != 1, "s"), verbs[what], t.runs, several(t.of, "run"))
	return i
}
