package ledger

import (
	"cmp"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// ACLBinding is an ACL binding that a cluster has, or had.
type ACLBinding struct {
	word   uint64 // the binding, as record.Acl has it
	There  bool
	Since  id.Duration // when it was added or removed last
	Index  uint64      // of the event that says so
	Mirror id.Mirror   // whose work did so; 0 for a user
	Asked  id.Duration // when a user added or removed it last
}

// foldACL takes in that an ACL binding was added or removed on cluster c.
func (md *Metadata) foldACL(e *event.Event, c id.Cluster) {
	change := typed.AsAclChanged(e)
	i, found := findAcl(md.acls[c], change.ACL)
	if !found {
		md.acls[c] = slices.Insert(md.acls[c], i, ACLBinding{word: change.ACL})
	}
	x := &md.acls[c][i]
	md.ledger.Was.ACL = *x
	x.There = change.Added
	x.Since, x.Index = e.At, e.Index
	x.Mirror = change.ByMirror
	if byUser := change.ByMirror == 0; byUser {
		x.Asked = e.At
	}
}

func findAcl(list []ACLBinding, word uint64) (int, bool) {
	return slices.BinarySearchFunc(list, word, func(x ACLBinding, word uint64) int { return cmp.Compare(x.word, word) })
}

// ACL is a binding on cluster c.
func (md *Metadata) ACL(c id.Cluster, word uint64) ACLBinding {
	if i, found := findAcl(md.acls[c], word); found {
		return md.acls[c][i]
	}
	return ACLBinding{word: word}
}

// HasACL tells whether a cluster has an ACL binding; word is the binding's, as record.Acl has it.
func (md *Metadata) HasACL(c id.Cluster, word uint64) bool { return md.ACL(c, word).There }
