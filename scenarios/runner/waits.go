package runner

import (
	"regexp"
	"strconv"
	"strings"

	"mirrorsim/model/id"
)

// Waits returns what each node waits for, as "NODE says: WHAT".
func (r reader) Waits() []string {
	var list []string
	r.s.World.Waits(func(n id.Node, what string) bool {
		list = append(list, r.s.Names.Node(n)+" says: "+r.WithNames(what))
		return true
	})
	return list
}

// WithNames puts the run's names of nodes and requests into what a node says that it waits for.
func (r reader) WithNames(what string) string { return r.s.withNodes(r.s.Names.Request(what)) }

// nodeNumber is a node as one of the model's speaks of it: nodes have no names there.
var nodeNumber = regexp.MustCompile(`\bnode ?(\d+)\b`)

// withNodes is what a node says, with the names of the nodes of which it speaks.
func (w *wiring) withNodes(what string) string {
	if !strings.Contains(what, "node") {
		return what
	}
	return nodeNumber.ReplaceAllStringFunc(what, func(word string) string {
		n, err := strconv.ParseUint(strings.TrimLeft(word, "node "), 10, 8)
		if err != nil || int(n) >= len(w.Names.Nodes) {
			return word
		}
		return w.Names.Node(id.Node(n))
	})
}
