package plan

import (
	"slices"

	"go.yaml.in/yaml/v4"
)

// resolver removes aliases and merge keys from a document, so that the parser sees only plain nodes. An alias shares the entries of
// its anchor, which keep the lines on which they are written.
type resolver struct {
	*reader
	open    map[*yaml.Node]bool // the anchors that enclose the current node
	aliased bool
	merged  int // keys and values that merge keys have copied

	size, line int // of the expanded document, as far as it has been measured
}

// resolve reports whether the document can be expanded within the limits. Otherwise it notes an error.
func (r *reader) resolve(root *yaml.Node) bool {
	x := &resolver{reader: r, open: map[*yaml.Node]bool{}}
	return x.visit(root) && (!x.aliased || x.measure(root))
}

// visit resolves a node in place. An anchor precedes its aliases, so it is resolved already unless it encloses them.
func (r *resolver) visit(n *yaml.Node) bool {
	if n.Kind == yaml.AliasNode {
		return r.replace(n)
	}
	if n.Anchor != "" {
		r.open[n] = true
		defer delete(r.open, n)
	}
	for _, child := range n.Content {
		if !r.visit(child) {
			return false
		}
	}
	if n.Kind != yaml.MappingNode {
		return true
	}
	if n.Anchor != "" && !r.wellFormed(n) {
		return false
	}
	return r.merge(n)
}

// wellFormed refuses a mapping with a number such as 1,000,000, whose parts would otherwise be shared or merged as keys.
func (r *resolver) wellFormed(mapping *yaml.Node) bool {
	before := len(r.errs)
	r.joinThousands(mapping)
	return len(r.errs) == before
}

func (r *resolver) replace(alias *yaml.Node) bool {
	if r.open[alias.Alias] {
		r.fail(alias, "*"+alias.Value, "this alias is inside its own anchor")
		return false
	}
	line := alias.Line
	*alias = *alias.Alias
	alias.Line, r.aliased = line, true
	return true
}

func isMergeKey(n *yaml.Node) bool { return n.Tag == "!!merge" }

// merge replaces the merge key of a mapping with the entries that it brings. The mapping's own keys win, then those of earlier sources.
func (r *resolver) merge(n *yaml.Node) bool {
	at := -1
	for i := 0; i < len(n.Content); i += 2 {
		if !isMergeKey(n.Content[i]) {
			continue
		}
		if at >= 0 {
			r.fail(n.Content[i], "<<", "a mapping has only one merge key", "<<: [*FIRST, *SECOND]")
			return false
		}
		at = i
	}
	if at < 0 {
		return true
	}
	sources := n.Content[at+1 : at+2]
	if sources[0].Kind == yaml.SequenceNode {
		sources = sources[0].Content
	}
	taken := map[string]bool{}
	addKeys(taken, n)
	var entries []*yaml.Node
	for _, source := range sources {
		if source.Kind != yaml.MappingNode {
			r.fail(source, wordOf(source), "only a mapping can be merged", "<<: *ANCHOR", "<<: [*FIRST, *SECOND]")
			return false
		}
		if r.merged += 1 + len(source.Content); r.merged > maxNodes {
			r.tooLarge(n.Content[at].Line)
			return false
		}
		for entry := range slices.Chunk(source.Content, 2) {
			if !taken[entry[0].Value] {
				entries = append(entries, entry...)
			}
		}
		addKeys(taken, source) // only now, so that a key that one source repeats is still refused
	}
	n.Content = slices.Concat(n.Content[:at], entries, n.Content[at+2:])
	return true
}

func addKeys(set map[string]bool, mapping *yaml.Node) {
	for entry := range slices.Chunk(mapping.Content, 2) {
		if !isMergeKey(entry[0]) {
			set[entry[0].Value] = true
		}
	}
}

// bytesPerNode is the length of text that counts as one more node, since the parser reads a shared value at each use.
const bytesPerNode = 32

// measure counts a shared node at each use, and stops at maxNodes. The highest line so far is that of the alias being expanded.
func (r *resolver) measure(n *yaml.Node) bool {
	r.size += 1 + len(n.Value)/bytesPerNode
	r.line = max(r.line, n.Line)
	if r.size > maxNodes {
		r.tooLarge(r.line)
		return false
	}
	for _, child := range n.Content {
		if !r.measure(child) {
			return false
		}
	}
	return true
}
