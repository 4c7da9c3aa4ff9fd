package runner

import (
	"mirrorsim/model/id"
	"mirrorsim/sim"
)

// noiseOutlastsStep is how long the network of a generated run stays noisy after a step has begun.
const noiseOutlastsStep = 30 * id.Minute

// bootTrips is the number of one-way trips within a cluster after which its brokers have read their metadata and their mirror states.
const bootTrips = 20

// stayNoise silences the network's random perturbations during a long stay, until the next step. A lost message can cost a session or an
// ISR member, so a noisy run might never become idle, and its days could not be skipped.
//
// It also silences them while the brokers of a runbook boot. Real clusters are up when an operator begins, so no first step may overtake
// their start.
type stayNoise struct {
	restsAt id.Duration // 0 if it is not going to rest
	resting bool
	wakesAt id.Duration // 0 unless the brokers are booting
}

// stepBegins makes a silenced network noisy again. Only the network of a generated run is ever silenced.
func (n *stayNoise) stepBegins(w *sim.World, net sim.Network, generated bool) {
	if n.resting {
		w.SetNetwork(net)
	}
	if generated {
		*n = stayNoise{restsAt: w.Now() + noiseOutlastsStep}
	}
}

// update makes the network noisy once the brokers have booted, and silences it if the latest step began long ago.
func (n *stayNoise) update(w *sim.World, net *sim.Network) {
	if n.wakesAt != 0 && w.Now() >= n.wakesAt {
		w.SetNetwork(*net)
		n.wakesAt = 0
	}
	if n.restsAt != 0 && w.Now() >= n.restsAt {
		w.SetNetwork(sim.Network{})
		*n = stayNoise{resting: true}
	}
}
