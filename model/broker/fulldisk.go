package broker

import (
	"mirrorsim/model/node"
	"mirrorsim/model/replica"
)

// Kafka takes a log directory offline at its first failed write, and halts when it has no other. Even an idle broker writes checkpoints
// every few seconds, so any input stands for such a write. Until the halt, the broker refuses appends with KAFKA_STORAGE_ERROR.

// watchDiskSpace keeps timerHalt armed for exactly as long as the broker has seen its disk full.
func (b *Broker) watchDiskSpace(env *replica.Env) {
	if b.halting == b.disk.Full {
		return
	}
	if b.halting = b.disk.Full; b.halting {
		env.Out.Arm(node.Timer{Kind: timerHalt}, env.Settings.FullDiskHalt, 0)
	} else {
		env.Out.Cancel(node.Timer{Kind: timerHalt})
	}
}

// haltIfFull ends the process without a controlled shutdown, so the controller replaces the broker only when its session expires.
func (b *Broker) haltIfFull(env *replica.Env) {
	env.Out.Exit, env.Out.Halt = b.disk.Full, b.disk.Full
}
