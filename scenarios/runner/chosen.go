package runner

import (
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/internal/lists"
)

// decisionNames is computed once, because every run needs it.
var decisionNames = lists.Map(protocol.Decisions(), func(d protocol.Decision) string { return d.Name })

// chosenOptions returns the Options of a run's [ledger.Topology].
func chosenOptions(c *protocol.Config) map[string]string {
	options := make(map[string]string, len(decisionNames)+1)
	for _, name := range decisionNames {
		options[name] = c.Get(name)
	}
	options["leader"] = "built-in"
	replace := func(name string, replaced bool) {
		if replaced {
			options[name] = "custom"
		}
	}
	replace("leader", c.Leader != nil)
	if c.Rules != nil {
		replace("epoch-source", c.Rules.LastMirroredEpoch != nil)
		replace("alignment-truncation", c.Rules.TruncationOffset != nil)
		replace("stop-bump", c.Rules.BumpEpoch != nil)
	}
	return options
}
