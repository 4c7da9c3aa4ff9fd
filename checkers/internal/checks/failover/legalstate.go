package failover

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/internal/facts/states"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// legalState checks each entry of __mirror_state:
//   - Only legal transitions are stored, and a leader asks for STOPPED only once the stop's markers are committed.
//   - The current leader reads the last committed state, or one stored since. A write returns what was stored for it.
//   - Once a write from some leader epoch is committed, none from a lower one is.
type legalState struct{ entries []entryHistory }

type entryHistory struct {
	entry     entry
	values    []storedState // oldest first
	forgotten uint64        // reads that began before this event may have seen a value that is no longer kept
	reads     []pendingRead
	lme       ledger.MirrorPosition // committed last
	highest   int32                 // the highest leader epoch of a committed write, which the event highestAt committed
	highestAt uint64
}

type storedState struct {
	State
	request    uint32
	committed  bool
	replacedAt uint64 // the event that committed a later value, or 0
}

type pendingRead struct {
	node    id.Node
	request uint32
	index   uint64
}

// keptValues bounds the replaced values that are kept of an entry.
const keptValues = 32

func (x *legalState) observe(f fact, r *checks.Reporter) {
	switch f := f.(type) {
	case *stateRequested:
		checkMarkersCommitted(f, r)
	case *stateStored:
		checkTransition(f, r)
		h := x.history(f.entry)
		h.values = append(h.values, storedState{State: f.Value, request: f.Request})
	case *stateCommitted:
		x.history(f.entry).commit(f, r)
	case *lmeCommitted:
		if h := x.history(f.entry); f.LeaderEpoch >= 0 && f.LME != h.lme { // writing the same LME again changes nothing
			h.lme = f.LME
			h.checkFenced(&f.Head, f.LeaderEpoch, fmt.Sprint("last mirrored epoch ", f.LME.Epoch), r)
		}
	case *readCalled:
		h := x.history(f.entry)
		h.reads = slices.DeleteFunc(h.reads, func(p pendingRead) bool { return p.node == f.Node })
		h.reads = append(h.reads, pendingRead{f.Node, f.Request, f.Index})
	case *readReturned:
		x.history(f.entry).checkRead(f, r)
	case *writeReturned:
		x.history(f.entry).checkWrite(f, r)
	}
}

// history returns that of an entry. It starts as UNKNOWN, and replaces any earlier one of the same mirror.
func (x *legalState) history(entry entry) *entryHistory {
	i := slices.IndexFunc(x.entries, func(h entryHistory) bool { return h.entry.Mirror == entry.Mirror })
	if i < 0 {
		i, x.entries = len(x.entries), append(x.entries, entryHistory{})
	}
	if h := &x.entries[i]; h.entry != entry || h.values == nil {
		*h = entryHistory{entry: entry, values: []storedState{{committed: true}}, highest: -1}
	}
	return &x.entries[i]
}

func checkTransition(f *stateStored, r *checks.Reporter) {
	from, to, names := f.From, f.Value.State, f.Ledger.Topology.Names
	if r.Exercised(property.LegalState); from != to && (int(to) >= record.States || states.LegalFrom[to]&(1<<from) == 0) {
		subject := f.subject(symptom.IllegalTransition).InState(to)
		r.Violated(property.LegalState,
			f.violation(subject, 0, fmt.Sprintf("%s: coordinator %s stored %s → %s for leader epoch %d", f, f.Ledger.Name(f.Node),
				from.Name(names), to.Name(names), f.Value.LeaderEpoch), "that is an illegal transition"))
	}
}

func checkMarkersCommitted(f *stateRequested, r *checks.Reporter) {
	log := f.Part.Replicas[f.Node]
	if b := log.Newest(); f.From == record.Stopping && f.Value.State == record.Stopped && b != nil && !b.IsData() && f.sinceStop(b) {
		if r.Exercised(property.LegalState); log.HighWatermark <= b.Last && b.Origin.Node == f.Node && b.LeaderEpoch == f.Value.LeaderEpoch {
			subject := f.subject(symptom.PrematureCommit).On(f.Node).Batch(b)
			r.Violated(property.LegalState, f.violation(subject, b.Origin.Event, subject.Replica()+" asked to store STOPPED",
				fmt.Sprintf("its %s is not committed: the high watermark is %d", spell.Batch(b), log.HighWatermark)))
		}
	}
}

