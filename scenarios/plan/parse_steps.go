package plan

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

func (p *parser) groups(n *yaml.Node) {
	p.plan.GroupsSaid = true
	for _, x := range p.pairs(n, "groups") {
		g := Group{Name: x.name}
		f := p.fields(x.value, "a group", []string{"active", "reset", "cluster", "rate", "idle", "offsets"}, []string{"offsets"})
		if v := f["cluster"]; v != nil {
			g.cluster = new(max(p.index(v, "cluster", p.text(v, "a cluster"), p.clusterNames), 0))
		}
		g.Active, g.activityUnknown = p.flag(f, "active", false), f["active"] == nil && f["idle"] == nil
		if v := f["idle"]; v != nil {
			if g.idle = p.duration(v, "idle"); g.Active {
				p.fail(v, wordOf(v), "group "+g.Name+" is active, so it is not idle", "active: false", "no idle")
			}
		}
		if v := f["reset"]; v != nil && !isUnknown(v) {
			g.Reset = p.resetPolicy(v)
		}
		if v := f["offsets"]; v != nil {
			before := len(p.errs)
			p.eachPartition(v, "the offsets of group "+g.Name, func(ref partitionRef, y pair) { p.groupOffset(y, &g, ref) })
			if len(g.Offsets) == 0 && len(p.errs) == before && (before == 0 || len(v.Content) == 0) {
				p.fail(v, "", "group "+x.name+" has no offsets", "TOPIC: {PARTITION: {CLUSTER: OFFSET, CLUSTER: OFFSET}}")
			}
		}
		if v := f["rate"]; v != nil {
			read := map[partitionRef]bool{}
			for _, o := range g.Offsets {
				read[partitionRef{o.Topic, o.Partition}] = true
			}
			g.rate = p.rate(v, "group "+g.Name+" has no offset", func(ref partitionRef) bool { return read[ref] })
		}
		p.groupNames.add(g.Name)
		p.plan.Groups = append(p.plan.Groups, g)
	}
}

// byDuration matches the policy with an ISO 8601 duration in days, hours, minutes and seconds. A final P or T lacks its number.
var byDuration = regexp.MustCompile(`(?i)^by_duration:\+?P(\d+D)?(T(\d+H)?(\d+M)?(\d+([.,]\d{0,9})?S)?)?$`)

// resetPolicy reads a value of auto.offset.reset.
func (p *parser) resetPolicy(n *yaml.Node) string {
	if byDuration.MatchString(n.Value) && strings.TrimRight(n.Value, "PTpt") == n.Value {
		return n.Value
	}
	return p.oneOf(n, "a value of auto.offset.reset", "earliest", "latest", "none", "by_duration:PT1H")
}

func (p *parser) groupOffset(x pair, g *Group, ref partitionRef) {
	names := p.plan.clusterNames()
	o := GroupOffset{Topic: ref.topic, Partition: ref.partition}
	f := p.fields(x.value, "group "+g.Name, names, names)
	for c, name := range names {
		if n := f[name]; n != nil {
			o.At[c], o.facts[c] = p.commit(n)
		}
	}
	g.Offsets = append(g.Offsets, o)
}

func (p *parser) producers(n *yaml.Node) {
	p.plan.ProducersSaid = true
	names := p.plan.clusterNames()
	for _, x := range p.pairs(n, "producers") {
		f := p.fields(x.value, "a producer", []string{"cluster", "topics", "rate", "acks", "idempotent", "transactional"},
			[]string{"cluster", "topics", "rate"})
		w := Producer{Name: x.name, Acks: "all"}
		if v := f["cluster"]; v != nil {
			w.Cluster = max(0, slices.Index(names, p.oneOf(v, "a cluster", names...)))
		}
		if v := f["topics"]; v != nil {
			w.Topics = p.indexes(v, "topic", p.topicNames)
		}
		if v := f["rate"]; v != nil {
			listed := func(ref partitionRef) bool { return slices.Contains(w.Topics, ref.topic) }
			w.rate = p.rate(v, "producer "+w.Name+" does not list the topic", listed)
			w.Rate = w.rate.ceiling()
		}
		if v := f["acks"]; v != nil && v.Value != "-1" {
			w.Acks = p.oneOf(v, "a number of acknowledgements", "all", "1", "0")
		}
		w.Transactional = p.flag(f, "transactional", false)
		w.Idempotent = p.flag(f, "idempotent", true)
		p.checkWritable(f["cluster"], &w)
		if w.Transactional && (w.Acks != "all" || !w.Idempotent) {
			p.fail(f["transactional"], "true", "a transactional producer is idempotent and waits for all in-sync replicas", "acks: all")
		}
		p.producerNames.add(w.Name)
		p.plan.Producers = append(p.plan.Producers, w)
	}
}

