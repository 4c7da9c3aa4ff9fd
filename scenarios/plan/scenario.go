package plan

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"mirrorsim/model/setting"
	"mirrorsim/scenarios/format"
)

// script is the scenario of one partition, before a schedule adds its faults.
type script struct {
	*study
	part    *part
	topic   string // in the scenario, where it has this partition only
	legend  string // the comment that relates the scenario to the plan
	head    string // protocol, topology and initial state
	opening []line // before the first step
	steps   []scriptStep
	clients []*client
}

// letters are the scenario's names for the two clusters.
var letters = [2]string{"A", "B"}

// maxTopicPrefix leaves room for the partition number in a topic name.
const maxTopicPrefix = 230

func (s *study) newScript(p *part) *script {
	name := p.load.topic.Name
	x := &script{study: s, part: p, topic: name[:min(len(name), maxTopicPrefix)] + "." + strconv.Itoa(p.Index)}
	x.writeSteps()
	var legend, b strings.Builder
	x.writeLegend(&legend)
	x.legend = legend.String()
	x.writeHeader(&b)
	x.writeTopology(&b)
	x.head = b.String() + string(x.initial().AppendText(nil)) + "\n"
	return x
}

func (s *script) tp(c int) format.TP { return format.TP{Cluster: letters[c], Topic: s.topic} }

func (s *script) mirror(m int) format.MirrorRef {
	return format.MirrorRef{Cluster: letters[s.Mirrors[m].To], Name: s.Mirrors[m].Resource}
}

func brokerName(c, index int) string { return strings.ToLower(letters[c]) + strconv.Itoa(index) }

// brokersWith returns the scenario's names of the brokers of cluster c that have one of the roles.
func (s *script) brokersWith(c int, roles ...brokerRole) []string {
	return named(s.part.sides[c].with(roles...), func(i *int) string { return brokerName(c, *i) })
}

func (s *script) writeLegend(b *strings.Builder) {
	if len(s.parts) > 1 {
		fmt.Fprintf(b, "# The plan has %d partitions, each with its own scenario. --partition chooses one.\n", len(s.parts))
	}
	for c := range letters {
		var names []string
		for i, n := range s.part.sides[c].brokers {
			names = append(names, fmt.Sprintf("%s is broker %d", brokerName(c, i), n))
		}
		fmt.Fprintf(b, "# Cluster %s is %s: %s.\n", letters[c], s.Clusters[c].Name, strings.Join(names, ", "))
	}
	b.WriteString("# This scenario shows what the protocol does. The plan's report adds rates, throughput and groups to it.\n")
}

func (s *script) writeHeader(b *strings.Builder) {
	fmt.Fprintf(b, "protocol %s\n", s.revision())
	for _, x := range s.Sets {
		fmt.Fprintf(b, "set %s=%s\n", x.Key, x.Value)
	}
	given := map[string]bool{}
	for _, x := range s.Settings {
		given[x.Key] = true
		fmt.Fprintf(b, "setting %s=%s\n", x.Key, x.Value)
	}
	if !given["retention-check"] { // the forecast applies the clocks, at the plan's own times
		b.WriteString("setting retention-check=0s\n")
	}
	if !given["failure-attempts"] && !s.config.CountsAlignmentFailures() { // there a scenario defaults to fewer retries than Kafka
		fmt.Fprintf(b, "setting failure-attempts=%d\n", setting.Default().FailureAttempts)
	}
	b.WriteString("\n")
}

func (s *script) writeTopology(b *strings.Builder) {
	internal := map[string]bool{format.StateTopic: true}
	for c := range letters {
		brokers := len(s.part.sides[c].roles)
		controllers := min(s.Clusters[c].Controllers, maxControllers)
		fmt.Fprintf(b, "cluster %s brokers=%d controllers=%d\n", letters[c], brokers, controllers)
	}
	for _, x := range s.clients {
		w, kind := &s.part.load.writers[x.writer], "producer"
		if w.transactional {
			kind, internal[format.TransactionTopic] = "transactional", true
		}
		fmt.Fprintf(b, "client %s %s on %s%s\n", x.name, kind, letters[x.cluster], when(!w.idempotent, " plain"))
	}
	for c := range letters {
		side, t := &s.part.sides[c], s.part.load.topic
		fmt.Fprintf(b, "topic %s on %s partitions=1 replicas=%d min-isr=%d%s\n", s.topic, letters[c], len(side.brokers), side.minISR,
			when(c == 1, " id-of=A")+when(t.Configs[c].Unclean, " unclean")+when(t.Configs[c].MirrorUnclean, " mirror-unclean")+
				when(t.tiered[c], " remote-storage"))
		hosts := s.coordinators(c)
		for _, name := range []string{format.StateTopic, format.TransactionTopic} {
			if internal[name] {
				// Two hosts stand for a cluster of any size, in which the loss of one broker does not stop transactions.
				minISR := when(name == format.TransactionTopic && len(hosts) == 2, " min-isr=1")
				fmt.Fprintf(b, "topic %s on %s partitions=1 replicas=%d%s assign=%s\n", name, letters[c], len(hosts), minISR,
					strings.Join(hosts, ","))
			}
		}
	}
	for _, m := range s.Mirrors {
		fmt.Fprintf(b, "mirror %s from %s to %s\n", m.Resource, letters[m.From], letters[m.To])
	}
}

// coordinators returns the brokers that host the internal topics. As in a large cluster, their leader is not the partition's.
func (s *script) coordinators(c int) []string {
	hosts := s.brokersWith(c, inSync, spare)
	if s.down[c] {
		hosts = s.brokersWith(c, lastInSync, offline, eligible)
	}
	return append(hosts[1:min(len(hosts), 3)], hosts[0])
}

func (s *script) initial() *format.Initial {
	p, in := s.part, &format.Initial{}
	for c := range p.sides {
		side := &p.sides[c]
		log := format.InitialLog{TP: s.tp(c), Start: side.start, LeaderEpoch: int32(side.leaderEpoch), Batches: p.batches(c),
			ISR: append([]string{}, s.brokersWith(c, inSync, lastInSync)...), ELR: s.brokersWith(c, eligible), Leaderless: side.leaderless}
		for _, b := range log.Batches {
			if b.First >= side.committed {
				log.Uncommitted++
			}
		}
		in.Logs = append(in.Logs, log)
	}
	state := s.initialState(p)
	state.TP, state.Mirror = s.tp(p.to), s.mirror(p.load.topic.Mirror)
	in.States = append(in.States, state)
	return in
}

func (p *Plan) revision() string {
	return cmp.Or(p.Protocol, Default)
}
