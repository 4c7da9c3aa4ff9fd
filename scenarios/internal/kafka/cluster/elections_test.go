//go:build unix

package cluster_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kerr"

	"mirrorsim/checkers"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// sequences are topics of one partition with min.insync.replicas=2. They share the timeline, since brokers are slow to restart.
// Broker 3 never stops.
var sequences = []struct {
	topic    string
	replicas []int32
}{
	{"three", []int32{0, 1, 2}},              // the last leader loses its disk, and a replica that is not eligible returns next
	{"two", []int32{0, 1}},                   // the same; later both crash, and the last known leader returns first
	{"eligible-first", []int32{1, 2}},        // an eligible replica returns before the leader, which has a longer log
	{"paused", []int32{0, 2}},                // an eligible replica is unfenced without a restart
	{"always-unclean", []int32{0, 1, 2}},     // the replica with the empty disk is elected
	{"unclean-by-config", []int32{2, 1, 0}},  // unclean elections are enabled during the outage
	{"unclean-by-request", []int32{2, 0, 1}}, // an operator asks for one
	{"leader-replaced", []int32{0, 1}},       // a reassignment removes the leader
	{"move-waits", []int32{3, 0}},            // the new replica is down, and the old one stops meanwhile
	{"shrink-waits", []int32{3, 1, 2}},       // a replica that stays is out of the ISR
	{"shrunk-to-one", []int32{1, 0, 2}},      // min.insync.replicas exceeds the replica count
	{"removed-replica", []int32{1, 2}},       // the finding removed-replica-is-elected
	{"removed-and-up", []int32{0, 3}},        // the same, but the removed replica is up when it is added again
	{"min-isr-changed", []int32{1, 0}},       // the finding min-isr-changed-without-a-leader
}

// timeline returns the steps, in the scenario language. A shutdown must have a duration, but a heal ends it sooner.
func timeline() (steps []string) {
	for _, s := range sequences {
		steps = append(steps, "produce p A/"+s.topic+"-0 3 acks=all")
	}
	return append(steps,
		"config always-unclean on A unclean.leader.election.enable=true",
		"reassign A/leader-replaced-0 to=a2,a1",
		"reassign A/shrunk-to-one-0 to=a1",
		"reassign A/removed-replica-0 to=a1",
		"reassign A/removed-and-up-0 to=a0",
		"fault shutdown a2 for 60m",
		"produce p A/three-0 1 acks=all",
		"produce p A/unclean-by-config-0 1 acks=all",
		"produce p A/unclean-by-request-0 1 acks=all",
		"produce p A/eligible-first-0 1 acks=1",
		"reassign A/move-waits-0 to=a2,a3",
		"reassign A/shrink-waits-0 to=a3,a2",
		"fault shutdown a1 for 60m",
		"fault shutdown a0 for 60m",
		"reassign A/removed-replica-0 to=a1,a2",
		"reassign A/removed-and-up-0 to=a0,a3",
		"config min-isr-changed on A min.insync.replicas=1",
		"fault empty-disk a0",
		"fault heal a0",
		"fault heal a2",
		"config unclean-by-config on A unclean.leader.election.enable=true",
		"elect A/unclean-by-request-0 unclean",
		"fault heal a1",
		"fault crash a0",
		"fault crash a1",
		"fault pause a2",
		"fault heal a1",
		"fault heal a0",
		"fault heal a2",
		"elect A/min-isr-changed-0 unclean",
	)
}

// partition is the state that is compared.
type partition struct {
	Leader, LeaderEpoch           int32
	Replicas, ISR, ELR, LastKnown id.Set
	Records                       int64 // the leader's log end offset
}

func (p partition) String() string {
	members := func(s id.Set) []int32 {
		return slices.DeleteFunc([]int32{0, 1, 2, 3}, func(n int32) bool { return !s.Has(id.Node(n)) })
	}
	return fmt.Sprintf("leader=%d epoch=%d replicas=%v isr=%v elr=%v last-known=%v records=%d", p.Leader, p.LeaderEpoch,
		members(p.Replicas), members(p.ISR), members(p.ELR), members(p.LastKnown), p.Records)
}

// state has the partition of each topic.
type state map[string]partition

// simulate returns the model's state at the start and after each step, and its error codes by step. The options are scenario lines.
func simulate(t *testing.T, options string) (states []state, refused map[string]string) {
	text := "scenario elections\nprotocol aligned\n" + options + "\ncluster A brokers=4\nclient p producer on A plain\n"
	for _, s := range sequences {
		var names []string
		for _, n := range s.replicas {
			names = append(names, fmt.Sprint("a", n))
		}
		text += fmt.Sprintf("topic %s on A partitions=1 replicas=%d min-isr=2 assign=%s\n", s.topic, len(names), strings.Join(names, ","))
	}
	const settle = "\nwait 30s\nwait 0us\n"
	return run(t, text+settle+strings.Join(timeline(), settle)+settle)
}

