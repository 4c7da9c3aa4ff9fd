package linearize

import (
	"slices"

	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// branch is one version of a partition's committed log. A branch only grows, and successive leaders share it. When a mirror
// or a fault outside the fault model removes batches, the leader continues on a new branch that keeps the rest. Deposed leaders
// and responses in flight are still judged against the old one.
type branch struct {
	crossLog
	partition *partition
	in        *incarnation
	epoch     int32 // the newest leader epoch when it was forked
	loaded    int64 // in __mirror_state: the entries began with the records below this offset
	window    window[logState]
	base      int64 // the end when the window began
}

// logState is the end offset of a branch, which determines its contents.
type logState int64

func (s logState) describe(*id.Names) string { return "the log ends at offset " + spell.Num(int64(s)) }

// appendAct adds a batch to a log that ends at after. A mirror of a compacted log may leave a gap before base.
type appendAct struct {
	defect
	node             id.Node
	after, base, end int64
}

func (a *appendAct) apply(s logState) (logState, bool) {
	return logState(a.end), a.defect == "" && int64(s) == a.after
}

// uncommittedAck is the defect of a client's append.
const uncommittedAck defect = "it was acknowledged but not committed there"

func (a *appendAct) addTo(x about.Subject) about.Subject {
	if a.defect == uncommittedAck {
		return x.Shows(symptom.UncommittedAcknowledgement).Client(a.node).At(a.base)
	}
	return x.On(a.node).At(a.base)
}

func (a *appendAct) describe(n *id.Names) string {
	return "the append by " + n.Node(a.node) + " at offset " + spell.Num(a.base)
}

// fetchAct is a fetch that returned batches. It need not reach the end, because a new leader's high watermark may lag.
type fetchAct struct {
	defect
	node     id.Node
	from, to int64
}

func (a *fetchAct) apply(s logState) (logState, bool) { return s, a.defect == "" && int64(s) >= a.to }

func (a *fetchAct) addTo(x about.Subject) about.Subject { return x.Client(a.node).At(a.from) }

func (a *fetchAct) describe(n *id.Names) string {
	return "the read by " + n.Node(a.node) + " from offset " + spell.Num(a.from) + " to " + spell.Num(a.to)
}

// leaderAct observes a leader's log, which has the committed batches below an offset.
type leaderAct struct {
	node  id.Node
	below int64
}

func (a *leaderAct) apply(s logState) (logState, bool) { return s, int64(s) <= a.below }

func (a *leaderAct) addTo(x about.Subject) about.Subject { return x.On(a.node).At(a.below) }

func (a *leaderAct) describe(n *id.Names) string {
	return "the log of " + n.Node(a.node) + ", which matches the committed log only below offset " + spell.Num(a.below)
}

// Log returns the committed log of a partition on a cluster.
func (c *CrossCheck) Log(cl id.Cluster, p id.Partition) *crossLog {
	return &c.partition(cl, p).newest().log.crossLog
}

func (o *branch) current() bool { return o != nil && o.in.log == o }

// lead puts a new leader on a branch. After a clean election it may lack only the batches that its own power loss removed.
func (c *CrossCheck) lead(p *partition, r *replica, e *event.Event) {
	leader := typed.AsBecameLeader(e)
	t := term{r.node, leader.LeaderEpoch}
	in := p.incarnationOf(r, t)
	o := in.log
	unclean := slices.ContainsFunc(in.unclean, func(u int32) bool { return in.epoch < u && u <= t.epoch })
	faulted, deposed := unclean || r.lostEnd > 0, t.epoch < in.epoch
	common := p.divergence(&o.crossLog, &r.crossLog, 0, min(o.end, r.end))
	if !deposed && !unclean && common < o.end {
		o.observeLeader(r, max(common, r.lostEnd), e.Index)
	}
	if unclean && leader.HighWatermark < o.start { // its uncommitted batches cannot be compared with deleted ones
		common = min(common, leader.HighWatermark)
	}
	r.leads, r.elected, r.lostEnd = nil, in.elected[t], 0
	in.faulted = in.faulted || faulted
	overcleaned := in.faulted && len(p.cleaned) > 0 // its cleaner may have relied on records that the fault removed
	forks := faulted || overcleaned || common < o.end || deposed && (t.epoch < o.epoch || leader.HighWatermark > o.end)
	if forks {
		c.closeLog(o, e.Index)
	}
	if r.leads = o; !deposed {
		in.leader, in.epoch = r, t.epoch
	}
	if forks {
		if faulted {
			p.damaged = p.damaged || common < o.end // a deleted marker still shapes the producer state
			c.lose(p, o.from(common)...)
		}
		c.fork(r, common, e.Index)
	}
	if forks || !deposed && r.end < o.loaded { // the branch's first leader may have loaded batches that were never committed
		c.reloadEntries(r, e.Index)
	}
	r.leads.trim(r.start)
	c.commit(r, leader.HighWatermark, e)
}

// fork moves a leader to a new branch that keeps the batches below end. The newest leader's branch is the current one.
func (c *CrossCheck) fork(r *replica, end int64, at uint64) {
	o := r.leads
	c.closeLog(o, at)
	r.leads = &branch{crossLog: o.crossLog, partition: o.partition, in: o.in, epoch: o.in.epoch, base: end, window: window[logState]{from: at}}
	if r.leads.truncate(end); o.in.leader == r {
		o.in.log = r.leads
	}
}

// commit appends the batches below a leader's high watermark to its branch. An append lasts from its call to its commit,
// which must precede an acknowledgement with acks=all.
func (c *CrossCheck) commit(r *replica, highWatermark int64, e *event.Event) {
	o := r.leads
	for _, b := range r.from(o.end) {
		if b.Last >= highWatermark {
			break
		}
		a, called := &appendAct{o.partition.invalid[idOf(b)], r.node, o.end, b.Base, b.Last + 1}, e.Index
		if x := o.partition.produces[contentOf(b)]; x != nil {
			a.node, called, x.offsets = x.client, x.called, append(x.offsets, b.Base)
		}
		if e.Kind == event.HighWatermark && o.current() {
			delete(o.in.truncated, idOf(b))
		}
		if o.in.faulted && !o.current() {
			c.lose(o.partition, b)
		}
		o.add(b)
		c.tellLog(o, a.node, a, called, e.Index)
		if o.current() && b.Base >= o.loaded {
			c.commitStates(o.partition, b, e)
		}
	}
}

// tellLog adds an operation. A window may end after any operation, because a read stays valid as its branch grows.
func (c *CrossCheck) tellLog(o *branch, n id.Node, a act[logState], call, ret uint64) {
	if o.window.tell(n, a, call, ret); o.window.full() || !o.current() {
		c.closeLog(o, ret)
	}
}

// observeLeader claims that r has the committed batches from an offset on, except those that a mirror has truncated.
func (o *branch) observeLeader(r *replica, from int64, at uint64) {
	a, lacks := &leaderAct{r.node, o.end}, o.partition.missing(&o.crossLog, &r.crossLog, from, o.end)
	if i := slices.IndexFunc(lacks, func(b *record.Batch) bool { return !o.in.truncated[idOf(b)] }); i >= 0 {
		a.below = lacks[i].Base
	}
	o.window.claim(r.node, a, at)
}

func (c *CrossCheck) closeLog(o *branch, at uint64) {
	if r := o.in.leader; len(o.window.ops) > 0 && r != nil && r.leads == o {
		o.observeLeader(r, min(o.base, r.end), at)
	}
	subject := about.Partition(c.Topology.Names, symptom.NonlinearizableLog, o.partition.cluster, o.partition.id)
	o.window.close(c, subject, subject.Where(), logState(o.base), at)
	o.base = o.end
}
