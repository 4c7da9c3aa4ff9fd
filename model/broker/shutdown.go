package broker

import (
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// beginShutdown starts a controlled shutdown (KIP-631). The broker keeps serving until the controller lets it go.
func (b *Broker) beginShutdown(env *replica.Env) {
	b.lifecycle.ShutDown()
	b.heartbeat(env)
}

// finishShutdown closes the logs and exits if the controller has moved this broker's partitions elsewhere.
func (b *Broker) finishShutdown(res *wire.BrokerHeartbeatResponse, env *replica.Env) {
	if !b.lifecycle.ShuttingDown() || !res.ShouldShutDown {
		return
	}
	for _, r := range b.replicas {
		if !r.Failed {
			r.Log.Close()
		}
	}
	if len(b.disk.Broken) == 0 {
		b.disk.CleanShutdown = b.disk.Incarnation
	}
	env.Out.Exit = true
}
