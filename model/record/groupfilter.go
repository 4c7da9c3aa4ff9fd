package record

import "mirrorsim/model/id"

// GroupFilterRecord replaces one of a mirror's group filters. In Kafka it is a ConfigRecord of the mirror's resource.
type GroupFilterRecord struct {
	Mirror   id.Mirror
	Exclude  bool     // mirror.groups.exclude; otherwise mirror.groups.include
	Patterns []string // empty deletes the config; shared, never changed

	// Intent says, for each group of the run, whether the operator expects the filter to let it through. It is for histories only:
	// brokers match Patterns, so the checkers do not depend on the matching that they test.
	Intent []GroupIntent
}

// GroupIntent says whether a filter lets a group through.
type GroupIntent struct {
	Group  id.Node
	Passes bool
}

// Words implements Metadata. Intent follows from the other fields.
func (r *GroupFilterRecord) Words(dst []uint64) []uint64 {
	return TextWords(append(dst, 14, uint64(r.Mirror), id.Bit64(r.Exclude)), r.Patterns)
}
