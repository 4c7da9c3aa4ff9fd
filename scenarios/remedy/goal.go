package remedy

import (
	"fmt"
	"slices"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
)

// target returns the cluster that the problem's statement needs to be writable, or on which the file expects to serve next. It also
// returns the topics and the index of that statement.
func (s situation) target() (cluster string, topics []string, at int) {
	goal, at := s.goal(s.at)
	u, isUse := useOf(s.do(s.at))
	switch _, deletes := s.do(s.at).(*format.DeleteMirror); {
	case at == s.at, deletes, isUse && u.cluster == goal.On, awaitsWritable(s.do(s.at)):
		return goal.On, goal.Topics, at
	case s.Warning == warnings.PartitionPaused || s.Warning == warnings.EndsUnwritable:
		goal, at = s.goal(0)
		return goal.On, goal.Topics, at
	}
	return "", nil, 0
}

// promote adds the stop that the file's goal needs, in place of a pause or a deletion of the mirror.
func (s situation) promote() []Proposal {
	cluster, topics, goalAt := s.target()
	topics = lists.Filter(topics, func(topic string) bool {
		return s.lastRequest(cluster, topic, goalAt).is(format.StartTopics, format.ResumeTopics, format.PauseTopics)
	})
	if len(topics) == 0 {
		return nil
	}
	last := s.lastRequest(cluster, topics[0], goalAt)
	copied := scope{last.mirror, topics, last.All && len(topics) == len(last.Topics)}
	stop := s.spell("stop", copied)
	deletion := s.next(last.at, func(do any) bool {
		a, ok := do.(*format.DeleteMirror)
		return ok && s.scenario.FindMirror(a.Mirror) == last.mirror
	})
	var d Draft
	switch {
	case deletion < goalAt:
		d = s.Replace(s.statements[deletion].line, stop)
	case last.is(format.PauseTopics) && len(topics) == len(last.Topics) && !s.awaitsPause(last.at, goalAt):
		d = s.Replace(s.statements[last.at].line, stop)
	default:
		at := min(goalAt, s.next(last.at, awaitsWritable))
		for _, u := range lists.Filter(s.uses(cluster, topics, last.at, at), func(u use) bool { return u.writes }) {
			at = min(at, u.at)
		}
		d = s.Insert(s.lineAt(at), stop)
	}
	return orderLastStop(d, cluster, topics[0], s.statements[goalAt].line, "")
}

// awaitsPause reports whether a step between two indexes waits for PAUSED.
func (s situation) awaitsPause(from, to int) bool {
	return s.next(from, func(do any) bool {
		until, ok := do.(*format.Until)
		if !ok {
			return false
		}
		state, ok := until.Cond.(format.StateIs)
		return ok && state.State == record.Paused
	}) < to
}

// orderLastStop proposes d with the guide's order around the stop that has promoted a topic before a line.
func orderLastStop(d Draft, cluster, topic string, before int, condition string) []Proposal {
	r := read(d)
	if r == nil {
		return nil
	}
	if stop := r.lastRequest(cluster, topic, r.place(before)); stop.is(format.StopTopics) {
		f := r.failoverAt(stop)
		if d = f.inOrder(); f.isDown(f.from, stop.at) {
			condition = acceptsLag(cluster)
		}
	}
	return []Proposal{{d, condition}}
}

// startMissingClients starts the clients that an `expect serving` misses, or that a failover has left behind.
func (s situation) startMissingClients() []Proposal {
	goal, isGoal := s.do(s.at).(format.Serving)
	at := s.at
	if stops := s.stops(); s.Warning == warnings.MemberRejoined && len(stops) > 0 {
		stop := stops[len(stops)-1]
		goal, isGoal = format.Serving{On: stop.mirror.To, Topics: stop.Topics}, true
		_, at = s.goal(stop.at)
		at = min(at, s.failoverAt(stop).end)
	}
	if !isGoal || len(goal.Topics) == 0 {
		return nil
	}
	stop := s.lastRequest(goal.On, goal.Topics[0], at)
	if !stop.is(format.StopTopics) {
		return nil
	}
	d, line := s.Draft, s.lineAt(at)
	for _, step := range s.missingClients(goal, stop, at) {
		d = d.Insert(line, spellStep(step))
	}
	if d.added == s.added {
		return nil
	}
	return orderLastStop(d, goal.On, goal.Topics[0], line, "those clients are to move to "+goal.On)
}

// missingClients returns a step for each client that has run on the source of a stop, and has no successor at an index.
func (s situation) missingClients(goal format.Serving, stop request, at int) (steps []format.Act) {
	present := s.running(goal.On, goal.Topics, at)
	idle := lists.Filter(s.scenario.Clients, func(c format.Client) bool {
		return c.On == goal.On && !slices.ContainsFunc(present, func(u use) bool { return u.client == c.Name })
	})
	for _, u := range s.uses(stop.mirror.From, goal.Topics, s.failoverAt(stop).begin, stop.at) {
		kind := s.client(u.client).Kind
		succeeded := slices.ContainsFunc(present, func(x use) bool {
			return slices.Equal(x.topics, u.topics) && (x.client == u.client || !kind.HasGroup() && s.client(x.client).Kind == kind)
		})
		if !u.runs || kind == format.Consumer || succeeded || slices.Contains(goal.Except, u.client) {
			continue
		}
		switch a := s.do(u.at).(type) {
		case *format.Consume:
			moved := *a
			moved.From.Cluster = goal.On
			steps = append(steps, &moved)
		case *format.Process:
			moved := *a
			moved.From.Cluster = goal.On
			steps = append(steps, &moved)
		case *format.Produce:
			if successor := lists.Find(idle, func(c format.Client) bool { return c.Kind == kind }); successor != nil {
				moved := *a
				moved.Client, moved.To.Cluster = successor.Name, goal.On
				steps = append(steps, &moved)
			}
		}
		present = append(present, u)
	}
	return steps
}

// restartMovedProducer gives the writes of a producer on another cluster than its own to a new client, which stands for a restart.
func (s situation) restartMovedProducer() []Proposal {
	if s.Finding != "moved-producer-id" || len(s.scenario.Mirrors) == 0 {
		return nil
	}
	d, declared := s.Draft, []string{}
	for _, x := range s.statements {
		write, ok := x.do.(*format.Produce)
		if !ok || s.client(write.Client).On == write.To.Cluster {
			continue
		}
		restarted := *write
		restarted.Client += "-" + write.To.Cluster
		if !slices.Contains(declared, restarted.Client) {
			declared = append(declared, restarted.Client)
			declaration := fmt.Sprintf("client %s %v on %s", restarted.Client, s.client(write.Client).Kind, write.To.Cluster)
			d = d.Insert(s.scenario.Mirrors[0].Line, declaration)
		}
		d = d.Replace(x.line, spellStep(&restarted))
	}
	return []Proposal{{d, "the producer is restarted when it moves"}}
}