func (h *entryHistory) commit(f *stateCommitted, r *checks.Reporter) {
	i := slices.IndexFunc(h.values, func(v storedState) bool { return v.State == f.Value })
	if i < 0 || h.values[i].committed { // a new coordinator may report a commit again
		return
	}
	for k := range h.values {
		if v := &h.values[k]; v.replacedAt == 0 && (k < i || v.committed) {
			v.replacedAt = f.Index
		}
	}
	h.values[i].committed, h.values[i].replacedAt = true, 0
	for len(h.values) > keptValues && h.values[0].replacedAt > 0 {
		h.forgotten, h.values = max(h.forgotten, h.values[0].replacedAt), h.values[1:]
	}
	h.checkFenced(&f.Head, f.Value.LeaderEpoch, f.Value.State.Name(f.Ledger.Topology.Names), r)
}

func (h *entryHistory) checkFenced(f *Head, epoch int32, what string, r *checks.Reporter) {
	class := checks.Stored(r, f.Ledger, depend.Since(f.place().MirrorEntry(h.entry.Mirror), h.highestAt))
	if h.highest >= 0 {
		class.Exercised(property.LegalState)
	}
	if epoch >= h.highest {
		h.highest, h.highestAt = epoch, f.Index
		return
	}
	claim := fmt.Sprintf("%s: a write from leader epoch %d was committed", f, h.highest)
	class.Violated(property.LegalState, f.violation(f.subject(symptom.StaleState), h.highestAt, claim,
		fmt.Sprintf("a stale write of %s from leader epoch %d took effect after it at coordinator %s", what, epoch, f.Ledger.Name(f.Node))))
}

// checkRead skips a deposed leader, which may be told anything by a coordinator that was deposed with it. Its writes are fenced.
func (h *entryHistory) checkRead(f *readReturned, r *checks.Reporter) {
	i := slices.IndexFunc(h.reads, func(p pendingRead) bool { return p.node == f.Node && p.request == f.Request })
	if i < 0 {
		return
	}
	called, log := h.reads[i].index, f.Part.Replicas[f.Node]
	h.reads = slices.Delete(h.reads, i, i+1)
	deposed := f.Registered && f.Leader != f.Node || log != nil && log.Role == ledger.Leading && log.LeaderEpoch < f.ElectedIn
	if !deposed && called > h.forgotten {
		h.checkAnswer((*StateFact)(f), called, "read the mirror state", "during the read the stored state was only ever",
			func(v storedState) bool { return v.replacedAt == 0 || v.replacedAt > called }, r)
	}
}

func (h *entryHistory) checkWrite(f *writeReturned, r *checks.Reporter) {
	if stored := func(v storedState) bool { return v.request == f.Request }; slices.ContainsFunc(h.values[1:], stored) {
		h.checkAnswer((*StateFact)(f), 0, "was told that its write was stored as", "the coordinator stored", stored, r)
	}
}

// checkAnswer requires the state and state epoch of f to be those of a possible value.
func (h *entryHistory) checkAnswer(f *StateFact, since uint64, got, could string, possible func(storedState) bool, r *checks.Reporter) {
	class, names := checks.Stored(r, f.Ledger, depend.Since(f.place().MirrorEntry(h.entry.Mirror), since)), f.Ledger.Topology.Names
	class.Exercised(property.LegalState)
	if slices.ContainsFunc(h.values, func(v storedState) bool {
		sameRun := since == 0 || v.Run == f.Value.Run // only a read returns the run
		return possible(v) && v.State.State == f.Value.State && (f.Value.State == record.Unknown || v.StateEpoch == f.Value.StateEpoch && sameRun)
	}) {
		return
	}
	for _, v := range h.values {
		if possible(v) {
			could += fmt.Sprintf(" %s#%d", v.State.State.Name(names), v.StateEpoch)
		}
	}
	subject := f.subject(symptom.StaleState).On(f.Node).InState(f.Value.State)
	claim := fmt.Sprintf("%s: %s %s %s#%d", f, f.Ledger.Name(f.Node), got, f.Value.State.Name(names), f.Value.StateEpoch)
	class.Violated(property.LegalState, f.violation(subject, since, claim, could))
}

func (x *legalState) appendState(dst []byte) []byte {
	for _, h := range x.entries {
		for _, v := range h.values {
			var readers id.Set
			for _, p := range h.reads {
				if v.replacedAt > p.index {
					readers = readers.With(p.node)
				}
			}
			if v.replacedAt == 0 || readers != 0 {
				stateAndCommitted := int64(v.State.State)<<1 | checks.Bits(v.committed)
				dst = checks.AppendInts(dst, stateAndCommitted, int64(v.StateEpoch), int64(v.Run), int64(v.LeaderEpoch), int64(readers))
			}
		}
		dst = checks.AppendInts(h.lme.Append(dst), int64(h.entry.Mirror), int64(h.highest), int64(len(h.reads)))
	}
	return append(dst, byte(len(x.entries)))
}