// run takes the state at each "wait 0us". It repeats a request that timed out, since the model's admin tries only two brokers.
func run(t *testing.T, text string) (states []state, refused map[string]string) {
	s, err := format.Parse("elections.scn", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	registrations := map[id.Partition]typed.PartitionChanged{}
	onEvent := func(_ runner.View, e *event.Event) {
		if e.Kind == event.PartitionChanged {
			registrations[e.Partition] = typed.AsPartitionChanged(e)
		}
	}
	onStep := func(v runner.View, note runner.Note) {
		if n, begins := note.(runner.StepBegun); begins {
			if w, ok := n.Step.Do.(*format.Wait); ok && *w == (format.Wait{}) {
				states = append(states, modelState(v.Ledger(), registrations))
			}
		}
	}
	result, err := runner.Run(s, runner.Options{}.With(runner.Hooks{OnEvent: onEvent, OnStep: onStep}))
	if err != nil || len(states) != len(timeline())+1 {
		t.Fatalf("the model stopped after %d states: %v %+v", len(states), err, result)
	}
	refused = map[string]string{}
	for _, r := range result.Refused {
		if retry := r.Text + "\nexpect error last=REQUEST_TIMED_OUT\n"; r.Code == wire.RequestTimedOut && !strings.Contains(text, retry) {
			return run(t, strings.Replace(text, r.Text, retry+r.Text, 1))
		}
		refused[r.Text] = r.Code.String()
	}
	return states, refused
}

func modelState(l *checkers.Ledger, registrations map[id.Partition]typed.PartitionChanged) state {
	now := state{}
	for part, registration := range registrations {
		p := partition{
			Leader:      -1,
			LeaderEpoch: registration.LeaderEpoch,
			Replicas:    registration.Replicas,
			ISR:         registration.ISR,
			ELR:         registration.Eligible,
			LastKnown:   registration.LastKnownLeader,
		}
		if leader := registration.Leader; leader != id.None {
			p.Leader, p.Records = int32(leader), l.Log(leader, part).End
		}
		if name := l.Topology.Names.Topic(part.Topic); !format.Internal(name) {
			now[name] = p
		}
	}
	return now
}

// differing returns the topics that differ after some step.
func differing(a, b []state) (topics []string) {
	for _, s := range sequences {
		if !slices.EqualFunc(a, b, func(x, y state) bool { return x[s.topic] == y[s.topic] }) {
			topics = append(topics, s.topic)
		}
	}
	return topics
}

// TestElectionsMatchKafka takes the same steps on the model and on Kafka, and compares every partition after each.
func TestElectionsMatchKafka(t *testing.T) {
	k := startKafka(t)
	model, refused := simulate(t, "")
	observed := []state{k.await("the start", model[0])}
	for i, step := range timeline() {
		err := k.do(strings.Fields(step))
		if code, ok := errors.AsType[*kerr.Error](err); (err != nil || refused[step] != "") && (!ok || code.Message != refused[step]) {
			t.Fatalf("%s: Kafka's error is %v, and the model's %q", step, err, refused[step])
		}
		observed = append(observed, k.await(step, model[i+1]))
		for _, topic := range slices.Sorted(maps.Keys(observed[i])) {
			if now := observed[i+1][topic]; now != observed[i][topic] {
				t.Logf("%s: %s: %v", step, topic, now)
			}
		}
	}
	// Other rules must not pass.
	older, _ := simulate(t, "setting eligible-replicas=0")
	if topics := differing(observed, older); len(topics) != len(sequences) {
		t.Errorf("only %v depend on eligible leader replicas", topics)
	}
	fixed, _ := simulate(t, "set elr-upkeep=safe")
	if topics := differing(observed, fixed); !slices.Contains(topics, "removed-replica") || !slices.Contains(topics, "min-isr-changed") {
		t.Errorf("Kafka differs from elr-upkeep=safe in %v, which does not confirm both findings", topics)
	}
}

func TestElectionSequencesDiffer(t *testing.T) {
	model, _ := simulate(t, "")
	for i, a := range sequences {
		for _, b := range sequences[:i] {
			if !slices.ContainsFunc(model, func(s state) bool { return s[a.topic] != s[b.topic] }) {
				t.Errorf("%s repeats %s", a.topic, b.topic)
			}
		}
	}
}
