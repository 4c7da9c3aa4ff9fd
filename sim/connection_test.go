package sim

import (
	"slices"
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

func TestAnotherRequestDoesNotHideAFailedConnection(t *testing.T) {
	const client, server, interval = 1, 0, 2 * id.Second
	for name, c := range map[string]struct {
		between func(*World)
		fires   id.Duration // after the second request
	}{
		"a silent server":     {func(*World) {}, node.ResponseTimeout},
		"a crash and restart": {func(w *World) { w.Crash(server, nil); w.Restart(server) }, interval},
	} {
		t.Run(name, func(t *testing.T) {
			w := wired(calm(), Network{}, nodes(note, noteTimers)...)
			var out node.Effects
			out.Await(node.Timer{Kind: 1}, server, interval)
			out.AwaitAnother(node.Timer{Kind: 1}, server, interval)
			w.setTimer(client, &out.Timers[0])
			until(w, 5*id.Second)
			c.between(w)
			w.setTimer(client, &out.Timers[1])
			want := w.Now() + c.fires
			until(w, id.Minute)
			if fired := arrivals(w); len(fired) != 1 || fired[0].At != want {
				t.Errorf("the timer fired %v, want once at %v", fired, want)
			}
		})
	}
}

func TestARoundTripAboveTheTimeoutDropsTheConnection(t *testing.T) {
	const client, server, timeout = 0, 1, 2 * id.Second
	delay := func(eachWay id.Duration) func(*World) {
		return func(w *World) {
			w.Delay(client, server, eachWay)
			w.Delay(server, client, eachWay)
		}
	}
	request := func(_ *scripted, in node.Input, out *node.Effects) {
		if in.Body != nil {
			out.Sends = append(out.Sends, node.Send{To: server, Body: in.Body, Timeout: timeout})
		}
	}
	all, firstAndHealed := []int64{0, 1, 2, 3}, []int64{0, 3}
	for name, c := range map[string]struct {
		fault  func(*World)
		arrive []int64
	}{
		"exactly the timeout": {delay(999 * id.Millisecond), all},
		"with the latency":    {delay(id.Second), firstAndHealed},
		"on the way back":     {func(w *World) { w.Delay(server, client, timeout) }, firstAndHealed},
		"a slow server":       {func(w *World) { w.Slow(server, timeout) }, firstAndHealed},
		"a slow client":       {func(w *World) { w.Slow(client, timeout) }, all},
	} {
		t.Run(name, func(t *testing.T) {
			w := wired(calm(), Network{}, nodes(request, note)...)
			c.fault(w)
			for _, n := range all {
				if n == 3 {
					delay(0)(w)
					w.Slow(server, 0)
				}
				w.Inject(client, ping(int(n)))
				until(w, w.Now()+5*id.Second)
			}
			var arrived []int64
			for _, x := range arrivals(w) {
				arrived = append(arrived, x.N)
			}
			if !slices.Equal(arrived, c.arrive) {
				t.Errorf("requests %v arrived, want %v", arrived, c.arrive)
			}
		})
	}
}
