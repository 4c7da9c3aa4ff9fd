package narrate

import (
	"fmt"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// coordinator describes what the transaction and group coordinators store for their clients.
func (t *Teller) coordinator(e *event.Event) string {
	switch x := typed.Unpack(e).(type) {
	case typed.TransactionStored:
		return fmt.Sprintf("transaction of %s is %s, was %s (producer ID %d, epoch %d, %s)",
			t.Names.Node(x.TransactionalID), x.State, x.Before, x.ProducerID, x.ProducerEpoch, partitions(x.Partitions))
	case typed.GroupStored:
		if x.Active {
			return fmt.Sprintf("group %s is active in generation %d", t.Names.Node(x.Group), x.Generation)
		}
		return fmt.Sprintf("group %s is empty", t.Names.Node(x.Group))
	case typed.OffsetStored:
		p, group := t.Names.Partition(x.Partition), t.Names.Node(x.Group)
		if x.Tombstone && x.Origin == record.CommitAdmin {
			return fmt.Sprintf("%s offset of group %s expires (offsets.retention.minutes)", p, group)
		}
		if x.Tombstone {
			return fmt.Sprintf("%s offset of group %s is deleted with the topic", p, group)
		}
		return fmt.Sprintf("%s offset of group %s is set to %d@%d by %s", p, group, x.Offset, x.Epoch, committer(x.Origin))
	}
	return ""
}

// committer is by whom an offset was committed.
func committer(o record.CommitOrigin) string {
	switch o {
	case record.CommitMember:
		return "its consumer"
	case record.CommitMirror:
		return "the mirror"
	case record.CommitAdmin:
		return "an admin"
	}
	return "the leader, at a truncation or stop"
}

func (t *Teller) client(e *event.Event) string {
	p := t.Names.Partition(e.Partition)
	switch x := typed.Unpack(e).(type) {
	case typed.ProduceReturned:
		if x.Code != wire.OK {
			return fmt.Sprintf("%s produce fails: %s", p, x.Code)
		}
		return fmt.Sprintf("%s acknowledged at %d by %s", p, x.BaseOffset, t.Names.Node(x.Broker))
	case typed.TransactionCalled:
		return fmt.Sprintf("%s its transaction on %s (producer ID %d, epoch %d)",
			choose(x.Commit, "commits", "aborts"), t.Names.Cluster(x.Cluster), x.ProducerID, x.ProducerEpoch)
	case typed.TransactionReturned:
		return fmt.Sprintf("transaction %s %s", choose(x.Commit, "commit", "abort"), response(x.Code))
	case typed.GroupJoined:
		return fmt.Sprintf("joins its group on %s, generation %d", t.Names.Cluster(x.Cluster), x.Generation)
	case typed.GroupReturned:
		request := choose(x.Leave, "leaving the group", "offset commit")
		return fmt.Sprintf("%s on %s %s", request, t.Names.Cluster(x.Cluster), response(x.Code))
	case typed.OffsetFetched:
		if x.Offset < 0 {
			return p + " has no committed offset on " + t.Names.Cluster(x.Cluster)
		}
		return fmt.Sprintf("%s committed offset is %d@%d on %s", p, x.Offset, x.Epoch, t.Names.Cluster(x.Cluster))
	case typed.ConsumerRead:
		return fmt.Sprintf("%s consumes %s on %s", p, Span(x.From, x.To-1), t.Names.Cluster(x.Cluster))
	case typed.ConsumerMoved:
		if x.Seek {
			return fmt.Sprintf("%s consumer starts at its own offset %d on %s", p, x.Position, t.Names.Cluster(x.Cluster))
		}
		return fmt.Sprintf("%s consumer is at offset %d (%s)", p, x.Position, x.Code)
	}
	return ""
}

func (t *Teller) admin(e *event.Event) string {
	switch x := typed.Unpack(e).(type) {
	case typed.MirrorDescribed:
		return fmt.Sprintf("%s described: %s", t.Names.Partition(x.Partition), t.description(x))
	case typed.ProductionNamed:
		return t.Names.Topic(x.Topic) + " is declared to be in production here"
	case typed.AdminReturned:
		what := "admin"
		if x.Topic != 0 {
			what = t.Names.Topic(x.Topic)
		} else if x.Mirror != 0 {
			what = "mirror " + t.Names.Mirror(x.Mirror)
		}
		return fmt.Sprintf("%s request %s", what, response(x.Code))
	}
	return ""
}

// response describes the error code of a response.
func response(code wire.Code) string {
	if code != wire.OK {
		return "fails: " + code.String()
	}
	return "succeeds"
}

// description is what DescribeMirrors answered.
func (t *Teller) description(described typed.MirrorDescribed) string {
	state := described.State.Name(t.Names)
	if described.Reason != record.NoReason {
		state += fmt.Sprintf(" (%s), attempts %d", described.Reason, described.Attempts)
	}
	lag := "unknown"
	if described.LagKnown {
		lag = fmt.Sprint(described.Lag)
	}
	return fmt.Sprintf("desired %s, %s, lag %s, last mirrored epoch %d%s",
		described.Desired, state, lag, described.Epoch, offset(described.Offset))
}
