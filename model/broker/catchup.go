package broker

import (
	"encoding/binary"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// heldRequest is a request that a stale image must not answer: a mirror's (source-lacks=confirm), or a [replica.HeldRead].
//
// A stale image cannot tell a deleted topic from a new one, and may lack a mirror or name a deposed leader. So the request waits for a
// metadata fetch that was sent after it arrived. The image then has everything that was committed before the request.
type heldRequest struct {
	from    id.Node
	body    wire.Body
	fetched bool // the metadata fetch in flight was sent after the request arrived
}

// heldPerReplica bounds the held requests. The oldest is dropped, and its sender asks again.
const heldPerReplica = 1024

// holdLookup holds an LME lookup that needs current metadata, and reports whether it did.
//
// The asker truncates on the word of any leader whose epoch is at least the one in the response. Only the current epoch guarantees
// that such a leader has every record that the clusters share.
func (b *Broker) holdLookup(from id.Node, req *wire.LastMirroredPositionRequest, env *replica.Env) bool {
	switch {
	case req.Own || !env.Config.ConfirmsMissing():
		return false
	case req.Trace > 0: // the response has no LME and no leader epoch
		return b.holdIfMissing(from, req, req.Partition, env)
	}
	return b.hold(from, req, env)
}

// holdIfMissing holds a request if the image lacks partition p, and reports whether it did.
func (b *Broker) holdIfMissing(from id.Node, body wire.Body, p id.Partition, env *replica.Env) bool {
	return b.image.Partition(p) == nil && b.hold(from, body, env)
}

// holdReads holds the fetches that leaders have put aside in this step.
func (b *Broker) holdReads(env *replica.Env) {
	for _, x := range env.HeldReads {
		b.hold(x.From, x.Request, env)
	}
}

// hold holds a request until the image has caught up, and reports whether it did. A broker without an image refuses the request anyway.
func (b *Broker) hold(from id.Node, body wire.Body, env *replica.Env) bool {
	if b.spec.Unmodified || b.image.Offset == 0 {
		return false
	}
	limit := heldPerReplica * max(1, len(b.replicas))
	b.held = append(b.held[max(0, len(b.held)+1-limit):], heldRequest{from: from, body: body})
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
		case *wire.FetchRequest:
			if r := b.find(req.Partition); r != nil {
				r.ReleaseRead(replica.HeldRead{From: h.from, Request: req}, env)
			}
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
