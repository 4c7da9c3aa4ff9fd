package history

import (
	"strings"
	"testing"

	"mirrorsim/model/protocol"
)

func allOptions(t *testing.T) map[string]string {
	config, err := protocol.Revision("start-stop")
	if err != nil {
		t.Fatal(err)
	}
	options := map[string]string{"leader": "custom"}
	for _, d := range protocol.Decisions() {
		options[d.Name] = config.Get(d.Name)
	}
	return options
}

func TestHeaderOptions(t *testing.T) {
	for name, test := range map[string]struct{ key, value, want string }{ // an empty value removes the key
		"complete":            {"leader", "built-in", ""},
		"a custom rule":       {"stop-bump", "custom", ""},
		"no such custom rule": {"stop-order", "custom", "options.stop-order has an unknown value"},
		"a wrong token":       {"marker", "epochs", "options.marker has an unknown value"},
		"a missing decision":  {"marker", "", "options lacks this decision"},
		"a later decision":    {"source-leader", "", ""},
		"an unknown decision": {"markers", "epoch", "options has an unknown decision"},
		"no leader":           {"leader", "", "options.leader is missing"},
	} {
		t.Run(name, func(t *testing.T) {
			options := allOptions(t)
			if options[test.key] = test.value; test.value == "" {
				delete(options, test.key)
			}
			var b headerBuilder
			b.options(options)
			if (b.err == nil) != (test.want == "") || b.err != nil && !strings.Contains(b.err.Message, test.want) {
				t.Errorf("got %v, want %q", b.err, test.want)
			}
		})
	}
}
