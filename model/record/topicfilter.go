package record

import "mirrorsim/model/id"

// TopicFilterRecord replaces one of a mirror's topic lists. In Kafka it is a ConfigRecord of the mirror's resource.
type TopicFilterRecord struct {
	Mirror   id.Mirror
	Exclude  bool     // mirror.topics.exclude; otherwise mirror.topics.include
	Patterns []string // empty deletes the config; shared, never changed

	// Intent says, for each topic of the run, whether the operator expects the list to let it through. It is for histories only:
	// brokers match Patterns, so the checkers do not depend on the matching that they test.
	Intent []TopicIntent
}

// TopicIntent says whether a list lets a topic through.
type TopicIntent struct {
	Topic  id.Topic
	Passes bool
}

// Words implements Metadata. Intent follows from the other fields.
func (r *TopicFilterRecord) Words(dst []uint64) []uint64 {
	return TextWords(append(dst, 15, uint64(r.Mirror), id.Bit64(r.Exclude)), r.Patterns)
}
