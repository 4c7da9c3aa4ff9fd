package generate

import (
	"math"
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// compactedOffsets is above the log end offset of nearly every generated partition.
const compactedOffsets = 300

// varySteps writes some steps in another form of the language, and adds the kinds of step that no generated story has.
func (p *varyPass) varySteps() {
	for i := range p.s.Steps {
		step := &p.s.Steps[i]
		if p.oneIn(4) {
			step.Do = p.otherForm(step.Do)
		}
		isAction := slices.Contains(format.Acts(), step.Do.Keyword()) // a wait takes no time of its own
		if isAction && step.When.Kind == format.Then && p.oneIn(20) {
			step.When = format.When{Kind: format.After, Time: p.shortTime()}
		}
	}
	for i := range p.s.Mirrors {
		m := &p.s.Mirrors[i]
		if p.oneIn(4) {
			p.failOverByFilter(m)
		}
		if p.oneIn(4) {
			p.insert(p.filterChange(m))
		}
	}
}

// otherForm returns an action of the same kind with another option or a bound of a range, or the action itself.
func (p *varyPass) otherForm(do format.Act) format.Act {
	switch a := do.(type) {
	case *format.Consume:
		if !a.Seeks && p.alwaysExists(a.From) { // an offset belongs to one partition
			a.From.Partition = format.AllPartitions
		}
	case *format.ResetOffset:
		a.To = oneOf(p, a.To, 0, math.MaxInt64)
		return &format.ResetOffsetWithEpoch{ResetOffset: *a, Epoch: oneOf[int32](p, -1, 0)} // no leader's epoch is lower
	case *format.DeleteRecords:
		a.Before = oneOf[int64](p, 0, 1, 1<<53)
	case *format.Retention:
		a.Before = oneOf[int64](p, 1, 1<<53)
	case *format.Commit:
		if a.On != "" && p.isTransactional(a.Client) {
			return &format.Abort{Client: a.Client, On: a.On}
		}
	case *format.AlterAcl:
		if !a.Remove {
			a.Acl.Operation = record.AclOperation(p.draw(int(record.AclAll) + 1))
		}
	case *format.Live:
		a.Within = 2 * format.DefaultLive
	case *format.Compact:
		p.compactByOffset(a)
	case *format.Fault:
		p.varyFault(a)
	}
	return do
}

func (p *varyPass) isTransactional(client string) bool {
	return slices.ContainsFunc(p.s.Clients, func(c format.Client) bool { return c.Name == client && c.Kind == format.Transactional })
}

// alwaysExists reports whether the topic exists throughout the run. A step that names all partitions of a missing topic is an error.
func (p *varyPass) alwaysExists(tp format.TP) bool {
	deletes := func(step format.Step) bool {
		_, ok := step.Do.(*format.DeleteTopics)
		return ok
	}
	declared := func(t format.Topic) bool { return t.Name == tp.Topic && t.On == tp.Cluster && !t.Absent }
	return slices.ContainsFunc(p.s.Topics, declared) && !slices.ContainsFunc(p.s.Steps, deletes)
}

// compactByOffset has the cleaner keep a random half of the offsets.
func (p *varyPass) compactByOffset(a *format.Compact) {
	if format.Internal(a.Partition.Topic) {
		return
	}
	a.Keep, a.KeepMarkers = nil, p.oneIn(2)
	for offset := range int64(compactedOffsets) {
		if offset == 0 || p.oneIn(2) {
			a.Keep = append(a.Keep, offset)
		}
	}
}

func (p *varyPass) varyFault(a *format.Fault) {
	switch f := &a.Plan.Fault; {
	case f.Kind == faults.MoveController:
		i := slices.IndexFunc(p.s.Clusters, func(c format.Cluster) bool { return c.Name == f.Target.Node })
		if i >= 0 {
			f.To = p.s.Clusters[i].Controller(p.draw(p.s.Clusters[i].Controllers))
		}
	case f.For > 0: // it ends by itself, so no later heal can come too early
		a.In = p.shortTime()
	}
}

// failOverByFilter turns a mirror's last request, if that is a stop, into a change of its exclude filter.
func (p *varyPass) failOverByFilter(m *format.Mirror) {
	ref := format.MirrorRef{Cluster: m.To, Name: m.Name}
	for i, step := range slices.Backward(p.s.Steps) {
		if a, ok := step.Do.(*format.Operate); ok && a.Mirror == ref {
			if a.Request == format.StopTopics {
				patterns := slices.Compact(slices.Sorted(slices.Values(slices.Concat(m.Excludes(), a.Topics))))
				p.s.Steps[i].Do = &format.ConfigMirror{Mirror: ref, Topics: true, Exclude: true, Patterns: patterns}
			}
			return
		}
	}
}

// filterChange replaces or deletes one of a mirror's group filters.
func (p *varyPass) filterChange(m *format.Mirror) format.Act {
	return &format.ConfigMirror{
		Mirror:   format.MirrorRef{Cluster: m.To, Name: m.Name},
		Exclude:  p.oneIn(2),
		Patterns: oneOf(p, nil, []string{"g0"}, []string{"g.*"}),
	}
}

// insert adds an action just before a random step that has a time, so no other step is delayed.
func (p *varyPass) insert(do format.Act) {
	var timed []int
	for i, step := range p.s.Steps {
		if step.When.Kind == format.At {
			timed = append(timed, i)
		}
	}
	i := oneOf(p, timed...) // the liveness phase has a time
	p.s.Steps = slices.Insert(p.s.Steps, i, format.Step{When: p.s.Steps[i].When, Do: do})
}

func (p *varyPass) shortTime() id.Duration { return id.Millisecond * oneOf[id.Duration](p, 1, 20, 300) }
