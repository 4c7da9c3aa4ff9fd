package remedy

import (
	"slices"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/internal/operands"
)

// failover is the steps around one stop.
type failover struct {
	*runbook
	stop     request
	from, to string
	begin    int // the index after the start of its mirror
	end      int // the index of the next request for its topics, or the number of statements
}

func (r *runbook) failoverAt(stop request) failover {
	f := failover{runbook: r, stop: stop, from: stop.mirror.From, to: stop.mirror.To, end: len(r.statements)}
	overlaps := func(x request) bool {
		return slices.ContainsFunc(x.Topics, func(topic string) bool { return slices.Contains(stop.Topics, topic) })
	}
	for _, x := range r.requests(overlaps) {
		if x.at < stop.at && x.mirror == stop.mirror && x.is(format.StartTopics) {
			f.begin = x.at + 1
		} else if x.at > stop.at && x.is(format.StartTopics, format.StopTopics) {
			f.end = min(f.end, x.at)
		}
	}
	return f
}

// inOrder returns the draft with the guide's order: the clients close, the copy catches up, and they start on it once it is writable.
// first has the steps that must precede the check. Nothing can close or catch up if the source is down.
func (f failover) inOrder(first ...string) Draft {
	d, stopLine := f.Draft, f.statements[f.stop.at].line
	if f.isDown(f.from, f.stop.at) {
		return f.startClients(d)
	}
	check := f.ownCheck()
	before := f.statements[check].line
	if last := f.lastRequest(f.to, f.stop.Topics[0], f.stop.at); last.is(format.PauseTopics) {
		first = append(first, f.spell("resume", last.scope()))
	}
	d = f.closeClients(f.finishWrites(d.Insert(before, first...), check), check)
	if check == f.stop.at {
		if late := f.next(f.stop.at, f.checksCaughtUp); late < f.end {
			d = f.moveStep(d, late, stopLine)
		} else {
			d = d.Insert(stopLine, f.spell("until caught-up", f.stop.scope()))
		}
	}
	return f.startClients(d)
}

// isPlanned is the condition for closing clients and waiting for the mirror.
const isPlanned = "the switch is planned"

// proposal returns the result of inOrder, which needs no condition if it leaves the source alone.
func (f failover) proposal() Proposal {
	d := f.inOrder()
	if slices.Equal(d.Edits(), f.startClients(f.Draft).Edits()) {
		return Proposal{Draft: d}
	}
	if len(f.uses(f.from, f.stop.Topics, f.stop.at, f.end)) > 0 {
		return Proposal{d, isPlanned + ", and is no drill"}
	}
	return Proposal{d, isPlanned}
}

// ownCheck returns the index of the `until caught-up` after which the source is not used before the stop, or else that of the stop.
func (f failover) ownCheck() int {
	for i := f.stop.at - 1; i >= f.begin && len(f.uses(f.from, f.stop.Topics, i, f.stop.at)) == 0; i-- {
		if _, isRequest := f.do(i).(*format.Operate); isRequest {
			break
		}
		if f.checksCaughtUp(f.do(i)) {
			return i
		}
	}
	return f.stop.at
}

// checksCaughtUp reports whether a statement is an `until caught-up` for the mirror and all topics of the stop.
func (f failover) checksCaughtUp(do any) bool {
	until, ok := do.(*format.Until)
	if !ok || until.OrGoOn {
		return false
	}
	check, ok := until.Cond.(format.CaughtUp)
	return ok && f.scenario.FindMirror(check.Mirror) == f.stop.mirror && isSubset(f.stop.Topics, check.Topics)
}

// moveStep takes the step at an index to before a line.
func (r *runbook) moveStep(d Draft, at, before int) Draft {
	return d.move(r.statements[at].line, before, spellStep(r.do(at).(format.Act)))
}

// finishWrites puts the source's last counted writes, and the commits of their transactions, before the check at an index.
func (f failover) finishWrites(d Draft, check int) Draft {
	before := f.statements[check].line
	var open []string
	for _, u := range lists.Filter(f.uses(f.from, f.stop.Topics, f.begin, f.end), func(u use) bool { return !u.runs }) {
		if u.at > check {
			d = f.moveStep(d, u.at, before)
		}
		if f.client(u.client).Kind == format.Transactional && f.ending(u) > check {
			open = lists.AppendNew(open, u.client)
		}
	}
	for _, client := range open {
		if end := f.ending(use{client: client, at: check}); end < f.end {
			d = f.moveStep(d, end, before)
		} else {
			d = d.Insert(before, "commit "+client)
		}
	}
	return d
}

