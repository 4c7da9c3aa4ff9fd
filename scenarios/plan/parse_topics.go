package plan

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

func (p *parser) topics(n *yaml.Node) {
	for _, x := range p.pairs(n, "topics") {
		t := Topic{Name: x.name, Configs: [2]Configs{{MinInSync: 1}, {MinInSync: 1}}, deletes: [2]bool{true, true}}
		if !kafkaName.MatchString(x.name) || strings.HasPrefix(x.name, "__") {
			p.fail(x.key, x.name, "not a name for a topic", legal+"; internal topics are not mirrored")
		}
		f := p.fields(x.value, "a topic", []string{"mirror", "configs", "transactional", "partitions"}, []string{"mirror", "partitions"})
		if v := f["mirror"]; v != nil {
			if t.Mirror = p.index(v, "mirror", p.text(v, "a mirror"), p.mirrorNames); t.Mirror < 0 {
				p.refuse("topic", x.name)
				continue
			}
		}
		t.transactional = p.flag(f, "transactional", false)
		if v := f["configs"]; v != nil {
			p.configs(v, &t)
		}
		if v := f["partitions"]; v != nil && f["mirror"] != nil {
			p.partitions(v, &t)
		}
		var partitions nameList
		for i := range t.Partitions {
			partitions.add(strconv.Itoa(t.Partitions[i].Index))
		}
		p.topicNames.add(t.Name)
		p.partitionNames = append(p.partitionNames, partitions)
		p.plan.Topics = append(p.plan.Topics, t)
	}
	if n.Kind == yaml.MappingNode && len(n.Content) == 0 {
		p.fail(n, "", "there is no topic", "NAME: {mirror: MIRROR, partitions: {0: ...}}")
	}
}

// simulatedConfigs are the topic configs that affect a plan. Others are ignored, with a note.
var simulatedConfigs = []string{"min.insync.replicas", "unclean.leader.election.enable", "mirror.support.unclean.leader.election",
	"mirror.unclean.leader.election.enable", "remote.storage.enable", "cleanup.policy"}

func (p *parser) configs(n *yaml.Node, t *Topic) {
	for _, side := range p.pairs(n, "configs") {
		c := p.index(side.key, "cluster", side.name, p.clusterNames)
		if c < 0 {
			continue
		}
		said := false
		t.given[c] = map[string]string{}
		for _, x := range p.pairs(side.value, "the configs of a topic") {
			switch k := &t.Configs[c]; x.name {
			case "min.insync.replicas":
				k.MinInSync, t.minISRGiven[c] = int(p.number(x.value, x.name, 1, 1<<31-1)), true
			case "unclean.leader.election.enable":
				k.Unclean = p.truth(x.value, x.name)
			case "mirror.unclean.leader.election.enable", "mirror.support.unclean.leader.election": // the latter is July's name
				enabled := p.truth(x.value, x.name)
				if said && enabled != k.MirrorUnclean {
					p.fail(x.key, x.name, "this config has another value under its other name", "one of the two")
				}
				k.MirrorUnclean, said = enabled, true
			case "remote.storage.enable":
				t.tiered[c] = p.truth(x.value, x.name)
			case "cleanup.policy":
				t.deletes[c] = false
				p.cleanupPolicy(x.value, t, c)
			case "compact", "delete": // YAML splits {cleanup.policy: delete,compact} at the comma
				p.cleanupPolicy(x.key, t, c)
			default:
				if near := format.Nearest(x.name, simulatedConfigs); near != "" {
					p.fail(x.key, x.name, "not a topic config", near)
				}
				t.given[c][x.name] = clip(x.value.Value)
				p.plan.ignored = append(p.plan.ignored, clip(x.name))
			}
		}
	}
}

// cleanupPolicy reads the policy of cluster c, as a list or with commas. Kafka accepts an empty one.
func (p *parser) cleanupPolicy(n *yaml.Node, t *Topic, c int) {
	for _, v := range append([]*yaml.Node{n}, n.Content...) {
		t.given[c]["cleanup.policy"] += "," + v.Value
		for word := range strings.FieldsFuncSeq(v.Value, func(c rune) bool { return strings.ContainsRune(", []", c) }) {
			switch word {
			case "compact":
				t.compacted = true
			case "delete":
				t.deletes[c] = true
			default:
				p.fail(v, word, "not a cleanup policy", "compact", "delete")
			}
		}
	}
}

