package mirrortest

import (
	"fmt"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/scenarios/format"
)

// spinner has a livelock: it wakes up every millisecond, and does nothing else.
type spinner struct{ leader.Machine }

func (s spinner) Clone() leader.Machine { return s }

func (spinner) Step(leader.Input) leader.Output {
	return leader.Output{Commands: []leader.Command{{Kind: leader.Sleep, Millis: 1}}}
}

// judgeIdleMirror runs a fuzz input whose work is idle polls, and returns the reason for skipping it.
// Its writes keep time from being skipped.
func judgeIdleMirror(t TB, newLeader func(kip1279.Revision) leader.Machine, minutes int) string {
	text := `scenario idle
origin generated
cluster A brokers=3
cluster B brokers=3
topic t on A partitions=40 replicas=3
client p producer on A
mirror m from A to B
start t in m
`
	for minute := range minutes {
		text += fmt.Sprintf("at %dm produce p A/t-0 1\n", minute+1)
	}
	s, err := format.Parse("idle.scn", []byte(text))
	must(t, err)
	c := configure(t, []Option{Leader(newLeader)})
	x := c.trial(s, c.design(t, s))
	x.skippable = true
	result := x.run(t, x.options)
	return x.judgeBound(t, result, result)
}

func TestIdlePollsAreNoLivelock(t *testing.T) {
	testenv.Long(t)
	wantAll(t, judgeIdleMirror(t, leader.NewReference, 60), reachedBound)
}

func TestALivelockAmongIdlePollsFails(t *testing.T) {
	testenv.Long(t)
	newSpinner := func(r kip1279.Revision) leader.Machine { return spinner{leader.NewReference(r)} }
	wantAll(t, failureOf(t, func(r *recorder) { judgeIdleMirror(r, newSpinner, 2) }), "may have a livelock")
}
