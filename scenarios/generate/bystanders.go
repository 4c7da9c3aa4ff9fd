package generate

import (
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// bystanders ends a dense scenario with more topics: a mirror discovers two, must skip a third, and then loses one of the two.
// They come last because idle partitions are expensive to simulate.
func (d *dense) bystanders() {
	ref := format.MirrorRef{Cluster: d.to, Name: otherMirror}
	d.s.Mirrors = append(d.s.Mirrors, format.Mirror{Name: otherMirror, From: d.from, To: d.to, Absent: true,
		Include: []string{pick(d, discoversOf, "v.*", "v[0-9]")}, Exclude: []string{"v2"}, Acls: []string{"topic:v.*"}})
	names := []string{"v0", "v1", "v2"}
	d.do(&format.CreateMirror{Mirror: ref})
	d.doAndWait(&format.CreateTopics{Topics: names, On: d.from})
	d.do(&format.Config{Topics: names, On: d.from, Key: record.RetentionMs.String(), Value: "5000"})
	for _, name := range names {
		d.s.Topics = append(d.s.Topics, format.Topic{Name: name, On: d.from, Partitions: 1, Replicas: 2, Absent: true})
	}
	write := func() {
		for _, name := range names[:2] {
			d.do(d.writeAs(d.producer(d.from), format.TP{Cluster: d.from, Topic: name}, 3))
		}
	}
	write()
	for _, group := range d.groups() {
		d.do(&format.Consume{Client: group, From: format.TP{Cluster: d.from, Topic: pick(d, otherOf, names[:2]...)}})
	}
	d.now += 12 * id.Second // a metadata refresh
	if d.chance(otherOf, 40) {
		for _, what := range pick(d, otherOf, reversals...) {
			d.doAndWait(&format.Operate{Request: what, Topics: names[:2], Mirror: ref})
		}
	}
	if d.chance(otherOf, 30) { // one is excluded, and the other belongs to another mirror
		d.do(&format.Operate{Request: pick(d, otherOf, format.StartTopics, format.StopTopics), Topics: []string{"v2", "t"}, Mirror: ref})
	}
	victim := []string{pick(d, otherOf, names[:2]...)}
	switch d.ask(otherOf, 12) {
	case 0:
		d.do(&format.Operate{Request: format.StopTopics, Patterns: victim, Mirror: ref})
	case 1:
		d.do(&format.CreatePartitions{Topics: names, On: d.from, Partitions: 3})
	case 2:
		d.doAndWait(&format.DeleteTopics{Topics: victim, On: d.from})
		d.do(&format.CreateTopics{Topics: victim, On: d.from})
	default: // it fails, and stays FAILED until it is recovered
		d.doAndWait(&format.Config{Topics: victim, On: d.to, Key: record.RemoteStorageEnable.String(), Value: "true"})
		d.do(&format.Config{Topics: victim, On: d.to, Key: record.RemoteStorageEnable.String()})
	}
	d.now += d.duration()
	if d.chance(recoversOf, 15) {
		d.do(&format.Operate{Request: format.RecoverTopics, Topics: victim, Mirror: ref})
	}
	write()
}
