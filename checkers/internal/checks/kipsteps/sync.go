package kipsteps

import (
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// syncDrains is the time after which a sync that began before a pause has no write in flight, unless a fault holds it up. A seed
// delays a request by at most a minute. A write before then can be a flaw of the design, so kip-step skips it. metadata-sync reports
// such a write of a config or an ACL, but not one of a group offset.
const syncDrains = 120 * id.Second

// pausedFor returns for how long a topic has been paused. It is 0 until syncDrains has passed without a fault.
func (j *judge) pausedFor(t *ledger.Topic) id.Duration {
	source, ok := j.l.Metadata.Source(j.cluster, t.Mirror[j.cluster])
	if !ok || t.Desired[j.cluster] != record.WantPaused {
		return 0
	}
	if !checks.Elapsed(j.r, property.KIPStep, j.l, checks.SyncInFlight(j.cluster, source), t.DesiredAt[j.cluster], syncDrains) {
		return 0
	}
	return j.l.Now - t.DesiredAt[j.cluster]
}

// syncWrote checks Pause 5: the sync of configs, groups and ACLs is halted for a paused topic.
func (j *judge) syncWrote(t *ledger.Topic, what string) {
	if paused := j.pausedFor(t); paused > 0 {
		j.require(haltSync, false, "expected no sync of topic %s, which has been paused for %v, but it wrote %s",
			j.l.Topology.Names.Topic(t.ID), paused, what)
	}
}

// syncEnded counts a sync that could have written to a paused topic.
func (j *judge) syncEnded() {
	for _, t := range j.l.Metadata.Topics {
		if t.Mirror[j.cluster] == j.e.Mirror && j.pausedFor(t) > 0 {
			j.exercise(haltSync)
		}
	}
}

func (j *judge) configSynced(change typed.ConfigChanged) {
	if change.ByMirror != 0 && j.option("config-sync", "periodic", "before-mirroring") {
		j.syncWrote(j.metadata(), "the config "+change.Config.String())
	}
}

func (j *judge) offsetSynced(commit typed.OffsetStored) {
	if commit.Origin == record.CommitMirror {
		j.syncWrote(j.metadata(), "an offset of group "+j.l.Name(commit.Group))
	}
}

func (j *judge) aclSynced(change typed.AclChanged) {
	if change.ByMirror == 0 || !j.option("acl-sync", "included") {
		return
	}
	for _, lists := range j.l.Topology.Sync {
		i := slices.IndexFunc(lists.Acls, func(a ledger.SyncedAcl) bool { return a.Word == change.ACL })
		if lists.Cluster != j.cluster || lists.Mirror != change.ByMirror || i < 0 {
			continue
		}
		for _, t := range j.l.Metadata.Topics {
			if t.Mirror[j.cluster] == change.ByMirror && slices.Contains(lists.Acls[i].Topics, t.ID) {
				j.syncWrote(t, "the ACL "+j.l.Topology.Names.Acl(change.ACL))
			}
		}
	}
}
