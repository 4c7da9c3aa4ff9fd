package runner

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// revocation is an ACL that a user has removed from a cluster, and that no user has added to any cluster since.
type revocation struct {
	cluster id.Cluster
	acl     uint64
}

// reviewACL warns if e is a sync that grants a revoked ACL again. That need not violate a property: a failback copies the ACLs of a
// cluster that may never have learned of the revocation.
func (r *Execution) reviewACL(e *event.Event) {
	if e.Kind != event.AclChanged {
		return
	}
	v := r.review
	change := typed.AsAclChanged(e)
	this := revocation{r.Cluster[e.Node], change.ACL}
	switch byUser := change.ByMirror == 0; {
	case byUser && change.Added:
		v.revoked = slices.DeleteFunc(v.revoked, func(x revocation) bool { return x.acl == this.acl })
	case byUser:
		v.revoked = append(v.revoked, this)
	case change.Added && slices.Contains(v.revoked, this):
		names := r.Ledger().Topology.Names
		v.warn(DeletionUndone, 0, "acl "+names.Acl(this.acl)+" on "+names.Cluster(this.cluster),
			"was revoked, and mirror "+names.Mirror(change.ByMirror)+" granted it again", "revoke it on the mirror's source too")
	}
}
