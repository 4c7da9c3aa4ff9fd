package metasync

import (
	"mirrorsim/model/metadata"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// AclsTold takes the source's ACL bindings. It adds those that the mirror's list includes, and removes every other local binding
// that the sync covers (acl-sync).
func (m *Syncer) AclsTold(res *wire.DescribeAclsResponse, env Env) {
	p, r := m.answered(res.Correlation, res.Cluster, res.Offset, env)
	if p == nil {
		return
	}
	create := &wire.CreateAclsRequest{Mirror: p.mirror, Synced: p.version}
	remove := &wire.DeleteAclsRequest{Mirror: p.mirror, Synced: p.version}
	there := make(map[record.Acl]bool, len(res.Acls))
	for _, a := range res.Acls {
		there[a] = metadata.AclIncluded(r, a)
		if there[a] && env.Image.SyncsAcl(p.mirror, a, env.Config.ReplacesACLs()) && !env.Image.HasAcl(a) {
			create.Acls = append(create.Acls, a)
		}
	}
	for _, a := range env.Image.Acls {
		if env.Image.SyncsAcl(p.mirror, a, env.Config.ReplacesACLs()) && !there[a] {
			remove.Acls = append(remove.Acls, a)
		}
	}
	if len(create.Acls) > 0 {
		m.ask(p, create, env)
	}
	if len(remove.Acls) > 0 {
		m.ask(p, remove, env)
	}
	m.passDone(p, env)
}