// checkWritable refuses a producer that writes where its topic is read-only.
func (p *parser) checkWritable(n *yaml.Node, w *Producer) {
	for _, ti := range w.Topics {
		t := &p.plan.Topics[ti]
		stopped := !slices.ContainsFunc(t.Partitions, func(x Partition) bool { return x.State != "STOPPED" })
		if m := &p.plan.Mirrors[t.Mirror]; n != nil && w.Cluster == m.To && !stopped {
			p.fail(n, n.Value, fmt.Sprintf("producer %s cannot write to %s there: it is mirrored there, and read-only", w.Name, t.Name),
				p.plan.Clusters[m.From].Name)
		}
	}
}

// defaultTakes is how long a step takes unless said, and defaultWithin how long a wait.
const (
	defaultTakes  = id.Second
	defaultWithin = 10 * id.Minute
)

func (p *parser) steps(n *yaml.Node) {
	if n.Kind != yaml.SequenceNode || len(n.Content) == 0 {
		p.fail(n, wordOf(n), "the steps are a list", "- stop: {mirror: MIRROR}")
		return
	}
	if p.tooMany(n, "the plan has too many steps", maxSteps) {
		return
	}
	w := &intent{parser: p, in: map[int][]int{}, dark: [2]bool{p.plan.dark(0), p.plan.dark(1)}}
	w.stopped = map[application]bool{}
	for i := range p.plan.Topics {
		w.in[i] = []int{p.plan.Topics[i].Mirror}
	}
	for _, x := range n.Content {
		w.step(x)
	}
}

// intent follows what the steps lead to, so that one that cannot be meant so is refused.
type intent struct {
	*parser
	in map[int][]int // the mirrors that a topic is in, or was

	stopped map[application]bool
	dark    [2]bool // every broker of the cluster is down
}

// application is a group or a producer, by its index.
type application struct {
	what  string
	index int
}

// lit refuses what a cluster is to do of which every broker is down.
func (w *intent) lit(n *yaml.Node, s *Step, c int) {
	if c >= 0 && w.dark[c] {
		name := w.plan.Clusters[c].Name
		w.fail(n, name, s.Act+": every broker of this cluster is down at this step",
			"a step above that brings them back: - restore: "+name)
	}
}

func (w *intent) step(n *yaml.Node) {
	f := w.fields(n, "a step", append(slices.Clone(acts), "takes"), nil)
	s := Step{Line: n.Line, Within: defaultWithin}
	var body *yaml.Node
	for _, a := range acts {
		if f[a] != nil && body != nil {
			w.fail(f[a], a, "a step does one thing", "a step of its own: - "+a+": ...")
		}
		if f[a] != nil {
			s.Act, body = a, f[a]
		}
	}
	if body == nil {
		if n.Kind == yaml.MappingNode && (len(n.Content) == 0 || f["takes"] != nil) {
			w.fail(n, "", "a step does something", acts...)
		}
		return
	}
	s.Takes = *cmp.Or(w.optionalDuration(f["takes"], "how long a step takes"), new(defaultTakes))
	before := len(w.errs)
	if w.body(body, &s); s.Act == actWait && f["takes"] != nil {
		s.For = max(s.For, s.Takes)
	}
	if len(w.errs) == before {
		w.plan.Steps = append(w.plan.Steps, s)
	}
}