func (p *parser) partitions(n *yaml.Node, t *Topic) {
	names := p.plan.clusterNames()
	keys := append(slices.Clone(names), "state", "reason", "lag", "lag-age", "mirrored-end", "last-mirrored-epoch")
	for _, x := range p.pairs(n, "partitions") {
		i, err := strconv.Atoi(x.name)
		if err != nil || i < 0 || i > 1<<20 || strconv.Itoa(i) != x.name {
			p.fail(x.key, x.name, "not the number of a partition", "0, 1, ...")
			continue
		}
		part := Partition{Index: i, line: x.key.Line}
		before := len(p.errs)
		f := p.fields(x.value, "partition "+t.Name+"-"+x.name, keys, []string{"state"})
		for c, name := range names {
			p.side(f[name], c, &part.Sides[c], t.Configs[c].MinInSync, t.Name+"-"+x.name+" on "+name)
		}
		p.mirrorState(f, &part)
		if len(p.errs) == before {
			p.checkPartition(f, t, &part)
		}
		t.Partitions = append(t.Partitions, part)
	}
	if n.Kind == yaml.MappingNode && len(n.Content) == 0 {
		p.fail(n, "", "topic "+t.Name+" has no partition", "0: {...}")
	}
	slices.SortStableFunc(t.Partitions, func(a, b Partition) int { return a.Index - b.Index })
}

func (p *parser) mirrorState(f map[string]*yaml.Node, part *Partition) {
	if v := f["state"]; v != nil {
		part.State = p.oneOf(v, "a state of a mirrored partition", states...)
	}
	if v := f["reason"]; v != nil {
		part.reason, _ = record.ParseReason(p.text(v, "a reason"))
		if part.State != "FAILED" {
			p.fail(v, wordOf(v), "only a FAILED partition has a reason", "state: FAILED")
		}
	}
	part.Lag = p.offset(f["lag"], "a lag")
	if v := f["mirrored-end"]; v != nil && isUnknown(v) {
		part.failoverUnknown, part.MirroredEnd = true, new(min(part.Sides[0].End, part.Sides[1].End))
	} else {
		part.MirroredEnd = p.offset(v, "an offset")
	}
	if v := f["last-mirrored-epoch"]; v != nil {
		if part.LastEpoch = new(p.number(v, "a leader epoch", -1, maxEpoch)); part.State != "STOPPED" {
			p.fail(v, wordOf(v), "only a STOPPED partition has a last mirrored epoch", "state: STOPPED")
		}
	}
	if part.LagAge = p.optionalDuration(f["lag-age"], "the age of the lag"); part.LagAge != nil && part.Lag == nil {
		p.fail(f["lag-age"], wordOf(f["lag-age"]), "there is no lag to which this age applies", "lag: RECORDS")
	}
}

var sideKeys = []string{"replicas", "isr", "leader", "leader-epoch", "log-start", "end", "high-watermark", "last-stable-offset",
	"epochs", "age", "elr"}