// ending returns the index of the commit or abort that follows a write, or else the number of statements.
func (f failover) ending(write use) int {
	return f.next(write.at, func(do any) bool {
		commit, commits := do.(*format.Commit)
		abort, aborts := do.(*format.Abort)
		return commits && commit.Client == write.client || aborts && abort.Client == write.client
	})
}

// closeClients closes, before the check at an index, the source's producers and the groups that the file moves or closes anyway.
func (f failover) closeClients(d Draft, check int) Draft {
	var closed []string
	for _, u := range f.running(f.from, f.stop.Topics, check) {
		kind, closing := f.client(u.client).Kind, f.closing(u)
		_, leaves := f.do(closing).(*format.Leave)
		switch {
		case kind == format.Consumer || slices.Contains(closed, u.client):
			continue
		case leaves && closing < f.end:
			d = f.moveStep(d, closing, f.statements[check].line)
		case !kind.HasGroup() || f.moves(u.client):
			d = d.Insert(f.statements[check].line, "leave "+u.client+" on "+f.from)
		}
		closed = append(closed, u.client)
	}
	return d
}

// moves reports whether a client is started on the copy.
func (f failover) moves(client string) bool {
	return slices.ContainsFunc(f.uses(f.to, f.stop.Topics, f.begin, f.end), func(u use) bool { return u.client == client })
}

// startClients moves the clients that start on the copy too early to after the stop, and has the first write wait until it is writable.
func (f failover) startClients(d Draft) Draft {
	early := lists.Filter(f.uses(f.to, f.stop.Topics, f.begin, f.stop.at), func(u use) bool {
		return u.writes || f.client(u.client).Kind.HasGroup() && f.closing(u) > f.stop.at
	})
	later := f.uses(f.to, f.stop.Topics, f.stop.at, f.end)
	check, after := f.next(f.stop.at, awaitsWritable), f.stop.at+1
	isChecked := check < f.end && (len(later) == 0 || check < later[0].at)
	if isChecked {
		after = f.next(check, func(do any) bool { return !awaitsWritable(do) })
	} else if slices.ContainsFunc(slices.Concat(early, later), func(u use) bool { return u.writes && u.at < check }) {
		d = d.Insert(f.lineAt(after), f.stop.scope().untilWritable()...)
	}
	for _, u := range early {
		d = f.moveStep(d, u.at, f.lineAt(after))
	}
	return d
}

func awaitsWritable(do any) bool {
	until, ok := do.(*format.Until)
	return ok && slices.ContainsFunc(operands.Parts(until.Cond), func(part any) bool {
		_, ok := part.(operands.Writable)
		return ok
	})
}

// isDrill reports whether the clients stay on the source, and nothing in the file says that the copy is to serve.
func (f failover) isDrill() bool {
	goal, _ := f.goal(f.stop.at)
	stays := slices.ContainsFunc(f.running(f.from, f.stop.Topics, f.end), func(u use) bool { return u.writes }) ||
		len(f.uses(f.from, f.stop.Topics, f.stop.at, f.end)) > 0
	isCopyIdle := len(f.uses(f.to, f.stop.Topics, f.begin, f.end)) == 0
	return f.end == len(f.statements) && (goal.On == f.from || goal.On == "" && stays && isCopyIdle)
}

// keepsProduction reports whether a production line after the stop names its source, or the source is used until the same mirror starts
// again.
func (f failover) keepsProduction() bool {
	if next, ok := f.do(f.end).(*format.Operate); ok && next.Request == format.StartTopics {
		if f.scenario.FindMirror(next.Mirror) == f.stop.mirror && len(f.uses(f.from, f.stop.Topics, f.stop.at, f.end)) > 0 {
			return true
		}
	}
	return f.next(f.stop.at, func(do any) bool {
		a, ok := do.(*format.Production)
		return ok && a.On == f.from && isSubset(f.stop.Topics, a.Topics)
	}) < f.end
}