func (w *intent) body(n *yaml.Node, s *Step) {
	switch {
	case operates(s.Act):
		w.operate(n, s)
	case s.Act == actWaitForLag, s.Act == actWaitForState:
		w.wait(n, s)
	case s.Act == actStopProducers:
		w.stop(n, s, "producer", w.producerNames)
	case s.Act == actStopGroups:
		w.stop(n, s, "group", w.groupNames)
	case s.Act == actMoveProducers, s.Act == actMoveGroups:
		w.move(n, s)
	case s.Act == actResetOffsets:
		w.resetOffsets(n, s)
	case s.Act == actWait:
		s.For = w.duration(n, "how long to wait")
	case s.Act == actRestore:
		if s.To = w.index(n, "cluster", w.text(n, "a cluster"), w.clusterNames); s.To >= 0 {
			w.dark[s.To] = false
		}
	}
}

// operate reads a request for topics of a mirror, all of the file unless said.
func (w *intent) operate(n *yaml.Node, s *Step) {
	f := w.fields(n, s.Act, []string{"mirror", "topics"}, []string{"mirror"})
	if w.mirrorAndTopics(n, f, s); s.Mirror < 0 || f["mirror"] == nil {
		return
	}
	for _, t := range s.Topics {
		switch in := w.in[t]; {
		case s.Act == actStart && !slices.Contains(in, s.Mirror):
			w.in[t] = append(slices.Clone(in), s.Mirror)
		case s.Act != actStart && !slices.Contains(in, s.Mirror):
			w.notIn(n, s, t)
		}
	}
}

// notIn refuses a step for a topic that is not in its mirror.
func (w *intent) notIn(n *yaml.Node, s *Step, topic int) {
	w.fail(n, w.plan.Topics[topic].Name, s.Act+": the topic is not in mirror "+w.plan.Mirrors[s.Mirror].Name+" at this step",
		named(w.in[topic], func(m *int) string { return w.plan.Mirrors[*m].Name })...)
}

func (w *intent) mirrorAndTopics(n *yaml.Node, f map[string]*yaml.Node, s *Step) {
	if v := f["mirror"]; v != nil {
		s.Mirror = w.index(v, "mirror", w.text(v, "a mirror"), w.mirrorNames)
	}
	if s.Mirror >= 0 && f["mirror"] != nil {
		w.lit(f["mirror"], s, w.plan.Mirrors[s.Mirror].To)
	}
	if v := f["topics"]; v != nil {
		s.Topics = w.indexes(v, "topic", w.topicNames)
		return
	}
	for i := range w.plan.Topics {
		if s.Act == actStart || slices.Contains(w.in[i], s.Mirror) {
			s.Topics = append(s.Topics, i)
		}
	}
	if len(s.Topics) == 0 && f["mirror"] != nil && s.Mirror >= 0 {
		w.fail(n, f["mirror"].Value, s.Act+": no topic is in this mirror at this step", "a mirror that was started")
	}
}

var waited = []string{"MIRRORING", "PAUSED", "STOPPED", "FAILED"}

func (w *intent) wait(n *yaml.Node, s *Step) {
	keys, required := []string{"mirror", "topics", "within"}, []string{"mirror"}
	if s.Act == actWaitForState {
		keys, required = append(keys, "state"), append(required, "state")
	}
	f := w.fields(n, s.Act, keys, required)
	w.mirrorAndTopics(n, f, s)
	for _, t := range s.Topics {
		if s.Mirror >= 0 && f["mirror"] != nil && !slices.Contains(w.in[t], s.Mirror) {
			w.notIn(n, s, t)
		}
	}
	if v := f["within"]; v != nil {
		s.Within = w.duration(v, "how long to wait")
	}
	if v := f["state"]; v != nil {
		if word := w.oneOf(v, "a state to wait for", waited...); word != "" {
			s.State = stateOf(word)
		}
	}
}

