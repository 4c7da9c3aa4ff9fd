package audit

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"os"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/disk"
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/plog"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
)

// snapshot is one partition of a simulated run, on the brokers of two clusters.
type snapshot struct {
	replicas []*image
	state    []*image // of __mirror_state
	local    *image   // of a topic that only the source has, or nil
}

// simulate runs a generated scenario under hardened, to its end or to some step.
func simulate(t *rapid.T) (*runner.Execution, *protocol.Config) {
	level := rapid.SampledFrom([]faults.Level{faults.Swarm, faults.Light, faults.None}).Draw(t, "faults")
	seed := rapid.Uint64Max(1<<53-1).Draw(t, "seed")
	s := generate.Generate(seed, level)
	for _, step := range s.Steps {
		if c, ok := step.Do.(*format.Compact); ok {
			c.Keep = nil // a real cleaner goes by key
		}
	}
	design, err := runner.Choose(s, "hardened", nil)
	if err != nil {
		t.Fatal(err)
	}
	steps := len(s.Steps) * (130 - spread(t, 110, "end")) / 100
	options := runner.Options{Protocol: design.Config}.With(runner.Hooks{OnStep: func(_ runner.View, note runner.Note) {
		if _, begins := note.(runner.StepBegun); begins {
			steps--
		}
	}})
	r, err := runner.Prepare(s, options.WithLevel(seed, level))
	if err == nil {
		r.Options.Lean = true
		err = r.Boot()
	}
	if err != nil {
		t.Fatal(err)
	}
	for r.Begin(); steps > 0 && r.Turn(); {
	}
	return r, &design.Config
}

// spread draws a number below n, without rapid's preference for small ones.
func spread(t *rapid.T, n int, label string) int {
	return int(rapid.Uint64().Draw(t, label) * 0x9e3779b97f4a7c15 >> 33 % uint64(n))
}

// capture restarts the brokers of the first two clusters, lets retention and the cleaner run on some, and returns the files of a
// partition that both have. It returns nil if there is none.
func capture(t *rapid.T, r *runner.Execution, config *protocol.Config) *snapshot {
	type located struct {
		cluster int
		broker  string
		files   *disk.Partition
	}
	found := map[id.Partition][]located{}
	for c, cluster := range r.Scenario.Clusters[:2] {
		for b := range cluster.Brokers {
			for _, f := range r.World.Disk(id.Node(slices.Index(r.Names.Nodes, cluster.Node(b)))).Clone().Partitions {
				found[f.ID] = append(found[f.ID], located{c, cluster.Node(b), f})
			}
		}
	}
	var shared, state []id.Partition
	for _, p := range slices.SortedFunc(maps.Keys(found), func(a, b id.Partition) int { return int(a.Word()) - int(b.Word()) }) {
		if all := found[p]; r.Names.Topic(p.Topic) == format.StateTopic {
			state = append(state, p)
		} else if !format.Internal(r.Names.Topic(p.Topic)) && all[0].cluster != all[len(all)-1].cluster {
			shared = append(shared, p)
		}
	}
	if len(shared) == 0 {
		return nil
	}
	p := shared[spread(t, len(shared), "partition")]
	mirror := min(spread(t, 4, "mirror"), 1)
	layOut := func(l located, roll func() bool) *image {
		m := newImage(l.files, roll)
		m.side, m.broker = map[bool]Side{false: Source, true: Mirror}[l.cluster == mirror], l.broker
		m.name = fmt.Sprint(format.StateTopic, "-", m.index)
		if l.files.ID == p {
			m.name, m.index = "t-0", 0
		}
		m.keepStatesOf(p)
		return m
	}
	s := &snapshot{}
	for _, sp := range state {
		l := slices.MaxFunc(found[sp], func(a, b located) int { return int(a.files.End - b.files.End) })
		s.state = append(s.state, layOut(l, func() bool { return false }))
	}
	compacts, retains := spread(t, 3, "compacts") == 1, spread(t, 3, "retains") == 1
	for _, l := range found[p] {
		var ignored node.Effects
		log := plog.Open(l.files, config, &ignored)
		if compacts && rapid.Bool().Draw(t, "compact") {
			log.Compact(nil, &ignored)
		}
		if retains && rapid.Bool().Draw(t, "retain") {
			log.MoveStart(int64(spread(t, int(log.End())+1, "log start")), &ignored)
		}
		s.replicas = append(s.replicas, layOut(l, func() bool { return spread(t, 6, "roll") == 1 }))
	}
	if s.stores(Mirror, record.MirrorPartitionState, p.Topic) && rapid.Bool().Draw(t, "local topic") {
		s.local = newImage(&disk.Partition{ID: id.Partition{Topic: math.MaxUint16}}, nil)
		s.local.side, s.local.broker, s.local.name = Source, "other", "local-0"
	}
	return s
}

