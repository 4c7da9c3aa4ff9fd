package syncing

import (
	"slices"

	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// configWritten judges a config that mirror-wide work has written.
func (c *metadataSync) configWritten(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	r.Exercised(property.MetadataSync)
	change := typed.AsConfigChanged(e)
	cl, k := l.Cluster(e.Node), change.Config
	src, lists := l.Metadata.SourceCluster(cl, e.Mirror), syncLists(l, cl, e.Mirror)
	what := "set config " + k.String()
	if !c.alignsPaused(l, e) {
		c.halted(l, e, e.Partition.Topic, what, r)
	}
	if src == ledger.NoCluster || lists == nil {
		return
	}
	x := l.Metadata.FindTopic(e.Partition.Topic).Config(src, k)
	report := func(s symptom.Symptom, what string, index uint64) {
		reportWrite(l, e, written(l, s, e), what, index, r)
	}
	switch {
	case lists.Excluded[k]:
		report(symptom.SyncOfExcluded, what+", which is excluded", x.Index)
	case displacesLag(l, e):
	case !change.Set:
		report(symptom.NeedlessSync, "deleted config "+k.String()+", although deletions must not be synced", x.Index)
	case l.Was.Config.Set && l.Was.Config.Number == change.Value:
		report(symptom.NeedlessSync, what+" to "+record.ConfigText(k, change.Value)+", the value it already had", l.Was.Config.Index)
	case (!x.Set || x.Number != change.Value) && longSince(r, l, cl, src, x.Since):
		report(symptom.ForeignValue, what+" to "+record.ConfigText(k, change.Value)+", which is not the source's value", x.Index)
		c.stale.add(l, e)
	}
}

// displacesLag reports whether e deletes a compaction lag that conflicts with the other one. Kafka stores no such pair, so the same write
// has just set the other one, and could not have without this deletion.
func displacesLag(l *ledger.Ledger, e *event.Event) bool {
	if e.Kind != event.ConfigChanged {
		return false
	}
	change := typed.AsConfigChanged(e)
	return !change.Set && change.Config.IsCompactionLag() && record.CompactionLagsConflict(func(k record.ConfigKey) string {
		lag := l.Metadata.FindTopic(change.Topic).Config(l.Cluster(e.Node), k)
		if k == change.Config {
			lag = l.Was.Config
		}
		if !lag.Set {
			return ""
		}
		return record.ConfigText(k, lag.Number)
	})
}

// trackAlignment maintains alignedPaused.
func (c *metadataSync) trackAlignment(l *ledger.Ledger, e *event.Event) {
	x := clusterTopic{l.Cluster(e.Node), e.Partition.Topic}
	switch {
	case e.Kind == event.IntentChanged && typed.AsIntentChanged(e).Desired != l.Was.Desired:
		c.alignedPaused = slices.DeleteFunc(c.alignedPaused, func(y clusterTopic) bool { return y == x })
	case e.Kind != event.StateStored || typed.AsStateStored(e).Before != record.Preparing || slices.Contains(c.alignedPaused, x):
	case l.Desired(x.cluster, e.Partition) == record.WantPaused:
		c.alignedPaused = append(c.alignedPaused, x)
	}
}

// alignsPaused reports whether e sets a config of a topic whose pause has not taken effect before its alignment.
// A pause lets the alignment finish, and copying the configs is one of its steps.
func (c *metadataSync) alignsPaused(l *ledger.Ledger, e *event.Event) bool {
	x := clusterTopic{l.Cluster(e.Node), e.Partition.Topic}
	if t := l.Metadata.FindTopic(x.topic); t.Desired[x.cluster] != record.WantPaused || t.Mirror[x.cluster] != e.Mirror {
		return false
	}
	preparing := func(pt *ledger.Part) bool {
		return pt.ID.Topic == x.topic && pt.In[x.cluster].State == record.Preparing
	}
	return slices.Contains(c.alignedPaused, x) || slices.ContainsFunc(l.Parts, preparing)
}

// aclWritten judges an ACL binding that mirror-wide work has added or removed.
func (c *metadataSync) aclWritten(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	r.Exercised(property.MetadataSync)
	cl := l.Cluster(e.Node)
	src, lists := l.Metadata.SourceCluster(cl, e.Mirror), syncLists(l, cl, e.Mirror)
	if src == ledger.NoCluster || lists == nil {
		return
	}
	change := typed.AsAclChanged(e)
	what := describeACLChange(l, change)
	x := l.Metadata.ACL(src, change.ACL)
	included := false
	for _, a := range lists.Acls {
		if a.Word == change.ACL {
			included = true
			for _, t := range l.Metadata.Topics {
				if slices.Contains(a.Topics, t.ID) {
					c.haltedAcl(l, e, t, what, r)
				}
			}
		}
	}
	report := func(s symptom.Symptom, what string, index uint64) {
		reportWrite(l, e, written(l, s, e), what, index, r)
	}
	switch {
	case !included:
		report(symptom.SyncOfExcluded, what+", which is not in its include list", 0)
	case l.Was.ACL.There == change.Added:
		report(symptom.NeedlessSync, what+", which changed nothing", l.Was.ACL.Index)
	case x.There != change.Added && longSince(r, l, cl, src, x.Since):
		report(symptom.ForeignValue, what+", which contradicts the source", x.Index)
		c.stale.add(l, e)
	case !mirrorsSome(l, cl, e.Mirror) && c.aclOrigins.undoesNewer(l, e):
		// Only a mirror that copies a topic makes its source the authority over a newer change.
		report(symptom.UndoneChange, what+", undoing a user's newer change, although it mirrors no topic", l.Was.ACL.Index)
	default:
		c.undone(l, change, e, what, x, r)
	}
}

func describeACLChange(l *ledger.Ledger, change typed.AclChanged) string {
	if change.Added {
		return "added ACL " + l.Topology.Names.Acl(change.ACL)
	}
	return "removed ACL " + l.Topology.Names.Acl(change.ACL)
}

// undone judges that what one mirror's work writes of an ACL binding does not undo what another's has written, while neither
// source has changed: the next pass of that one is going to undo it again.
func (c *metadataSync) undone(
	l *ledger.Ledger, change typed.AclChanged, e *event.Event, what string, x ledger.ACLBinding, r *checks.Reporter,
) {
	was, cl := l.Was.ACL, l.Cluster(e.Node)
	other, with, z := contended(l, cl, e.Mirror, change.ACL)
	disagree := with && z.There != x.There
	if !disagree || was.Mirror != other || x.Index > was.Index || z.Index > was.Index || z.There == change.Added {
		return
	}
	names := l.Topology.Names
	reportWrite(l, e, written(l, symptom.NeedlessSync, e), what+", undoing a change that mirror "+names.Mirror(other)+" made", was.Index, r)
	r.Excused(property.MetadataSync, "mirrors "+names.Mirror(min(other, e.Mirror))+" and "+names.Mirror(max(other, e.Mirror))+" of "+
		names.Cluster(cl)+" both include ACL "+names.Acl(change.ACL)+", and their sources disagree on it")
}

// contended is another mirror of cluster c than m that mirrors something and whose list includes the ACL binding too, and the
// binding at its source; one whose source differs from m's is preferred. with is false where there is none.
func contended(l *ledger.Ledger, c id.Cluster, m id.Mirror, word uint64) (other id.Mirror, with bool, z ledger.ACLBinding) {
	x := l.Metadata.ACL(l.Metadata.SourceCluster(c, m), word)
	for i := range l.Topology.Sync {
		o := &l.Topology.Sync[i]
		src := l.Metadata.SourceCluster(c, o.Mirror)
		if o.Cluster != c || o.Mirror == m || src == ledger.NoCluster || with && z.There != x.There {
			continue
		}
		includes := slices.ContainsFunc(o.Acls, func(a ledger.SyncedAcl) bool { return a.Word == word })
		if includes && mirrorsSome(l, c, o.Mirror) {
			other, with, z = o.Mirror, true, l.Metadata.ACL(src, word)
		}
	}
	return other, with, z
}

// mirrorsSome tells whether mirror m of cluster c is to mirror some topic.
func mirrorsSome(l *ledger.Ledger, c id.Cluster, m id.Mirror) bool {
	return slices.ContainsFunc(l.Metadata.Topics, func(t *ledger.Topic) bool {
		return t.Desired[c] == record.WantMirroring && t.Mirror[c] == m
	})
}

// longSince tells whether mirror-wide work must have heard of what the source has had since then.
func longSince(r *checks.Reporter, l *ledger.Ledger, destination, source id.Cluster, since id.Duration) bool {
	return checks.Elapsed(r, property.MetadataSync, l, checks.SyncInFlight(destination, source), since, ledger.SyncSettles)
}

// halted judges that a topic of which mirror-wide work has written something is one that its mirror is to mirror.
func (c *metadataSync) halted(l *ledger.Ledger, e *event.Event, t id.Topic, what string, r *checks.Reporter) {
	x, cl := l.Metadata.FindTopic(t), l.Cluster(e.Node)
	if x.Desired[cl] == record.WantMirroring && x.Mirror[cl] == e.Mirror {
		return
	}
	what += " for topic " + l.Topology.Names.Topic(t) + ", whose desired state is " + x.Desired[cl].String()
	reportWrite(l, e, written(l, symptom.SyncOfIdleTopic, e).Desiring(x.Desired[cl]), what, x.DesiredBy[cl], r)
}

// haltedAcl judges that a topic of whose ACLs mirror-wide work has written one is not paused or stopped.
func (c *metadataSync) haltedAcl(l *ledger.Ledger, e *event.Event, x *ledger.Topic, what string, r *checks.Reporter) {
	cl := l.Cluster(e.Node)
	if d := x.Desired[cl]; d == record.WantPaused || d == record.WantStopped {
		what += ", although the desired state of " + l.Topology.Names.Topic(x.ID) + " is " + d.String()
		reportWrite(l, e, written(l, symptom.SyncOfIdleTopic, e).Desiring(d), what, x.DesiredBy[cl], r)
	}
}

// stateStored checks that a deletion on the old source does not fail a promoted partition.
func (c *metadataSync) stateStored(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	stored := typed.AsStateStored(e)
	if stored.Before != record.Stopped || stored.State != record.Failed || stored.Reason != record.SourceDeleted {
		return
	}
	r.Exercised(property.MetadataSync)
	pt, cl := l.Seek(e.Partition), l.Cluster(e.Node)
	subject := checks.Partition(l, symptom.GroundlessFailure, pt, cl).InState(record.Failed)
	reportWrite(l, e, subject, "made the promoted "+subject.Where()+" FAILED and read-only, because the old source deleted the topic",
		l.Topic(pt).DesiredBy[cl], r)
}

// discovered judges that a topic which mirror-wide work has started was in no mirror: paused and stopped ones are configured.
func (c *metadataSync) discovered(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	r.Exercised(property.MetadataSync)
	if l.Was.Desired != record.WantNone {
		what := "started mirroring " + l.Topology.Names.Topic(e.Partition.Topic) + ", whose desired state was already " + l.Was.Desired.String()
		reportWrite(l, e, written(l, symptom.NeedlessSync, e), what, l.Was.DesiredBy, r)
	}
	if byInclude, byExclude := l.Production.TopicRejected(l.Cluster(e.Node), e.Mirror, e.Partition.Topic); byInclude || byExclude {
		topic := l.Topology.Names.Topic(e.Partition.Topic)
		reportWrite(l, e, written(l, symptom.SyncOfExcluded, e), "started mirroring "+topic+", which its topic lists reject", l.Was.DesiredBy, r)
	}
}

// excluded judges a stop by the sync. It is a failover, so only the operator's exclusion of a mirroring topic justifies it.
func (c *metadataSync) excluded(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	r.Exercised(property.MetadataSync)
	stopped := "stopped " + l.Topology.Names.Topic(e.Partition.Topic)
	subject := written(l, symptom.NeedlessSync, e)
	switch _, byExclude := l.Production.TopicRejected(l.Cluster(e.Node), e.Mirror, e.Partition.Topic); {
	case !byExclude:
		reportWrite(l, e, subject, stopped+", which mirror.topics.exclude does not match", l.Was.DesiredBy, r)
	case l.Was.Desired != record.WantMirroring:
		reportWrite(l, e, subject, stopped+", whose desired state was "+l.Was.Desired.String(), l.Was.DesiredBy, r)
	}
}

// written starts the subject of a violation by e, a write of the sync.
func written(l *ledger.Ledger, s symptom.Symptom, e *event.Event) about.Subject {
	subject := about.Topic(s, l.Cluster(e.Node), e.Partition.Topic)
	if e.Kind == event.AclChanged {
		return subject.ACL(typed.AsAclChanged(e).ACL)
	}
	return subject
}

// reportWrite reports what mirror-wide work should not have written; index is the event that shows why.
func reportWrite(l *ledger.Ledger, e *event.Event, subject about.Subject, what string, index uint64, r *checks.Reporter) {
	cluster, mirror := l.Topology.Names.Cluster(l.Cluster(e.Node)), l.Topology.Names.Mirror(e.Mirror)
	r.Violated(property.MetadataSync,
		checks.WithHarm(syncHarm(l, e), subject.Complaint("on cluster "+cluster+", the metadata sync of mirror "+mirror+" "+what,
			"the previous change", "mirror "+mirror+" "+what, index, e)))
}

// syncHarm returns the harm of a wrong write by a sync. A changed ACL grants or denies access at once, and a group resumes from
// a synced offset.
func syncHarm(l *ledger.Ledger, e *event.Event) property.Harm {
	if e.Kind == event.OffsetStored || e.Kind == event.AclChanged && l.Was.ACL.There != typed.AsAclChanged(e).Added {
		return property.ConsumersAffected
	}
	return property.Hazard
}
