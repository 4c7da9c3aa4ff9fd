package sim

import (
	"slices"

	"mirrorsim/model/disk"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/sim/choice"
)

// Crash takes n down: its memory, its timers and the messages to it are gone. With keep nil it is a process crash, and
// the disk keeps all that was written; otherwise a power loss, and keep says how much of each file is left
// (disk.PowerLoss). A pause ends with the process; a machine that is slow stays so. A node that is down stays down,
// even when its disk is repaired.
func (w *World) Crash(n id.Node, keep func(f disk.File, synced, written int64) int64) {
	if !w.nodes[n].alive {
		w.nodes[n].awaitsDisk = false
		return
	}
	cause := event.ProcessCrash
	if keep != nil {
		cause = event.PowerLoss
		w.own(n).disk.PowerLoss(keep)
	}
	w.halt(n, cause)
}

// LoseDisk takes broker n down, if it is up, and replaces its disk with an empty one, which has none of the old one's faults.
func (w *World) LoseDisk(n id.Node) {
	w.own(n).disk.Erase()
	w.halt(n, event.DiskLost)
	w.SlowAnswers(n, 0)
	w.MendDisk(n)
}

// exitCause returns why a process with disk d ends after a step with these effects.
func exitCause(out *node.Effects, d *disk.Disk) event.CrashCause {
	switch {
	case !out.Halt:
		return event.CleanShutdown
	case d.Full:
		return event.FullDiskHalt
	}
	return event.DiskErrorHalt
}

// halt ends the process of a running node.
func (w *World) halt(n id.Node, cause event.CrashCause) {
	m := &w.nodes[n]
	m.node, m.alive, m.asked, m.foretold, m.print.known = nil, false, nil, nil, false
	m.life++
	m.downAt = w.now
	w.dropTimers(n)
	w.dropMessages(n)
	m.paused, m.suspended, m.backlog = false, false, nil
	m.awaitsDisk = cause == event.FullDiskHalt || cause == event.DiskErrorHalt
	w.await(n)
	w.report(n, typed.Crashed{Cause: cause}.Pack())
}

// Keep is a keep for Crash that asks the choices, once a file that has something to lose: calm is all that was written;
// odds/65536 is the chance that a drawn answer is less, evenly down to what was synced.
func (w *World) Keep(n id.Node, odds uint16) func(f disk.File, synced, written int64) int64 {
	return func(f disk.File, synced, written int64) int64 {
		lost := w.choices.Int(choice.PowerLossKeep, choice.Pair(uint8(n), uint8(f)), uint32(written-synced)+1, odds)
		return written - int64(lost)
	}
}

// Restart boots n from what its disk kept. A node that is up stays as it is. Kafka cannot start without a usable log directory,
// so such a node starts only when its disk is repaired.
func (w *World) Restart(n id.Node) {
	m := &w.nodes[n]
	if m.alive || w.halted {
		return
	}
	if m.awaitsDisk = m.disk.Full || m.disk.Breaks(id.Partition{}); !m.awaitsDisk {
		m.alive = true
		w.start(n)
	}
}

// Replace crashes n, and starts another program in its place. A world from which this one was forked keeps its own.
func (w *World) Replace(n id.Node, program node.Boot) {
	w.Crash(n, nil)
	w.boot = slices.Clone(w.boot)
	w.boot[n] = program
	w.Restart(n)
}

// start boots n, which counts as up already: the disk's incarnation rises, Started is reported, then what the boot
// answers happens like a step.
func (w *World) start(n id.Node) {
	if w.halted {
		return
	}
	m := w.own(n)
	m.disk.Incarnation++
	w.report(n, typed.Started{Incarnation: int32(m.disk.Incarnation)}.Pack())
	out := &w.work().out
	out.Reset()
	x, reason := boot(w.boot[n], n, m.disk, out)
	if reason != nil {
		w.abort(n, reason)
		return
	}
	m.node = x
	if w.apply(n) {
		w.input(n, node.Input{Resume: true, From: id.None})
	}
}

// boot is step for a boot.
func boot(b node.Boot, n id.Node, d *disk.Disk, out *node.Effects) (x node.Node, reason any) {
	ok := false
	defer func() {
		if !ok {
			reason = expected(recover())
		}
	}()
	x, ok = b(n, d, out), true
	return x, nil
}