// keepStatesOf makes __mirror_state describe an estate whose only partition is p, renumbered as 0.
func (m *image) keepStatesOf(p id.Partition) {
	for _, s := range m.segments {
		for i, b := range s.batches {
			edited := *b
			edited.States = slices.Clone(b.States)
			for j := range edited.States {
				if x := &edited.States[j]; x.Partition == p {
					x.Partition.Index = 0
				} else {
					x.Partition.Topic, x.Tombstone = math.MaxUint16-1, true
				}
			}
			s.batches[i] = &edited
		}
	}
}

func (s *snapshot) images() []*image {
	return slices.DeleteFunc(slices.Concat(s.replicas, s.state, []*image{s.local}), func(m *image) bool { return m == nil })
}

// damage returns a copy of the snapshot in which one image is damaged, with that image before and after.
func (s *snapshot) damage(rt *rapid.T, t *testing.T) (_ *snapshot, name string, before, after *image) {
	c := &snapshot{slices.Clone(s.replicas), slices.Clone(s.state), s.local}
	target, d := &c.replicas[spread(rt, len(c.replicas), "replica")], damages[spread(rt, len(damages), "damage")]
	if s.local != nil && spread(rt, 6, "topic") == 1 {
		target, d = &c.state[spread(rt, len(c.state), "state")], stateDamages[spread(rt, len(stateDamages), "damage")]
	} else if s.local != nil && spread(rt, 20, "topic id") == 1 {
		target, d = &c.local, damage{"give a topic on one side a mirrored id", func(d *damager) { d.topic = s.replicas[0].topic }}
	}
	before, *target = *target, (*target).clone()
	if d.apply(&damager{rt, t, *target}); spread(rt, 6, "also the cleaner checkpoint") == 1 {
		(*target).cleaned = none
	}
	return c, d.name, before, *target
}

// TestGeneratedDamage audits the files of simulated runs, first as they are and then with one replica damaged. The audit must pass
// a healthy mirror, and must not pass files in which the oracle finds something unexplained. rapid runs 20 cases, or 100 with
// -short=false; -rapid.checks sets the latter.
func TestGeneratedDamage(t *testing.T) {
	testenv.Long(t)
	counts := map[string]int{}
	rapid.Check(t, func(rt *rapid.T) {
		r, config := simulate(rt)
		s := capture(rt, r, config)
		for i := 0; i < 2 && s != nil && s.illness() != ""; i++ { // only a healthy mirror is worth damaging
			s = capture(rt, r, config)
		}
		if s == nil {
			rt.Skip("nothing is mirrored yet")
		}
		root := t.TempDir()
		defer func() { check(t, os.RemoveAll(root)) }() // thousands of cases would fill the disk
		for _, m := range s.images() {
			m.write(t, root)
		}
		passes := func(s *snapshot, what string) (bool, *Report) {
			report := run(t, root+"/source", root+"/mirror")
			if why := s.unexplained(); why != "" && report.ExitStatus() == 0 {
				rt.Fatalf("%s: the audit passes despite %s\n%v\n%v", what, why, s.replicas, report)
			}
			return report.ExitStatus() == 0, report
		}
		passed, report := passes(s, "undamaged")
		illness := s.illness()
		if counts["undamaged: "+cmp.Or(illness, "healthy")]++; illness == "" && !passed {
			rt.Fatalf("the audit rejects a healthy mirror\n%v\n%v", s.replicas, report)
		}
		for i := 0; passed && i < 12; i++ {
			damaged, name, before, after := s.damage(rt, t)
			after.write(t, root)
			stillPasses, _ := passes(damaged, name+" on "+after.broker)
			counts[fmt.Sprintf("%s: passes=%t", name, stillPasses)]++
			before.write(t, root)
		}
	})
	var lines []string
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		lines = append(lines, fmt.Sprintf("%6d %s", counts[name], name))
	}
	t.Log("\n" + strings.Join(lines, "\n"))
}
