package remedy

import (
	"cmp"
	"fmt"
	"slices"

	"mirrorsim/scenarios/diagnose/problems"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/format"
)

// fixDeadSource simulates the fix of a stop that is refused because the source is dead.
func (s situation) fixDeadSource() []Proposal {
	if s.Finding != "failover-with-dead-source" {
		return nil
	}
	d := s.Draft
	for _, fix := range [][2]string{{"stop-from", "any"}, {"failed-stop", "at-once"}} {
		if !slices.ContainsFunc(s.scenario.Sets, func(x format.Set) bool { return x.Key == fix[0] }) {
			d = d.Insert(s.scenario.Clusters[0].Line, "set "+fix[0]+"="+fix[1])
		}
	}
	return []Proposal{{d, "your brokers have the fix that the `set` lines simulate"}}
}

// dropStepForDeadSource takes out a step that needs a dead source: a check of its mirror before the failover, or a client's orderly close.
func (s situation) dropStepForDeadSource() (all []Proposal) {
	switch a := s.do(s.at).(type) {
	case *format.Leave:
		if s.isDown(cmp.Or(a.On, s.client(a.Client).On), s.at) {
			d := s.Replace(s.Line, "fault crash "+a.Client+" for 1s")
			return []Proposal{{d, a.Client + " may be killed"}}
		}
	case *format.Until, format.Now:
		for _, stop := range s.stops() {
			if stop.at > s.at && s.isDown(stop.mirror.From, s.at) {
				all = append(all, Proposal{s.Remove(s.Line), acceptsLag(stop.mirror.To)})
			}
		}
	}
	return all
}

func acceptsLag(standby string) string { return "you accept the loss of what " + standby + " lacks" }

// orderFailover restores the guide's order around a stop, or ends a drill.
func (s situation) orderFailover() (all []Proposal) {
	if _, isCheck := s.do(s.at).(format.Expectation); isCheck && s.Kind == problems.Unmet && s.Cause == "" {
		return nil
	}
	for _, stop := range s.stops() {
		f, line := s.failoverAt(stop), s.statements[stop.at].line
		switch {
		case f.isDrill():
			d := s.Insert(s.lineAt(stop.at+1), stop.scope().untilWritable()...)
			_, goalAt := s.goal(stop.at)
			d = d.Insert(s.lineAt(goalAt), s.spell("start", stop.scope()))
			all = append(all, Proposal{d, fmt.Sprintf("line %d is only a drill, so that a start may discard what was written to %s", line, f.to)})
		case f.keepsProduction(): // the source's clients are not meant to move
			all = append(all, Proposal{Draft: f.startClients(f.Draft)})
		case s.followsAFault(stop.at) && !f.isDown(f.from, stop.at):
			recovered := f.inOrder(s.spell("recover", stop.scope()))
			all = append(all, f.proposal(), Proposal{recovered, isPlanned + ", and the mirror's fault has ended"})
		case f.isDown(f.from, stop.at):
			closed := f.closeClients(f.inOrder(), stop.at)
			all = append(all, f.proposal(), Proposal{closed, "you can shut those clients down before " + f.from + " returns"})
		default:
			all = append(all, f.proposal())
		}
	}
	return all
}

// awaitLastStop lets a file that ends with its stop wait for the result.
func (s situation) awaitLastStop() []Proposal {
	stops := s.stops()
	if s.Warning != warnings.EndsUnwritable || len(stops) == 0 {
		return nil
	}
	return []Proposal{{Draft: s.Insert(End, stops[len(stops)-1].scope().untilWritable()...)}}
}
