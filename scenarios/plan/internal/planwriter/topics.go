package planwriter

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/kafka/snapshot"
	"mirrorsim/scenarios/textfile"
)

// topic is a topic of the plan.
type topic struct {
	link
	name          string
	partitions    []partition
	stopped       bool // every partition has failed over
	transactional bool
}

type partition struct {
	snapshot.Partition
	snapshot.MirrorState
	sides    [2]side
	failover int64 // where the destination's own records begin, or -1
}

// home returns the cluster on which the topic is writable.
func (t *topic) home() int {
	if t.stopped {
		return t.to
	}
	return t.from
}

// selectTopics chooses the topics that both clusters have, and lists the others.
func (w *writer) selectTopics() error {
	var only [2][]string
	var unmirrored []string
	for _, name := range sortedKeys(w.Source.Topics, w.Mirror.Topics) {
		switch a, b := w.Source.Topics[name], w.Mirror.Topics[name]; {
		case snapshot.Internal(name):
			if a != nil && b != nil && a.ID != "" && a.ID == b.ID {
				w.unknown.add(name, "this internal topic has the same id on both sides, so both outputs are from one cluster: "+
					"save each cluster's again")
			}
		case strings.HasPrefix(name, "__"):
			w.unknown.add(name, "left out, since a plan cannot have a topic whose name starts with __: "+
				"check by hand that it is copied, or not needed")
		case b == nil:
			only[source] = append(only[source], name)
			w.unknown.add(name, "left out, since the mirror does not have it: a failover leaves all of it behind; "+
				"add it to a mirror, or check that it is not needed")
		case a == nil && w.listed[mirror][name].resource == "" && (w.sourceListed() || w.State == "" && w.Mirror.States != nil):
			only[mirror] = append(only[mirror], name)
		default:
			if a != nil && a.ID != b.ID && a.ID != "" && b.ID != "" {
				w.unknown.add(name, "the topic ids differ, so one is not a mirror of the other: check the clusters and the mirror's topics")
			}
			if l, mirrored := w.linkOf(name); mirrored {
				w.addTopic(name, l, max(b.Count, cmp.Or(a, b).Count))
			} else {
				unmirrored = append(unmirrored, name)
				w.unknown.add(name, "left out, since no mirror lists it: a failover leaves it behind; "+
					"if it is mirrored, give the whole kafka-cluster-mirrors output of both clusters")
			}
		}
	}
	for _, p := range sortedPartitions(w.Source.Latest, nil) {
		if w.Source.Topics[p.Topic] == nil && !snapshot.Internal(p.Topic) {
			w.unknown.add(p.Topic, "on the source, kafka-topics does not list it: save that output again, for all topics")
		}
	}
	renamed := ""
	for _, name := range only[mirror] {
		w.assumed.add(name, "left out, since only the mirror has it")
		if _, original, ok := strings.Cut(name, "."); ok && slices.Contains(only[source], original) {
			renamed = "; KIP-1279 keeps topic names, so a copy with a prefix, as MirrorMaker 2 makes it, is not a mirror"
			w.unknown.add(name, "left out"+renamed+": check its failover by other means")
		}
	}
	if w.topics == nil && unmirrored == nil {
		return &format.InputError{Message: fmt.Sprintf("no topic is on both clusters: the source has %s, and the mirror has %s%s%s",
			cmp.Or(textfile.Escape(summary(only[source])), "none"), cmp.Or(textfile.Escape(summary(only[mirror])), "none"), renamed,
			when(w.Source.Gaps != nil || w.Mirror.Gaps != nil, "; "+strings.Join(w.unknown.lines(textfile.Escape), "; "))),
			Want: []string{"a source cluster and its mirror"}}
	}
	if !slices.ContainsFunc(w.topics, func(t *topic) bool { return t.to == mirror }) {
		return w.noForwardTopic(unmirrored)
	}
	slices.Sort(w.mirrors)
	w.mirrors = slices.Compact(w.mirrors)
	return nil
}

// noForwardTopic returns the error for clusters whose common topics are all mirrored the other way, or not at all.
func (w *writer) noForwardTopic(unmirrored []string) error {
	var reversed []string
	for _, t := range w.topics {
		reversed = append(reversed, t.name)
	}
	message := "no topic is mirrored from --source to --mirror" +
		when(reversed != nil, "; the source lists "+summary(reversed)+" as mirrored to it") +
		when(unmirrored != nil, "; no mirror lists "+summary(unmirrored))
	return &format.InputError{
		Message: textfile.Escape(message),
		Want:    []string{"--source and --mirror swapped", "each cluster's kafka-cluster-mirrors output under its own flag"},
	}
}

// sourceListed reports whether all the source's topics are known.
func (w *writer) sourceListed() bool { return w.Source.Topics != nil && !w.Source.TopicsPartial }

func (w *writer) addTopic(name string, l link, count int) {
	t := &topic{name: name, link: l, stopped: true}
	if w.sourceListed() && w.Source.Topics[name] == nil {
		w.unknown.add(name, "the topic is in a mirror, but the source does not list it: it was deleted, or has another source; "+
			"check the mirror's source")
	}
	for i := range count {
		p := partition{Partition: snapshot.Partition{Topic: name, Index: i}}
		p.sides = [2]side{w.side(source, p.Partition), w.side(mirror, p.Partition)}
		p.MirrorState = w.state(t, &p)
		if t.to == source {
			w.raiseOrigin(&p)
		}
		p.failover = w.failoverOffset(t, &p)
		t.stopped = t.stopped && p.State == "STOPPED"
		t.transactional = w.transactional(p.Partition) || t.transactional
		t.partitions = append(t.partitions, p)
	}
	if count == 0 {
		return
	}
	w.topics = append(w.topics, t)
	w.byName[name] = t
	w.mirrors = append(w.mirrors, t.resource)
	if t.to == source {
		w.assumed.add(name, "mirrored from the mirror to the source, so the steps leave it alone; "+
			"to fail it over, swap --source and --mirror")
	}
}

