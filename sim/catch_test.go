package sim

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

func TestCatch(t *testing.T) {
	whole := []arrival{{0, ms}, {1, 2 * ms}, {2, 3 * ms}, {3, 4 * ms}}
	links := [][2]id.Node{{1, 0}, {0, 1}}
	for _, c := range []struct {
		name  string
		catch Catch
		want  []arrival
		left  int
	}{
		{"the second is lost", Catch{links, wire.ReportCommandAPI, 2, event.Lost, 0, every, false},
			[]arrival{{0, ms}, {2, 3 * ms}, {3, 4 * ms}}, 0},
		{"every one is lost", Catch{links, wire.ReportCommandAPI, 0, event.Lost, 0, every, false}, nil, 1},
		{"the first is late, and what follows with it", Catch{links, wire.ReportCommandAPI, 1, event.Late, 2 * ms, every, false},
			[]arrival{{0, 3 * ms}, {1, 3 * ms}, {2, 3 * ms}, {3, 4 * ms}}, 0},
		{"the first is overtaken", Catch{links, wire.ReportCommandAPI, 1, event.Late, 5 * ms, every, true},
			[]arrival{{1, 2 * ms}, {2, 3 * ms}, {3, 4 * ms}, {0, 6 * ms}}, 0},
		{"the third comes twice", Catch{links, wire.ReportCommandAPI, 3, event.Twice, 5 * ms, every, false},
			append(whole[:4:4], arrival{2, 8 * ms}), 0},
		{"another link", Catch{links[:1], wire.ReportCommandAPI, 1, event.Lost, 0, every, false}, whole, 1},
		{"another message", Catch{links, wire.Fetch, 1, event.Lost, 0, every, false}, whole, 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := wired(calm(), Network{}, nodes(relay, note)...)
			w.Catch(c.catch)
			if diff := cmp.Diff(c.want, sendFour(t, w)); diff != "" {
				t.Error(diff)
			}
			caught := 0
			for _, e := range w.Monitor().(*watcher).events {
				if e.Kind == event.Caught {
					caught++
					want := typed.Caught{To: 1, Message: wire.ReportCommandAPI, Became: c.catch.Effect, Delay: c.catch.By}
					if field := e.Undeclared(); field != "" || e.Node != 0 || typed.AsCaught(&e) != want {
						t.Errorf("event %+v, undeclared %q", e, field)
					}
				}
			}
			if want := 4 - len(c.want); c.catch.Effect == event.Lost && caught != want || len(w.catches) != c.left {
				t.Errorf("%d were caught, %d wait still", caught, len(w.catches))
			}
		})
	}
}

// Each of several counts for itself; what ends one leaves its like alone.
func TestRelease(t *testing.T) {
	w := wired(calm(), Network{}, nodes(relay, note)...)
	links := [][2]id.Node{{0, 1}}
	lost := Catch{Links: links, API: wire.ReportCommandAPI}
	late := Catch{Links: links, API: wire.ReportCommandAPI, Nth: 2, Effect: event.Late, By: 9 * ms, Partition: every}
	for _, c := range []Catch{lost, lost, late} {
		w.Catch(c)
	}
	w.Inject(0, ping(0))
	w.Next()
	w.Release(lost)
	w.Inject(0, ping(1))
	w.Next()
	w.Release(lost)
	w.Release(lost)
	w.Inject(0, ping(2))
	finish(t, w)
	if diff := cmp.Diff([]arrival{{2, ms}}, arrivals(w)); diff != "" {
		t.Error(diff)
	}
	w.Catch(lost)
	w.ReleaseAll()
	w.Inject(0, ping(3))
	finish(t, w)
	if got := arrivals(w); len(got) != 2 {
		t.Errorf("arrived: %v", got)
	}
}

// every is the Partition of a Catch that is not restricted to one.
var every id.Partition

func TestCatchOfOnePartition(t *testing.T) {
	c := Catch{API: wire.Fetch + 1, Partition: id.Partition{Topic: 1}}
	if !c.matches(&wire.FetchResponse{Partition: c.Partition}) || c.matches(&wire.FetchResponse{Partition: id.Partition{Topic: 2}}) {
		t.Error("want a match for topic 1 only")
	}
}

func TestDroppedMessageHasNoCopy(t *testing.T) {
	w := wired(calm(), Network{}, nodes(relay, note)...)
	for _, effect := range []event.Catch{event.Lost, event.Twice} {
		w.Catch(Catch{[][2]id.Node{{0, 1}}, wire.ReportCommandAPI, 1, effect, 5 * ms, every, false})
	}
	if diff := cmp.Diff([]arrival{{1, 2 * ms}, {2, 3 * ms}, {3, 4 * ms}}, sendFour(t, w)); diff != "" {
		t.Error(diff)
	}
}