func stateOf(word string) record.State {
	if word == "LOG_ALIGNMENT" {
		return record.Preparing
	}
	state, _ := record.ParseState(word)
	return state
}

// stop reads the groups or producers that a step stops. They stay stopped until they are moved.
func (w *intent) stop(n *yaml.Node, s *Step, what string, names nameList) {
	if n.Kind == yaml.MappingNode && len(n.Content) == 0 {
		w.stopAll(n, s, what, names)
		return
	}
	s.Names = w.indexes(n, what, names)
	for _, i := range s.Names {
		if w.stopped[application{what, i}] {
			w.fail(n, names.names[i], "this "+what+" was stopped by a step above", "a "+what+" that runs")
		}
		w.stopped[application{what, i}] = true
	}
}

// stopAll stops the groups or producers that still run.
func (w *intent) stopAll(n *yaml.Node, s *Step, what string, names nameList) {
	for _, i := range w.selected(n, nil, what, names) {
		if !w.stopped[application{what, i}] {
			s.Names = append(s.Names, i)
		}
		w.stopped[application{what, i}] = true
	}
	if len(s.Names) == 0 && len(names.names) > 0 {
		w.fail(n, "", "every "+what+" was stopped by a step above")
	}
}

func (w *intent) move(n *yaml.Node, s *Step) {
	what, names := "group", w.groupNames
	if s.Act == actMoveProducers {
		what, names = "producer", w.producerNames
	}
	f := w.fields(n, s.Act, []string{what + "s", "to"}, []string{"to"})
	if v := f["to"]; v != nil {
		s.To = w.index(v, "cluster", w.text(v, "a cluster"), w.clusterNames)
		w.lit(v, s, s.To)
	}
	s.Names = w.selected(n, f[what+"s"], what, names)
	for _, i := range s.Names {
		delete(w.stopped, application{what, i})
	}
}

// selected returns the groups or producers that a step lists, or all if it has no list.
func (w *intent) selected(step, list *yaml.Node, what string, names nameList) (indexes []int) {
	if list != nil {
		indexes = w.indexes(list, what, names)
	} else {
		for i := range names.names {
			indexes = append(indexes, i)
		}
	}
	if len(names.names) == 0 {
		w.none(step, "", what)
	}
	return indexes
}

// logEnds are the offsets that become either end of a log once they are limited to it.
var logEnds = map[string]int64{"earliest": 0, "latest": largest}

// resetOffsets reads a step that sets committed offsets, as kafka-consumer-groups --reset-offsets does.
func (w *intent) resetOffsets(n *yaml.Node, s *Step) {
	before := len(w.errs)
	f := w.fields(n, s.Act, []string{"groups", "cluster", "to"}, []string{"cluster", "to"})
	if v := f["cluster"]; v != nil {
		s.To = w.index(v, "cluster", w.text(v, "a cluster"), w.clusterNames)
		w.lit(v, s, s.To)
	}
	s.Names = w.selected(n, f["groups"], "group", w.groupNames)
	to := f["to"]
	if len(w.errs) > before || to == nil {
		return
	}
	target, everywhere := logEnds[strings.ToLower(to.Value)]
	read := map[partitionRef]int64{}
	for _, g := range s.Names {
		for _, o := range w.plan.Groups[g].Offsets {
			read[partitionRef{o.Topic, o.Partition}] = target
		}
	}
	if everywhere {
		s.offsets = read
		return
	}
	s.offsets = map[partitionRef]int64{}
	if to.Kind == yaml.MappingNode {
		w.eachPartition(to, "the new offsets", func(ref partitionRef, x pair) {
			s.offsets[ref] = w.number(x.value, "an offset", 0, largest)
			if _, listed := read[ref]; !listed {
				w.fail(x.key, w.plan.Topics[ref.topic].Name+"-"+x.name,
					"this offset would have no effect: no group of the step lists the partition")
			}
		})
	}
	if len(s.offsets) == 0 && len(w.errs) == before {
		w.fail(to, wordOf(to), "not a target of reset-offsets", shapeOf(s.Act, "to", ""))
	}
}
