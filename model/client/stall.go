package client

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/node"
)

// A processor whose transactions keep failing is stalled, for example because an output topic was deleted. Each attempt appends to the
// logs, so the run would never be idle. A stalled processor therefore pauses for longer and longer. The runner wakes it whenever the
// scenario changes something, so that the pause does not delay its recovery.
const (
	patience     = 10 // transactions that fail in a row with the ordinary back-off
	pauseGrowth  = 4
	longestPause = 2 * 24 * 60 * id.Minute // well below the default retention of its offsets
)

// Stalled reports whether n is a processor that is stalled on some cluster. n may be nil.
func Stalled(n node.Node) bool {
	p, ok := n.(*processor)
	return ok && slices.ContainsFunc(p.instances, (*instance).stalled)
}

func (x *instance) stalled() bool { return x.failures > patience }

// pause counts a failed transaction, and has the member wait before it rejoins.
func (p *processor) pause(x *instance, m *member, out *node.Effects) {
	m.waiting = true
	if x.failures < patience {
		p.armBackoff(m.timer(groupRetryTimer), &x.failures, out)
		return
	}
	x.failures = min(x.failures+1, maxTries)
	pause := max(p.settings.RetryBackoffMax, id.Second)
	for range x.failures - patience {
		pause = min(pauseGrowth*pause, longestPause)
	}
	out.Arm(m.timer(groupRetryTimer), pause, 0)
}

// wake returns the stalled instances to the ordinary back-off.
func (p *processor) wake(out *node.Effects) {
	for _, x := range p.instances {
		if !x.stalled() {
			continue
		}
		x.failures = 0
		if m := p.member(x.cluster); m.waiting {
			out.Arm(m.timer(groupRetryTimer), 0, 0)
		}
	}
}
