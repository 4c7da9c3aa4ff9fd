package webpage

import (
	"fmt"

	"mirrorsim/checkers/spell"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/narrate"
)

// consumer is a consumer or a group on one cluster's copy of a partition.
type consumer struct {
	Name    string                  `json:"name"`
	Group   bool                    `json:"group"`
	Changes changes[consumerStatus] `json:"changes"`
	Reads   changes[offsetRange]    `json:"reads,omitempty"`
	Skips   changes[offsetRange]    `json:"skips,omitempty"`
}

// consumerStatus has its offsets as strings, because a group can commit one that a JavaScript number would round.
type consumerStatus struct {
	Position       int64 `json:"position,string"`  // or none
	Committed      int64 `json:"committed,string"` // or none
	CommittedEpoch int32 `json:"committedEpoch"`   // or none
	ReadAgain      int64 `json:"readAgain"`        // records
	Skipped        int64 `json:"skipped"`          // records
}

// offsetRange is the offsets from From up to, but not including, To.
type offsetRange struct {
	From   int64  `json:"from"`
	To     int64  `json:"to"`
	Broker string `json:"broker,omitempty"` // that served a read
}

var idleConsumer = consumerStatus{Position: none, Committed: none, CommittedEpoch: none}

// updateConsumers records what e changed for the consumers of p on cluster c.
func (t *trace) updateConsumers(p *partition, c id.Cluster, e *event.Event) {
	addressed, _ := typed.Cluster(e)
	for _, client := range t.run.Layout().Scenario.Clients {
		if client.Kind != format.Consumer && !client.Kind.HasGroup() {
			continue
		}
		n, before := t.run.Layout().Node[client.Name], idleConsumer
		x := p.Sides[c].Consumers[n]
		if x != nil {
			before = x.Changes.last()
		}
		now := before
		now.Committed, now.CommittedEpoch, _ = t.run.Ledger().Groups.CommittedOffset(n, c, p.id)
		now.ReadAgain, now.Skipped = t.run.Ledger().Groups.GroupReads(n, c, p.id)
		var read *offsetRange
		if e.Node == n && addressed == c {
			switch e.Kind {
			case event.ConsumerRead:
				poll := typed.AsConsumerRead(e)
				now.Position = poll.To
				read = &offsetRange{From: poll.From, To: poll.To, Broker: t.run.Layout().Names.Node(poll.Broker)}
			case event.ConsumerMoved:
				now.Position = typed.AsConsumerMoved(e).Position
			}
		}
		if x == nil && now == idleConsumer {
			continue
		} else if x == nil {
			x = &consumer{Name: client.Name, Group: client.Kind.HasGroup()}
			p.Sides[c].Consumers[n] = x
		}
		x.Changes.set(e.Index, now)
		if read != nil {
			x.Reads = append(x.Reads, change[offsetRange]{e.Index, *read})
		}
		t.noteGroup(p, c, x, before, e)
	}
}

// noteGroup adds an entry if e changed the group's committed offset or showed that it skipped records.
func (t *trace) noteGroup(p *partition, c id.Cluster, x *consumer, before consumerStatus, e *event.Event) {
	add := func(k kind, offset int64, text string) {
		t.Events = append(t.Events, entry{Index: e.Index, Seconds: seconds(e.At), Kind: k, Node: p.Sides[c].Cluster,
			Lane: t.consumerLane(c, x.Name), Text: text, Partition: t.numbers[p.id], Offset: offset})
	}
	now := x.Changes.last()
	if e.Kind == event.OffsetCommitted && (now.Committed != before.Committed || now.CommittedEpoch != before.CommittedEpoch) {
		add(kindCommit, now.Committed, t.commitSentence(typed.AsOffsetCommitted(e)))
	}
	if resumed := t.run.Ledger().Was.Resumed; now.Skipped > before.Skipped && resumed.First != nil {
		who := "consumer"
		if x.Group {
			who = "group"
		}
		x.Skips = append(x.Skips, change[offsetRange]{e.Index, offsetRange{From: resumed.First.Base, To: resumed.At}})
		add(kindSkip, resumed.First.Base, fmt.Sprintf("%s %s %s resumed at offset %d and skipped %s, from offset %d on",
			p.Name, who, x.Name, resumed.At, spell.Several(now.Skipped-before.Skipped, "record", "records"), resumed.First.Base))
	}
}

// commitSentence describes a commit in the words for storing that offset, which say who committed it.
func (t *trace) commitSentence(commit typed.OffsetCommitted) string {
	stored := typed.OffsetStored{
		Partition: commit.Partition,
		Group:     commit.Group,
		Offset:    commit.Offset,
		Epoch:     commit.Epoch,
		Origin:    commit.Origin,
		Tombstone: commit.Tombstone,
	}.Pack()
	teller := narrate.Teller{Names: t.run.Layout().Names}
	return teller.Sentence(&stored) + " (committed)"
}

// consumerLane names the timeline's lane for a consumer on a cluster.
func (t *trace) consumerLane(c id.Cluster, name string) string {
	return t.Clusters[c].Name + "/" + name
}
