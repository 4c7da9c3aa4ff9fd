package broker

import (
	"mirrorsim/model/event"
	"mirrorsim/model/node"
)

// Kafka rewrites its high-watermark checkpoint every few seconds. The model does so only after a high watermark has moved, so that an idle
// broker costs nothing. The file is then as old as it can be in Kafka.

// scheduleHighWatermarks arms timerHighWatermarks if this step has moved a high watermark.
func (b *Broker) scheduleHighWatermarks(out *node.Effects) {
	for i := 0; i < len(out.Events) && !b.highWatermarksDue; i++ {
		if out.Events[i].Kind == event.HighWatermark {
			b.highWatermarksDue = true
			out.Arm(node.Timer{Kind: timerHighWatermarks}, b.spec.Settings.HighWatermarkCheckpoint, 0)
		}
	}
}

// storeHighWatermarks writes the high-watermark checkpoint.
func (b *Broker) storeHighWatermarks() {
	b.highWatermarksDue = false
	for _, r := range b.replicas {
		if !r.Failed {
			r.Log.CheckpointHighWatermark()
		}
	}
}
