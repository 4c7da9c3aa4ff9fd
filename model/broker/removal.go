package broker

import (
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// takeAway does what a record takes from this broker: the leadership of a partition, a topic's place in a mirror, or the
// topic. It answers whether the image lost a mirror or a topic.
func (b *Broker) takeAway(r record.Metadata, env *replica.Env) bool {
	switch r := r.(type) {
	case *record.PartitionRecord:
		if r.Leader != b.self {
			b.mirror.Lost(r.Partition, env)
		}
	case *record.MirrorTopicRecord:
		if r.Desired == record.WantNone {
			b.eachReplica(r.Topic, func(x *replica.Replica) { b.mirror.Lost(x.ID(), env) })
		}
	case *record.RemoveTopicRecord:
		b.eachReplica(r.Topic, func(x *replica.Replica) { b.drop(x, env) })
		b.group.TopicRemoved(r.Topic)
		return true
	case *record.RemoveMirrorRecord:
		return true
	}
	return false
}

// eachReplica does something with every replica of a topic here, which it may remove.
func (b *Broker) eachReplica(t id.Topic, do func(*replica.Replica)) {
	for i := 0; i < len(b.replicas); {
		r := b.replicas[i]
		if r.ID().Topic == t {
			do(r)
		}
		if i < len(b.replicas) && b.replicas[i] == r {
			i++
		}
	}
}

// drop removes a replica whose topic is deleted.
func (b *Broker) drop(r *replica.Replica, env *replica.Env) {
	b.deleteReplica(r, env)
	env.Out.Report(typed.ReplicaRemoved{Partition: r.ID()}.Pack())
}

// deleteReplica removes a replica with its files, and fails the requests that wait for it.
func (b *Broker) deleteReplica(r *replica.Replica, env *replica.Env) {
	b.mirror.Lost(r.ID(), env)
	r.Close(env)
	b.after(r, env)
	i, _ := b.keys.Search(r.ID())
	b.replicas, b.keys = append(b.replicas[:i], b.replicas[i+1:]...), b.keys.Without(i)
	b.disk.Remove(r.ID())
}

// moveAway removes a replica that a reassignment has taken from this broker, with any coordinator that it hosts.
func (b *Broker) moveAway(r *replica.Replica, env *replica.Env) {
	r.Close(env)
	b.roleChanged(r, env)
	b.retired = max(b.retired, r.LastCorrelation())
	env.Retired = b.retired // the replica may be created again in this step
	b.deleteReplica(r, env)
	env.Out.Report(typed.ReplicaRemoved{Partition: r.ID(), Reassigned: true}.Pack())
}

// dropUnassigned removes each replica that a reassignment among the records took away, even if a later one gave it back
// (absent-replica=realign). Kafka looks only at the newest assignment, so it keeps a log that no alignment has waited for.
func (b *Broker) dropUnassigned(res *wire.MetadataFetchResponse, env *replica.Env) {
	if env.Config.AbsentReplicas() != protocol.AbsentRealigns {
		return
	}
	for i, r := range res.Records {
		reg, ok := r.(*record.PartitionRecord)
		if !ok || slices.Contains(reg.Replicas, b.self) {
			continue
		}
		if x := b.find(reg.Partition); x != nil && b.disk.Find(x.ID()).AssignedAt <= res.Base+int64(i) {
			b.moveAway(x, env)
		}
	}
}

// dropStrays removes the replicas that this broker holds of topics which were deleted while it was down: its image, which
// has come to its own registration, lacks them, or has them from a topic that was created again under its id.
// Kafka tells the old topic by its id, which is never given out twice in a cluster that is no mirror; a mirror gives a topic
// the source's id each time that it creates it, so that the record which created it must tell (D56).
func (b *Broker) dropStrays(env *replica.Env) {
	byID := !env.Config.FencesRecreatedTopic()
	for i := 0; i < len(b.replicas); {
		r := b.replicas[i]
		p, t := b.image.Partition(r.ID()), b.image.Topic(r.ID().Topic)
		if p != nil && (byID || b.disk.Find(r.ID()).CreatedAt == t.CreatedAt) {
			i++
			continue
		}
		b.drop(r, env)
	}
}

// tellRemoved tells the coordinators of mirror states and groups that mirrors or topics are gone.
func (b *Broker) tellRemoved(env *replica.Env) {
	b.coordinator.Removed(b.find, env)
	b.group.Removed(b.find, env)
	for _, r := range b.replicas {
		if b.isState(r.ID()) || b.isGroups(r.ID()) {
			b.after(r, env)
		}
	}
}
