package plan

import (
	"fmt"
	"slices"
)

// workload is what the steps and producers of a plan do to each partition of one topic.
type workload struct {
	topic   *Topic
	applies []bool // by step: it names the topic
	writers []writer
	groups  int    // how many have an offset in the topic
	key     string // equal for topics that are treated alike
}

// writer is the producers of a topic that differ only in name and rate. One simulated client writes for all of them.
type writer struct {
	producers     []int
	cluster       int
	acks          string
	idempotent    bool
	transactional bool
	named         []bool // by step: it stops or moves these producers
}

func (p *Plan) workloads() []workload {
	loads := make([]workload, len(p.Topics))
	for t := range loads {
		loads[t] = workload{topic: &p.Topics[t], applies: make([]bool, len(p.Steps))}
	}
	for k := range p.Steps {
		for _, t := range p.Steps[k].Topics {
			loads[t].applies[k] = true
		}
	}
	for g := range p.Groups {
		reads := map[int]bool{}
		for _, o := range p.Groups[g].Offsets {
			reads[o.Topic] = true
		}
		for t := range reads {
			loads[t].groups++
		}
	}
	named := p.namedBy(len(p.Producers), actStopProducers, actMoveProducers)
	for i, x := range p.Producers {
		w := writer{cluster: x.Cluster, acks: x.Acks, idempotent: x.Idempotent, transactional: x.Transactional, named: named[i]}
		for _, t := range x.Topics {
			load := &loads[t]
			k := slices.IndexFunc(load.writers, func(o writer) bool { return o.key() == w.key() })
			if k < 0 {
				k, load.writers = len(load.writers), append(load.writers, w)
			}
			load.writers[k].producers = append(load.writers[k].producers, i)
		}
	}
	for t := range loads {
		load := &loads[t]
		load.key = fmt.Sprint(load.topic.Mirror, load.topic.Configs, load.topic.tiered, load.applies)
		for _, w := range load.writers {
			load.key += w.key()
		}
	}
	return loads
}

func (w *writer) key() string {
	return fmt.Sprintln(w.cluster, w.acks, w.idempotent, w.transactional, w.named)
}

// namedBy returns, for each of n groups or producers and each step, whether the step is one of the acts and names it.
func (p *Plan) namedBy(n int, acts ...string) [][]bool {
	named := make([][]bool, n)
	for i := range named {
		named[i] = make([]bool, len(p.Steps))
	}
	for k := range p.Steps {
		if slices.Contains(acts, p.Steps[k].Act) {
			for _, i := range p.Steps[k].Names {
				named[i][k] = true
			}
		}
	}
	return named
}

// sparse reports whether some offsets hold no record, because of compaction or transaction markers.
func (w *workload) sparse() bool { return w.topic.compacted || w.transactional() }

func (w *workload) transactional() bool {
	return w.topic.transactional || slices.ContainsFunc(w.writers, func(x writer) bool { return x.transactional })
}
