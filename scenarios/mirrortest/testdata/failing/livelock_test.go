package failing

import (
	"testing"

	"mirrorsim/faults"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/scenarios/mirrortest"
)

// poller has a livelock: once it is elected in MIRRORING, it polls every millisecond and copies nothing more.
type poller struct {
	leader.Machine
	stuck bool
}

func (p *poller) Clone() leader.Machine { return &poller{p.Machine.Clone(), p.stuck} }

func (p *poller) Step(in leader.Input) leader.Output {
	p.stuck = p.stuck || in.Kind == leader.ReadState && in.Record.State == kip1279.Mirroring
	if p.stuck {
		return leader.Output{Commands: []leader.Command{{Kind: leader.Sleep, Millis: 1}}}
	}
	return p.Machine.Step(in)
}

func polling(fromTheStart bool) mirrortest.Option {
	return mirrortest.Leader(func(r kip1279.Revision) leader.Machine { return &poller{leader.NewReference(r), fromTheStart} })
}

func FuzzRareLivelock(f *testing.F) {
	mirrortest.Fuzz(f, faults.Light, polling(false), mirrortest.StartFrom("wide.scn"))
}

func FuzzLivelock(f *testing.F) { mirrortest.Fuzz(f, faults.Light, polling(true), fromTiny, oneSeed) }

// FuzzSlowLivelock is FuzzLivelock with a worker that runs out of time in the run without the leader.
func FuzzSlowLivelock(f *testing.F) {
	mirrortest.Fuzz(f, faults.Light, polling(true), fromTiny, oneSeed, slowInWorker(3))
}
