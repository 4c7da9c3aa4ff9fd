package remedy

import (
	"cmp"
	"fmt"
	"slices"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/problems"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
)

// acceptedIn has the state for which a request must wait, if the previous request has asked for it.
var acceptedIn = map[format.Request]record.State{
	format.StartTopics:  record.Stopped,
	format.PauseTopics:  record.Mirroring,
	format.ResumeTopics: record.Paused,
}

// prepareRequest gives a refused request its mirror, or the state that it needs. A start takes a topic from another mirror only once that
// has stopped it.
func (s situation) prepareRequest() []Proposal {
	refused := s.requests(func(x request) bool { return x.at == s.at && !x.is(format.StopTopics, format.RecoverTopics) })
	if s.Kind != problems.Refusal || len(refused) == 0 {
		return nil
	}
	x := refused[0]
	last := s.lastRequest(x.mirror.To, x.Topics[0], s.at)
	switch {
	case s.isAbsent(x.mirror, s.at):
		return []Proposal{{s.Insert(s.Line, "create "+s.ref(x.mirror)), discardsNothing(x.mirror.To)}}
	case last.Operate == nil, s.isDown(x.mirror.From, s.at): // a wait would only catch a futile retry
		return nil
	case x.is(format.StartTopics) && last.mirror != x.mirror && !last.is(format.StopTopics):
		held := scope{last.mirror, x.Topics, false}
		d := s.Insert(s.Line, s.spell("stop", held)).Insert(s.Line, held.untilState(record.Stopped)...)
		return []Proposal{{d, "no client writes to " + x.mirror.To + " in between"}}
	}
	return []Proposal{{Draft: s.Insert(s.Line, x.scope().untilState(acceptedIn[x.Request])...)}}
}

// isAbsent reports whether a mirror does not exist at an index.
func (r *runbook) isAbsent(m *format.Mirror, at int) bool {
	absent := m.Absent
	for _, s := range r.statements[:at] {
		switch a := s.do.(type) {
		case *format.CreateMirror:
			absent = absent && r.scenario.FindMirror(a.Mirror) != m
		case *format.DeleteMirror:
			absent = absent || r.scenario.FindMirror(a.Mirror) == m
		}
	}
	return absent
}

// syncGroup removes the step that has taken a group out of the offset sync.
func (s situation) syncGroup() (all []Proposal) {
	_, isFilter := s.do(s.at).(*format.ConfigMirror)
	if u, isUse := useOf(s.do(s.at)); !isFilter && (!isUse || !s.client(u.client).Kind.HasGroup()) {
		return nil
	}
	for _, x := range s.statements[:s.at+1] {
		if filter, ok := x.do.(*format.ConfigMirror); ok && !filter.Topics && filter.Patterns != nil {
			all = append(all, Proposal{s.Remove(x.line), "the mirror is meant to sync those groups"})
		}
	}
	return all
}

// copyBeforeDeletion waits for the mirror before a step that deletes records on its source.
func (s situation) copyBeforeDeletion() (all []Proposal) {
	var deleted format.TP
	switch a := s.do(s.at).(type) {
	case *format.DeleteRecords:
		deleted = a.Partition
	case *format.Retention:
		deleted = a.Partition
	}
	for _, x := range s.requests(func(x request) bool {
		return x.at < s.at && x.is(format.StartTopics) && x.mirror.From == deleted.Cluster
	}) {
		wait := s.spell("until caught-up", scope{x.mirror, []string{deleted.Topic}, false})
		all = append(all, Proposal{Draft: s.Insert(s.Line, wait)})
	}
	return all
}

// standbyOf returns the cluster and the topics that the problem needs to be mirroring. The cluster is "" if it may be any.
func (s situation) standbyOf() (cluster string, topics []string, ok bool) {
	every := lists.Distinct(s.scenario.Topics, func(t format.Topic) string { return t.Name })
	switch a := s.do(s.at).(type) {
	case format.Standby:
		return a.On, a.Topics, true
	case *format.Until:
		return "", lists.Filter(every, func(topic string) bool { return s.concerns([]string{topic}) }), !awaitsWritable(a)
	}
	return "", every, s.Warning == warnings.PartitionPaused || s.Warning == warnings.PartitionFailed
}

