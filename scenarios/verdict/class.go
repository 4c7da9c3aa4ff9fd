package verdict

import (
	"slices"
	"strings"

	"mirrorsim/scenarios/corpus"
	"mirrorsim/scenarios/format"
)

// The settings that a runbook has by default.
const (
	settle          = "settle"
	skipIdleFetches = "skip-idle-fetches"
)

// OfUser returns a scenario from a user's file or Go code, as it is run and judged. That is s itself if it is generated or minimized, and
// otherwise a runbook.
//
// The defaults of a runbook are settings, so that a recording or a minimized file of its run has them too. Choose lines count every fetch,
// unless they come with the setting that skips some.
func OfUser(s *format.Scenario) *format.Scenario {
	if !format.IsWritten(s.Name) || corpus.Has(s) {
		return s
	}
	runbook := *s
	runbook.Class, runbook.Settings = classOf(s), withDefault(s.Settings, settle)
	if len(s.Schedule) == 0 {
		runbook.Settings = withDefault(runbook.Settings, skipIdleFetches)
	}
	return &runbook
}

// OfRecording returns the scenario of a recording, as it was judged when it was recorded. Only the recording of a runbook has its setting.
func OfRecording(s *format.Scenario) *format.Scenario {
	if !format.IsWritten(s.Name) || !hasSetting(s.Settings, settle) {
		return s
	}
	runbook := *s
	runbook.Class = classOf(s)
	return &runbook
}

func classOf(written *format.Scenario) format.Class {
	if strings.HasSuffix(written.Name, format.InjectedSuffix) {
		return format.Injected
	}
	return format.Runbook
}

func hasSetting(settings []format.Set, key string) bool {
	return slices.ContainsFunc(settings, func(x format.Set) bool { return x.Key == key })
}

// withDefault turns a setting on, unless it is given.
func withDefault(settings []format.Set, key string) []format.Set {
	if hasSetting(settings, key) {
		return settings
	}
	return append(slices.Clip(settings), format.Set{Key: key, Token: "1"})
}

// Exemption returns a clause for the verdict of a file that is not judged as a runbook, or "" if it is.
func Exemption(s *format.Scenario) string {
	const remedy = " (to make it a runbook, change the name on its `scenario` line)"
	switch s.Class {
	case format.Runbook:
		return ""
	case format.Injected:
		return "exempt from the runbook checks but those for lost records, as a file with injected faults" + remedy
	default:
		return "exempt from the runbook checks as a generated or minimized file" + remedy
	}
}
