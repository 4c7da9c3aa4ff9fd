package linearize_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/linearize"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

var histories = flag.Int("histories", 1500,
	"random histories on which the direct checkers and porcupine are held against each other")

// corruptions are what randomHistory puts into a history: both opinions complain of each, the direct checkers by that property.
var corruptions = []struct {
	name     string
	property property.ID
}{
	{"two records swapped in a read", property.LinearizableLog},
	{"a record left out of a read", property.LinearizableLog},
	{"a record read that was never committed", property.LinearizableLog},
	{"a read of more than is committed", property.LinearizableLog},
	{"an append doubled", property.LinearizableLog},
	{"an append acknowledged and never made", property.LinearizableLog},
	{"an append acknowledged at an offset of another", property.LinearizableLog},
	{"an append acknowledged below one that came before", property.LinearizableLog},
	{"an acknowledged append lost", property.Durability},
	{"a stale read of the state", property.LegalState},
	{"a write of a lower leader epoch", property.LegalState},
	{"a position of a lower leader epoch", property.LegalState},
}

// changes are made to one event of a correct history, at random. Some leave it correct, such as a read of the state that is told
// what a write under way has made of it: then both opinions are silent. Each tells whether e was an event for it. Of produces it
// takes those with acks=all: of others a log promises too little for a second opinion.
var changes = []struct {
	name string
	make func(rng *rand.Rand, h *randomHistory, e *event.Event) bool
}{
	{"an acknowledgement at another offset", func(rng *rand.Rand, h *randomHistory, e *event.Event) bool {
		shift := []int64{-2, -1, 1, 2}[rng.IntN(4)]
		return EditIf(e, func(ack *typed.ProduceReturned) bool {
			ack.BaseOffset += shift
			return ack.Code == wire.OK && h.waitsForAll(ack.Op)
		})
	}},
	{"an acknowledgement of an append that failed", func(rng *rand.Rand, h *randomHistory, e *event.Event) bool {
		offset := int64(rng.IntN(40))
		return EditIf(e, func(result *typed.ProduceReturned) bool {
			failed := result.Code != wire.OK && h.waitsForAll(result.Op)
			result.Code, result.BaseOffset = wire.OK, offset
			return failed && !h.standsAt(result.Op, offset)
		})
	}},
	{"a read of other bytes", func(rng *rand.Rand, _ *randomHistory, e *event.Event) bool {
		bit := rng.IntN(64)
		return EditIf(e, func(read *typed.ConsumerRead) bool {
			read.Digest ^= 1 << bit
			return true
		})
	}},
	{"a last read that ends elsewhere", func(rng *rand.Rand, h *randomHistory, e *event.Event) bool {
		shift := []int64{-1, 1, 2}[rng.IntN(3)]
		return EditIf(e, func(read *typed.ConsumerRead) bool {
			last := read.To == h.next
			read.To += shift
			return last && read.To > read.From
		})
	}},
	{"a read of another state", func(rng *rand.Rand, _ *randomHistory, e *event.Event) bool {
		state := record.State(rng.IntN(record.States))
		return EditIf(e, func(read *typed.StateReadReturned) bool {
			was := read.State
			read.State = state
			return state != was
		})
	}},
	{"a read of another state epoch", func(rng *rand.Rand, _ *randomHistory, e *event.Event) bool {
		shift := []int32{-1, 1}[rng.IntN(2)]
		return EditIf(e, func(read *typed.StateReadReturned) bool {
			read.StateEpoch += shift
			return read.State != record.Unknown
		})
	}},
	{"a write answered another state epoch", func(rng *rand.Rand, _ *randomHistory, e *event.Event) bool {
		shift := []int32{-1, 1}[rng.IntN(2)]
		return EditIf(e, func(write *typed.StateWriteReturned) bool {
			write.StateEpoch += shift
			return true
		})
	}},
}

func (h *randomHistory) called(op uint32) typed.ProduceCalled {
	i := slices.IndexFunc(h.Events, func(e event.Event) bool {
		return e.Kind == event.ProduceCalled && typed.AsProduceCalled(&e).Op == op
	})
	return typed.AsProduceCalled(&h.Events[i])
}

func (h *randomHistory) waitsForAll(op uint32) bool { return h.called(op).Acks == wire.AcksAll }

// standsAt tells whether the batch of an operation is appended at that offset, sooner or later: to whoever looks at the log, an
// acknowledgement of it came at a right time.
func (h *randomHistory) standsAt(op uint32, offset int64) bool {
	crc := h.called(op).CRC
	for i := range h.Events {
		e := &h.Events[i]
		if e.Kind != event.Appended {
			continue
		}
		if batch := typed.AsAppended(e).Batch; batch.CRC == crc && batch.Base == offset {
			return true
		}
	}
	return false
}

