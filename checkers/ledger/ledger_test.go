package ledger

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/record"
)

// Where a mirror may change epochs and producers, the rest of a batch must still be equal.
func TestContentLeavesOutWhatAMirrorChanges(t *testing.T) {
	x := record.NewData(7, 0, 0, []record.Record{{Key: 1, Value: 1}}).At(0, 3)
	epoch := x.At(0, 9)
	producer := *x
	producer.ProducerID = -9
	producer.Sealed()
	value := *x
	value.Records = []record.Record{{Key: 1, Value: 2}}
	value.Sealed()
	for _, c := range []struct {
		name                          string
		t                             Topology
		epoch, producer, value, plain bool
	}{
		{"preserved", Topology{}, false, false, false, true},
		{"epochs", Topology{RewritesEpochs: true}, true, false, false, true},
		{"producers", Topology{RewritesProducers: true}, false, true, false, true},
	} {
		shadow := func(b *record.Batch) *Shadow {
			s := NewShadow()
			s.Append(b, 0, 0, &c.t)
			return s
		}
		same := func(b *record.Batch) bool { return shadow(x).Equal(shadow(b), 0, 1, true) }
		if same(epoch) != c.epoch || same(&producer) != c.producer || same(&value) != c.value || same(x) != c.plain {
			t.Errorf("%s: epoch %v, producer %v, value %v, itself %v", c.name, same(epoch), same(&producer), same(&value), same(x))
		}
	}
}

func TestNewestResetAfterCuts(t *testing.T) {
	s := NewShadow()
	for i, x := range []*record.Batch{record.NewReset(), record.NewData(7, 0, 0, make([]record.Record, 1)), record.NewReset()} {
		s.Append(x.At(int64(i), 0), 0, 0, &Topology{})
	}
	for _, c := range []struct {
		name string
		cut  func()
		want int64
	}{
		{"whole", func() {}, 2},
		{"the newer one cut", func() { s.truncate(2) }, 0},
		{"the older one below the log start", func() { s.moveStart(1) }, -1},
	} {
		if c.cut(); s.Reset != c.want {
			t.Errorf("%s: the newest reset is at %d, want %d", c.name, s.Reset, c.want)
		}
	}
}

func TestShadowEpochs(t *testing.T) {
	at := func(base int64, epoch int32) func(*Shadow) {
		return func(s *Shadow) {
			s.Append(record.NewData(-1, -1, -1, make([]record.Record, 1)).At(base, epoch), 0, 0, &Topology{})
		}
	}
	led := func(epoch int32) func(*Shadow) { return func(s *Shadow) { s.addEpoch(epoch, s.End) } }
	for _, c := range []struct {
		name string
		do   []func(*Shadow)
		want []Epoch
	}{
		{"batches", []func(*Shadow){at(0, 0), at(1, 0), at(2, 3)}, []Epoch{{0, 0}, {3, 2}}},
		{"a leader that writes", []func(*Shadow){at(0, 0), led(2), at(1, 2)}, []Epoch{{0, 0}, {2, 1}}},
		{"a leader that writes nothing is replaced", []func(*Shadow){at(0, 0), led(2), led(4)}, []Epoch{{0, 0}, {4, 1}}},
		{"mirrored batches go on below its epoch", []func(*Shadow){at(0, 0), led(9), at(1, 0)}, []Epoch{{0, 1}}},
		{"and behind a gap", []func(*Shadow){at(0, 0), led(9), at(4, 1)}, []Epoch{{0, 0}, {1, 4}}},
		{"a cut drops entries at the log end", []func(*Shadow){at(0, 0), at(1, 1), led(2), func(s *Shadow) { s.truncate(1) }},
			[]Epoch{{0, 0}}},
		{"the log start moves into an epoch", []func(*Shadow){at(0, 0), at(1, 1), at(2, 1), func(s *Shadow) { s.moveStart(2) }},
			[]Epoch{{1, 2}}},
		{"recovery lowers the start of the first entry", []func(*Shadow){at(3, 1), at(4, 2),
			func(s *Shadow) { s.rebuildEpoch(Epoch{1, 2}) }, func(s *Shadow) { s.rebuildEpoch(Epoch{2, 4}) }},
			[]Epoch{{1, 2}, {2, 4}}},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := NewShadow()
			for _, do := range c.do {
				do(s)
			}
			if d := cmp.Diff(c.want, s.Epochs()); d != "" {
				t.Error(d)
			}
		})
	}
}