// runMirror starts, resumes or recovers the mirror that a standby or a wait needs. Only an `expect standby` gets a start.
func (s situation) runMirror() (all []Proposal) {
	cluster, topics, ok := s.standbyOf()
	goal, _ := s.goal(0)
	for i := range s.scenario.Mirrors {
		m := &s.scenario.Mirrors[i]
		if !ok || cmp.Or(cluster, m.To) != m.To || s.Line == End && goal.On == m.To {
			continue
		}
		after := func(kinds ...format.Request) scope {
			return scope{mirror: m, topics: lists.Filter(topics, func(topic string) bool {
				last := s.lastRequest(m.To, topic, s.at)
				return last.mirror == m && last.is(kinds...)
			})}
		}
		idle := scope{mirror: m, topics: lists.Filter(topics, func(topic string) bool {
			return !s.lastRequest(m.To, topic, s.at).is(format.StartTopics, format.ResumeTopics, format.PauseTopics)
		})}
		switch paused, running := after(format.PauseTopics), after(format.StartTopics, format.ResumeTopics); {
		case len(idle.topics) > 0 && cluster != "":
			d := s.Draft
			if s.isAbsent(m, s.at) {
				d = d.Insert(s.Line, "create "+s.ref(m))
			}
			all = append(all, Proposal{d.Insert(s.Line, s.spell("start", idle)), discardsNothing(m.To)})
		case len(paused.topics) > 0:
			all = append(all, Proposal{s.Insert(s.Line, s.spell("resume", paused)), "the pause can end there"})
		case len(running.topics) > 0 && s.followsAFault(s.at):
			d := s.Insert(s.Line, s.spell("recover", running)).Insert(s.Line, running.untilState(record.Mirroring)...)
			all = append(all, Proposal{d, "the mirror's fault has ended"})
		}
	}
	return all
}

func discardsNothing(cluster string) string {
	return "the real clients are not on " + cluster + ", where a start discards what the source lacks"
}

// reverseStart turns round the last start, if that has made a copy of the cluster on which the file next expects to serve, and whose
// producers still run.
func (s situation) reverseStart() (all []Proposal) {
	for _, x := range s.requests(func(x request) bool { return x.is(format.StartTopics) && s.concerns(x.Topics) }) {
		goal, goalAt := s.goal(x.at)
		writes := slices.ContainsFunc(s.running(x.mirror.To, x.Topics, x.at), func(u use) bool { return u.writes })
		reverse := lists.Find(s.scenario.Mirrors, func(m format.Mirror) bool { return m.From == x.mirror.To && m.To == x.mirror.From })
		if goal.On != x.mirror.To || s.lastRequest(goal.On, x.Topics[0], goalAt).at != x.at || !writes || reverse == nil {
			continue
		}
		line := s.statements[x.at].line
		d := s.Replace(line, s.spell("start", scope{reverse, x.Topics, x.All}))
		if s.isAbsent(reverse, x.at) {
			d = d.Insert(line, "create "+s.ref(reverse))
		}
		all = append(all, Proposal{d, discardsNothing(reverse.To)})
	}
	return all
}

// dropRefusedStep removes a request for the state that its topics have already, or the deletion of a running copy.
func (s situation) dropRefusedStep() []Proposal {
	var last request
	switch a := s.do(s.at).(type) {
	case *format.Operate:
		if len(a.Topics) == 0 {
			return nil
		}
		if last = s.lastRequest(s.scenario.FindMirror(a.Mirror).To, a.Topics[0], s.at); !last.is(a.Request) || !isSubset(a.Topics, last.Topics) {
			return nil
		}
	case *format.DeleteTopics:
		if last = s.lastRequest(a.On, a.Topics[0], s.at); !last.is(format.StartTopics, format.ResumeTopics) {
			return nil
		}
	}
	if s.Kind != problems.Refusal || last.Operate == nil {
		return nil
	}
	return []Proposal{{s.Remove(s.Line), fmt.Sprintf("line %d is not meant to change %s", s.Line, last.mirror.To)}}
}
