package narrate

import (
	"fmt"
	"strings"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// metadata describes a record of a metadata log. It omits the topics, mirrors and brokers that the run starts with.
func (t *Teller) metadata(e *event.Event) string {
	switch x := typed.Unpack(e).(type) {
	case typed.PartitionChanged:
		return t.partitionChanged(x)
	case typed.TopicCreated:
		if e.At > 0 {
			return fmt.Sprintf("%s is created with %s", t.Names.Topic(x.Topic), partitions(x.Partitions))
		}
	case typed.TopicGrown:
		return fmt.Sprintf("%s is expanded to %s%s", t.Names.Topic(x.Topic), partitions(x.Partitions), t.byMirror(x.ByMirror))
	case typed.TopicRemoved:
		return t.Names.Topic(x.Topic) + " is deleted"
	case typed.MirrorCreated:
		if e.At > 0 {
			return fmt.Sprintf("mirror %s from %s is created or changed", t.Names.Mirror(x.Mirror), t.Names.Cluster(x.Source))
		}
	case typed.GroupFilterChanged:
		return fmt.Sprintf("the new %s of mirror %s %s group %s", choose(x.Exclude, "mirror.groups.exclude", "mirror.groups.include"),
			t.Names.Mirror(x.Mirror), choose(x.Passes, "allows", "rejects"), t.Names.Node(x.Group))
	case typed.TopicFilterChanged:
		if topic := t.Names.Topic(x.Topic); !strings.HasPrefix(topic, "__") {
			return fmt.Sprintf("the new %s of mirror %s %s topic %s", choose(x.Exclude, "mirror.topics.exclude", "mirror.topics.include"),
				t.Names.Mirror(x.Mirror), choose(x.Passes, "allows", "rejects"), topic)
		}
	case typed.SyncAcknowledged:
		return fmt.Sprintf("answers the sync of mirror %s for version %d of %s%s",
			t.Names.Mirror(x.Mirror), x.Version, t.Names.Cluster(x.Source), choose(x.Changed, "", ", with no change"))
	case typed.MirrorRemoved:
		return fmt.Sprintf("mirror %s is deleted", t.Names.Mirror(x.Mirror))
	case typed.IntentChanged:
		return t.intentChanged(x, plainRequest)
	case typed.ConfigChanged:
		return t.configChanged(x)
	case typed.AclChanged:
		return fmt.Sprintf("ACL %s is %s%s", t.Names.Acl(x.ACL), choose(x.Added, "added", "removed"), t.byMirror(x.ByMirror))
	case typed.BrokerChanged:
		if x.Fenced {
			return t.Names.Node(x.Broker) + " is fenced"
		}
		if e.At > 0 {
			return t.Names.Node(x.Broker) + " is unfenced"
		}
	}
	return ""
}

func (t *Teller) partitionChanged(change typed.PartitionChanged) string {
	p := t.Names.Partition(change.Partition)
	switch change.Cause {
	case event.CleanElection:
		return fmt.Sprintf("%s elects leader %s in epoch %d", p, t.Names.Node(change.Leader), change.LeaderEpoch)
	case event.UncleanElection:
		return fmt.Sprintf("%s elects leader %s in epoch %d (unclean election)", p, t.Names.Node(change.Leader), change.LeaderEpoch)
	case event.NoLeader:
		return fmt.Sprintf("%s has no leader in epoch %d%s", p, change.LeaderEpoch, t.outsideISR(change))
	case event.EpochBump:
		return fmt.Sprintf("%s leader epoch bumped to %d", p, change.LeaderEpoch)
	case event.IsrChange:
		return fmt.Sprintf("%s ISR is %s%s", p, t.set(change.ISR), t.outsideISR(change))
	case event.Reassigned:
		return fmt.Sprintf("%s is reassigned to %s in epoch %d", p, t.set(change.Replicas), change.LeaderEpoch)
	}
	return ""
}

// outsideISR lists the replicas outside the ISR that matter to an election or a reassignment.
func (t *Teller) outsideISR(change typed.PartitionChanged) (text string) {
	if change.Eligible != 0 {
		text = "; eligible: " + t.set(change.Eligible)
	} else if change.LastKnownLeader != 0 {
		text = "; last known leader: " + t.set(change.LastKnownLeader)
	}
	if change.Reassigning {
		text += "; replicas during reassignment: " + t.set(change.Replicas)
	}
	return text
}

func (t *Teller) set(s id.Set) string { return fmt.Sprint(t.Brokers(s)) }

func (t *Teller) intentChanged(intent typed.IntentChanged, cause IntentCause) string {
	topic, mirror := t.Names.Topic(intent.Topic), t.Names.Mirror(intent.Mirror)
	action := "start mirroring"
	switch intent.Desired {
	case record.WantNone:
		return fmt.Sprintf("%s leaves mirror %s", topic, mirror)
	case record.WantPaused:
		action = "pause mirroring"
	case record.WantStopped:
		action = "stop mirroring and fail over"
	}
	switch cause {
	case resumed:
		action = "resume mirroring"
	case recovered:
		action = "recover its FAILED partitions"
	case sourceDeleted:
		return fmt.Sprintf("%s is stopped automatically, because the source deleted it (mirror %s, source-deleted=stop)", topic, mirror)
	}
	text := fmt.Sprintf("%s is asked to %s (mirror %s)", topic, action, mirror)
	if intent.Discovered {
		text += " by topic discovery"
	}
	if intent.Excluded {
		text += " by the metadata sync, because mirror.topics.exclude matches it"
	}
	if intent.Recoveries > 0 {
		text += fmt.Sprintf(", recovery request %d", intent.Recoveries)
	}
	return text
}

func (t *Teller) configChanged(change typed.ConfigChanged) string {
	topic, by := t.Names.Topic(change.Topic), t.byMirror(change.ByMirror)
	if !change.Set {
		return fmt.Sprintf("%s config %s is deleted%s", topic, change.Config, by)
	}
	return fmt.Sprintf("%s config %s=%s is set%s", topic, change.Config, record.ConfigText(change.Config, change.Value), by)
}

// byMirror names the mirror that synced a change. It returns "" if a user made the change.
func (t *Teller) byMirror(m id.Mirror) string {
	if m == 0 {
		return ""
	}
	return " by mirror " + t.Names.Mirror(m)
}