// change makes the change to an event of h, if there is one for it.
func (h *randomHistory) change(seed uint64, make func(*rand.Rand, *randomHistory, *event.Event) bool) bool {
	rng := rand.New(rand.NewPCG(seed, 2))
	for _, i := range rng.Perm(len(h.Events)) {
		if make(rng, h, &h.Events[i]) {
			return true
		}
	}
	return false
}

// judged are the properties that the direct checkers judge of what porcupine is told.
var judged = []property.ID{property.LinearizableLog, property.Durability, property.AckOffset, property.LegalState}

// opinions are what the direct checkers report of these properties, and what porcupine finds.
func opinions(t *testing.T, events []event.Event, of []property.ID) (
	direct []property.Violation, second []linearize.Anomaly, counts linearize.CrossCounts) {
	t.Helper()
	s, c := Judge(t, events), linearize.NewCrossCheck(TwoClusters)
	for i := range events {
		c.Observe(&events[i])
	}
	for _, p := range of {
		direct = append(direct, VerdictOf(t, s, p.String()).Violations...)
	}
	second, counts = c.Finish(uint64(len(events)))
	return direct, second, counts
}

// agreement counts what both said of the histories of one kind.
type agreement struct {
	silent, both, onlyDirect, onlySecond int
	counts                               linearize.CrossCounts
}

func (a *agreement) add(t *testing.T, what string, seed uint64, events []event.Event, of []property.ID) {
	t.Helper()
	direct, second, counts := opinions(t, events, of)
	a.counts.Windows += counts.Windows
	a.counts.Operations += counts.Operations
	a.counts.NotChecked += counts.NotChecked
	switch d, s := len(direct) > 0, len(second) > 0; {
	case d && s:
		a.both++
		if second[0].Object == "" || len(second[0].Sentence) < 40 {
			t.Errorf("%s, seed %d: %+v says too little", what, seed, second[0])
		}
	case d:
		a.onlyDirect++
		t.Errorf("%s, seed %d: the direct checkers say %v, porcupine is silent", what, seed, direct)
	case s:
		a.onlySecond++
		t.Errorf("%s, seed %d: porcupine says %v, the direct checkers are silent", what, seed, second)
	default:
		a.silent++
	}
}

// The two opinions are held against each other on random histories: on a correct one both are silent, of a corrupted one both
// complain, and where an event was changed at random they say the same.
func TestSecondOpinionAgrees(t *testing.T) {
	each := *histories / (len(corruptions) + len(changes) + 6)
	correct := *histories - each*(len(corruptions)+len(changes)) // the most of them
	var table strings.Builder
	fmt.Fprintf(&table, "%-52s%8s%8s%13s%16s\n", "histories", "silent", "both", "only direct", "only porcupine")
	tell := func(what string, a agreement) {
		fmt.Fprintf(&table, "%-52s%8d%8d%13d%16d\n", what, a.silent, a.both, a.onlyDirect, a.onlySecond)
	}
	var a agreement
	for seed := range uint64(correct) {
		a.add(t, "correct", seed, newRandomHistory(seed, "").Events, judged)
	}
	tell("correct", a)
	if n := uint64(correct); a.silent != correct || a.counts.Operations < 50*n || a.counts.Windows < 2*n || a.counts.NotChecked > 0 {
		t.Errorf("%d correct histories came to %+v", correct, a)
	}
	for _, c := range corruptions {
		var a agreement
		for seed, n := uint64(0), 0; n < each; seed++ {
			if h := newRandomHistory(seed, c.name); h.corrupted {
				a.add(t, c.name, seed, h.Events, []property.ID{c.property})
				n++
			}
		}
		tell(c.name, a)
		if a.both != each {
			t.Errorf("%s: both complain of %d of %d histories", c.name, a.both, each)
		}
	}
	for _, c := range changes {
		var a agreement
		for seed, n := uint64(0), 0; n < each; seed++ {
			if h := newRandomHistory(seed, ""); h.change(seed, c.make) {
				a.add(t, c.name, seed, h.Events, judged)
				n++
			}
		}
		tell(c.name, a)
		if a.both < each/2 {
			t.Errorf("%s: both complain of %d of %d histories", c.name, a.both, each)
		}
	}
	t.Logf("%d random histories\n%s", *histories, &table)
}
