package plan

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/runner"
)

// outcome is the result of one run, in terms that hold for every partition of the class.
type outcome struct {
	loss       loss
	discards   [2]discard
	groups     groupHistory
	stray      strayWrites
	endings    [2]ending
	problems   []stepProblem
	violations []Violation
	failures   []failure
	estimate   bool
	work       uint64 // inputs that the simulated nodes handled
}

// failure is where and why the partition became FAILED at some time.
type failure struct {
	cluster int
	reason  record.Reason
}

// loss is what failovers left behind.
type loss struct {
	stopped [2]bool // a stop completed on this cluster
	pieces  []piece
	aborted []piece // of those: mirrored, but aborted by the stop although the source committed them
	unacked []piece
}

// discard is what a failback removed from one cluster.
type discard struct {
	reached     bool
	pieces      []piece
	trimmed     []piece // of those: below the new source's log start
	aborted     []piece // of those: still in the log, but their COMMIT is gone
	unexplained []piece // of those: no failover accounts for them
	unacked     []piece
	recopied    []piece
	truncated   bool
	kept        snapshot // ends at the truncation point
	restarted   bool
}

// strayWrites is what producers wrote to a cluster after the other one took over.
type strayWrites struct {
	fenced bool // some cluster took over
	pieces []piece
}

// add counts a burst once, however often it is retried.
func (w *strayWrites) add(x piece) {
	x.base = 0
	w.pieces = union(w.pieces, []piece{x})
}

// ending is the final state of the partition on one cluster. It is zero where the cluster has no mirror of it.
type ending struct {
	state   string
	pending string // why it is not finished, in the scenario's names
}

// stepProblem is a step that was refused, timed out or did not complete.
type stepProblem struct {
	step    int
	why     string
	refused bool
}

// endStop counts what the source had when the stop began and the destination lacks now. Records that the destination once had
// and its own retention removed are not lost by the failover.
func (o *observer) endStop(c int) {
	dest := o.snapshot(c)
	lost := slices.DeleteFunc(missingFrom(o.stopping[c].pieces, dest), func(x piece) bool {
		return x.cluster == bothClusters && x.mark < dest.start
	})
	o.outcome.loss.stopped[c], o.outcome.loss.pieces, o.stopping[c] = true, union(o.outcome.loss.pieces, lost), nil
}

// endAlignment counts what cluster c had before it became a mirror and neither cluster has now.
func (o *observer) endAlignment(c int) {
	a, d := o.aligning[c], &o.outcome.discards[c]
	if a == nil {
		return
	}
	o.aligning[c] = nil
	source := o.snapshot(1 - c)
	gone := missingFrom(a.before.pieces, o.snapshot(c), source)
	d.reached, d.pieces, d.restarted = d.reached || a.aligned || len(gone) > 0, union(d.pieces, gone), d.restarted || a.restarted
	for _, x := range gone {
		if x.cluster == bothClusters && x.mark < source.start {
			d.trimmed = append(d.trimmed, x)
		}
	}
	if a.truncated < 0 {
		return
	}
	n := 0
	for n < len(a.before.pieces) && a.before.pieces[n].base < a.truncated {
		n++
	}
	d.truncated, d.kept = true, snapshot{start: min(a.before.start, o.part.rank(a.truncated)), pieces: a.before.pieces[:n]}
	d.recopied = union(d.recopied, missingFrom(a.before.pieces[n:], snapshot{pieces: gone}))
}

// finish completes the outcome at the end of the run.
func (o *observer) finish(r *runner.Result) *outcome {
	o.ledger = r.Ledger
	x := &o.outcome
	x.work = r.Deliveries
	o.followMoves()
	for c := range letters {
		o.endAlignment(c)
		x.endings[c] = o.ending(c, r.Waits)
		leader, _ := o.ledger.Leader(id.Cluster(c), o.partition)
		x.groups.offline[c] = leader == id.None
	}
	for n := len(x.groups.events); n > 0 && x.groups.events[n-1].kind != groupsMove; n-- {
		x.groups.events = x.groups.events[:n-1]
	}
	o.addLossReport(o.ledger.LossReport(o.partition))
	for _, refusal := range r.Refused {
		if l := o.lines[refusal.Line]; l.cue == requestCue {
			x.problems = append(x.problems, stepProblem{l.step, "the request was refused with " + refusal.Code.String(), true})
		}
	}
	for _, f := range r.Failures {
		x.problems = append(x.problems, stepProblem{step: o.lines[f.Line].step, why: "the step did not complete, and no later step ran: " + f.Got})
	}
	for _, v := range r.Verdicts {
		// The only offset that group-offset sees is the probe's. Q3 answers for the real groups.
		if v.Status == checkers.Violated && v.Property != checkers.GroupOffset.String() {
			x.violations = append(x.violations, Violation{Property: v.Property, Sentence: v.Violations[0].Sentence})
		}
	}
	result := *x // so that the run's ledger can be freed
	return &result
}

