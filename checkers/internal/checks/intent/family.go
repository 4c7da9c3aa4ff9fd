package intent

import (
	"mirrorsim/checkers/internal/checks"
)

// Checkers returns the family's checkers for a new run, in the order in which they see an event.
func Checkers() []checks.Checker {
	return []checks.Checker{
		readOnlyChecker{},
		&intentObeyed{},
		&oneWritableSide{},
		noLoopChecker{},
		&noHotLoop{},
		&failoverAvailable{},
	}
}
