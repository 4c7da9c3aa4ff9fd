package failover

import (
	"fmt"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// noOpenTransaction checks that a failover leaves no transaction open:
//   - From STOPPED until the next start, no ISR member has an open transaction from before the failover.
//   - The leader's last stable offset passes the failover within stableBound of the last fault.
//   - No leader gives up its stop because of an open transaction.
//
// A stop that cancels a start may leave local transactions to their coordinators.
type noOpenTransaction struct {
	stopped, cancelled bool
	exercised          bool  // the log has held a transaction
	limit              int64 // the offset of the reset marker, or else the log end offset at STOPPED
	at                 id.Duration
	index              uint64
	began              uint64 // the event at which the stop did
}

// stableBound is four request timeouts without a fault in the promoted cluster.
const stableBound = 120 * id.Second

func (x *noOpenTransaction) observe(f fact, r *checks.Reporter) {
	switch f := f.(type) {
	case *stateChanged:
		if log := f.Log(); f.Mirrored {
			x.checkStable(&f.Head, r)
			x.stopped = false
		} else if f.Value.State == record.Stopped && f.From != record.Stopped && !x.stopped && log != nil {
			*x = noOpenTransaction{true, f.Cancelled(), len(log.Open)+len(log.Ended) > 0, log.End, f.Ledger.Now, f.Index, f.Stop.Index}
			if log.Reset >= max(f.Stop.Boundary, 0) {
				x.limit = log.Reset
			}
			x.checkOpen(&f.Head, r)
		}
	case *replicasChanged:
		if f.Registration {
			x.checkOpen(&f.Head, r)
		}
	case *stopBlocked:
		reportBlockedStop(f, r)
	case *finished:
		x.checkOpen(&f.Head, r)
		x.checkStable(&f.Head, r)
	}
}

func (x *noOpenTransaction) checkOpen(f *Head, r *checks.Reporter) {
	if !x.stopped {
		return
	}
	at := f.place()
	if x.exercised {
		checks.Derived(r, f.Ledger, at, x.began).Exercised(property.NoOpenTransaction)
	}
	for n, log := range f.Part.Replicas {
		// A replica that has lost its tail in a power loss copies it again.
		for i := 0; log != nil && f.ISR.Has(id.Node(n)) && log.LostEnd == 0 && i < len(log.Open); i++ {
			if t := &log.Open[i]; t.First < x.limit && (!x.cancelled || !f.Ledger.Records.AwaitsCoordinator(f.Part, f.Cluster, t)) {
				class := checks.Derived(r, f.Ledger, at, x.began, x.dependenciesOf(f, t.Producer())...)
				subject := f.subject(symptom.OpenTransaction).On(id.Node(n)).At(x.limit).Transaction(t.First)
				class.Violated(property.NoOpenTransaction, f.violation(subject, t.Index, fmt.Sprintf("%s is STOPPED at offset %d", f, x.limit),
					fmt.Sprintf("on ISR member %s %s is still open", f.Ledger.Name(id.Node(n)), t.String())))
			}
		}
	}
}

// dependenciesOf returns what decides whether the stop ends a producer's transaction. The mirror state since its first batch tells the stop
// that the log is a copy. The stop of a copy aborts the transaction, whatever its coordinator knows.
func (x *noOpenTransaction) dependenciesOf(f *Head, producerID int64) []depend.Dependency {
	at := f.place()
	states := depend.Since(at.MirrorStates(), committed.FirstCommit(&f.History, committed.Producer(producerID)))
	if !x.cancelled {
		return []depend.Dependency{states}
	}
	return []depend.Dependency{states, at.Producer(producerID), at.Log(committed.ProducerState(producerID))}
}

func reportBlockedStop(f *stopBlocked, r *checks.Reporter) {
	subject := f.subject(symptom.BlockedStop).On(f.Node)
	transaction, why, since := "a transaction of producer "+spell.Num(f.Producer), "", f.Index
	log := f.Part.Replicas[f.Node]
	for i := range log.Open {
		if t := &log.Open[i]; t.Producer() == f.Producer {
			subject = subject.Transaction(t.First)
			transaction, why, since = t.String(), whyUnmarked(log, f.Producer, t.First), t.Index
			break
		}
	}
	class := checks.Derived(r, f.Ledger, f.place(), f.Stop.Index)
	class.Exercised(property.NoOpenTransaction)
	class.Violated(property.NoOpenTransaction,
		f.violation(subject, since, "the stop of "+subject.Replica()+" has to abort "+transaction, "it has given up and stays in STOPPING"+why))
}

// whyUnmarked says why a log has no marker for the producer's transaction that begins at offset first, as a suffix of a sentence.
func whyUnmarked(log *ledger.Shadow, producer, first int64) string {
	for _, x := range log.Log[log.Position(first):] {
		switch b := x.Batch; {
		case b.Control == record.MirrorPidReset:
			return fmt.Sprintf(": the reset marker at offset %d removed its producer while it was open", b.Base)
		case b.ProducerID == producer && !b.IsData() && x.Now == nil:
			return fmt.Sprintf(": its %v marker at offset %d expired before it was copied", b.Control, b.Base)
		}
	}
	return ""
}

func (x *noOpenTransaction) checkStable(f *Head, r *checks.Reporter) {
	l, log := f.Ledger, f.Ledger.Logs.OfLeader(f.Part, f.Cluster)
	commits := x.stopped && f.Current(f.Leader, log) && f.ISR.Len() >= int(l.Topic(f.Part).MinISR[f.Cluster])
	if !commits || log.LastStable() >= x.limit || x.cancelled && len(log.Open) > 0 && log.Open[0].First < x.limit {
		return
	}
	class, due := checks.Derived(r, l, f.place(), x.began).Bounded(l, checks.Commit(f.Part, f.Cluster), x.at, checks.After(l, stableBound))
	if due {
		subject := f.subject(symptom.StuckLastStableOffset).On(f.Leader).At(log.LastStable())
		claim := fmt.Sprintf("the last stable offset of %s is still %d, %v after STOPPED was stored",
			subject.Replica(), log.LastStable(), l.Now-x.at)
		contradiction := fmt.Sprintf("it should have reached offset %d", x.limit)
		class.Violated(property.NoOpenTransaction, f.violation(subject, x.index, claim, contradiction))
	}
}

func (x *noOpenTransaction) appendState(dst []byte) []byte {
	return checks.AppendInts(dst, x.limit<<3|checks.Bits(x.stopped, x.cancelled, x.exercised))
}
