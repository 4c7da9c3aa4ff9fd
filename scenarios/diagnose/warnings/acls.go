package warnings

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// revocation is an ACL that a user has removed from a cluster, and that no user has added to any cluster since.
type revocation struct {
	cluster id.Cluster
	acl     uint64
}

// grant is an ACL that a mirror's sync has added to a cluster.
type grant struct {
	revocation // what a user's removal of it would be
	mirror     id.Mirror
	passes     int // the mirror's finished syncs when a user last removed it
}

// observeACL warns if e is a sync that grants a revoked ACL again. That need not violate a property: a failback copies the ACLs of a
// cluster that may never have learned of the revocation.
func (r *Review) observeACL(e *event.Event) {
	if e.Kind != event.AclChanged {
		return
	}
	change := typed.AsAclChanged(e)
	this := revocation{r.Layout().Cluster[e.Node], change.ACL}
	r.trackGrant(this, change)
	switch byUser := change.ByMirror == 0; {
	case byUser && change.Added:
		r.revoked = slices.DeleteFunc(r.revoked, func(x revocation) bool { return x.acl == this.acl })
	case byUser:
		r.revoked = append(r.revoked, this)
	case change.Added && slices.Contains(r.revoked, this):
		r.warnOfRevocation(this, "was revoked, and mirror "+r.Layout().Names.Mirror(change.ByMirror)+" granted it again")
	}
}

func (r *Review) trackGrant(this revocation, change typed.AclChanged) {
	i := slices.IndexFunc(r.granted, func(g grant) bool { return g.revocation == this })
	switch {
	case i < 0 && change.Added && change.ByMirror != 0:
		r.granted = append(r.granted, grant{revocation: this, mirror: change.ByMirror})
	case i >= 0 && !change.Added:
		r.granted[i].passes, _ = r.Ledger().Passes(this.cluster, r.granted[i].mirror)
	}
}

// checkRevocations warns if the run ends before a sync that would undo a revocation.
func (r *Review) checkRevocations() {
	l := r.Ledger()
	for _, g := range r.granted {
		passes, _ := l.Passes(g.cluster, g.mirror)
		if !slices.Contains(r.revoked, g.revocation) || passes > g.passes || !r.syncsACLs(g.cluster, g.mirror) {
			continue
		}
		if source := l.SourceCluster(g.cluster, g.mirror); source != ledger.NoCluster && l.HasAcl(source, g.acl) {
			r.warnOfRevocation(g.revocation, "was revoked, but the run ends before mirror "+r.Layout().Names.Mirror(g.mirror)+" syncs it again")
		}
	}
}

// syncsACLs reports whether a mirror's next sync covers ACLs.
func (r *Review) syncsACLs(c id.Cluster, m id.Mirror) bool {
	copied := func(t *ledger.Topic) bool { return t.Mirror[c] == m && t.Desired[c] == record.WantMirroring }
	return r.Layout().Protocol.ReplacesACLs() || slices.ContainsFunc(r.Ledger().Topics, copied)
}

func (r *Review) warnOfRevocation(x revocation, problem string) {
	names := r.Ledger().Topology.Names
	r.harm(DeletionUndone, 0, "acl "+names.Acl(x.acl)+" on "+names.Cluster(x.cluster), problem, "revoke it on the mirror's source too")
}
