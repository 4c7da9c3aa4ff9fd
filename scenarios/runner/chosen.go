package runner

import "mirrorsim/model/protocol"

// decisionNames is computed once, because every run needs it.
var decisionNames = func() (names []string) {
	for _, d := range protocol.Decisions() {
		names = append(names, d.Name)
	}
	return names
}()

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
