// Package obstacles says which state a refused or stuck step has met, which line caused that state, and what to do about it.
//
//	t := obstacles.NewTracker(tl)
//	t.Observe(e) // for every event
//	explanation := t.WhyRefused(refusal)
//
// A [Topic] describes one topic on one cluster at one moment. [Facts] puts topics into words, and [Explain] adds the remedy that one
// table has for a [Goal] in their situation. A situation without an entry has no safe remedy.
package obstacles