func (w *writer) state(t *topic, p *partition) snapshot.MirrorState {
	s, listed := w.clusters[t.to].States[p.Partition]
	s.State = strings.Replace(s.State, "LOG_TRUNCATION", "LOG_ALIGNMENT", 1) // its name in July 2026
	switch {
	case listed && !slices.Contains(w.States, s.State):
		w.unknown.add(p.String(), "the mirror state "+s.State+" is not simulated: wait until it has passed, and import again")
		s.State = "UNKNOWN"
	case listed:
	case p.sides[t.to].absent:
		s.State = "UNKNOWN"
	case w.State != "" && t.to == mirror:
		s.State = w.State
	default:
		w.unknown.add(when(w.clusters[t.to].States != nil, p.String()),
			"the mirror state is assumed to be MIRRORING: add the output of kafka-cluster-mirrors --describe, or give --state")
		s.State = "MIRRORING"
	}
	if s.State == "FAILED" && t.from == source && w.Source.Time.IsZero() && !w.SourceDown {
		w.unknown.add(p.String(), "FAILED; if the source is down, add down: all, and the age of its output")
	}
	return s
}

// transactional reports whether a partition may hold transaction markers.
func (w *writer) transactional(p snapshot.Partition) (may bool) {
	for _, x := range w.clusters {
		seen, known := x.Transactional[p]
		used := x.Topics["__transaction_state"] != nil // Kafka creates it for the first transactional producer
		may = may || seen || !known && used
		if x.Time.IsZero() && x.Topics != nil && (used || x.Topics["__consumer_offsets"] == nil) {
			w.unknown.add("", "transactions, which saved output does not show: check transactional, and add last-stable-offset")
		}
	}
	return may
}

// unreachable matches the errors of a mirror that has lost its connection to the source.
var unreachable = regexp.MustCompile(`Fetch IO error|requires source metadata refresh`)

// writeConfigs writes the configs that a plan uses, and those that make the clusters delete different records.
// A cluster whose configs were not read gets no entry.
func (w *writer) writeConfigs(t *topic) {
	var configs [2]map[string]string
	for c, x := range w.clusters {
		if on := x.Topics[t.name]; on != nil && (len(on.Configs) > 0 || x.Time.IsZero()) {
			configs[c] = on.Configs
		}
	}
	keys := slices.Clone(w.Configs)
	for _, d := range snapshot.DeletionDifferences(configs) {
		w.unknown.add(t.name, fmt.Sprintf("%s differs (%.40s on the source, %.40s on the mirror), "+
			"so one may delete records that the other keeps: ",
			d.Name, d.Values[source], d.Values[mirror])+snapshot.DeletionRemedy)
		if !slices.Contains(keys, d.Name) {
			keys = append(keys, d.Name)
		}
	}
	for _, given := range configs { // a plan takes a limit that it lacks to be Kafka's default
		for _, d := range snapshot.DeletionDifferences([2]map[string]string{given, {}}) {
			if strings.HasPrefix(d.Name, "retention.") && !slices.Contains(keys, d.Name) {
				keys = append(keys, d.Name)
			}
		}
	}
	w.printf("%s", when(configs[source] != nil || configs[mirror] != nil, "    configs:\n"))
	for c, x := range w.clusters {
		if configs[c] == nil {
			continue
		}
		if x.Time.IsZero() && configs[c]["retention.ms"] == "" {
			w.assumed.add("", "retention.ms where kafka-topics prints none, taken to be 7 days: "+
				"compare kafka-configs --describe --all for the topic on both clusters")
		}
		var entries []string
		for _, key := range keys {
			if value, ok := configs[c][key]; ok {
				entries = append(entries, fmt.Sprintf("%s: %q", key, value))
			}
		}
		w.printf("      %s: {%s}\n", clusterNames[c], strings.Join(entries, ", "))
	}
}

func (w *writer) writeTopic(t *topic) {
	w.printf("  %q:\n    mirror: %s\n%s", t.name, w.key(t.link), when(t.transactional, "    transactional: true\n"))
	w.writeConfigs(t)
	w.printf("    partitions:\n")
	for _, p := range t.partitions {
		w.printf("      %d:\n        source: %s\n        mirror: %s\n        state: %s\n", p.Index,
			p.sides[source].text(t.transactional), p.sides[mirror].text(t.transactional), p.State)
		switch {
		case p.State == "FAILED" && unreachable.MatchString(p.Error):
			w.printf("        reason: source-unreachable\n")
		case p.State == "STOPPED" && p.failover >= 0:
			w.printf("        mirrored-end: %d\n", p.failover)
		case p.State == "STOPPED":
			w.printf("        mirrored-end: unknown\n")
		}
	}
}

// sortedPartitions returns the keys of two maps, each once.
func sortedPartitions[V any](a, b map[snapshot.Partition]V) []snapshot.Partition {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b))
	slices.SortFunc(keys, func(p, q snapshot.Partition) int { return cmp.Or(cmp.Compare(p.Topic, q.Topic), p.Index-q.Index) })
	return slices.Compact(keys)
}
