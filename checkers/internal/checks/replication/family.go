package replication

import (
	"mirrorsim/checkers/internal/checks"
)

// Checkers returns the family's checkers for a new run, in the order in which they see an event.
func Checkers() []checks.Checker {
	return []checks.Checker{
		epochOrderChecker{},
		&leaderEpoch{},
		eraBoundaryChecker{},
		epochRangeChecker{},
		logMatchingChecker{},
		convergenceChecker{},
		&followerKeepsShared{},
		&describedLag{},
		&electableComplete{},
	}
}
