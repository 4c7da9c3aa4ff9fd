package acceptance

import (
	"fmt"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/model/protocol"
)

// syncedDesigns have source-leader=synced, with each leader in Go.
func syncedDesigns() []design {
	option := []string{"source-leader=synced"}
	return []design{
		{revision: "hardened"},
		{revision: "hardened", leader: referenceLeader()},
		{revision: "aligned", sets: option},
		{revision: "start-stop", sets: option, leader: protocol.KIPLeader()},
	}
}

func TestOnlyASyncedMirrorLeavesAFencedSourceLeader(t *testing.T) {
	testenv.Long(t)
	for _, name := range []string{"mirror-follows-a-deposed-leader", "mirror-follows-a-fenced-source-leader"} {
		text := lastingScenario(t, name)
		for _, d := range syncedDesigns() {
			d.requirePass(t, text)
			d.sets = []string{"source-leader=cached"}
			if r := d.run(t, text); len(r.Failures) == 0 {
				t.Errorf("%s passes under %v", name, d)
			}
		}
	}
}

// mirrorOfThree has a mirror on B that has caught up with three source brokers. %s is the preferred leader, followed by the others.
const mirrorOfThree = `scenario fenced-source
cluster A brokers=3
cluster B brokers=1
topic t on A partitions=1 replicas=3 assign=%s
topic t on B partitions=1 replicas=1 id-of=A
client p producer on A
mirror m from A to B
produce p A/t-0 3
start t in m
until hw B/t-0=3
`

// fenced returns a scenario in which the source's leader has been replaced, and the new one has taken five records.
func fenced(leader int) string {
	replicas := fmt.Sprintf("a%d,a%d,a%d", leader, (leader+1)%3, (leader+2)%3)
	return fmt.Sprintf(mirrorOfThree, replicas) + faultLines(cutFromController, replicas[:2]) +
		"until leader A/t-0=" + replicas[3:5] + "\nproduce p A/t-0 5\nuntil hw A/t-0=8\n"
}

// withinThreeSyncs bounds a wait. One sync can ask the fenced broker, and the next one then asks another.
const withinThreeSyncs = " within 3m\n"

// Whichever broker the first sync asks, it is the fenced one in one of these runs.
func TestTheMirrorCatchesUpWhicheverBrokerASyncAsks(t *testing.T) {
	testenv.Long(t)
	for _, source := range []string{"brokers=3", "brokers=3 unmodified"} {
		for leader := range 3 {
			text := strings.Replace(fenced(leader), "brokers=3", source, 1) + "until hw B/t-0=8" + withinThreeSyncs
			// Later syncs ask the fenced broker again, and must not move the fetcher back.
			text += "repeat 4\nwait 1m\nproduce p A/t-0 1\nuntil same-log A/t B/t within 1s\nend\n"
			for _, d := range syncedDesigns() {
				d.requirePass(t, text)
			}
		}
	}
}

// The sync at 60 s or the one at 120 s finds the new leader. The requests fall before, within and after each round trip.
func TestAPauseOrAStopCanMeetTheSync(t *testing.T) {
	testenv.Long(t)
	for _, sync := range []int{60_000, 120_000} {
		for _, offset := range []int{-10, 10, 39, 45, 300, 600} {
			at := fmt.Sprintf("at %dms ", sync+offset)
			pause := at + "pause t in m\nuntil state B/t-0=PAUSED\nwait 3m\nexpect state B/t-0=PAUSED\nresume t in m\nuntil hw B/t-0=8"
			stop := at + "stop t in m\nuntil writable B/t-0\nwait 3m\nexpect state B/t-0=STOPPED\n"
			for _, d := range syncedDesigns() {
				for _, steps := range []string{pause + withinThreeSyncs, stop} {
					if r := d.run(t, fenced(1)+steps); r.Violated() {
						t.Errorf("under %v:\n%s%v", d, steps, r.Problems())
					}
				}
			}
		}
	}
}

// chain has C mirroring B, which mirrors A.
const chain = `scenario chain
cluster A brokers=3
cluster B brokers=3
cluster C brokers=1
topic t on A partitions=1 replicas=3 assign=a0,a1,a2
topic __mirror_state on B partitions=1 replicas=3 assign=b1,b2,b0
client p producer on A
mirror m from A to B
mirror n from B to C
produce p A/t-0 3
start t in m
until hw B/t-0=3
start t in n
until hw C/t-0=3
expect leader B/t-0=b0
`

func TestAChainCatchesUpPastTwoFencedLeaders(t *testing.T) {
	text := chain + faultLines(cutFromController, "a0") + faultLines(cutFromController, "b0") +
		"until leader A/t-0=a1\nproduce p A/t-0 5\nuntil hw B/t-0=8" + withinThreeSyncs + "until hw C/t-0=8" + withinThreeSyncs
	for _, d := range syncedDesigns()[:3] { // start-stop lets a mirrored epoch exceed the leader's, which stalls any chain
		d.requirePass(t, text)
	}
}

// recreatedInChain has B delete its copy and mirror it again under the same id, while the fenced b0 keeps the old one. Elections have
// raised the old copy's leader epoch.
var recreatedInChain = chain + "repeat 6\nelect B/t-0\nwait 2s\nend\nwait 10s\n" + faultLines(cutFromController, "b0") +
	"wait 15s\nstop t in m\nuntil writable B/t-0\ndelete-topics t on B\nstart t in m\nproduce p A/t-0 5\nuntil hw B/t-0=8\n"

func TestTheMirrorLeavesTheFencedLeaderOfARecreatedTopic(t *testing.T) {
	// Under aligned, the new topic's epochs are below those that the fenced broker reports.
	aligned := design{revision: "aligned", sets: []string{"source-leader=synced"}}
	follows := "until hw C/t-0=8" + withinThreeSyncs + "repeat 4\nwait 1m\nproduce p A/t-0 1\nuntil same-log B/t C/t within 1s\nend\n"
	if r := aligned.run(t, recreatedInChain+follows); len(r.Failures) > 0 {
		t.Errorf("under %v: %v", aligned, r.Failures)
	}
	// hardened takes a re-created source for a deleted one, and keeps its copy.
	for _, d := range syncedDesigns()[:2] {
		if r := d.run(t, recreatedInChain+"until state C/t-0=STOPPED"+withinThreeSyncs+"expect hw C/t-0>=3\n"); r.Violated() {
			t.Errorf("under %v: %v", d, r.Problems())
		}
	}
}

// A topic that is created again under its name has a new id, so the mirror must not copy it.
func TestTheMirrorKeepsItsCopyOfADeletedTopic(t *testing.T) {
	text := fmt.Sprintf(mirrorOfThree, "a0,a1,a2") + faultLines(cutFromController, "a0") +
		"wait 15s\ndelete-topics t on A\ncreate-topics t on A\nproduce p A/t-0 5\nwait 5m\nexpect log B/t-0=0-2@0\n"
	for _, d := range syncedDesigns() {
		if r := d.run(t, text); r.Violated() {
			t.Errorf("under %v: %v", d, r.Problems())
		}
	}
}
