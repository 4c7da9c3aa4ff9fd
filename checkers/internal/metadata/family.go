package metadata

import "mirrorsim/checkers/internal/check"

// Checkers returns the family's checkers for a new run, in the order in which they see an event.
func Checkers() []check.Checker {
	return []check.Checker{
		topicIdentityChecker{},
		&metadataSync{},
		&syncVersions{},
		&offsetSyncOrder{},
		safeDiscoveryChecker{},
		&promotedConfigs{},
		&groupFilters{},
		&lateOffsets{},
	}
}
