package broker

import (
	"encoding/binary"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// heldRequest is a mirror's request for a partition that this broker's image lacks (source-lacks=confirm).
//
// A stale image cannot tell a deleted topic from a new one. So the request waits for a metadata fetch that was sent after it arrived.
// If the partition is still missing then, it really did not exist at some time during the request.
type heldRequest struct {
	from    id.Node
	body    wire.Body
	fetched bool // the metadata fetch in flight was sent after the request arrived
}

// maxHeld bounds the held requests. The oldest is dropped, and its sender asks again.
const maxHeld = 1024

// holdIfMissing holds a request if the image lacks partition p, and reports whether it did.
func (b *Broker) holdIfMissing(from id.Node, body wire.Body, p id.Partition, env *replica.Env) bool {
	if b.spec.Unmodified || b.image.Offset == 0 || b.image.Partition(p) != nil {
		return false
	}
	b.held = append(b.held[max(0, len(b.held)+1-maxHeld):], heldRequest{from: from, body: body})
	if len(b.held) == 1 { // later ones wait for the next fetch, because a new fetch discards the response to this one
		b.fetchMetadata(env.Out)
	}
	return true
}

// answerHeld answers the requests for which the image has caught up.
func (b *Broker) answerHeld(env *replica.Env) {
	for _, h := range b.held {
		if !h.fetched {
			continue
		}
		switch req := h.body.(type) {
		case *wire.MetadataRequest:
			b.answerMetadata(h.from, req, env)
		case *wire.LastMirroredPositionRequest:
			b.mirror.LookUp(h.from, req, env)
		}
	}
	b.held = slices.DeleteFunc(b.held, func(h heldRequest) bool { return h.fetched })
}

func (b *Broker) appendHeld(dst []byte) []byte {
	for _, h := range b.held {
		dst = append(dst, byte(h.from), byte(h.body.API()), id.Bit(h.fetched))
		for _, w := range h.body.Words(nil) {
			dst = binary.LittleEndian.AppendUint64(dst, w)
		}
	}
	return dst
}
