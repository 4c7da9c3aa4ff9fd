package txn

import (
	"encoding/binary"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// Verifier is the part of a broker that, as a partition's leader, has the coordinator confirm that the partition was added
// to a transaction before it takes the transaction's first batch (KIP-890): a batch that came late, or of a client whose
// transaction is coordinated elsewhere, would begin one that nobody ends.
type Verifier struct {
	held     []held // in the order in which they were asked about
	sequence uint32
}

// held is the batches of one transaction for one partition that wait for the coordinator, in the order in which they came.
type held struct {
	partition   id.Partition
	client      id.Node
	producerID  int64
	epoch       int16
	correlation uint32
	requests    []wire.Body // ProduceRequests, or TxnOffsetCommitRequests for a partition of __consumer_offsets
}

// Start is called when the broker boots; first is below the correlations of this start.
func (v *Verifier) Start(first uint32) { v.sequence = first }

// Hold keeps a batch, or answers it, until the coordinator has confirmed that r is in its transaction. It is false when the
// batch needs no confirmation: verification is off (setting transaction-verification), or the transaction is open here.
func (v *Verifier) Hold(from id.Node, req *wire.ProduceRequest, r *replica.Replica, env *replica.Env) bool {
	return req.Batch.Transactional && v.hold(from, req, req.Batch.ProducerID, req.Batch.ProducerEpoch, r, env)
}

// HoldOffset is like Hold for an offset that is to be appended to r, a partition of __consumer_offsets.
func (v *Verifier) HoldOffset(from id.Node, req *wire.TxnOffsetCommitRequest, r *replica.Replica, env *replica.Env) bool {
	return v.hold(from, req, req.ProducerID, req.ProducerEpoch, r, env)
}

func (v *Verifier) hold(from id.Node, req wire.Body, producerID int64, epoch int16, r *replica.Replica, env *replica.Env) bool {
	if env.Settings.TxnVerify == 0 || !r.IsLeader() || r.Log.InTransaction(producerID, epoch) {
		return false
	}
	for i := range v.held {
		h := &v.held[i]
		if h.partition != r.ID() || h.client != from {
			continue
		}
		if h.producerID == producerID && h.epoch == epoch {
			h.requests = append(h.requests, req)
			return true
		}
		v.refuse(i, wire.NotEnoughReplicas, env) // another transaction of the client has come
		break
	}
	v.sequence++
	v.held = append(v.held, held{r.ID(), from, producerID, epoch, v.sequence, []wire.Body{req}})
	coordinator := env.Image.TransactionCoordinator(from)
	if coordinator == id.None {
		v.refuse(len(v.held)-1, wire.NotEnoughReplicas, env)
		return true
	}
	env.Out.Send(coordinator, &wire.AddPartitionsToTxnRequest{Client: from, ProducerID: producerID,
		ProducerEpoch: epoch, Partition: r.ID(), VerifyOnly: true, Metadata: metadataOffset(env), Correlation: v.sequence})
	env.Out.Await(timer(r.ID(), from), coordinator, env.Settings.RetryBackoffMax)
	return true
}

func timer(p id.Partition, client id.Node) node.Timer {
	return node.Timer{Kind: TimerVerify, Partition: p, Peer: client}
}

// Release takes the coordinator's answer. It gives back the requests to go on with, and whose they are; what is refused is
// answered. A coordinator that could not be asked is NOT_ENOUGH_REPLICAS, as in Kafka: the producer tries again.
func (v *Verifier) Release(res *wire.AddPartitionsToTxnResponse, env *replica.Env) (id.Node, []wire.Body) {
	for i := range v.held {
		h := v.held[i]
		if h.partition != res.Partition || h.correlation != res.Correlation {
			continue
		}
		code := res.Code
		switch code {
		case wire.OK:
			v.forget(i, env)
			return h.client, h.requests
		case wire.ProducerFenced:
			code = wire.InvalidProducerEpoch
		case wire.NotCoordinator, wire.CoordinatorLoadInProgress, wire.CoordinatorNotAvailable:
			code = wire.NotEnoughReplicas
		}
		v.refuse(i, code, env)
		break
	}
	return id.None, nil
}

// TimedOut refuses what waits for a coordinator that has not answered.
func (v *Verifier) TimedOut(p id.Partition, client id.Node, env *replica.Env) {
	for i := range v.held {
		if v.held[i].partition == p && v.held[i].client == client {
			v.refuse(i, wire.NotEnoughReplicas, env)
			return
		}
	}
}

// Lost refuses what waits at p, whose leader epoch has changed.
func (v *Verifier) Lost(p id.Partition, env *replica.Env) {
	for i := 0; i < len(v.held); {
		if v.held[i].partition == p {
			v.refuse(i, wire.NotLeaderOrFollower, env)
		} else {
			i++
		}
	}
}

// refuse answers the requests of the i-th transaction.
func (v *Verifier) refuse(i int, code wire.Code, env *replica.Env) {
	h := v.held[i]
	v.forget(i, env)
	for _, body := range h.requests {
		switch req := body.(type) {
		case *wire.ProduceRequest:
			env.Out.Send(h.client, &wire.ProduceResponse{Partition: h.partition, Code: code, Base: -1, Correlation: req.Correlation})
		case *wire.TxnOffsetCommitRequest:
			env.Out.Send(h.client, &wire.TxnOffsetCommitResponse{Partition: req.Partition, Code: groupError(code), Correlation: req.Correlation})
		}
	}
}

// groupError translates an error of the log into the one that a group coordinator gives.
func groupError(code wire.Code) wire.Code {
	switch code {
	case wire.NotEnoughReplicas:
		return wire.CoordinatorNotAvailable
	case wire.NotLeaderOrFollower:
		return wire.NotCoordinator
	}
	return code
}

func (v *Verifier) forget(i int, env *replica.Env) {
	env.Out.Cancel(timer(v.held[i].partition, v.held[i].client))
	v.held = slices.Delete(v.held, i, i+1)
}

// Clone is a deep copy; requests are shared.
func (v *Verifier) Clone() Verifier {
	c := Verifier{held: append([]held(nil), v.held...), sequence: v.sequence}
	for i := range c.held {
		c.held[i].requests = slices.Clone(v.held[i].requests)
	}
	return c
}

// AppendState appends which batches wait.
func (v *Verifier) AppendState(dst []byte) []byte {
	for i := range v.held {
		h := &v.held[i]
		dst = binary.LittleEndian.AppendUint32(dst, h.partition.Word())
		dst = append(dst, byte(h.client), byte(h.epoch), byte(h.epoch>>8), byte(len(h.requests)))
		dst = binary.LittleEndian.AppendUint64(dst, uint64(h.producerID))
		for _, body := range h.requests {
			switch req := body.(type) {
			case *wire.ProduceRequest:
				dst = binary.LittleEndian.AppendUint32(dst, uint32(req.Batch.BaseSequence))
			case *wire.TxnOffsetCommitRequest:
				dst = binary.LittleEndian.AppendUint32(dst, req.Partition.Word())
			}
		}
	}
	return dst
}

// metadataOffset returns how much of the metadata log this broker has applied, or 0 if markers do not carry that. A coordinator drops
// a marker on READ_ONLY_TOPIC, so that error must not come from a deposed leader that has not seen the failover.
func metadataOffset(env *replica.Env) int64 {
	if !env.Config.KeepsLocalTransactions() {
		return 0
	}
	return env.Image.Offset
}
