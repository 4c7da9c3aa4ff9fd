package history

import (
	"errors"
	"maps"
	"slices"

	"mirrorsim/model/protocol"
)

// options checks the header's protocol options. A misspelled one would silently skip the checks that depend on it.
func (b *headerBuilder) options(options map[string]string) {
	for _, name := range slices.Sorted(maps.Keys(options)) {
		token := options[name]
		if name == "leader" {
			if token != "built-in" && token != "custom" {
				b.fail(token, "options.leader has an unknown value", "built-in", "custom")
			}
			continue
		}
		if !slices.ContainsFunc(protocol.Decisions(), func(d protocol.Decision) bool { return d.Name == name }) {
			b.fail(name, "options has an unknown decision", `"leader"`, `a name that "mirrorsim protocols" lists`)
			continue
		}
		var unknown *protocol.UnknownError
		if token != "custom" && errors.As(new(protocol.Config).Set(name, token), &unknown) {
			b.fail(token, "options."+name+" has an unknown value", unknown.Want...)
		}
	}
}
