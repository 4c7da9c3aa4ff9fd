package history

import (
	"errors"
	"maps"
	"slices"

	"mirrorsim/model/protocol"
)

// customRules are the decisions that a protocol.Rules can replace.
var customRules = []string{"epoch-source", "alignment-truncation", "stop-bump"}

// laterDecisions were added after histories began to list their options, so a released history may lack them.
var laterDecisions = []string{"source-leader", "group-listing"}

// options checks the header's protocol options, if it has any. With one missing or misspelled, kip-step would check the wrong steps.
func (b *headerBuilder) options(options map[string]string) {
	if len(options) == 0 {
		return
	}
	unused := maps.Clone(options)
	for _, d := range protocol.Decisions() {
		token, ok := options[d.Name]
		var unknown *protocol.UnknownError
		switch {
		case !ok && slices.Contains(laterDecisions, d.Name):
		case !ok:
			b.fail(d.Name, "options lacks this decision", "every decision, as `mirrorsim run --history` writes them")
		case token == "custom" && slices.Contains(customRules, d.Name):
		case errors.As(new(protocol.Config).Set(d.Name, token), &unknown):
			b.fail(token, "options."+d.Name+" has an unknown value", unknown.Want...)
		}
		delete(unused, d.Name)
	}
	if leader := options["leader"]; leader != "built-in" && leader != "custom" {
		b.fail(leader, "options.leader is missing or has an unknown value", "built-in", "custom")
	}
	if delete(unused, "leader"); len(unused) > 0 {
		b.fail(slices.Min(slices.Collect(maps.Keys(unused))), "options has an unknown decision", "a name that `mirrorsim protocols` lists")
	}
}
