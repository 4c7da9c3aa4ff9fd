package ledger

import (
	"cmp"
	"math"
	"slices"

	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/internal/committed"
	"mirrorsim/checkers/internal/depend"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Pending is a partition of which a liveness property does not hold yet, and why.
type Pending struct {
	Property  property.ID
	Cluster   id.Cluster
	Partition id.Partition
	Why       string    // what follows "B/t-0 "
	Facts     [2]string // what is asked for, and what is so
	Accepted  bool      // the wait is one that the design accepts (section 13): a limit, and no violation
	Excuse    string    // why nothing is promised of it: the run went beyond the budget of faults; "" if it did not

	// RetryStart is when the partition left a FAILED state in which it was allowed to stay, or 0. It may return to that state, so the
	// outcome is open until the retry ends. For a lag, it can also be when the leader last truncated.
	RetryStart id.Duration

	carrier // of the facts behind Why
}

type carrier = about.Carrier

// Task is one partition on one cluster of which one liveness property is asked.
type Task struct {
	Property property.ID
	Pt       *Part
	Cp       *ClusterPart
	Cluster  id.Cluster
	client   id.Node    // ConsumerProgress: the consumer
	read     *readState // and its reading
	writes   bool       // BecomesWritable: client is a producer, whose writes must be acknowledged
}

// Pending is everything that is not as the second phase of a run asks for, while the brokers of core are up, and the
// others are down or keep their faults for good. It is ordered by partition, cluster and property.
//
// A cluster without a broker in the core is lost: nothing is asked of it, and no partition is asked to catch up with it.
func (l *Ledger) Pending(core id.Set) []Pending {
	var list []Pending
	l.Tasks(core, func(t Task) {
		if p, ok := l.PendingOf(t, core); ok {
			list = append(list, p)
		}
	})
	return list
}

// Tasks are what the second phase asks of each partition.
func (l *Ledger) Tasks(core id.Set, yield func(Task)) {
	afflicted := make([]*Part, l.Clusters) // any one partition of each cluster
	for c := range afflicted {
		afflicted[c], _ = l.beside(nil, id.Cluster(c), core)
	}
	for _, x := range l.Index {
		pt := l.Parts[x.Slot]
		for n, cp := range pt.In {
			c := id.Cluster(n)
			if !cp.Registered || l.lost(c, core) {
				continue
			}
			ask := func(p property.ID) { yield(Task{Property: p, Pt: pt, Cp: cp, Cluster: c}) }
			ask(property.IsrHeals)
			want := l.Topics[pt.Topic].Desired[c]
			source := l.SourceCluster(c, l.Topics[pt.Topic].Mirror[c])
			gone := source != NoCluster && l.lost(source, core)
			left := want == record.WantNone && len(cp.Mirrors) > 0
			if want == record.WantStopped || want != record.WantNone && !gone || left {
				ask(property.ReachesDesired)
			}
			there := source == NoCluster || pt.In[source].Registered // a topic that its source has deleted has no lag
			if want == record.WantMirroring && !gone && there && !l.failed(pt, c) {
				ask(property.LagDrains)
			}
			if want == record.WantMirroring && !gone && afflicted[c] != nil && l.Afflicted(pt, c, core) == "" {
				ask(property.FaultIsolation)
			}
			if want == record.WantStopped || left {
				ask(property.BecomesWritable)
			}
			if (lastingFaults{l, core}).starvesProducer(placed{pt, c}) {
				yield(Task{Property: property.BecomesWritable, Pt: pt, Cp: cp, Cluster: c, client: cp.timeouts.client, writes: true})
			}
			if l.unfinishedEnd(pt, c, core) != nil {
				ask(property.ConsumerProgress)
			}
			l.readings(pt, c, func(n id.Node, r *readState) {
				yield(Task{Property: property.ConsumerProgress, Pt: pt, Cp: cp, Cluster: c, client: n, read: r})
			})
		}
	}
}

// unfinishedEnd returns a transaction that a partition of __transaction_state has prepared and not completed, although every
// replica that it needs is up. Its producer is blocked, and so is any read_committed consumer that lacks a marker.
func (l *Ledger) unfinishedEnd(pt *Part, c id.Cluster, core id.Set) *record.Transaction {
	down := func(p id.Partition) bool { return l.Replicas(c, p)&^core != 0 }
	var seen [math.MaxUint8 + 1]bool
	for _, b := range slices.Backward(pt.In[c].History.Batches) {
		if len(b.Transactions) == 0 || down(pt.ID) {
			break
		}
		t := &b.Transactions[0]
		prepared := t.State == record.PrepareCommit || t.State == record.PrepareAbort
		if b.Held && !seen[t.Client] && prepared && !slices.ContainsFunc(t.Partitions, down) {
			return t
		}
		seen[t.Client] = seen[t.Client] || b.Held
	}
	return nil
}

// damageToMarkers describes the damage that can keep the coordinator on cluster c from completing a prepared transaction.
func (l *Ledger) damageToMarkers(c id.Cluster, prepared *record.Transaction) string {
	dependencies := []depend.Dependency{depend.Place{Cluster: c}.TransactionalID(prepared.Client)}
	for _, p := range prepared.Partitions {
		at := depend.At(c, p)
		dependencies = append(dependencies, at.Log(committed.Any), at.MirrorStates())
	}
	return l.DamageTo(dependencies...)
}

// damageToLastStable describes the damage that can hold back the last stable offset of t's partition.
func (l *Ledger) damageToLastStable(t Task) string {
	at := depend.At(t.Cluster, t.Pt.ID)
	dependencies := []depend.Dependency{at.Log(committed.Any), at.MirrorStates()}
	if s := l.LeaderLog(t.Pt, t.Cluster); s != nil && len(s.Open) > 0 {
		dependencies = append(dependencies, at.Producer(s.Open[0].producer))
	}
	return l.DamageTo(dependencies...)
}

// readings are the consumers of the partition on a cluster that go on reading. One that told the application of an error
// has stopped, and so has one that has left its group there.
func (l *Ledger) readings(pt *Part, c id.Cluster, yield func(id.Node, *readState)) {
	for n, k := range l.Clients {
		if k == nil || l.Nodes[n].Down {
			continue
		}
		for i := range k.reads {
			if r := &k.reads[i]; r.slot == pt.Slot && r.cluster == c && !r.given && !r.left {
				yield(id.Node(n), r)
			}
		}
	}
}

// lost tells whether no broker of the cluster is in the core.
func (l *Ledger) lost(c id.Cluster, core id.Set) bool {
	for n := range l.Nodes {
		if l.Nodes[n].Cluster == c && core.Has(id.Node(n)) {
			return false
		}
	}
	return true
}

// damageToReplication describes the damage that has left the log of t's leader ending in a compaction gap, or returns "". A follower
// cannot cross that gap until a batch follows it, so it stays out of the ISR, and every task may wait for a commit in vain.
func damageToReplication(l *Ledger, t Task) string {
	s := l.LeaderLog(t.Pt, t.Cluster)
	if s == nil || len(s.Log) == 0 || s.Log[len(s.Log)-1].Now != nil {
		return ""
	}
	return l.DamageTo(depend.At(t.Cluster, t.Pt.ID).Log(committed.Offsets(s.End, s.End)))
}

// PendingOf tells whether t is not done, and says why.
func (l *Ledger) PendingOf(t Task, core id.Set) (Pending, bool) {
	p := Pending{Property: t.Property, Cluster: t.Cluster, Partition: t.Pt.ID, RetryStart: optionalRetryStart(l, t, core)}
	at := depend.At(t.Cluster, t.Pt.ID)
	lasting := lastingFaults{l, core}
	subject := about.Partition(l.Topology.Names, symptom.WrongState, t.Cluster, t.Pt.ID).On(t.Cp.Leader).
		InState(t.Cp.State).Desiring(l.Topics[t.Pt.Topic].Desired[t.Cluster])
	switch t.Property {
	case property.IsrHeals:
		subject, p.Why, p.Facts = l.unhealed(subject, t.Cp, core, lasting.mayStayInISR(placed{t.Pt, t.Cluster}))
	case property.ReachesDesired:
		subject, p.Why, p.Facts = wrongState(l, subject, t, core)
		p.Accepted = l.awaitsReplica(t, core) || l.awaitsChain(t, core) || l.awaitsDeletion(t, core)
		if p.Why == "" && lasting.missesSource(t) {
			var fewRetries bool
			p.Why, p.Facts, fewRetries = lasting.judgeMissedSource(t)
			p.Accepted = p.Accepted || fewRetries
		}
		p.Excuse = l.DamageTo(at.MirrorStates())
	case property.LagDrains:
		subject = subject.Shows(symptom.Lag)
		p.Why, p.Facts = l.lagging(t)
		if log := l.LeaderLog(t.Pt, t.Cluster); log != nil { // copying begins again after a truncation
			p.RetryStart = max(p.RetryStart, log.truncatedAt)
		}
		p.Accepted = l.awaitsReplica(t, core) || l.awaitsChain(t, core)
	case property.FaultIsolation:
		if !l.failed(t.Pt, t.Cluster) {
			subject = subject.Shows(symptom.Lag)
		}
		p.Why, p.Facts = l.infected(t, core)
	case property.BecomesWritable:
		if t.writes {
			subject = subject.Shows(symptom.WritesTimeOut).Client(t.client)
			p.Why = "has let " + Num(int64(t.Cp.timeouts.count)) + " writes of " + l.Name(t.client) + " in a row time out"
			p.Facts = [2]string{"a writable partition must acknowledge a write", "the partition " + p.Why}
			break
		}
		if subject = subject.Shows(symptom.NotWritable); t.Cp.Leader == id.None {
			subject = subject.Shows(symptom.NoLeader)
		}
		p.Why, p.Facts = l.readOnlyStill(t)
	case property.ConsumerProgress:
		if t.read == nil {
			if prepared := l.unfinishedEnd(t.Pt, t.Cluster, core); prepared != nil {
				subject = subject.Shows(symptom.UnfinishedTransaction).Client(prepared.Client)
				p.Why = "still has the transaction of " + l.Name(prepared.Client) + " in state " + prepared.State.String()
				p.Excuse = l.damageToMarkers(t.Cluster, prepared)
			}
			p.Facts = [2]string{"a prepared transaction must complete", "the partition " + p.Why}
			break
		}
		subject, p.Why, p.Facts, p.Accepted = l.unread(subject, t, core)
		if t.read.committed { // derived, like everything about transactions
			p.Excuse = l.damageToLastStable(t)
		}
		p.Excuse = cmp.Or(p.Excuse, l.damageToProcessor(t)) // a processor writes transactions, whatever it reads
	}
	if p.Why != "" {
		p.carrier, p.Excuse = about.Carry(subject), cmp.Or(p.Excuse, damageToReplication(l, t))
		if obstacle := lasting.obstacle(t); obstacle != "" {
			p.Why, p.Accepted = p.Why+"; "+obstacle, true
		}
	}
	return p, p.Why != ""
}

// wrongState says why t's partition may not stay in its mirror state. why is "" if it may.
func wrongState(l *Ledger, subject about.Subject, t Task, core id.Set) (_ about.Subject, why string, facts [2]string) {
	if why, facts = l.unreached(t, l.Topics[t.Pt.Topic].Desired[t.Cluster]); why != "" {
		return subject, why, facts
	}
	if why, facts = l.groundless(t); why != "" {
		return subject, why, facts
	}
	if why, facts = l.stuck(t); why != "" {
		return subject.Shows(symptom.UnstoppableFailure), why, facts
	}
	why, facts = l.unretried(t, core)
	return subject, why, facts
}

// awaitsReplica tells whether the partition waits for a replica that is down for good, as alignment and ULE_RECOVERY do
// under unclean-election support, for ever if need be (section 13 of the design).
func (l *Ledger) awaitsReplica(t Task, core id.Set) bool {
	waits := t.Cp.State == record.Preparing || t.Cp.State == record.UleRecovery
	return waits && l.UncleanSupport(t.Pt, t.Cluster) && t.Cp.replicas&^core != 0
}

// awaitsDeletion reports whether the source lacks the partition and one of its brokers is down for good. A mirror believes that
// only when every source broker has said so, because one may have stale metadata. There is nothing to mirror; the way out is a stop.
func (l *Ledger) awaitsDeletion(t Task, core id.Set) bool {
	source := l.upstream(t.Pt, t.Cluster)
	if source == NoCluster || t.Pt.In[source].Registered || l.Topics[t.Pt.Topic].Desired[t.Cluster] == record.WantStopped {
		return false
	}
	return slices.ContainsFunc(l.Parts, func(pt *Part) bool { return pt.In[source].replicas&^core != 0 })
}

// awaitsChain tells whether the partition's lookup waits for a cluster that is lost. Where reverse mirrors are checked (D20) its
// source asks the one that it mirrors the topic from itself whether the chain leads back, and only a clear answer will do: a cluster that
// cannot be reached may come back and close the loop. The way out is a stop of the mirror from the lost cluster.
func (l *Ledger) awaitsChain(t Task, core id.Set) bool {
	if !l.Topology.ChecksReverse || t.Cp.State != record.Preparing {
		return false
	}
	at := l.upstream(t.Pt, t.Cluster)
	for range l.Clusters {
		if at == NoCluster || l.lost(at, core) {
			return false
		}
		if at = l.upstream(t.Pt, at); at != NoCluster && l.lost(at, core) {
			return true
		}
	}
	return false
}

// unread says what a consumer has not read yet: it is to be at the leader's high watermark, at the end of all that is
// there. A transaction that stays open for ever is no end for read_committed, but where only a stop could end it.
func (l *Ledger) unread(subject about.Subject, t Task, core id.Set) (about.Subject, string, [2]string, bool) {
	r, s := t.read, l.LeaderLog(t.Pt, t.Cluster)
	if s == nil || r.next <= s.HighWatermark && s.nextFrom(r.next) >= s.HighWatermark {
		return subject, "", [2]string{}, false
	}
	subject = subject.Shows(symptom.StuckConsumer).Client(t.client).At(r.next)
	facts := [2]string{"the high watermark is " + Num(s.HighWatermark), l.Name(t.client) + " is at offset " + Num(r.next)}
	why := "has consumer " + l.Name(t.client) + " stuck at offset " + Num(r.next) + ", with the high watermark at " + Num(s.HighWatermark)
	if r.next < 0 {
		why = "has consumer " + l.Name(t.client) + " without a fetch position"
	}
	accepted := false
	stable := s.LastStable()
	if len(s.Open) > 0 { // a producer snapshot may remember its compacted batches
		stable = min(stable, max(s.Open[0].First, s.Start))
	}
	if r.committed && r.next >= 0 && s.nextFrom(max(r.next, s.Start)) >= stable {
		subject = subject.Shows(symptom.StuckLastStableOffset)
		if open := pinning(s, stable); open != nil {
			subject = subject.Transaction(open.First)
		}
		why += "; the last stable offset is stuck because " + Pinned(s, stable)
		accepted = l.Endless(t, core)
	}
	return subject, why, facts, accepted
}

// Endless tells whether only an operator could end a transaction that is open in a mirror: the partition is paused, or FAILED, with the
// way out that he has, or follows a cluster that is lost, or one of which the same is so; or the two follow each other, which both are
// refused (D20); or its alignment waits for a replica or a cluster that is down for good.
func (l *Ledger) Endless(t Task, core id.Set) bool {
	at := t.Cluster
	for range l.Clusters {
		source, link := l.AligningTo(t.Pt.In[at], at), Task{Pt: t.Pt, Cp: t.Pt.In[at], Cluster: at}
		switch {
		case source == NoCluster:
			return false
		case l.lost(source, core), l.failed(t.Pt, at), t.Pt.In[at].State == record.Paused, source == t.Cluster:
			return true
		case l.awaitsReplica(link, core), l.awaitsChain(link, core), l.awaitsDeletion(link, core):
			return true
		}
		at = source
	}
	return false
}

func (l *Ledger) unhealed(subject about.Subject, cp *ClusterPart, core, harmless id.Set) (about.Subject, string, [2]string) {
	if cp.Leader == id.None {
		return subject.Shows(symptom.NoLeader).OnAll(cp.Electable()), "has no leader; its electable replicas are" + l.set(cp.Electable()),
			[2]string{"the live brokers are" + l.set(core), "the metadata log names no leader"}
	}
	subject = subject.Shows(symptom.WrongISR).OnAll(cp.ISR)
	if dead := cp.ISR &^ core &^ harmless; dead != 0 {
		return subject, "still has" + l.set(dead) + " in its ISR, which is" + l.set(cp.ISR),
			[2]string{"the live brokers are" + l.set(core), "the ISR is" + l.set(cp.ISR)}
	}
	if out := cp.replicas & core &^ cp.ISR; out != 0 {
		return subject.OnAll(out), "is missing" + l.set(out) + " from its ISR, which is" + l.set(cp.ISR),
			[2]string{"the live replicas are" + l.set(cp.replicas&core), "the ISR is" + l.set(cp.ISR)}
	}
	return subject, "", [2]string{}
}

// set spells brokers out, each with a space before it.
func (l *Ledger) set(s id.Set) string {
	text := ""
	for n := id.Node(0); n < id.MaxBrokers; n++ {
		if s.Has(n) {
			text += " " + l.Name(n)
		}
	}
	if text == "" {
		return " empty"
	}
	return text
}

// desiredStates are the actual states that desired ones ask for.
var desiredStates = [...]record.State{
	record.WantNone:      record.Unknown,
	record.WantMirroring: record.Mirroring,
	record.WantPaused:    record.Paused,
	record.WantStopped:   record.Stopped,
}

func (l *Ledger) unreached(t Task, desired record.Desired) (string, [2]string) {
	want, state := desiredStates[desired], t.Cp.State
	if state == want || l.refused(t.Pt, t.Cluster) != record.NoReason {
		return "", [2]string{}
	}
	facts := [2]string{"the desired state is " + want.String(), "the committed state is " + state.Name(l.Topology.Names)}
	if state == record.Failed {
		return "is FAILED with no recorded error instead of " + want.String(), facts
	}
	return "is " + state.Name(l.Topology.Names) + " instead of " + want.String(), facts
}

// groundless tells of a partition that is FAILED for good because its source has no last mirrored position: that is to save its
// records, and where it had none nothing needs to be saved, and no request would bring it on (D49).
func (l *Ledger) groundless(t Task) (string, [2]string) {
	s := l.StandingLog(t.Pt, t.Cluster)
	if t.Cp.State != record.Failed || t.Cp.Failure.reason != record.PositionMissing || s == nil || s.hasRecords() || t.Cp.Failure.guards {
		return "", [2]string{}
	}
	return "is FAILED because " + t.Cp.Failure.reason.String() + ", although its log has no records that mirroring could overwrite",
		[2]string{"the partition is permanently FAILED: " + t.Cp.Failure.reason.String(), "its log has only markers written by earlier stops"}
}

// hasRecords reports whether the log holds more than the markers of stops; s may be nil.
func (s *Shadow) hasRecords() bool {
	return s != nil && slices.ContainsFunc(s.Log, func(x Entry) bool {
		return x.Batch.Control != record.MirrorPidReset && x.Batch.Control != record.Abort
	})
}

// stuck tells of a partition that is FAILED for good and has no sure way out: it is not tried again, a recovery brings it back to a
// state that fails for the same reason, what is mirrored can neither be deleted nor written, and a stop is refused as well (D18), but in
// the moment between a recovery and the next failure.
func (l *Ledger) stuck(t Task) (string, [2]string) {
	if !l.Topology.RefusesFailed || t.Cp.State != record.Failed || t.Cp.Failure.Attempts != record.NotRetryable {
		return "", [2]string{}
	}
	if t.Cp.Failure.reason == record.SourceDiverged { // the log was truncated before it failed, so a recovery succeeds
		return "", [2]string{}
	}
	return "is permanently FAILED because " + t.Cp.Failure.reason.String() + ", and cannot be stopped in that state",
		[2]string{"the failure is not retried: " + t.Cp.Failure.reason.String(), "a stop is rejected while the partition is FAILED"}
}

// lagging holds the destination against its source as it is, not only against what the destination has heard last: that
// is 0 as long as nothing is heard.
func (l *Ledger) lagging(t Task) (string, [2]string) {
	facts := [2]string{"the partition should be mirroring", ""}
	lag, known := l.Lag(t.Cluster, t.Pt.ID)
	if !known {
		facts[1] = "its lag is unknown"
		return "has had no fetch response from its source in leader epoch " + Num(int64(t.Cp.LeaderEpoch)), facts
	}
	source := l.SourceCluster(t.Cluster, l.Topics[t.Pt.Topic].Mirror[t.Cluster])
	if source != NoCluster {
		if s := l.LeaderLog(t.Pt, source); s != nil {
			lag += s.HighWatermark - t.Cp.Heard.End
		}
	}
	if lag == 0 {
		return "", facts
	}
	facts[1] = "its lag is " + Num(lag)
	return "has lag " + Num(lag), facts
}

func (l *Ledger) readOnlyStill(t Task) (string, [2]string) {
	s, wanted := l.LeaderLog(t.Pt, t.Cluster), "stopped"
	takes := s != nil && s.writable && t.Cp.Current(t.Cp.Leader, s)
	if l.Topics[t.Pt.Topic].Desired[t.Cluster] == record.WantNone {
		takes, wanted = l.PartWritable(t.Pt, t.Cluster), "an ordinary topic"
	}
	if takes {
		return "", [2]string{}
	}
	leader := "there is no leader"
	if t.Cp.Leader != id.None {
		leader = l.Name(t.Cp.Leader) + " is the leader in epoch " + Num(int64(t.Cp.LeaderEpoch)) + " and rejects writes"
	}
	return "should be " + wanted + " but is not writable: " + leader, [2]string{"the partition should be " + wanted, leader}
}
