package mirror

import (
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// sourceRecreated reports whether the source's topic was deleted and created again under its id between two fetches, and
// recreated-topic=fenced treats that as a deletion (D24). Following the new, empty log could wipe the last copy of the records.
func (p *partition) sourceRecreated(res *wire.FetchResponse, env *replica.Env) bool {
	if !env.Config.FencesRecreatedTopic() || env.Config.OnSourceDeleted() != protocol.DeletedStops || res.CreatedAt == 0 {
		return false
	}
	if p.sourceCreatedAt == 0 || p.state == record.Preparing {
		p.sourceCreatedAt = res.CreatedAt
	}
	return res.CreatedAt > p.sourceCreatedAt
}
