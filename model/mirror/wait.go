package mirror

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/point"
	"mirrorsim/model/replica"
)

// wait tracks one outstanding request, with its timeout and back-off, or whatever else its owner is blocked on.
type wait struct {
	timer       uint8 // the kind of timer that it uses
	on          blocker
	correlation uint32      // with onResponse
	failpoint   point.Point // with onFailpoint
	attempts    uint8       // back-offs since the last success
}

type blocker uint8

const (
	onNothing      blocker = iota
	onResponse             // a response or its timeout
	onBackOff              // the timer
	onReplication          // a change of the ISR, the high watermark or a follower's log end offset
	onVerification         // the fetcher, to find that the log matches the source's
	onFailpoint            // the simulator, which may inject a fault here
	onRefill               // the fetcher, to fill the side log
)

// request starts the timeout of a new request to server, and returns its correlation id. Responses to earlier requests are then
// ignored. A failed connection is noticed within interval.
func (w *wait) request(l leader, server id.Node, interval id.Duration) uint32 {
	w.on, w.correlation = onResponse, l.manager.nextCorrelation()
	l.Out.Await(l.timer(w.timer), server, interval)
	return w.correlation
}

// expect starts the timeout of an operation whose completion the caller recognizes by itself.
func (w *wait) expect(l leader, timeout id.Duration) {
	w.on, w.correlation = onResponse, 0
	l.Out.Arm(l.timer(w.timer), timeout, 0)
}

func (w *wait) awaits(correlation uint32) bool {
	return w.on == onResponse && w.correlation == correlation
}

// backOff schedules another attempt. The delay doubles until done is called.
func (w *wait) backOff(l leader) {
	w.on = onBackOff
	l.Out.Arm(l.timer(w.timer), min(l.Settings.RetryBackoff<<w.attempts, l.Settings.RetryBackoffMax), l.Settings.RetryBackoff/5)
	w.attempts = min(w.attempts+1, 16)
}

// sleep schedules another attempt after delay, with 20% jitter.
func (w *wait) sleep(l leader, delay id.Duration) {
	w.on = onBackOff
	l.Out.Arm(l.timer(w.timer), delay, delay/5)
}

func (w *wait) done(l leader) {
	*w = wait{timer: w.timer}
	l.Out.Cancel(l.timer(w.timer))
}

func (p *partition) timer(kind uint8) node.Timer { return node.Timer{Kind: kind, Partition: p.id} }

// request returns the correlation id for the activity's next request, which goes to server.
func (l leader) request(server id.Node) uint32 {
	return l.wait.request(l, server, l.Settings.FetchTimeout)
}

// timerFired repeats the activity's current step, unless the activity has its own way to handle a timeout.
func (l leader) timerFired() {
	if a, ok := l.activity.(interface{ timedOut(leader) }); ok && l.wait.on == onResponse {
		a.timedOut(l)
	} else if l.wait.on == onResponse || l.wait.on == onBackOff {
		l.resume()
	}
}

// replicated returns done. If that is false, the activity runs again when replication makes progress.
func (l leader) replicated(done bool) bool {
	if !done {
		l.wait.on = onReplication
	}
	return done
}

// yield lets the simulator inject a fault before the activity runs again. A real broker would continue at once.
func (l leader) yield(at point.Point) {
	l.wait.on, l.wait.failpoint = onFailpoint, at
	m := l.manager
	m.yielded = append(slices.DeleteFunc(m.yielded, func(x id.Partition) bool { return x == l.id }), l.id)
}

// Point returns the failpoint that a partition has reached first, or point.None.
func (m *Manager) Point() point.Point {
	for _, x := range m.yielded {
		if p := m.find(x); p != nil && p.wait.on == onFailpoint {
			return p.wait.failpoint
		}
	}
	return m.hosts.Point()
}

// Resume continues after that failpoint and returns the partition.
func (m *Manager) Resume(env *replica.Env) (id.Partition, bool) {
	if m.hosts.Point() != point.None {
		return m.hosts.Resume(m.hostEnv(env)), true
	}
	for len(m.yielded) > 0 {
		l, ok := m.leader(m.yielded[0], env)
		m.yielded = slices.Delete(m.yielded, 0, 1)
		if ok && l.wait.on == onFailpoint {
			l.resume()
			return l.id, true
		}
	}
	return id.Partition{}, false
}

// awaiting returns the activity of partition x if it is an A that waits for the given response.
func awaiting[A activity](m *Manager, x id.Partition, correlation uint32, env *replica.Env) (a A, l leader, ok bool) {
	if l, ok = m.leader(x, env); !ok || !l.wait.awaits(correlation) {
		return a, l, false
	}
	a, ok = l.activity.(A)
	return a, l, ok
}
