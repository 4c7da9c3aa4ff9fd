package checks_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// faultLasts is longer than every bound.
const faultLasts = 1000 * id.Second

// fault is an event of node b1, and the event that ends it after faultLasts. A message fault needs none.
type fault struct{ begin, end typed.Event }

func hindrance(h event.Hindrance) fault {
	return fault{typed.NodeSet{Hindrance: h, Begins: true}, typed.NodeSet{Hindrance: h}}
}

var faults = map[string]fault{
	"crash":      {typed.Crashed{}, typed.Started{}},
	"pause":      hindrance(event.Paused),
	"slow":       hindrance(event.SlowInputs),
	"disk-slow":  hindrance(event.SlowAnswers),
	"disk-full":  hindrance(event.DiskFull),
	"disk-error": hindrance(event.DiskBroken),
	"cut":        {typed.LinkSet{To: B0}, typed.LinkSet{To: B0, Up: true}},
	"delay":      {typed.LinkSet{To: B0, Up: true, Delay: id.Second}, typed.LinkSet{To: B0, Up: true}},
	"late":       {begin: typed.Caught{To: B0, Became: event.Late, Delay: faultLasts}},
	"twice":      {begin: typed.Caught{To: B0, Became: event.Twice, Delay: faultLasts}},
}

// stall is a history in which something is overdue, and the event that shows it.
type stall struct {
	begin func() *Builder
	show  func(b *Builder)
}

var stalls = map[property.ID]stall{
	property.IntentObeyed: {
		begin: func() *Builder {
			b := Mirrored()
			b.Intent(ClusterB, record.WantStopped)
			return b
		},
		show: (*Builder).MirrorOne,
	},
	property.NoOpenTransaction: {
		begin: func() *Builder {
			b := MirroredTransactions()
			b.StopWith(ClusterB, b.AbortByStop(ClusterB, 7))
			return b
		},
		show: func(b *Builder) {
			b.On(B0, typed.HighWatermark{LeaderEpoch: b.Epoch[ClusterB], HighWatermark: 5, LogEnd: b.End(B0)})
		},
	},
	property.MetadataSync: {
		begin: func() *Builder {
			b := Mirrored()
			b.On(ALog, typed.ConfigChanged{Config: record.RetentionMs, Set: true, Value: 5})
			return b
		},
		show: func(b *Builder) { b.On(B0, typed.MirrorSynced{Mirror: MirrorM, Source: A0}) },
	},
}

func syncingTopology() ledger.Topology {
	topology := TwoClusters
	topology.MetadataRefresh = 10 * id.Second
	topology.Sync = []ledger.SyncLists{{Cluster: ClusterB, Mirror: MirrorM}}
	return topology
}

func violated(t *testing.T, b *Builder, p property.ID) bool {
	t.Helper()
	return b.Verdict(t, syncingTopology(), p).Status == property.Violated
}

func TestBoundsCountOnlyTimeWithoutFaults(t *testing.T) {
	overdue := map[id.Duration]bool{faultLasts / 2: false, faultLasts + 10*id.Second: false, faultLasts + 130*id.Second: true}
	for p, s := range stalls {
		for name, f := range faults {
			t.Run(p.String()+"/"+name, func(t *testing.T) {
				for at, want := range overdue {
					b := s.begin()
					b.Emit(B1, f.begin)
					if f.end != nil && at > faultLasts {
						b.Later(faultLasts, func() { b.Emit(B1, f.end) })
					}
					b.Later(at, func() { s.show(b) })
					if got := violated(t, b, p); got != want {
						t.Errorf("at %v: violated is %t, want %t", at, got, want)
					}
				}
			})
		}
	}
}

func TestLostSourceDoesNotSuspendTheBoundsOfAFailover(t *testing.T) {
	for _, p := range []property.ID{property.IntentObeyed, property.NoOpenTransaction} {
		b := stalls[p].begin()
		b.Emit(A1, typed.Crashed{})
		b.Later(130*id.Second, func() { stalls[p].show(b) })
		if !violated(t, b, p) {
			t.Errorf("%v is not violated", p)
		}
	}
}

// A fault suspends a bound only if it can delay that work. The verdict says when it has.
func TestOnlyAFaultThatCanDelayTheWorkSuspendsItsBound(t *testing.T) {
	slow := func(by id.Duration) typed.Event {
		return typed.NodeSet{Hindrance: event.SlowAnswers, Begins: true, Delay: by}
	}
	for name, c := range map[string]struct {
		node     id.Node
		fault    typed.Event
		suspends bool
	}{
		"a disk that is slow by a microsecond":    {B1, slow(id.Microsecond), false},
		"a disk that can make a request time out": {B1, slow(id.Second), true},
		"a link between two brokers":              {B1, typed.LinkSet{To: B0}, true},
		"a link to the other metadata log":        {B1, typed.LinkSet{To: ALog}, false},
		"a link to a client":                      {B1, typed.LinkSet{To: P1}, false},
	} {
		for p, s := range stalls {
			t.Run(p.String()+"/"+name, func(t *testing.T) {
				b := s.begin()
				b.Emit(c.node, c.fault)
				b.Later(faultLasts, func() { s.show(b) })
				topology := syncingTopology()
				topology.FetchTimeout = 2 * id.Second
				v := b.Verdict(t, topology, p)
				if (v.Status == property.Violated) == c.suspends || (v.Suspended > 0) != c.suspends || (v.NotJudged != "") != c.suspends {
					t.Errorf("%v with %d suspended checks (%s), want suspended: %t", v.Status, v.Suspended, v.NotJudged, c.suspends)
				}
			})
		}
	}
}
