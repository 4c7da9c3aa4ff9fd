package protocol

import (
	"slices"

	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
)

// Leader replaces the built-in leader of every mirrored partition. Controllers, coordinators, followers and clients stay the simulator's.
type Leader struct {
	// Name is the value of --leader that selects it. It is empty for a Go value that no command line can name.
	Name string
	// Revision is the name of the revision that the clusters run, for leader.Config.
	Revision string
	// New returns a machine for one term of leadership. rules are the revision's. Runs call it concurrently.
	New func(rules kip1279.Revision) leader.Machine
	// Revisions lists the revisions that it implements, its default first. If it is empty, the leader is tried under any.
	Revisions []string
}

// KIPLeader returns the leader of the KIP as published. Its revisions are the KIP's two texts.
func KIPLeader() *Leader {
	return &Leader{Name: "kip", New: leader.NewKIP, Revisions: []string{"start-stop", "add-remove"}}
}

// Implements reports whether a revision is among l.Revisions.
func (l *Leader) Implements(revision string) bool { return slices.Contains(l.Revisions, revision) }

// A Lease lets the machines of one run and its forks share a resource, such as a process. The run calls End when it is over.
// Only the goroutine of the run may use it.
type Lease struct {
	// Held is set by the first machine that needs the resource.
	Held interface{ Release() }
}

// End releases the resource, if there is one.
func (l *Lease) End() {
	if l.Held != nil {
		l.Held.Release()
	}
}

// A Tenant is a machine that runs faster under a Lease. Join precedes its first Step. It must also work without one, and after End.
type Tenant interface{ Join(*Lease) }
