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
