package plan

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mirrorsim/scenarios/internal/kafkatool"
)

func (m *importer) printf(form string, args ...any) { fmt.Fprintf(&m.body, form, args...) }

// text returns the plan file, which opens with what could not be learned.
func (m *importer) text() string {
	var b strings.Builder
	b.WriteString("# Written by mirrorsim plan import. It could not learn:\n")
	for _, l := range m.assumed.lines() {
		fmt.Fprintf(&b, "#   - %s\n", strings.Join(strings.Fields(l), " "))
	}
	b.WriteString("plan: imported\nprotocol: aligned # the revision closest to real brokers\n")
	for i, l := range m.unknown.lines() {
		fmt.Fprintf(&b, "%s  - %q\n", when(i == 0, "unknown: # no answer is an all-clear until you settle and delete these\n"), l)
	}
	b.WriteString("clusters: {source: {}, mirror: {}}\nmirrors:\n  forward: {name: dr, from: source, to: mirror}\n" +
		"  back: {name: dr, from: mirror, to: source}\n")
	return b.String() + m.body.String()
}

func (m *importer) writeTopics() {
	m.printf("topics:\n")
	for _, name := range sortedKeys(m.clusters[0].Topics, m.clusters[1].Topics) {
		switch source, mirror := m.clusters[0].Topics[name], m.clusters[1].Topics[name]; {
		case strings.HasPrefix(name, "__"):
		case source == nil:
			m.assumed.add(name, "left out, since only the mirror has it")
		case mirror == nil:
			m.unknown.add(name, "left out, since the mirror does not have it: a failover leaves all of it behind")
		default:
			m.writeTopic(name, source, mirror)
		}
	}
	for _, p := range sortedPartitions(m.clusters[0].Latest, nil) {
		if m.clusters[0].Topics[p.Topic] == nil && !strings.HasPrefix(p.Topic, "__") {
			m.unknown.add(p.Topic, "left out, since on the source kafka-topics does not list it")
		}
	}
}

func (m *importer) writeTopic(name string, source, mirror *kafkatool.Topic) {
	if source.ID != mirror.ID && source.ID != "" && mirror.ID != "" {
		m.unknown.add(name, "the topic ids differ, so one is not a mirror of the other")
	}
	head := fmt.Sprintf("  %q:\n    mirror: forward\n    configs:\n      source: {%s}\n      mirror: {%s}\n    partitions:\n", name,
		configsText(source), configsText(mirror))
	for i := range max(source.Count, mirror.Count) {
		p := kafkatool.Partition{Topic: name, Index: i}
		a, hasSource := m.side(0, p)
		b, hasMirror := m.side(1, p)
		if !hasSource || !hasMirror {
			continue
		}
		m.printf("%s      %d:\n        source: {%s}\n        mirror: {%s}\n        state: %s\n", head, i, sideText(&a), sideText(&b), m.state)
		if offset, stopped := m.failoverOffset(p, &a, &b); stopped {
			m.printf("        mirrored-end: %d\n", offset)
		}
		m.included[p], head = [2]int64{a.End, b.End}, ""
	}
}

func configsText(t *kafkatool.Topic) string {
	var entries []string
	for _, key := range simulatedConfigs {
		if value, ok := t.Configs[key]; ok {
			entries = append(entries, fmt.Sprintf("%s: %q", key, value))
		}
	}
	return strings.Join(entries, ", ")
}

func sideText(s *Side) string {
	epochs := named(s.Epochs, func(e *EpochStart) string { return fmt.Sprintf("%d: %d", e.Epoch, e.Start) })
	return fmt.Sprintf("replicas: [%s]%s, log-start: %d, end: %d%s", strings.Join(words(s.Replicas), ", "),
		when(!slices.Equal(s.ISR, s.Replicas), ", isr: ["+strings.Join(words(s.ISR), ", ")+"]"), s.Start, s.End,
		when(epochs != nil, ", epochs: {"+strings.Join(epochs, ", ")+"}"))
}

// sortedPartitions returns the keys of two maps, each once.
func sortedPartitions(a, b map[kafkatool.Partition]int64) []kafkatool.Partition {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b))
	slices.SortFunc(keys, func(p, q kafkatool.Partition) int { return cmp.Or(cmp.Compare(p.Topic, q.Topic), p.Index-q.Index) })
	return slices.Compact(keys)
}

// writeGroups writes the groups that have offsets for included partitions, and reports whether there are any.
func (m *importer) writeGroups() (some bool) {
	home := 0
	if m.state == "STOPPED" {
		home = 1
	}
	if m.clusters[home].Groups == nil {
		m.assumed.add("", "consumer groups: add the output of kafka-consumer-groups --describe, or groups: {} for none")
		return false
	}
	if m.clusters[1-home].Groups == nil {
		m.unknown.add("", "there is no kafka-consumer-groups output for the "+importedNames[1-home]+", so no group has offsets there")
	}
	m.printf("groups:")
	for _, name := range sortedKeys(m.clusters[0].Groups, m.clusters[1].Groups) {
		var g [2]*kafkatool.Group
		for c := range g {
			g[c] = cmp.Or(m.clusters[c].Groups[name], &kafkatool.Group{})
		}
		if g[1-home].Active {
			m.unknown.add(name, "the group has members on the "+importedNames[1-home]+", but the plan starts it on the "+importedNames[home])
		}
		some = m.writeGroup(name, g, home) || some
	}
	m.printf("%s\n", when(!some, " {}"))
	return some
}

func (m *importer) writeGroup(name string, g [2]*kafkatool.Group, home int) (written bool) {
	topic := ""
	for _, p := range sortedPartitions(g[0].Offsets, g[1].Offsets) {
		ends, included := m.included[p]
		if !included {
			continue
		}
		if topic == "" {
			m.printf("\n  %q:\n    active: %t\n    reset: latest\n    offsets:", name, g[home].Active)
			m.assumed.add(name, "auto.offset.reset, taken to be Kafka's default, latest")
		}
		if topic != p.Topic {
			topic = p.Topic
			m.printf("\n      %q:", topic)
		}
		if g[home].Offsets[p] > ends[home] {
			m.unknown.add(p.String(), "a group has committed beyond the log end on the "+importedNames[home]+": the log has grown, or was truncated")
		}
		at := [2]string{"none", "none"}
		for c := range at {
			if n, ok := g[c].Offsets[p]; ok {
				at[c] = fmt.Sprint(n)
			}
		}
		m.printf("\n        %d: {source: %s, mirror: %s}", p.Index, at[0], at[1])
	}
	return topic != ""
}

func (m *importer) writeSteps(groups bool) {
	if m.state != "STOPPED" {
		m.printf("ask: [Q1, Q3, Q4, Q5]\nsteps: # an immediate failover\n  - stop: {mirror: forward}\n"+
			"  - wait-for-state: {mirror: forward, state: STOPPED}\n%s", when(groups, "  - move-groups: {to: mirror}\n"))
		return
	}
	m.printf("steps: # a failback\n  - start: {mirror: back}\n  - wait-for-state: {mirror: back, state: MIRRORING}\n"+
		"  - wait-for-lag: {mirror: back}\n  - stop: {mirror: back}\n  - wait-for-state: {mirror: back, state: STOPPED}\n%s",
		when(groups, "  - move-groups: {to: source}\n"))
}
