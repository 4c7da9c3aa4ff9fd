package narrate

import (
	"fmt"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

func (t *Teller) mirror(e *event.Event) string {
	p := t.Names.Partition(e.Partition)
	switch x := typed.Unpack(e).(type) {
	case typed.StateReadReturned:
		if x.Code != wire.OK {
			return fmt.Sprintf("%s cannot read its mirror state: %s", p, x.Code)
		}
		return fmt.Sprintf("%s reads its mirror state: %s", p, x.State.Name(t.Names))
	case typed.StateWriteReturned:
		if x.Code != wire.OK {
			return fmt.Sprintf("%s cannot store state %s: %s", p, x.State.Name(t.Names), x.Code)
		}
	case typed.StateStored:
		if x.Before == x.State {
			return fmt.Sprintf("%s state %s is stored again%s", p, x.State.Name(t.Names), failure(x))
		}
		return fmt.Sprintf("%s state %s -> %s%s", p, x.Before.Name(t.Names), x.State.Name(t.Names), failure(x))
	case typed.StateEntered:
		return fmt.Sprintf("%s enters %s%s", p, x.State.Name(t.Names), doing[x.State])
	case typed.EntryRemoved:
		what := choose(x.Entry == record.LastMirroredEpochs, "LME", "state")
		return fmt.Sprintf("%s %s in mirror %s is deleted", p, what, t.Names.Mirror(x.Mirror))
	case typed.PositionStored:
		return fmt.Sprintf("%s stores the last mirrored epoch (LME): %s", p, LME(x.Epoch, x.Offset))
	case typed.PositionRecalled:
		return fmt.Sprintf("%s reads its own cluster's LME: %s", p, LME(x.Epoch, x.Offset))
	case typed.LookupReturned:
		if x.Code != wire.OK {
			return fmt.Sprintf("%s LME lookup at %s fails: %s", p, t.Names.Node(x.Source), x.Code)
		}
		return fmt.Sprintf("%s looks up the LME at %s: %s", p, t.Names.Node(x.Source), LME(x.Epoch, x.Offset))
	case typed.Aligned:
		return fmt.Sprintf("%s finishes alignment at offset %d", p, x.LogEnd)
	case typed.MirrorFetchStarted:
		source := t.Names.Node(x.Source)
		return fmt.Sprintf("%s fetches from %s at offset %d (source leader epoch %d)", p, source, x.FetchOffset, x.SourceEpoch)
	case typed.MirrorFetchStopped:
		return fmt.Sprintf("%s stops fetching at offset %d", p, x.LogEnd)
	case typed.FailureCauseSeen:
		return fmt.Sprintf("%s has a cause to fail: %s", p, x.Reason.Token())
	case typed.StopStepDone:
		return fmt.Sprintf("%s completes stop step %q", p, x.Step)
	case typed.StopBlocked:
		return fmt.Sprintf("%s gives up its stop: the open transaction at offset %d has no producer entry", p, x.FirstOffset)
	case typed.MirrorSynced:
		mirror, source := t.Names.Mirror(x.Mirror), t.Names.Node(x.Source)
		return fmt.Sprintf("mirror %s syncs metadata from %s (controller requests: %d)", mirror, source, x.Requests)
	case typed.WritableChanged:
		return p + choose(x.Writable, " is writable", " is read-only")
	}
	return ""
}

// doing says of a state what its action waits for, where the state's name does not.
var doing = [record.States]string{
	record.EpochFencing: " to raise its leader epoch",
	record.UleRecovery:  " to wait for every replica to truncate",
	record.Pausing:      " to remove its fetcher",
}

// failure is the reason and the attempts that are stored with a state; "" for none.
func failure(stored typed.StateStored) string {
	switch {
	case stored.Reason == record.NoReason:
		return ""
	case stored.Attempts < 0:
		return fmt.Sprintf(": %s; no more retries", stored.Reason)
	}
	return fmt.Sprintf(": %s; attempt %d", stored.Reason, stored.Attempts)
}
