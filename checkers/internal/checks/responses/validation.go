package responses

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// positionValidation checks, for client-epoch, that a consumer does not read on past a record that a truncation has replaced.
//
// A position has the leader epoch of the record before it, and the consumer validates that once in each leader epoch (KIP-320). That
// reveals a replacement exactly if the log has a higher epoch below the position. It cannot reveal a truncation that comes later in the
// same leader epoch, as a mirror's can, so reads from such a leader are not judged.
type positionValidation struct {
	checks.Defaults
	truncated checks.PerCluster[id.Set] // the leaders that have truncated in their present leader epoch
	positions []position                // ordered by reader
}

// reader is one consumer on one partition of a cluster.
type reader struct {
	client    id.Node
	cluster   id.Cluster
	partition id.Partition
}

func (r reader) word() uint64 {
	return uint64(r.partition.Word())<<16 | uint64(r.client)<<8 | uint64(r.cluster)
}

// position exists while a reader's position has a leader epoch.
type position struct {
	reader
	epoch int32
	// replacedIn is the higher epoch that the log had below the offset of the last fetch that was answered, or 0 if it had none.
	replacedIn int32
}

func (*positionValidation) Properties() []property.ID { return []property.ID{property.ClientEpoch} }

func (*positionValidation) Kinds() []event.Kind {
	return []event.Kind{event.BecameLeader, event.Truncated, event.TopicRemoved, event.FetchAnswered, event.ConsumerRead, event.ConsumerMoved}
}

func (c *positionValidation) Clone() checks.Checker {
	return &positionValidation{truncated: c.truncated.Copy(), positions: slices.Clone(c.positions)}
}

func (c *positionValidation) AppendState(dst []byte) []byte {
	for i, leaders := range c.truncated.Rows {
		if leaders != 0 {
			dst = ledger.Words(dst, uint64(i), uint64(leaders))
		}
	}
	for _, p := range c.positions {
		dst = checks.AppendInts(dst, int64(p.word()), int64(p.epoch), int64(p.replacedIn))
	}
	return dst
}

func (c *positionValidation) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	switch e.Kind {
	case event.BecameLeader, event.Truncated:
		c.leaderChanged(l, e)
	case event.TopicRemoved: // a topic that is created again under its id repeats its leader epochs
		topic, cluster := typed.AsTopicRemoved(e).Topic, l.Cluster(e.Node)
		c.positions = slices.DeleteFunc(c.positions, func(p position) bool { return p.cluster == cluster && p.partition.Topic == topic })
	case event.FetchAnswered:
		if fetch := typed.AsFetchAnswered(e); fetch.Fetcher == event.Consumer {
			c.answered(l, e.Node, fetch)
		}
	case event.ConsumerMoved:
		move := typed.AsConsumerMoved(e)
		c.setEpoch(reader{e.Node, move.Cluster, move.Partition}, move.Epoch)
	case event.ConsumerRead:
		read := typed.AsConsumerRead(e)
		who := reader{e.Node, read.Cluster, read.Partition}
		if i, found := c.find(who); found && l.Was.Judgeable && c.positions[i].replacedIn > 0 {
			reportReadPast(l, c.positions[i], read, e, r)
		}
		c.setEpoch(who, read.LeaderEpoch)
	}
}

func (c *positionValidation) leaderChanged(l *ledger.Ledger, e *event.Event) {
	pt, cluster := l.Seek(e.Partition), l.Cluster(e.Node)
	leaders := c.truncated.At(l, pt, cluster)
	if e.Kind == event.BecameLeader {
		*leaders = leaders.Without(e.Node)
	} else if cut := typed.AsTruncated(e); pt.Replicas[e.Node].Role == ledger.Leading && cut.LogEnd < cut.LogEndBefore {
		*leaders = leaders.With(e.Node)
	}
}

// answered notes whether the leader's log has a higher epoch below the offset at which it lets a consumer read.
func (c *positionValidation) answered(l *ledger.Ledger, leader id.Node, fetch typed.FetchAnswered) {
	pt, cluster := l.Seek(fetch.Partition), l.Cluster(leader)
	i, found := c.find(reader{fetch.To, cluster, fetch.Partition})
	if !found {
		return
	}
	p, log := &c.positions[i], pt.Replicas[leader]
	p.replacedIn = 0
	if fetch.Code != wire.OK || fetch.FetchOffset <= log.Start || c.truncated.At(l, pt, cluster).Has(leader) {
		return
	}
	if k := log.Position(fetch.FetchOffset - 1); k < len(log.Log) {
		if b := log.Log[k].Now; b != nil && b.Base < fetch.FetchOffset && b.LeaderEpoch > p.epoch {
			p.replacedIn = b.LeaderEpoch
		}
	}
}

func (c *positionValidation) find(who reader) (int, bool) {
	return slices.BinarySearchFunc(c.positions, who.word(), func(p position, word uint64) int { return cmp.Compare(p.word(), word) })
}

// setEpoch gives a reader a new position. A negative epoch means that it has none to validate.
func (c *positionValidation) setEpoch(who reader, epoch int32) {
	switch i, found := c.find(who); {
	case epoch >= 0 && found:
		c.positions[i] = position{reader: who, epoch: epoch}
	case epoch >= 0:
		c.positions = slices.Insert(c.positions, i, position{reader: who, epoch: epoch})
	case found:
		c.positions = slices.Delete(c.positions, i, i+1)
	}
}

func reportReadPast(l *ledger.Ledger, p position, read typed.ConsumerRead, e *event.Event, r *checks.Reporter) {
	subject := readSubject(l, symptom.MissedTruncation, read, e.Node)
	held := "its position followed a record of leader epoch " + spell.Num(int64(p.epoch))
	replaced := "the log has a record of leader epoch " + spell.Num(int64(p.replacedIn)) + " at offset " + spell.Num(read.From-1)
	sentence := "missed truncation: " + describeRead(l, l.Seek(e.Partition), read, e.Node) + ", although " + held + " and " + replaced
	checks.Structural(r).Violated(property.ClientEpoch, subject.Complaint(sentence, held, replaced, 0, e))
}