func (p *parser) side(n *yaml.Node, c int, s *Side, minISR int, what string) {
	if n == nil || isNone(n) || isUnknown(n) {
		s.Leader, s.unknown, s.absent = -1, n != nil && isUnknown(n), n == nil || isNone(n)
		return
	}
	f := p.fields(n, what, sideKeys, []string{"replicas", "log-start", "end"})
	if v := f["replicas"]; v != nil {
		s.Replicas = p.ids(v, "replicas")
		if len(s.Replicas) == 0 {
			p.fail(v, "", "a partition has replicas", "[1, 2]")
		}
	}
	s.ISR = s.Replicas
	if v := f["isr"]; v != nil {
		s.ISR = p.ids(v, "isr")
	}
	if v := f["elr"]; v != nil {
		p.eligible(v, &p.plan.Clusters[c], s, minISR, what)
	}
	s.Leader = -1
	if up := p.plan.Clusters[c].up(s.ISR); len(up) > 0 {
		s.Leader = up[0]
	}
	if v := f["leader"]; v != nil {
		s.Leader = -1
		if !isNone(v) {
			s.Leader = p.number(v, "the leader", 0, 1<<31-1)
		}
	}
	if v := f["leader-epoch"]; v != nil {
		s.LeaderEpoch = new(p.number(v, "a leader epoch", 0, maxEpoch))
	}
	before := len(p.errs)
	p.sideOffsets(f, s)
	readable := len(p.errs) == before
	s.Age = p.optionalDuration(f["age"], "the age of these numbers")
	if v := f["epochs"]; v != nil {
		p.epochs(v, s, what)
	}
	if readable { // or a sound offset, perhaps on another line, would be blamed too
		p.checkSide(f, c, s, what)
	}
}

// eligible reads the eligible leader replicas. If no in-sync replica is up, those that are up become the ISR, as in an election.
func (p *parser) eligible(n *yaml.Node, cluster *Cluster, s *Side, minISR int, what string) {
	off := slices.ContainsFunc(p.plan.Settings, func(x Setting) bool { return x.Key == "eligible-replicas" && x.Value == "0" })
	s.elr = append([]int64{}, p.ids(n, "elr")...)
	switch s.electsELR = len(s.elr) > 0 && len(cluster.up(s.ISR)) == 0; {
	case slices.ContainsFunc(s.elr, func(b int64) bool { return !slices.Contains(s.Replicas, b) || slices.Contains(s.ISR, b) }):
		p.fail(n, "", "the eligible replicas of "+what+" must be replicas outside the ISR")
	case len(s.elr) > 0 && (len(s.ISR) >= minISR || off):
		p.fail(n, "", what+" can have eligible replicas only with an ISR below min.insync.replicas, and eligible-replicas: 1")
	case s.electsELR && len(cluster.up(s.elr)) > 0:
		s.ISR, s.elr = cluster.up(s.elr), slices.Concat(s.ISR, s.elr)
	}
}

func (p *parser) sideOffsets(f map[string]*yaml.Node, s *Side) {
	start, end := f["log-start"], f["end"]
	if start == nil || end == nil {
		return
	}
	if s.unknown = isUnknown(start) || isUnknown(end); s.unknown {
		return
	}
	s.Start, s.End = p.number(start, "an offset", 0, largest), p.number(end, "an offset", 0, largest)
	s.HighWatermark, s.lastStable = p.offset(f["high-watermark"], "an offset"), p.offset(f["last-stable-offset"], "an offset")
}

// maxEpoch leaves room for the elections and bumps of a run.
const maxEpoch = 1<<31 - 1<<16

// epochs reads a leader-epoch cache. The order of its keys does not matter.
func (p *parser) epochs(n *yaml.Node, s *Side, what string) {
	if p.tooMany(n, "the epoch history of "+what+" is too long; keep its newest entries", maxEpochs) {
		return
	}
	keys := map[EpochStart]*yaml.Node{}
	for _, x := range p.pairs(n, "epochs") {
		e, err := strconv.ParseInt(x.name, 10, 32)
		if err != nil || e < 0 || e > maxEpoch {
			p.fail(x.key, x.name, "not a leader epoch", "EPOCH: OFFSET, such as 7: 1200")
			continue
		}
		entry := EpochStart{e, p.number(x.value, "an offset", 0, largest)}
		keys[entry], s.Epochs = x.key, append(s.Epochs, entry)
	}
	slices.SortFunc(s.Epochs, func(a, b EpochStart) int { return cmp.Or(cmp.Compare(a.Start, b.Start), cmp.Compare(a.Epoch, b.Epoch)) })
	for i := 1; i < len(s.Epochs); i++ {
		if a, b := s.Epochs[i-1], s.Epochs[i]; b.Epoch <= a.Epoch || b.Start == a.Start {
			p.fail(keys[b], keys[b].Value, "the epoch history of "+what+" does not ascend", "a higher start offset for each higher epoch")
		}
	}
}
