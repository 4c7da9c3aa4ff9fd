package result

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/internal/expect"
)

// fullCopies finds the standbys that have all records of one topic when the run ends.
type fullCopies struct {
	*builder
	topic    id.Topic
	bySource map[id.Cluster][]id.Cluster // the results of find, which every unreadable record asks for
}

func newFullCopies(b *builder, topic id.Topic) *fullCopies {
	return &fullCopies{b, topic, map[id.Cluster][]id.Cluster{}}
}

// find returns the running clusters that still mirror the topic from source, and have committed all its records.
func (b *fullCopies) find(source id.Cluster) (copies []id.Cluster) {
	if b.timeline == nil {
		return nil
	}
	for c := range id.Cluster(b.l.Clusters) {
		isIncomplete := func(p id.Partition) bool {
			pt := b.l.Seek(p)
			return !pt.In[c].Registered || b.stateOfCopy(pt, c) == down || b.uncopied(pt, source, c) > 0
		}
		followed, follows := b.timeline.Mirrors.Upstream(timeline.TopicOn{Cluster: c, Topic: b.topic})
		if follows && followed == source && !slices.ContainsFunc(timeline.PartitionsOf(b.l, b.topic), isIncomplete) {
			copies = append(copies, c)
		}
	}
	return copies
}

// mention adds to the cause of an unreadable record that a standby has its whole topic, if one does.
func (b *fullCopies) mention(c cause, x expect.Breach) cause {
	copies, known := b.bySource[x.On]
	if !known {
		copies = b.find(x.On)
		b.bySource[x.On] = copies
	}
	i := slices.IndexFunc(copies, func(standby id.Cluster) bool { return hasInLog(b.l, standby, x) })
	if i < 0 {
		return c
	}
	sentence := fmt.Sprintf(" The unpromoted standby, %s, has every record", b.names.Cluster(copies[i]))
	if b.refusesStop(copies[i]) {
		sentence += ", but refuses a `stop` (finding failover-with-dead-source)"
	}
	c.text, c.kind = c.text+sentence+".", c.kind+sentence
	return c
}

// refusesStop reports whether a standby would refuse to stop the topic now, because it cannot reach the source of a partition.
func (b *fullCopies) refusesStop(standby id.Cluster) bool {
	lostItsSource := func(p id.Partition) bool {
		reason, _ := b.l.Mirrors.Failure(standby, p)
		return b.l.State(standby, p) == record.Failed && reason == record.SourceUnreachable
	}
	acceptsAnyStop := b.timeline.Run.Layout().Protocol.StopFrom == protocol.StopFromAny
	return !acceptsAnyStop && slices.ContainsFunc(timeline.PartitionsOf(b.l, b.topic), lostItsSource)
}

// hasInLog reports whether cluster c has the record of x in its log.
func hasInLog(l *ledger.Ledger, c id.Cluster, x expect.Breach) bool {
	log := l.Logs.OfCluster(l.Seek(x.Partition), c)
	if log == nil {
		return false
	}
	i := log.Position(x.Offset)
	return i < len(log.Log) && log.Log[i].Now != nil && slices.Contains(log.Log[i].Now.Records, record.Record{Key: x.Key, Value: x.Value})
}