// addLossReport adds what snapshots cannot show: the fate of transactions, and which records were acknowledged.
func (o *observer) addLossReport(r ledger.LossReport) {
	x := &o.outcome
	for _, t := range r.Turned {
		var pieces []piece
		for _, w := range o.written {
			if w.cluster == int(t.Source) && w.producerID == t.ProducerID && w.base >= t.First && w.base < t.Abort {
				pieces = append(pieces, w.piece)
			}
		}
		x.loss.aborted = union(x.loss.aborted, pieces)
		if d := &x.discards[t.Source]; d.reached && t.AtSource != "committed" {
			d.aborted = union(d.aborted, pieces)
		}
	}
	x.loss.pieces = union(x.loss.pieces, x.loss.aborted)
	x.loss.unacked = o.unacknowledged(x.loss.pieces)
	for c := range x.discards {
		d := &x.discards[c]
		d.pieces = union(d.pieces, d.aborted)
		d.unacked = o.unacknowledged(d.pieces)
		for _, p := range d.pieces {
			if slices.ContainsFunc(r.Unexplained, func(l ledger.LostRecord) bool { return int(l.Cluster) == c && l.Offset == p.base }) {
				d.unexplained = append(d.unexplained, p)
			}
		}
	}
}

func (o *observer) unacknowledged(pieces []piece) []piece {
	return slices.DeleteFunc(slices.Clone(pieces), func(x piece) bool {
		return x.kind != produced || o.acked[[2]int64{int64(x.cluster), x.base}]
	})
}

// ending describes the final state on cluster c. waits are the lines of runner.Result.Waits.
func (o *observer) ending(c int, waits []string) ending {
	l, cluster := o.ledger, id.Cluster(c)
	if l.Desired(cluster, o.partition) == record.WantNone {
		return ending{}
	}
	e := ending{state: l.State(cluster, o.partition).String(), pending: o.pending(cluster)}
	if e.pending == "" {
		return e
	}
	leader, _ := l.Leader(cluster, o.partition)
	switch isr, want := l.ISR(cluster, o.partition).Len(), o.part.sides[c].minISR; {
	case leader == id.None:
		e.pending += "; it has no leader"
	case isr < want:
		e.pending += fmt.Sprintf("; its ISR has %s and min.insync.replicas is %d", several(isr, "replica"), want)
	case e.state != record.Failed.String():
		for _, w := range waits {
			if _, what, found := strings.Cut(w, fmt.Sprintf("%v in %s: ", o.tp(c), l.State(cluster, o.partition).Name(l.Topology.Names))); found {
				e.pending += "; " + what
			}
		}
	}
	return e
}

var desiredStates = map[record.Desired]record.State{record.WantMirroring: record.Mirroring, record.WantPaused: record.Paused,
	record.WantStopped: record.Stopped}

// pending says why the partition is not finished on a cluster, or returns "".
func (o *observer) pending(c id.Cluster) string {
	l, p := o.ledger, o.partition
	state, want := l.State(c, p), desiredStates[l.Desired(c, p)]
	lag, known := l.Lag(c, p)
	reason, _ := l.Failure(c, p)
	switch {
	case state == record.Failed && o.part.state == record.Failed && o.part.reason == record.NoReason:
		return "it is FAILED"
	case state == record.Failed:
		return "it is FAILED: " + reason.String()
	case state != want:
		return "it does not reach " + want.String()
	case state == record.Mirroring && !known:
		return "its source does not answer"
	case state == record.Mirroring && lag != 0:
		return "its lag does not reach 0"
	case state == record.Stopped && !l.Writable(c, p):
		return "its leader does not accept writes"
	}
	return ""
}
