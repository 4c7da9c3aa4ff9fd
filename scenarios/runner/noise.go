package runner

import (
	"mirrorsim/model/id"
	"mirrorsim/sim"
)

// noiseOutlastsStep is how long the network of a generated run stays noisy after a step has begun.
const noiseOutlastsStep = 30 * id.Minute

// stayNoise silences the network's random perturbations during a long stay, until the next step. A lost message can cost a session or an
// ISR member, so a noisy run might never become idle, and its days could not be skipped.
type stayNoise struct {
	restsAt id.Duration // 0 if it is not going to rest
	resting bool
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

// restIfDue silences the network if the latest step began long ago.
func (n *stayNoise) restIfDue(w *sim.World) {
	if n.restsAt != 0 && w.Now() >= n.restsAt {
		w.SetNetwork(sim.Network{})
		*n = stayNoise{resting: true}
	}
}
