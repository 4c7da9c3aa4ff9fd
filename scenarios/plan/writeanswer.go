package plan

import (
	"cmp"
	"fmt"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/plan/internal/forecast"
	"mirrorsim/scenarios/wording"
)

// writing answers Q4 for a partition. writes are those of its class, by writer.
func (a *answerer) writing(p *part, writes []forecast.Writes) {
	stopped := p.state == record.Stopped || p.state == record.Stopping || a.requests(p, actStop, 0) || a.requests(p, actStop, 1)
	if a.applies = a.applies || stopped; !stopped {
		return
	}
	if !a.ProducersSaid {
		a.open("", unlistedProducers)
	}
	for w := range writes {
		if doubt := cmp.Or(a.doubts[p], when(!writes[w].Fenced, "its mirror does not stop (see Q5), so it has no old side")); doubt != "" {
			a.open(p.title(), doubt)
		}
		for _, producer := range p.load.writers[w].producers {
			for c := range letters {
				if t, rate := &writes[w].Stray[c], a.writeRate(producer, p); t.Most*rate.Most > 0 {
					i := a.item("written", p, c, t, product(t.Interval, rate), false)
					i.Producer = a.Producers[producer].Name
					i.Subject = i.Producer + " to " + i.Subject
					a.add(p, i, t)
				}
			}
		}
	}
}

// warnOfIdleProducers names the producers that Q4 and Q5 would report for p if their rate were above 0. A rate of 0 may only mean that
// the producer was idle when it was measured.
func (s *study) warnOfIdleProducers(r *remarks, p *part, writes []forecast.Writes) {
	for w := range writes {
		for _, producer := range p.load.writers[w].producers {
			if s.writeRate(producer, p).Most > 0 {
				continue
			}
			for c := range letters {
				idle := "producer " + s.Producers[producer].Name + " has a rate of 0, but "
				const remedy = "; stop it first and move it afterwards, or give its average rate"
				if writes[w].Stray[c].Most > 0 {
					r.add(p.title(), idle+"still points at the old side, "+s.Clusters[c].Name+", after the stop"+remedy)
				} else if writes[w].Refused[c].Most > 0 {
					r.add(p.title(), idle+"points at "+s.Clusters[c].Name+" while that refuses writes"+remedy)
				}
			}
		}
	}
}

func product(a, b interval) interval {
	return interval{Least: a.Least * b.Least, Most: a.Most * b.Most}
}

// refusal is the writes of one producer that one cluster refuses.
type refusal struct {
	producer, cluster int
	step              int // the first in which it does, from 1
	records           interval
	tally             *forecast.Tally // of the first partition
	parts             []*part
}

// refusedWrites collects them in order of appearance.
type refusedWrites struct {
	list  []*refusal
	index map[[2]int]*refusal
}

func (r *refusedWrites) add(s *study, p *part, writes []forecast.Writes) {
	for w := range writes {
		for _, producer := range p.load.writers[w].producers {
			for c := range letters {
				t := &writes[w].Refused[c]
				n := product(t.Interval, s.writeRate(producer, p))
				if n.Most == 0 {
					continue
				}
				x := r.index[[2]int{producer, c}]
				if x == nil {
					x = &refusal{producer: producer, cluster: c, step: min(max(writes[w].Step[c], 1), len(s.Steps)), tally: t}
					r.index[[2]int{producer, c}], r.list = x, append(r.list, x)
				}
				x.records.Least, x.records.Most, x.parts = x.records.Least+n.Least, x.records.Most+n.Most, append(x.parts, p)
			}
		}
	}
}

// refused adds a refusal to Q5, and returns it as a finding.
func (a *answerer) refused(x *refusal) string {
	i := a.item("refused", x.parts[0], x.cluster, x.tally, x.records, false)
	step := &a.Steps[x.step-1]
	i.Producer, i.Step, i.Topic, i.Partition = a.Producers[x.producer].Name, x.step, "", nil
	if i.Subject = fmt.Sprintf("step %d, %s", x.step, step.Act); x.tally.Least > 0 && x.tally.Of == a.seeds {
		i.Answer = Certain // however slow the producer is
	}
	i.Why = fmt.Sprintf("%s refuses %s writes of producer %s from this step on (%s:%d), since it is read-only or unavailable for %s",
		i.Cluster, i.amount(), i.Producer, a.File, step.Line, wording.And(few(titles(x.parts))))
	i.Sentence = i.Why
	a.result.Items = append(a.result.Items, i)
	return i.Subject + ": " + i.Why
}
