package runner

import (
	"errors"
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/checkers/liveness"
	"mirrorsim/checkers/property"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/expect"
)

// factsOfError returns what the error of an expectation or a condition carries.
func factsOfError(err error) Failure {
	facts := Failure{Found: format.MismatchOf(err), Quantities: format.QuantitiesOf(err)}
	var one interface{ Partition() format.TP }
	if errors.As(err, &one) {
		facts.Partitions = []format.TP{one.Partition()}
	}
	var whole interface{ Part() format.Expectation }
	if errors.As(err, &whole) {
		facts.Part = whole.Part()
	}
	return facts
}

// factsOfUnmet returns the facts of an expectation that has just returned err.
func (j *judge) factsOfUnmet(e *format.Expect, err error) Failure {
	facts := factsOfError(err)
	facts.Expect, facts.Line, facts.Text, facts.Actual = e, e.Line, e.String(), err.Error()
	switch x := e.Do.(type) {
	case format.ErrorIs:
		code, _ := j.view().Code(x.Step)
		if x.Topic != "" {
			code, _ = j.view().TopicCode(x.Step, x.Topic)
		}
		facts.Codes = []wire.Code{code}
	case format.Holds:
		facts.Found.Name = firstSymptom(j.Suite().Verdicts(), x.Property)
	case format.NoLoss, format.NoLossExcept:
		noLoss, _ := expect.AsNoLoss(x)
		j.addFirstLoss(&facts, noLoss)
	}
	return facts
}

func firstSymptom(verdicts []property.Verdict, name string) string {
	i := slices.IndexFunc(verdicts, func(v property.Verdict) bool { return v.Property == name && len(v.Violations) > 0 })
	if i < 0 {
		return ""
	}
	return string(verdicts[i].Violations[0].Detail.Symptom)
}

// addFirstLoss adds the partition of the first loss that e does not allow, and the categories of all.
func (j *judge) addFirstLoss(facts *Failure, e format.NoLossExcept) {
	var categories []string
	for i, b := range j.losses().Unallowed(e) {
		if i == 0 {
			facts.Partitions, facts.Offset, facts.Reader = []format.TP{j.layout.NameOf(b.Cluster, b.Partition)}, b.Offset, b.Reader
		}
		if name := b.Category.String(); !slices.Contains(categories, name) {
			categories = append(categories, name)
			facts.Found.Name += name + " "
		}
	}
}

// factsOfUnfinished returns the facts of a step that has just timed out.
func (j *judge) factsOfUnfinished(step *format.Step, found string) Failure {
	facts := factsOfError(nil)
	switch condition := (Failure{Step: step}).Awaited(); condition.(type) {
	case nil:
	case format.Quiet:
		facts.Partitions = j.firstUnsettled()
	default:
		facts = factsOfError(j.view().guardedCheck(format.Now{Condition: condition}))
	}
	return facts.ofStep(step, found)
}

// ofStep returns f as the failure of a step.
func (f Failure) ofStep(step *format.Step, found string) Failure {
	f.Step, f.Line, f.Text, f.Actual = step, step.Line, string(step.Do.AppendText(nil)), found
	return f
}

// firstUnsettled returns the partition that keeps the run from being quiet, on the first cluster where its mirror is not at rest. If
// there is no such cluster, it is the first one that has the partition.
func (j *judge) firstUnsettled() []format.TP {
	const noPartition = ^uint(0)
	l := j.Ledger()
	quiet, position := liveness.QuietFrom(l, 0)
	if _, same := liveness.QuietFrom(l, noPartition); quiet || same == noPartition { // a request is in flight
		return nil
	}
	pt := l.Parts[l.Sorted[position]]
	var settled []format.TP
	for c := range id.Cluster(l.Clusters) {
		if !pt.In[c].Registered {
			continue
		}
		if !mirrorIsAtRest(l, c, pt.ID) {
			return []format.TP{j.layout.NameOf(c, pt.ID)}
		}
		settled = append(settled, j.layout.NameOf(c, pt.ID))
	}
	return settled[:1]
}

func mirrorIsAtRest(l *checkers.Ledger, c id.Cluster, p id.Partition) bool {
	switch l.Desired(c, p) {
	case record.WantMirroring:
		lag, known := l.Lag(c, p)
		return l.State(c, p) == record.Mirroring && known && lag == 0
	case record.WantPaused:
		return l.State(c, p) == record.Paused
	case record.WantStopped:
		return l.State(c, p) == record.Stopped
	}
	return true
}
