package generate

import (
	"slices"
	"sync"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// sampleSeeds is the number of seeds, from 0, from which every statistic of generated runs is taken.
const sampleSeeds = 200

// sample has the runs of those seeds under hardened. The tests share it, so none may change it.
type sample struct {
	light, swarm []sampledRun
	hosted       []sampledRun // swarm, with the reference leader in place of the built-in one
}

// sampledRun is what the statistics need of one run.
type sampledRun struct {
	exercised  []string // the properties that had a check
	coverage   runner.Coverage
	failures   []runner.Failure
	deliveries uint64

	lmeWrites, rejectedLMEWrites int // a rejection counts once it has reached the writer
	refusedZombies               int // requests of a producer that a fault has fenced
	fences                       int // that succeeded
}

var sharedSample = sync.OnceValues(func() (s sample, err error) {
	builtIn, err := protocol.Revision("hardened")
	if err != nil {
		return s, err
	}
	hosted := builtIn
	hosted.Leader = referenceLeader("hardened")
	if s.light, err = sampleRuns(faults.Light, builtIn); err != nil {
		return s, err
	}
	if s.swarm, err = sampleRuns(faults.Swarm, builtIn); err != nil {
		return s, err
	}
	s.hosted, err = sampleRuns(faults.Swarm, hosted)
	return s, err
})

func sampled(t *testing.T) sample {
	t.Helper()
	testenv.Long(t)
	s, err := sharedSample()
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func referenceLeader(revision string) *protocol.Leader {
	return &protocol.Leader{Name: "reference", Revision: revision, New: leader.NewReference}
}

func sampleRuns(level faults.Level, config protocol.Config) (runs []sampledRun, err error) {
	runs = make([]sampledRun, sampleSeeds)
	for seed := range runs {
		if runs[seed], err = sampleRun(uint64(seed), level, config); err != nil {
			return nil, err
		}
	}
	return runs, nil
}

func sampleRun(seed uint64, level faults.Level, config protocol.Config) (x sampledRun, err error) {
	s := Generate(seed, level)
	hasZombie := hasFault(s, faults.FenceProducer)
	isFence := map[uint32]bool{} // by admin operation
	count := func(e *event.Event) {
		switch e.Kind {
		case event.PositionWriteCalled:
			x.lmeWrites++
		case event.PositionWriteReturned:
			if code := typed.AsPositionWriteReturned(e).Code; code == wire.FencedLeaderEpoch || code == wire.FencedStateEpoch {
				x.rejectedLMEWrites++
			}
		case event.ProduceReturned, event.TransactionReturned:
			if code, _ := typed.Code(e); hasZombie && (code == wire.ProducerFenced || code == wire.InvalidProducerEpoch) {
				x.refusedZombies++
			}
		case event.AdminCalled:
			if call := typed.AsAdminCalled(e); call.Request.Is(wire.InitProducerId) {
				isFence[call.Op] = true
			}
		case event.AdminReturned:
			if result := typed.AsAdminReturned(e); isFence[result.Op] && result.Code == wire.OK {
				x.fences++
			}
		}
	}
	r, err := runner.Run(s, runner.Options{Protocol: config, CrossCheck: true}.With(runner.Listener(count)).WithLevel(seed, level))
	if err != nil {
		return x, err
	}
	x.coverage, x.failures, x.deliveries = r.Coverage, r.Failures, r.Deliveries
	for _, v := range r.Verdicts {
		if v.Occasions > 0 {
			x.exercised = append(x.exercised, v.Property)
		}
	}
	return x, nil
}

func hasFault(s *format.Scenario, kind faults.Kind) bool {
	return slices.ContainsFunc(s.Steps, func(step format.Step) bool {
		f, isFault := step.Do.(*format.Fault)
		return isFault && f.Plan.Fault.Kind == kind
	})
}
