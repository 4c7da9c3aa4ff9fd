package forecast

import "math"

// LongIdle is the idle time, in seconds, from which the retention of committed offsets is worth stating.
const LongIdle = 3600

// expiryCheck is Kafka's offsets.retention.check.interval.ms, in seconds.
const expiryCheck = 600

// retention follows the time from which each cluster counts offsets.retention.minutes for a group's commit. It takes the earliest
// time that Kafka's rules allow:
//
//   - Offsets do not expire while the group has a member that subscribes to the topic. A group that reaches a cluster before a topic is
//     writable there may subscribe to it only later, so its member is not relied on until then.
//   - Once a classic group has had a member, the time counts from when it became empty, whatever is committed later.
//   - Otherwise it counts from the last commit. A sync is a commit, but the KIP does not require one for an unchanged offset. So a sync
//     is relied on only for as long as the group had a member on the source.
type retention struct {
	plan      *Plan
	group     *Group
	at        int
	reading   bool
	early     bool // the member runs where the partition has been a mirror since it arrived
	since     [2]float64
	has       [2]bool // a commit
	hadMember [2]bool
}

// unrenewed returns, by cluster, the longest time for which a commit has been expiring when the group needs it: when a step starts the
// group there, when the partition becomes writable after that, or at the end of the plan if no member renews it then. It returns zeros for
// a plan that is too short to matter.
func (p *Plan) unrenewed(part *Partition, g *Group, frames []frame) (longest [2]float64) {
	last := &frames[len(frames)-1]
	end := last.time + last.seconds
	if end+p.Steps[0].Seconds+g.Idle+p.SyncInterval < min(LongIdle, p.OffsetsRetention[0], p.OffsetsRetention[1]) {
		return longest
	}
	r := p.newRetention(part, g)
	needs := func(c int, now float64) {
		if r.has[c] && (!r.renews() || r.at != c) {
			longest[c] = max(longest[c], now-r.since[c])
		}
	}
	for i := range frames {
		f := &frames[i]
		if r.early && !f.sides[r.at].ReadOnly {
			needs(r.at, f.time)
			r.early = false
		}
		switch {
		case f.kind == flowing:
			r.pass(f)
		case f.kind == leaving && g.Stops[f.step]:
			r.reading, r.early = false, false
		case f.kind == resetting:
			if _, applies := g.Resets[f.step]; applies {
				r.commit(p.Steps[f.step].Cluster, f.time)
			}
		case f.kind == moving && g.Moves[f.step]:
			to := p.Steps[f.step].Cluster
			needs(to, f.time)
			r.at, r.reading = to, true
			r.early = f.sides[to].ReadOnly
			r.renew(f, f.time)
		}
	}
	needs(r.at, end)
	return longest
}

func (p *Plan) newRetention(part *Partition, g *Group) *retention {
	r := &retention{plan: p, group: g, at: g.Cluster, reading: g.Active == Yes}
	r.early = r.reading && g.Cluster != part.Source && !part.Stopped
	for c := range r.since {
		r.since[c] = -part.Age[c] - g.Idle
		r.has[c] = g.Commits[c].Offset >= 0
		r.hadMember[c] = c == g.Cluster || part.Stopped
	}
	return r
}

// renews reports whether a member is sure to keep the commit from expiring.
func (r *retention) renews() bool {
	return r.reading && !r.early
}

// renew notes that the group's member runs until a time.
func (r *retention) renew(f *frame, until float64) {
	if r.renews() && f.sides[r.at].Up {
		r.since[r.at], r.has[r.at], r.hadMember[r.at] = until, true, true
	}
}

// pass follows a period in which the member reads and a mirror may sync.
func (r *retention) pass(f *frame) {
	end := f.time + f.seconds
	r.renew(f, end)
	for c, side := range f.sides {
		if !side.Copying || !r.group.Synced[side.Mirror] || !r.has[1-c] || r.reading && r.at == c {
			continue
		}
		r.commit(c, min(end, r.since[1-c])-r.plan.SyncInterval)
	}
}

// commit notes that a sync or the operator commits for the group, which has no member on cluster c.
func (r *retention) commit(c int, now float64) {
	if !r.has[c] {
		r.has[c], r.since[c] = true, math.Inf(-1)
	}
	if now > r.since[c]+r.plan.OffsetsRetention[c]+expiryCheck { // the empty group has expired, and the commit creates it again
		r.hadMember[c] = false
	}
	if !r.hadMember[c] {
		r.since[c] = max(r.since[c], now)
	}
}
