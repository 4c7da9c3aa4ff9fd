package broker

import (
	"slices"

	"mirrorsim/model/metadata"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
)

// detect returns a record as this broker understands it. If it sets mirror.name, the mirror and the desired state are those that the
// broker parses from the value, whatever the controller meant. A value that names no mirror leaves the topic outside all of them.
func (b *Broker) detect(r record.Metadata, env *replica.Env) record.Metadata {
	written, ok := r.(*record.MirrorTopicRecord)
	if !ok || written.MirrorName == nil {
		return r
	}
	seen := *written
	seen.Desired = record.WantNone
	name, desired := env.Config.MirrorNameRules().Parse(*written.MirrorName)
	if i := slices.IndexFunc(b.image.Mirrors, func(m metadata.Mirror) bool { return m.Name == name }); i >= 0 {
		seen.Mirror = b.image.Mirrors[i].Mirror
		seen.Desired, _ = record.ParseDesired(string(desired))
	}
	return &seen
}
