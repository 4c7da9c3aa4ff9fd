package timeline

import (
	"slices"

	"mirrorsim/model/id"
)

// recency says how recent a log is. For each cluster, it has the time up to which the log has everything that was written there.
type recency []id.Duration

// longestPoll is above the time between two fetches of a healthy mirror, and below the time for which a run must be idle to be skipped.
const longestPoll = 5 * id.Minute

// skip moves the times that polls were renewing when the simulator skipped some idle time. Skipped polls have no events.
func (r recency) skip(idle period) {
	for c, at := range r {
		if at > idle.start-longestPoll {
			r[c] += idle.end - idle.start
		}
	}
}

// target is a high watermark that a source has sent, and how recent a copy is once it has reached that offset.
type target struct {
	offset  int64
	recency recency
}

// catchUp says that at some time a copy had everything that one cluster had taken by an earlier time.
type catchUp struct {
	origin   id.Cluster
	at, upTo id.Duration
}

// progress is how far one cluster has copied a partition.
type progress struct {
	recency recency
	// answered is the recency of the source's log when it last answered a fetch. A frozen broker can read that answer days later.
	answered recency
	// targets are the oldest and the newest that the copy has not reached. Under steady load it may never reach the newest.
	targets []target
	// resumed has the first catch-up with each cluster after each fault.
	resumed []catchUp
}

// aimAt adds the high watermark in the source's last answer as a target.
func (p *progress) aimAt(highWatermark int64) {
	p.targets = slices.DeleteFunc(p.targets, func(x target) bool { return x.offset >= highWatermark })
	p.targets = append(p.targets[:min(len(p.targets), 1)], target{highWatermark, slices.Clone(p.answered)})
}

// reach applies that the copy has committed its log up to the given offset. lastFault is when a fault last began or ended.
func (p *progress) reach(committed int64, now, lastFault id.Duration) {
	for len(p.targets) > 0 && p.targets[0].offset <= committed {
		for origin, upTo := range p.targets[0].recency {
			if p.recency[origin] <= lastFault && lastFault < upTo {
				p.resumed = append(p.resumed, catchUp{id.Cluster(origin), now, upTo})
			}
			p.recency[origin] = max(p.recency[origin], upTo)
		}
		p.targets = slices.Delete(p.targets, 0, 1)
	}
}
