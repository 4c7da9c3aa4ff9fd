package protocol

import (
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
}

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
