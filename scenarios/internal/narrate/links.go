package narrate

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// FaultyLinks holds the links that are down or slow, by sender and receiver.
type FaultyLinks map[[2]id.Node]bool

// Redundant records e and reports whether it restores a link that already worked. Healing a node restores all of its links.
func (f FaultyLinks) Redundant(e *event.Event) bool {
	if e.Kind != event.LinkSet {
		return false
	}
	link := [2]id.Node{e.Node, e.Peer}
	was := f[link]
	f[link] = e.To == 0 || e.Offset > 0
	return !was && !f[link]
}
