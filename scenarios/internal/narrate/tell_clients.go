package narrate

import (
	"fmt"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// coordinator describes what the transaction and group coordinators store for their clients.
func (t *Teller) coordinator(e *event.Event) Clause {
	switch x := typed.Unpack(e).(type) {
	case typed.TransactionStored:
		return plainf("transaction of %s is %s, was %s (producer ID %d, epoch %d, %s)",
			t.Names.Node(x.TransactionalID), x.State, x.Before, x.ProducerID, x.ProducerEpoch, partitions(x.Partitions))
	case typed.GroupStored:
		if x.Active {
			return plainf("group %s is active in generation %d", t.Names.Node(x.Group), x.Generation)
		}
		return plainf("group %s is empty", t.Names.Node(x.Group))
	case typed.OffsetFetchHeld:
		return aboutf(t.Names.Partition(x.Partition), "offset fetch of group %s waits for a barrier", t.Names.Node(x.Group))
	case typed.OffsetStored:
		p, group := t.Names.Partition(x.Partition), t.Names.Node(x.Group)
		if x.Tombstone && x.Origin == record.CommitAdmin {
			return aboutf(p, "offset of group %s expires (offsets.retention.minutes)", group)
		}
		if x.Tombstone {
			return aboutf(p, "offset of group %s is deleted with the topic", group)
		}
		return aboutf(p, "offset of group %s is set to %d@%d by %s", group, x.Offset, x.Epoch, committer(x.Origin))
	}
	return Clause{}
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

func (t *Teller) client(e *event.Event) Clause {
	p := t.Names.Partition(e.Partition)
	switch x := typed.Unpack(e).(type) {
	case typed.ProduceReturned:
		if x.Code != wire.OK {
			return aboutf(p, "produce fails: %s", x.Code)
		}
		return aboutf(p, "acknowledged at %d by %s", x.BaseOffset, t.Names.Node(x.Broker))
	case typed.TransactionCalled:
		return plainf("%s its transaction on %s (producer ID %d, epoch %d)",
			choose(x.Commit, "commits", "aborts"), t.Names.Cluster(x.Cluster), x.ProducerID, x.ProducerEpoch)
	case typed.TransactionReturned:
		return plainf("transaction %s %s", choose(x.Commit, "commit", "abort"), response(x.Code))
	case typed.GroupJoined:
		return plainf("joins its group on %s, generation %d", t.Names.Cluster(x.Cluster), x.Generation)
	case typed.GroupReturned:
		request := choose(x.Leave, "leaving the group", "offset commit")
		return plainf("%s on %s %s", request, t.Names.Cluster(x.Cluster), response(x.Code))
	case typed.OffsetFetched:
		if x.Offset < 0 {
			return Clause{p, "has no committed offset on " + t.Names.Cluster(x.Cluster)}
		}
		return aboutf(p, "committed offset is %d@%d on %s", x.Offset, x.Epoch, t.Names.Cluster(x.Cluster))
	case typed.ConsumerRead:
		return aboutf(p, "consumes %s on %s", Span(x.From, x.To-1), t.Names.Cluster(x.Cluster))
	case typed.ConsumerMoved:
		if x.Seek {
			return aboutf(p, "consumer starts at its own offset %d on %s", x.Position, t.Names.Cluster(x.Cluster))
		}
		return aboutf(p, "consumer is at offset %d (%s)", x.Position, x.Code)
	}
	return Clause{}
}

func (t *Teller) admin(e *event.Event) Clause {
	switch x := typed.Unpack(e).(type) {
	case typed.MirrorDescribed:
		return aboutf(t.Names.Partition(x.Partition), "described: %s", t.description(x))
	case typed.ProductionNamed:
		return Clause{t.Names.Topic(x.Topic), "is declared to be in production here"}
	case typed.AdminReturned:
		switch {
		case x.Topic != 0:
			return aboutf(t.Names.Topic(x.Topic), "request %s", response(x.Code))
		case x.Mirror != 0:
			return plainf("mirror %s request %s", t.Names.Mirror(x.Mirror), response(x.Code))
		}
		return plainf("admin request %s", response(x.Code))
	}
	return Clause{}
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
