package runner

// The parts of scenarios that the tests of both test packages use.
const (
	Mirrored     = mirrored
	Commits3     = commits3
	Mirroring    = mirroring
	StoppedSmall = stoppedSmall
)
