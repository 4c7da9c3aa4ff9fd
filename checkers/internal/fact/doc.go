// Package fact turns the events of a history into typed facts about one partition on one cluster. It decides once what checkers
// would otherwise guess: which incarnation of a topic or mirror an event belongs to, where a batch came from, and whether a broker
// still leads. Events of a deleted incarnation, and late reports of a deposed coordinator, yield no fact.
//
//	e = fact.Stamp(l, e)
//	l.Fold(e)
//	reader.Read(l, e, func(f fact.Fact) { ... })
package fact
