package narrate

import (
	"fmt"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

func (t *Teller) world(e *event.Event) string {
	switch x := typed.Unpack(e).(type) {
	case typed.Started:
		if x.Incarnation > 1 {
			return fmt.Sprintf("restarts (incarnation %d)", x.Incarnation)
		}
	case typed.Crashed:
		return crashes[int(x.Cause)%len(crashes)]
	case typed.LinkSet:
		switch {
		case !x.Up:
			return fmt.Sprintf("link to %s goes down", t.Names.Node(x.To))
		case x.Delay > 0:
			return fmt.Sprintf("link to %s slows by %v", t.Names.Node(x.To), x.Delay)
		}
		return fmt.Sprintf("link to %s is restored", t.Names.Node(x.To))
	case typed.NodeSet:
		if x.Begins {
			return t.hindranceBegins(x)
		}
		return hindranceEnds(x.Hindrance)
	case typed.Caught:
		return t.caught(x)
	case typed.Corrupted:
		if x.Corrupt {
			return fmt.Sprintf("the batch at offset %d of %s is corrupted on disk", x.BaseOffset, t.Names.Partition(x.Partition))
		}
		return fmt.Sprintf("the corrupt batch at offset %d of %s is repaired", x.BaseOffset, t.Names.Partition(x.Partition))
	case typed.TimeSkipped:
		return Time(x.Duration) + " of idle time skipped"
	case typed.Asserted:
		return "fails a model assertion"
	}
	return ""
}

var crashes = [...]string{
	event.ProcessCrash:  "crashes",
	event.PowerLoss:     "loses power",
	event.CleanShutdown: "shuts down cleanly",
	event.DiskLost:      "loses its disk",
	event.FullDiskHalt:  "halts, because its disk is full",
	event.DiskErrorHalt: "exits, because a log directory has failed",
}

func (t *Teller) hindranceBegins(fault typed.NodeSet) string {
	switch fault.Hindrance {
	case event.Paused:
		return "pauses"
	case event.SlowInputs:
		return fmt.Sprintf("slows down: every input waits %v", fault.Delay)
	case event.DiskFull:
		return "runs out of disk space"
	case event.DiskBroken:
		if fault.Partition == (id.Partition{}) {
			return "gets disk errors on all logs"
		}
		return "gets disk errors on " + t.Names.Partition(fault.Partition)
	}
	return fmt.Sprintf("delays its responses by %v", fault.Delay)
}

func hindranceEnds(h event.Hindrance) string {
	switch h {
	case event.Paused:
		return "resumes"
	case event.SlowInputs:
		return "is back to normal speed"
	case event.DiskFull:
		return "has disk space again"
	case event.DiskBroken:
		return "has a working disk again"
	}
	return "stops delaying its responses"
}

func (t *Teller) caught(fault typed.Caught) string {
	text := t.Names.Request(fault.Message.String()) + " to " + t.Names.Node(fault.To)
	switch fault.Became {
	case event.Late:
		return fmt.Sprintf("%s is delayed by %v", text, fault.Delay)
	case event.Twice:
		return fmt.Sprintf("%s is delivered twice, %v apart", text, fault.Delay)
	}
	return text + " is dropped"
}
