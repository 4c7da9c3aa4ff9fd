package plan

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/dustin/go-humanize"

	"mirrorsim/scenarios/wording"
)

// conclude puts the worst items first and sums them up.
func (a *answerer) conclude(q Question) Answer {
	x := &a.result
	nobody := a.nobody(q)
	if nobody == "" {
		a.openWhole(q)
	}
	if n := len(a.unknown); n > 0 && (q == a.Ask[0] || nobody == "" && (a.applies || q == Groups)) {
		a.open("", "the file lists as unknown: "+a.unknown[0]+when(n > 1, " (and "+several(n-1, "other fact")+")"))
	}
	sortWorstFirst(x.Items)
	certain := a.addTotals()
	has := func(answer string) bool {
		return slices.ContainsFunc(x.Items, func(i Item) bool { return i.Answer == answer && i.Runs > 0 })
	}
	switch {
	case certain || has(Certain):
		x.Answer, x.Sentence = Certain, a.found(q, "every run")
	case has(Possible):
		x.Answer, x.Sentence = Possible, a.found(q, "some runs")
	case has(NotAnswered):
		x.Answer, x.Sentence = NotAnswered, a.found(q, "some runs if the mirror is slow")
	case len(x.Unanswered) > 0:
		first := x.Unanswered[0]
		x.Answer = NotAnswered
		x.Sentence = "Open" + when(first.Subject != "", " for ") + first.Subject + ": " + first.Why + "."
	case !a.applies && nobody == "":
		x.Answer, x.Sentence = NotApplicable, inapplicable[q]
	default:
		x.Answer, x.Bound, x.nobody = Never, new(boundOf(a.seeds)), nobody != ""
		bound := fmt.Sprintf(" (95%% upper bound per partition: %.3g%%).", 100**x.Bound)
		if a.seeds < minSeeds {
			bound = fmt.Sprintf(", too few to rule it out; use --count %d or more.", minSeeds)
		}
		x.Sentence = cmp.Or(nobody, nothingFound[q]+" in "+several(a.seeds, "run")+bound)
		if all := everybody[q]; len(x.Items) == 0 {
			x.Items = append(x.Items, Item{
				Subject:  "all " + all.who,
				What:     all.what,
				Answer:   Never,
				Of:       a.seeds,
				Sentence: "no records " + verbs[all.what],
			})
		}
	}
	return *x
}

// boundOf returns the largest share of schedules, with 95% confidence, in which something happens that none of the runs has shown.
func boundOf(runs int) float64 { return min(1, 3/float64(max(runs, 1))) }

var everybody = [questions]struct{ who, what string }{Groups: {"groups", "skipped"}, Writing: {"producers", "written"}}

// nobody returns the answer to a question about groups or producers if the file says that there are none.
func (a *answerer) nobody(q Question) string {
	none := q == Groups && a.GroupsSaid && len(a.Groups) == 0 || q == Writing && a.ProducersSaid && len(a.Producers) == 0
	return when(none, "The plan has no "+everybody[q].who+".")
}

// openWhole notes what leaves the whole question open.
func (a *answerer) openWhole(q Question) {
	if !a.done() || a.seeds == 0 {
		a.open("", "the run was interrupted after "+several(a.seeds, "schedule"))
	}
	if q == Groups && !a.GroupsSaid {
		a.open("", "the file does not list the consumer groups; add groups: {NAME: ...}, or groups: {} for none")
	}
	if q == Lost && !slices.ContainsFunc(a.parts, a.switches) {
		a.open("", "no step stops or starts a mirror, so no failover was checked; add one, or leave Q1 out of ask")
	}
	if q == Discarded && !a.applies && !slices.Contains(a.Ask, Lost) {
		a.open("", "no step starts a mirror, so no failback was checked; add one, or leave Q2 out of ask")
	}
}

// addTotals rounds the sums, and reports whether one is sure to be a record or more.
func (a *answerer) addTotals() (certain bool) {
	for _, what := range []string{"lost", "discarded", "skipped", "read-again", "written", "refused"} {
		if s := a.sums[what]; s != nil {
			least, most, _ := rounded(s.interval)
			a.result.Totals, certain = append(a.result.Totals, Total{what, least, most, s.about}), certain || least > 0
		}
	}
	return certain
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

var inapplicable = [questions]string{Lost: "No step stops a mirror.", Discarded: "No step starts a mirror.",
	Groups: "No group moves, and none is left behind.", Writing: "No mirror is stopped."}

var verbs = map[string]string{"lost": "lost", "discarded": "discarded", "skipped": "skipped", "read-again": "read again",
	"written": "written to the old side after the stop", "refused": "refused"}

// found returns the sentence of an answer with items above zero.
func (a *answerer) found(q Question, runs string) string {
	x := &a.result
	var subjects, totals []string
	for k := range x.Items {
		if x.Items[k].Runs > 0 {
			subjects = append(subjects, x.Items[k].Subject)
		}
	}
	partial := when(slices.ContainsFunc(x.Unanswered, func(u Unanswered) bool { return u.Why != unknownThroughput }),
		" Part of the question is not answered, so there may be more.")
	if a.depends != 0 {
		partial = " It depends on " + wording.And(a.depends.names()) + "." + partial
	}
	switch {
	case q == Finished:
		return "Unfinished in " + runs + ": " + wording.And(few(subjects)) + "." + partial
	case len(x.Totals) == 0:
		return "Stalled in " + runs + ": " + wording.And(few(subjects)) + "." + partial
	}
	for _, t := range x.Totals {
		totals = append(totals, a.total(t))
	}
	if slices.ContainsFunc(x.Items, func(i Item) bool { return i.OrMore }) {
		totals = append(totals, "aborted transactions of unknown size")
	}
	return fmt.Sprintf("At worst %s: %s.%s%s", wording.And(totals), wording.And(few(subjects)), a.acknowledgedOf(x.Totals[0].Most), partial)
}

// total states a sum, keeping apart the records that retention has already removed from the other cluster.
func (a *answerer) total(t Total) string {
	const reason = " mirrored earlier and since expired on the other cluster"
	about, expired := when(t.About, "about "), roundUp(a.expired)
	best := when(t.Least < t.Most, " (at best "+humanize.Comma(t.Least)+when(expired > 0, " in all")+")")
	if expired >= t.Most {
		return about + records(t.Most) + " " + verbs[t.What] + ", all" + reason + best
	}
	return about + records(t.Most-expired) + " " + verbs[t.What] + when(expired > 0, ", plus "+about+humanize.Comma(expired)+reason) + best
}

// acknowledgedOf returns a sentence if fewer than all n records were acknowledged.
func (a *answerer) acknowledgedOf(n int64) string {
	switch acknowledged := n - roundDown(a.unacknowledged); {
	case acknowledged == n:
		return ""
	case acknowledged <= 0:
		return " None was acknowledged with acks=all."
	default:
		return " At most " + humanize.Comma(acknowledged) + " had been acknowledged with acks=all."
	}
}
