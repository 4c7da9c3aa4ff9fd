package syncing

import (
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// aclOrigins traces the states of ACL bindings back to the users' changes that asked for them. A sync only passes a change on, so the
// time of its write says nothing about the age of the change.
type aclOrigins []aclOrigin

// aclState is the presence or the absence of a binding on a cluster.
type aclState struct {
	cluster id.Cluster
	acl     uint64
	present bool
}

// aclOrigin is the newest user's change that has asked for a state, on its cluster or on one from which syncs have copied it.
type aclOrigin struct {
	aclState
	index uint64
}

// of returns the index of the event that is the origin of a state, or 0 if no user has asked for it.
func (all aclOrigins) of(state aclState) uint64 {
	if i := all.find(state); i >= 0 {
		return all[i].index
	}
	return 0
}

func (all aclOrigins) find(state aclState) int {
	return slices.IndexFunc(all, func(x aclOrigin) bool { return x.aclState == state })
}

// ofChange returns the origin of the AclChanged e: itself if a user made it, or else that of the same state on the mirror's source.
func (all aclOrigins) ofChange(l *ledger.Ledger, e *event.Event) uint64 {
	change := typed.AsAclChanged(e)
	if change.ByMirror == 0 {
		return e.Index
	}
	return all.of(aclState{l.Metadata.SourceCluster(l.Cluster(e.Node), change.ByMirror), change.ACL, change.Added})
}

// undoesNewer reports whether the AclChanged e replaces a state whose origin is newer than its own.
func (all aclOrigins) undoesNewer(l *ledger.Ledger, e *event.Event) bool {
	change := typed.AsAclChanged(e)
	return all.of(aclState{l.Cluster(e.Node), change.ACL, !change.Added}) > all.ofChange(l, e)
}

// observe applies the AclChanged e.
func (all *aclOrigins) observe(l *ledger.Ledger, e *event.Event) {
	change := typed.AsAclChanged(e)
	origin := aclOrigin{aclState{l.Cluster(e.Node), change.ACL, change.Added}, all.ofChange(l, e)}
	switch i := all.find(origin.aclState); {
	case i < 0:
		*all = append(*all, origin)
	case origin.index > (*all)[i].index:
		(*all)[i] = origin
	}
}

// appendState appends each state with the number of older origins of its binding, because only their order decides a verdict.
func (all aclOrigins) appendState(dst []byte) []byte {
	for _, x := range all {
		var older int64
		for _, y := range all {
			older += int64(id.Bit(y.acl == x.acl && y.index < x.index))
		}
		dst = checks.AppendInts(dst, int64(x.cluster), int64(x.acl), int64(id.Bit(x.present)), int64(id.Bit(x.index > 0)), older)
	}
	return dst
}
