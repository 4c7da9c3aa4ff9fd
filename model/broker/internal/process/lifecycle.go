package process

import (
	"mirrorsim/model/disk"
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/setting"
)

// The timers of a lifecycle. The broker passes them to [Lifecycle.Fired].
const (
	TimerFullDisk   uint8 = iota + 52 // the disk has been full for too long
	TimerUnreported                   // no controller has heard of a failed directory
	TimerShutdown                     // no controller has approved the shutdown
)

const (
	unreportedTimeout = 30 * id.Second // log.dir.failure.timeout.ms
	shutdownTimeout   = 5 * id.Minute  // fixed in BrokerServer.shutdown
)

type state uint8

const (
	starting state = iota // its metadata does not show its registration yet
	loading               // it was running before the run began, and has not read the first metadata yet
	fenced                // it is registered, and has never been unfenced
	running
	shuttingDown // it serves until a controller has moved its partitions
	exited
)

// An Action is what the broker has to do after a transition.
type Action uint8

// The actions.
const (
	None      Action = iota
	Heartbeat        // tell the controller at once
	CloseLogs        // the process exits in order after this step
)

// Lifecycle is the state of one broker process. A copy is independent.
type Lifecycle struct {
	state      state
	diskFull   bool   // TimerFullDisk is armed
	signaled   bool   // the operator has asked for a shutdown, so a repair of the disk does not restart the broker
	unreported uint32 // the first heartbeat that lists every failed directory; 0 unless TimerUnreported is armed
}

// Start returns the lifecycle of a process that boots from d. A run begins with its brokers registered and unfenced.
func Start(d *disk.Disk) Lifecycle {
	if d.Incarnation <= 1 {
		return Lifecycle{state: loading}
	}
	return Lifecycle{state: starting}
}

// Registered reports whether the broker leads and follows by its metadata.
func (l *Lifecycle) Registered() bool { return l.state >= fenced }

// Listens reports whether the broker accepts requests. Kafka opens its port when it is first unfenced.
func (l *Lifecycle) Listens() bool {
	return l.state == loading || l.state == running || l.state == shuttingDown
}

// ShuttingDown reports whether the broker's heartbeats ask for a controlled shutdown.
func (l *Lifecycle) ShuttingDown() bool { return l.state == shuttingDown }

// Exited reports whether the process has ended.
func (l *Lifecycle) Exited() bool { return l.state == exited }

// SeeRegistration applies metadata that shows the registration of this process.
func (l *Lifecycle) SeeRegistration(isFenced bool, out *node.Effects) Action {
	switch {
	case l.state == starting && isFenced:
		l.state = fenced
		return Heartbeat // it has caught up, so the controller may unfence it
	case l.state == loading && l.signaled:
		l.state = running
		return l.shutDown(out)
	case l.state == loading, l.state <= fenced && !isFenced:
		l.state = running
	}
	return None
}

// Signal applies the operator's request for a shutdown.
func (l *Lifecycle) Signal(out *node.Effects) Action {
	l.signaled = true
	return l.shutDown(out)
}

// shutDown begins a controlled shutdown (KIP-631). A broker that has never run leads nothing, so it skips that.
func (l *Lifecycle) shutDown(out *node.Effects) Action {
	switch l.state {
	case starting, fenced:
		return l.exit(out)
	case running:
		l.state = shuttingDown
		out.Arm(node.Timer{Kind: TimerShutdown}, shutdownTimeout, 0)
		return Heartbeat
	}
	return None
}

// Acknowledged applies the controller's acceptance of the heartbeat with that correlation id.
func (l *Lifecycle) Acknowledged(heartbeat uint32, mayShutDown bool, out *node.Effects) Action {
	if l.unreported != 0 && heartbeat >= l.unreported {
		l.unreported = 0
		out.Cancel(node.Timer{Kind: TimerUnreported})
	}
	if l.state == shuttingDown && mayShutDown {
		return l.exit(out)
	}
	return None
}

// DirectoryFailed applies the failure of one of several log directories, which the heartbeats list from that correlation id on. A
// directory that has failed before the broker registers is part of its registration.
func (l *Lifecycle) DirectoryFailed(heartbeat uint32, out *node.Effects) {
	if l.state == starting {
		return
	}
	if l.unreported == 0 {
		out.Arm(node.Timer{Kind: TimerUnreported}, unreportedTimeout, 0)
	}
	l.unreported = heartbeat
}

// WatchDisk halts the broker if it has no log directory left. Even an idle broker writes checkpoints every few seconds, so any input
// stands for a write. A full disk first refuses appends for a moment.
func (l *Lifecycle) WatchDisk(d *disk.Disk, s *setting.Settings, out *node.Effects) {
	switch {
	case d.Breaks(id.Partition{}):
		l.halt(out)
	case d.Full && !l.diskFull:
		out.Arm(node.Timer{Kind: TimerFullDisk}, s.FullDiskHalt, 0)
	case !d.Full && l.diskFull:
		out.Cancel(node.Timer{Kind: TimerFullDisk})
	}
	l.diskFull = d.Full
}

// Fired applies a timer of this package.
func (l *Lifecycle) Fired(t node.Timer, out *node.Effects) Action {
	switch {
	case t.Kind == TimerFullDisk && l.diskFull:
		l.halt(out)
	case t.Kind == TimerUnreported:
		l.unreported = 0
		return l.shutDown(out)
	case t.Kind == TimerShutdown:
		return l.exit(out)
	}
	return None
}

// exit ends the process in order. Without a signal, a failed directory has caused that.
func (l *Lifecycle) exit(out *node.Effects) Action {
	l.state, out.Exit, out.Halt = exited, true, !l.signaled
	return CloseLogs
}

// halt ends the process at once, so the controller replaces the broker only when its session expires.
func (l *Lifecycle) halt(out *node.Effects) {
	l.state, out.Exit, out.Halt = exited, true, true
}

// AppendState appends the state in a canonical form.
func (l *Lifecycle) AppendState(dst []byte) []byte {
	return append(dst, byte(l.state)<<3|id.Bit(l.diskFull)<<2|id.Bit(l.signaled)<<1|id.Bit(l.unreported != 0))
}
