package mirrortest

import (
	"fmt"
	"slices"
	"strings"

	"pgregory.net/rapid"

	"mirrorsim/faults"
	"mirrorsim/scenarios/format"
	"mirrorsim/sim/choice"
)

// Bounds of a drawn scenario.
const (
	maxStepsPerPhase = 5
	maxPerturbations = 64
)

const topology = `scenario drawn
cluster A brokers=%[1]d
cluster B brokers=%[3]d
topic t on A partitions=%[2]d replicas=2
topic t on B partitions=%[2]d replicas=2 id-of=A
mirror m from A to B
mirror m from B to A
`

// clients are declared only if a step uses them.
var clients = []struct{ name, kind string }{
	{"pa", "producer on A"}, {"pb", "producer on B"},
	{"plaina", "producer on A plain"}, {"plainb", "producer on B plain"},
	{"txa", "transactional on A"}, {"txb", "transactional on B"},
	{"ca", "consumer on A"}, {"cb", "consumer on B"},
}

// runbook is the operator's part. It keeps its order while rapid shrinks: starting a mirror on the cluster that holds the
// newest records loses them under any protocol.
var runbook = []struct{ request, cluster, state string }{
	{"start", "B", "MIRRORING"}, {"stop", "B", "STOPPED"}, {"start", "A", "MIRRORING"}, {"stop", "A", "STOPPED"},
}

// Scenarios returns a rapid generator of scenarios on two clusters: up to two failovers and failbacks, interleaved
// with writes, transactions, reads, elections and faults. Each step is one element of a slice, so rapid shrinks a
// failure by removing and simplifying steps.
//
// Light adds crashes, network partitions and delays. Swarm adds power loss, failpoints, and lost, duplicated and
// reordered messages. The scenarios stay within the fault model, so Beyond equals Swarm. They have no liveness phase.
func Scenarios(level faults.Level) *rapid.Generator[*format.Scenario] {
	return rapid.Custom(func(t *rapid.T) *format.Scenario {
		must(t, checkLevel(level))
		d := drawer{t: t, level: level}
		d.brokers = map[string]int{"A": d.number("brokers", 2, 3), "B": d.number("brokers", 2, 3)}
		d.partitions = d.number("partitions", 1, 2)
		steps := strings.Join(d.steps(), "\n")
		text, words := fmt.Sprintf(topology, d.brokers["A"], d.partitions, d.brokers["B"]), strings.Fields(steps)
		for _, c := range clients {
			if slices.Contains(words, c.name) {
				text += "client " + c.name + " " + c.kind + "\n"
			}
		}
		s, err := format.Parse("drawn", []byte(text+steps+"\n"))
		must(t, err)
		if level > faults.None {
			s.Schedule = d.schedule(len(s.Nodes()))
		}
		return s
	})
}

// drawer draws the parts of a scenario. The first alternative of each draw is the simplest.
type drawer struct {
	t          *rapid.T
	level      faults.Level
	brokers    map[string]int // by cluster
	partitions int
}

// nested returns a generator for a part that rapid can remove as a unit.
func nested[V any](d drawer, draw func(drawer) V) *rapid.Generator[V] {
	return rapid.Custom(func(t *rapid.T) V {
		d.t = t
		return draw(d)
	})
}

func (d drawer) number(label string, low, high int) int {
	return rapid.IntRange(low, high).Draw(d.t, label)
}

func (d drawer) oneOf(label string, words ...string) string {
	return rapid.SampledFrom(words).Draw(d.t, label)
}

// steps draws a phase of client steps and faults before each request of the runbook, and one after the last.
func (d drawer) steps() []string {
	steps := d.phase("A") // B's topic stays empty until it is a mirror
	for i := range d.number("requests", 1, 2*len(runbook)) {
		r := runbook[i%len(runbook)]
		request := fmt.Sprintf("%s t in %s/m", r.request, r.cluster)
		steps = append(steps, request)
		// B must be a mirror before anything else is requested. Later requests may overlap.
		if i == 0 || d.number("wait", 0, 3) > 0 {
			for p := range d.partitions {
				steps = append(steps, fmt.Sprintf("until state %s/t-%d=%s within 1m or-go-on", r.cluster, p, r.state))
			}
		}
		steps = append(steps, d.phase("A", "B")...)
		if d.number("repeat", 0, 7) == 7 {
			steps = append(steps, request)
		}
	}
	return steps
}

// phase draws steps on the given clusters.
func (d drawer) phase(clusters ...string) []string {
	step := nested(d, func(d drawer) string { return d.step(d.oneOf("cluster", clusters...)) })
	return rapid.SliceOfN(step, 0, maxStepsPerPhase).Draw(d.t, "steps")
}

// schedule draws perturbations of messages, timers and disks.
func (d drawer) schedule(nodes int) []choice.Deviation {
	labels := []choice.Label{choice.NetDelay, choice.TimerJitter}
	if d.level >= faults.Swarm {
		labels = append(labels, choice.NetReorder, choice.NetDuplicate, choice.NetDrop, choice.PowerLossKeep)
	}
	one := nested(d, func(d drawer) choice.Deviation {
		key := choice.Key{
			Label:   rapid.SampledFrom(labels).Draw(d.t, "label"),
			Subject: choice.Pair(uint8(d.number("from", 0, nodes-1)), uint8(d.number("to", 0, nodes-1))),
			Nth:     uint32(d.number("nth", 0, 600)),
		}
		if key.Label == choice.NetDrop {
			return choice.Deviation{Key: key, Value: 1}
		}
		return choice.Deviation{Key: key, Value: uint32(d.number("value", 1, 16))}
	})
	key := func(x choice.Deviation) choice.Key { return x.Key }
	return rapid.SliceOfNDistinct(one, 0, maxPerturbations, key).Draw(d.t, "schedule")
}
