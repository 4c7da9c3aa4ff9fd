package scene

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// class groups entries that say the same kind of thing, such as the retries of one request.
type class struct {
	kind event.Kind
	node id.Node
	variant
	citedOnly bool
}

// variant distinguishes events of one kind that say different things. Its fields are only compared, and are nil where they do not apply.
type variant struct {
	cause   any // why or how it happened. The nearest evidence of each cause is always cheap to show
	outcome any // the resulting state or error code, or the thing affected
}

func classOf(e *event.Event, rank importance) class {
	return class{kind: e.Kind, node: e.Node, variant: variantOf(e), citedOnly: rank == citedOnly}
}

// variantOf covers the kinds that a timeline keeps. A kind that it does not list has one variant.
func variantOf(e *event.Event) variant {
	switch e.Kind.Group() {
	case event.WorldEvents:
		return faultVariant(e)
	case event.MetadataEvents:
		return metadataVariant(e)
	case event.ClientEvents, event.AdminEvents:
		return clientVariant(e)
	}
	return brokerVariant(e)
}

func faultVariant(e *event.Event) variant {
	switch x := typed.Unpack(e).(type) {
	case typed.Crashed:
		return variant{cause: x.Cause}
	case typed.LinkSet:
		return variant{outcome: x.Up}
	case typed.NodeSet:
		return variant{cause: x.Hindrance, outcome: x.Begins}
	case typed.Caught:
		return variant{cause: x.Became, outcome: x.Message}
	case typed.Corrupted:
		return variant{outcome: x.Corrupt}
	}
	return variant{}
}

func metadataVariant(e *event.Event) variant {
	switch x := typed.Unpack(e).(type) {
	case typed.TopicCreated:
		return variant{outcome: x.MinISR}
	case typed.PartitionChanged:
		return variant{cause: x.Cause, outcome: x.Reassigning}
	case typed.IntentChanged:
		return variant{cause: x.Discovered || x.Excluded, outcome: x.Desired}
	case typed.AclChanged:
		return variant{outcome: x.Added}
	case typed.ConfigChanged:
		return variant{outcome: x.Config}
	}
	return variant{}
}

func brokerVariant(e *event.Event) variant {
	switch x := typed.Unpack(e).(type) {
	case typed.Appended:
		return variant{cause: x.Origin}
	case typed.Truncated:
		return variant{cause: x.Cause}
	case typed.Compacted:
		return variant{cause: x.ByKey}
	case typed.StateStored:
		return variant{cause: x.Reason, outcome: x.State}
	case typed.StateEntered:
		return variant{outcome: x.State}
	case typed.LookupReturned:
		return variant{cause: x.Found, outcome: x.Code}
	case typed.Aligned:
		return variant{cause: x.Initial}
	case typed.StopStepDone:
		return variant{outcome: x.Step}
	case typed.WritableChanged:
		return variant{outcome: x.Writable}
	case typed.TransactionStored:
		return variant{outcome: x.State}
	case typed.GroupStored:
		return variant{outcome: x.Active}
	case typed.OffsetStored:
		return variant{cause: x.Origin, outcome: x.Tombstone}
	}
	return variant{}
}

func clientVariant(e *event.Event) variant {
	switch x := typed.Unpack(e).(type) {
	case typed.ProduceReturned:
		return variant{outcome: x.Code}
	case typed.ConsumerRead:
		return variant{outcome: x.ReadCommitted}
	case typed.ConsumerMoved:
		return variant{cause: x.ReadCommitted, outcome: x.Code}
	case typed.TransactionCalled:
		return variant{outcome: x.Commit}
	case typed.TransactionReturned:
		return variant{cause: x.Commit, outcome: x.Code}
	case typed.AdminReturned:
		return variant{outcome: x.Code}
	}
	return variant{}
}
