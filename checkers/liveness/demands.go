package liveness

import (
	"cmp"
	"math"
	"slices"

	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// This file has one function for each liveness property, followed by its helpers.

// subject starts the subject of a violation of t.
func (v Judge) subject(t Task, s symptom.Symptom) about.Subject {
	partition := about.Partition(v.ledger.Topology.Names, s, t.Cluster, t.Pt.ID)
	return partition.On(t.Cp.Leader).InState(t.Cp.State).Desiring(v.desired(t.place()))
}

// isrHeals demands a leader, and an ISR that has every replica in the core and no broker that hinders it.
func (v Judge) isrHeals(t Task) progress {
	cp, names := t.Cp, v.brokerNames
	if cp.Leader == id.None {
		return unfinished(v.subject(t, symptom.NoLeader).OnAll(cp.Electable()),
			"has no leader; its electable replicas are"+names(cp.Electable()),
			"the live brokers are"+names(v.core), "the metadata log names no leader")
	}
	if dead := cp.ISR &^ v.core &^ v.mayStayInISR(t.place()); dead != 0 {
		return unfinished(v.subject(t, symptom.WrongISR).OnAll(cp.ISR),
			"still has"+names(dead)+" in its ISR, which is"+names(cp.ISR),
			"the live brokers are"+names(v.core), "the ISR is"+names(cp.ISR))
	}
	if out := cp.Assigned & v.core &^ cp.ISR; out != 0 {
		return unfinished(v.subject(t, symptom.WrongISR).OnAll(cp.ISR|out),
			"is missing"+names(out)+" from its ISR, which is"+names(cp.ISR),
			"the live replicas are"+names(cp.Assigned&v.core), "the ISR is"+names(cp.ISR))
	}
	return progress{}
}

// brokerNames lists brokers, each with a space before it.
func (v Judge) brokerNames(brokers id.Set) string {
	text := ""
	for n := id.Node(0); brokers != 0; n++ {
		if brokers.Has(n) {
			text += " " + v.ledger.Name(n)
		}
		brokers = brokers.Without(n)
	}
	return cmp.Or(text, " empty")
}

// desiredStates are the actual states that desired ones ask for.
var desiredStates = [...]record.State{
	record.WantNone:      record.Unknown,
	record.WantMirroring: record.Mirroring,
	record.WantPaused:    record.Paused,
	record.WantStopped:   record.Stopped,
}

// reachesDesired demands the desired state, or a FAILED state that has a cause and a way out.
func (v Judge) reachesDesired(t Task) progress {
	p := v.wrongState(t)
	if p.status == done && t.Cp.State == record.Failed {
		p = v.wrongFailure(t)
	}
	if p.status == done {
		return p
	}
	requested := v.ledger.Topic(t.Pt).DesiredBy[t.Cluster]
	p.excuse = v.ledger.Histories.DamageTo(depend.Since(depend.At(t.Cluster, t.Pt.ID).MirrorStates(), requested))
	return p.waitingFor(v.protocolWait(t.place()))
}

// wrongState is pending if t's partition is neither in its desired state, nor refused by its source.
func (v Judge) wrongState(t Task) progress {
	want, state := desiredStates[v.desired(t.place())], t.Cp.State
	if state == want || v.ledger.Mirrors.WhyFailed(t.Pt, t.Cluster) != record.NoReason {
		return progress{}
	}
	name := state.Name(v.ledger.Topology.Names)
	why := "is " + name + " instead of " + want.String()
	if state == record.Failed {
		why = "is FAILED with no recorded error instead of " + want.String()
	}
	return unfinished(v.subject(t, symptom.WrongState), why, "the desired state is "+want.String(), "the committed state is "+name)
}

// wrongFailure is pending if t's partition, which is FAILED, may not stay so.
func (v Judge) wrongFailure(t Task) progress {
	subject, reason := v.subject(t, symptom.WrongState), t.Cp.Failure.Reason
	switch owed := v.owedRetry(t, reason); {
	case v.guardsNoRecords(t):
		return unfinished(subject, "is FAILED because "+reason.String()+", although its log has no records that mirroring could overwrite",
			"the partition is permanently FAILED: "+reason.String(), "its log has only markers written by earlier stops")
	case v.hasNoWayOut(t):
		return unfinished(subject.Shows(symptom.UnstoppableFailure),
			"is permanently FAILED because "+reason.String()+", and cannot be stopped in that state",
			"the failure is not retried: "+reason.String(), "a stop is rejected while the partition is FAILED")
	case owed != "":
		failed := "FAILED because " + reason.String()
		return unfinished(subject, "is still "+failed+", although "+owed, "the partition is "+failed, owed)
	case v.missesSource(t):
		return v.missedSource(t)
	}
	return progress{}
}

// guardsNoRecords reports whether t's partition is FAILED for a missing LME although it has no records. That failure exists to protect
// records from being overwritten, and no request ends it (D49).
func (v Judge) guardsNoRecords(t Task) bool {
	if t.Cp.Failure.Reason != record.PositionMissing || t.Cp.Failure.Guards {
		return false
	}
	log := v.ledger.Logs.OfCluster(t.Pt, t.Cluster)
	return log != nil && !log.HasRecords()
}

// hasNoWayOut reports whether t's failure is not retried, would recur after a recovery, and blocks a stop (D18). A diverged log was
// truncated before it failed, so its recovery succeeds.
func (v Judge) hasNoWayOut(t Task) bool {
	failure := t.Cp.Failure
	return v.ledger.Topology.RefusesFailed && failure.Attempts == record.NotRetryable && failure.Reason != record.SourceDiverged
}

// lagDrains demands that a mirror has everything that its source has committed.
func (v Judge) lagDrains(t Task) progress {
	p := v.lag(t)
	if p.status == done {
		return p
	}
	if log := v.ledger.Logs.OfLeader(t.Pt, t.Cluster); log != nil {
		p.truncatedAt = log.TruncatedAt
	}
	return p.waitingFor(v.alignmentWait(t.place()))
}

// lag compares a mirror with its source as it is now. The lag that the mirror knows of stays 0 while it hears nothing.
func (v Judge) lag(t Task) progress {
	const asked = "the partition should be mirroring"
	l := v.ledger
	lag, known := l.Lag(t.Cluster, t.Pt.ID)
	if !known {
		why := "has had no fetch response from its source in leader epoch " + spell.Num(int64(t.Cp.LeaderEpoch))
		return unfinished(v.subject(t, symptom.Lag), why, asked, "its lag is unknown")
	}
	source := l.Metadata.SourceCluster(t.Cluster, l.Topic(t.Pt).Mirror[t.Cluster])
	if source != ledger.NoCluster {
		if log := l.Logs.OfLeader(t.Pt, source); log != nil {
			lag += log.HighWatermark - t.Cp.Heard.End
		}
	}
	if lag == 0 {
		return progress{}
	}
	why := "has lag " + spell.Num(lag) + " and last fetched from " + l.Name(t.Cp.Heard.Source)
	if source != ledger.NoCluster && t.Pt.In[source].Leader != t.Cp.Heard.Source {
		why += ", an old leader of " + l.Where(t.Pt, source)
	}
	p := unfinished(v.subject(t, symptom.Lag), why, asked, "its lag is "+spell.Num(lag))
	if log := l.Logs.OfLeader(t.Pt, t.Cluster); log != nil && lag == log.End-log.HighWatermark { // it has copied everything
		return p.waitingFor(v.loweredMinimumWait(t.place()))
	}
	if source != ledger.NoCluster {
		p.excuse = v.damageToMirroring(t, source)
	}
	return p
}

// faultIsolation demands that a healthy mirrored partition neither fails nor lags beside one that cannot go on.
func (v Judge) faultIsolation(t Task) progress {
	l := v.ledger
	p := v.lag(t)
	if l.Mirrors.HasFailed(t.Pt, t.Cluster) {
		failed := "is FAILED: " + l.Mirrors.WhyFailed(t.Pt, t.Cluster).String()
		p = unfinished(v.subject(t, symptom.WrongState), failed+", which is not true of its own source partition", "", "the partition "+failed)
	}
	if p.status == done {
		return p
	}
	other, affliction := v.afflictedBeside(t.place())
	p.asked = l.Where(other, t.Cluster) + " " + affliction
	p.why += ", while " + p.asked
	return p
}

// becomesWritable demands a leader that accepts writes, or that the writes of t's producer are acknowledged.
func (v Judge) becomesWritable(t Task) progress {
	l, cp := v.ledger, t.Cp
	if t.writes {
		why := "has let " + spell.Num(int64(cp.Timeouts.Count)) + " writes of " + l.Name(t.client) + " in a row time out"
		return unfinished(v.subject(t, symptom.WritesTimeOut).Client(t.client), why,
			"a writable partition must acknowledge a write", "the partition "+why)
	}
	log, wanted := l.Logs.OfLeader(t.Pt, t.Cluster), "stopped"
	writable := log != nil && log.Writable && cp.Current(cp.Leader, log)
	if v.desired(t.place()) == record.WantNone {
		writable, wanted = l.PartWritable(t.Pt, t.Cluster), "an ordinary topic"
	}
	if writable {
		return progress{}
	}
	shown, found := symptom.NoLeader, "there is no leader"
	if cp.Leader != id.None {
		shown, found = symptom.NotWritable, l.Name(cp.Leader)+" is the leader in epoch "+spell.Num(int64(cp.LeaderEpoch))+" and rejects writes"
	}
	return unfinished(v.subject(t, shown), "should be "+wanted+" but is not writable: "+found, "the partition should be "+wanted, found)
}

// consumerProgress demands that t's consumer reaches the high watermark. Without a consumer, it demands that a transaction coordinator
// completes what it has prepared.
func (v Judge) consumerProgress(t Task) progress {
	if t.read == nil {
		return v.unfinishedTransaction(t)
	}
	p := v.unreadRecords(t)
	if p.status == done {
		return p
	}
	if t.read.committed {
		p.excuse = v.damageToLastStable(t)
	}
	p.excuse = cmp.Or(p.excuse, v.damageToProcessor(t)) // a processor writes transactions, whatever it reads
	return p
}

// unreadRecords is pending if t's consumer is short of the high watermark. An open transaction is not the end of the log for a
// read_committed consumer, so it is pending there too.
func (v Judge) unreadRecords(t Task) progress {
	r, log := t.read, v.ledger.Logs.OfLeader(t.Pt, t.Cluster)
	if log == nil || r.next <= log.HighWatermark && log.NextFrom(r.next) >= log.HighWatermark {
		return progress{}
	}
	consumer, end := v.ledger.Name(t.client), spell.Num(log.HighWatermark)
	p := unfinished(v.subject(t, symptom.StuckConsumer).Client(t.client).At(r.next),
		"has consumer "+consumer+" stuck at offset "+spell.Num(r.next)+", with the high watermark at "+end,
		"the high watermark is "+end, consumer+" is at offset "+spell.Num(r.next))
	if r.next < 0 {
		p.why = "has consumer " + consumer + " without a fetch position"
		return p
	}
	stable := log.LastStable()
	if len(log.Open) > 0 { // a producer snapshot may remember its compacted batches
		stable = min(stable, max(log.Open[0].First, log.Start))
	}
	if !r.committed || log.NextFrom(max(r.next, log.Start)) < stable {
		return p
	}
	p.subject = p.subject.Shows(symptom.StuckLastStableOffset)
	if open := log.Pinning(stable); open != nil {
		p.subject = p.subject.Transaction(open.First)
	}
	p.why += "; the last stable offset is stuck because " + log.Pinned(stable)
	if v.onlyAStopEndsTransactions(t.place()) {
		return p.waitingFor(wait{cause: endlessTransaction})
	}
	return p.waitingFor(cmp.Or(v.coordinatorWait(t.place()), v.markerWait(t.place())))
}

func (v Judge) unfinishedTransaction(t Task) progress {
	prepared := v.preparedTransaction(t.place())
	if prepared == nil {
		return progress{}
	}
	why := "still has the transaction of " + v.ledger.Name(prepared.Client) + " in state " + prepared.State.String()
	p := unfinished(v.subject(t, symptom.UnfinishedTransaction).Client(prepared.Client), why,
		"a prepared transaction must complete", "the partition "+why)
	p.excuse = v.damageToMarkers(t.Cluster, prepared)
	return p
}

// preparedTransaction returns a transaction that p, a partition of __transaction_state, has prepared and not completed, although every
// replica that it needs is in the core. Its producer is blocked, and so is any read_committed consumer that lacks a marker.
func (v Judge) preparedTransaction(p placed) *record.Transaction {
	down := func(partition id.Partition) bool { return v.ledger.Replicas(p.cluster, partition)&^v.core != 0 }
	var seen [math.MaxUint8 + 1]bool
	for _, b := range slices.Backward(p.state().History.Batches) {
		if len(b.Transactions) == 0 || down(p.pt.ID) {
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
func (v Judge) damageToMarkers(c id.Cluster, prepared *record.Transaction) string {
	dependencies := []depend.Dependency{depend.Place{Cluster: c}.TransactionalID(prepared.Client)}
	for _, p := range prepared.Partitions {
		at := depend.At(c, p)
		dependencies = append(dependencies, at.Log(committed.ProducerState(prepared.ProducerID)),
			depend.Since(at.MirrorStates(), v.ledger.LastEvent))
	}
	return v.ledger.Histories.DamageTo(dependencies...)
}

// damageToLastStable describes the damage that can hold back the last stable offset of t's partition.
func (v Judge) damageToLastStable(t Task) string {
	at := depend.At(t.Cluster, t.Pt.ID)
	log := v.ledger.Logs.OfLeader(t.Pt, t.Cluster)
	if log == nil || len(log.Open) == 0 {
		return ""
	}
	open := &log.Open[0]
	began := open.Index // a leader that has copied its log again got the batch later than its cluster did
	if first := committed.FirstCommit(&t.Cp.History, committed.Producer(open.Producer())); first > 0 {
		began = min(began, first)
	}
	return v.ledger.Histories.DamageTo(at.Log(committed.ProducerState(open.Producer())), depend.Since(at.MirrorStates(), began),
		at.Producer(open.Producer()))
}

// damageToReplication describes the damage that has left the log of t's leader ending in a compaction gap, or returns "". A follower
// cannot cross that gap until a batch follows it, so it stays out of the ISR, and every task may wait for a commit in vain.
func (v Judge) damageToReplication(t Task) string {
	log := v.ledger.Logs.OfLeader(t.Pt, t.Cluster)
	if log == nil || len(log.Log) == 0 {
		return ""
	}
	return v.damageAfterGap(t.Pt, t.Cluster, log.Log[len(log.Log)-1].Batch.Base)
}

// damageToMirroring is like damageToReplication for a mirror that has copied everything below such a gap in its source's log.
func (v Judge) damageToMirroring(t Task, source id.Cluster) string {
	log := v.ledger.Logs.OfLeader(t.Pt, t.Cluster)
	if log == nil {
		return ""
	}
	return v.damageAfterGap(t.Pt, source, log.HighWatermark)
}

// damageAfterGap describes the damage at the end of the leader's log on cluster c, if that log is one compaction gap from an offset on.
func (v Judge) damageAfterGap(pt *ledger.Part, c id.Cluster, from int64) string {
	log := v.ledger.Logs.OfLeader(pt, c)
	if log == nil {
		return ""
	}
	rest := log.Log[log.Position(from):]
	if len(rest) == 0 || slices.ContainsFunc(rest, func(x ledger.Entry) bool { return x.Now != nil }) {
		return ""
	}
	return v.ledger.Histories.DamageTo(depend.At(c, pt.ID).Log(committed.Offsets(log.End, log.End)))
}

// damageToProcessor describes the damage that can block the transactions of t's consumer, if it is a processor.
func (v Judge) damageToProcessor(t Task) string {
	l := v.ledger
	app := l.Records.Processor(t.client)
	if app == nil {
		return ""
	}
	here := depend.At(t.Cluster, t.Pt.ID)
	dependencies := []depend.Dependency{here.TransactionalID(t.client)}
	parts, _ := l.Records.PartsOfProcessor(app, t.Cluster, t.Pt.ID)
	for _, pt := range parts {
		dependencies = append(dependencies, depend.At(t.Cluster, pt.ID).Processing(t.client, committed.Transactions)...)
	}
	return l.Histories.DamageTo(dependencies...)
}
