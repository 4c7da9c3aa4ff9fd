package process

import (
	"mirrorsim/model/id"
	"mirrorsim/model/node"
)

// TimerHalt fires when a broker with a full disk halts.
const TimerHalt uint8 = 52

// Lifecycle is the state of one broker process. The zero value has just started.
type Lifecycle struct {
	registered bool
	stopping   bool
	halting    bool // TimerHalt is armed
}

// Registered reports whether the broker's metadata shows its registration.
func (l *Lifecycle) Registered() bool { return l.registered }

// Register records that the broker's metadata shows its registration.
func (l *Lifecycle) Register() { l.registered = true }

// ShuttingDown reports whether a controlled shutdown is in progress.
func (l *Lifecycle) ShuttingDown() bool { return l.stopping }

// ShutDown begins a controlled shutdown.
func (l *Lifecycle) ShutDown() { l.stopping = true }

// WatchDiskSpace keeps TimerHalt armed for exactly as long as the broker has seen its disk full.
func (l *Lifecycle) WatchDiskSpace(full bool, haltAfter id.Duration, out *node.Effects) {
	if l.halting == full {
		return
	}
	if l.halting = full; full {
		out.Arm(node.Timer{Kind: TimerHalt}, haltAfter, 0)
	} else {
		out.Cancel(node.Timer{Kind: TimerHalt})
	}
}

// AppendState appends the state in a canonical form.
func (l *Lifecycle) AppendState(dst []byte) []byte {
	return append(dst, id.Bit(l.registered)|id.Bit(l.stopping)<<1|id.Bit(l.halting)<<2)
}
