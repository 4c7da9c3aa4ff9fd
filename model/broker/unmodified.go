package broker

import (
	"mirrorsim/model/node"
	"mirrorsim/model/wire"
)

// withoutMirrorTail returns a fetch as a Kafka broker without mirroring would read it.
func withoutMirrorTail(req *wire.FetchRequest) *wire.FetchRequest {
	if !req.Mirror {
		return req
	}
	plain := *req
	plain.Tail = wire.LogTail{}
	return &plain
}

// withoutMirroring reduces the responses of one step to what a Kafka broker without mirroring would send.
func withoutMirroring(sends []node.Send) {
	for _, s := range sends {
		switch res := s.Body.(type) {
		case *wire.LastMirroredPositionResponse:
			// Only what ApiVersions and Metadata reveal is left: the cluster id, the leader epoch, and a missing topic or partition.
			res.ClusterNumber = 0
			if res.Configs = nil; res.Code == wire.OK {
				res.Code = wire.UnsupportedVersion
			}
		case *wire.FetchResponse:
			res.CreatedAt, res.CleanedEnd, res.GapEpochs, res.InISR = 0, 0, nil, false
		case *wire.MetadataResponse:
			res.CreatedAt = 0
		case *wire.DescribeTopicPartitionsResponse:
			res.Offset = 0
		case *wire.DescribeConfigsResponse:
			res.Offset = 0
		case *wire.DescribeAclsResponse:
			res.Offset = 0
		case *wire.OffsetFetchResponse:
			res.Version, res.CoordinatorEpoch = 0, 0
			for i := 0; res.Offsets != nil && i < len(*res.Offsets); i++ {
				(*res.Offsets)[i].Version = 0
			}
		}
	}
}
