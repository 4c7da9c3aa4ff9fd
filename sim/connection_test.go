package sim

import (
	"testing"

	"mirrorsim/model/id"
	"mirrorsim/model/node"
)

func TestARequestIsAwaitedWhileItsConnectionHolds(t *testing.T) {
	const client, server, interval = 1, 0, 2 * id.Second
	for name, c := range map[string]struct {
		after5s func(*World)
		fires   id.Duration
	}{
		"a silent server":      {func(*World) {}, node.ResponseTimeout},
		"a paused server":      {func(w *World) { w.Pause(server, true) }, node.ResponseTimeout},
		"a crash":              {func(w *World) { w.Crash(server, nil) }, 3 * interval},
		"a crash and restart":  {func(w *World) { w.Crash(server, nil); w.Restart(server) }, 3 * interval},
		"a cut of the request": {func(w *World) { w.Cut(client, server, true) }, 3 * interval},
		"a cut of the answer":  {func(w *World) { w.Cut(server, client, true) }, 3 * interval},
	} {
		t.Run(name, func(t *testing.T) {
			w := wired(calm(), Network{}, nodes(note, noteTimers)...)
			var out node.Effects
			out.Await(node.Timer{Kind: 1}, server, interval)
			w.setTimer(client, &out.Timers[0])
			until(w, 5*id.Second)
			c.after5s(w)
			until(w, id.Minute)
			if fired := arrivals(w); len(fired) != 1 || fired[0].At != c.fires {
				t.Errorf("the timer fired %v, want once at %v", fired, c.fires)
			}
		})
	}
}
