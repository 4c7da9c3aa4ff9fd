package metasync

import (
	"encoding/binary"

	"mirrorsim/model/id"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// PendingLookup is an LME lookup response that waits for the topic's configs. An unmodified source cannot put them in that response,
// so the leader reads them with DescribeConfigs. The zero value is no lookup. A copy is independent, because messages are immutable.
type PendingLookup struct {
	from     id.Node
	response *wire.LastMirroredPositionResponse
}

// NeedsDescribeConfigs reports whether alignment waits for the source's configs, and res is from a source that cannot include them.
func NeedsDescribeConfigs(res *wire.LastMirroredPositionResponse, env *replica.Env) bool {
	return res.Code == wire.UnsupportedVersion && env.Config.SyncsConfigsFirst()
}

// DescribeConfigs asks for the configs that res lacks. It asks the broker that sent res, because that one is known to have the topic:
// a broker that lacks it would report no configs.
func DescribeConfigs(from id.Node, res *wire.LastMirroredPositionResponse, correlation uint32, env *replica.Env) PendingLookup {
	env.Out.Send(from, &wire.DescribeConfigsRequest{Topics: []id.Topic{res.Partition.Topic}, Correlation: correlation})
	return PendingLookup{from, res}
}

// Waiting reports whether p holds a response.
func (p PendingLookup) Waiting() bool { return p.response != nil }

// Complete empties p, and returns its response with the configs added, and the broker that sent it.
func (p *PendingLookup) Complete(configs *wire.DescribeConfigsResponse) (id.Node, *wire.LastMirroredPositionResponse) {
	from, res := p.from, *p.response
	*p, res.Configs = PendingLookup{}, configs
	return from, &res
}

// AppendState appends the fields of the response that an unmodified source fills in.
func (p PendingLookup) AppendState(dst []byte) []byte {
	if dst = append(dst, byte(p.from), id.Bit(p.Waiting())); !p.Waiting() {
		return dst
	}
	return binary.AppendVarint(append(dst, byte(p.response.Cluster)), int64(p.response.LeaderEpoch))
}
