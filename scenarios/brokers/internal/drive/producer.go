package drive

import (
	"cmp"
	"context"
	"errors"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// producer sends its own requests, because kgo's producer would hide READ_ONLY_TOPIC and choose the batches.
type producer struct {
	id        int64
	epoch     int16
	txnID     *string
	sequences map[format.TP]int32
	open      bool  // a transaction has begun
	failed    error // of a batch of the open transaction
}

// producer returns a client's session with a cluster. As in the model, an idempotent producer gets its id from its own cluster.
func (r *Run) producer(ctx context.Context, who on) (*producer, error) {
	c, p := r.Client(who.name), &producer{id: record.NoProducer, epoch: -1, sequences: map[format.TP]int32{}}
	if c.Kind == format.Transactional {
		p.txnID = new(r.name(c.Name))
	} else {
		who.cluster = c.On
	}
	if r.producers[who] != nil || c.Plain {
		return cmp.Or(r.producers[who], p), nil
	}
	req := kmsg.NewPtrInitProducerIDRequest()
	req.TransactionalID, req.TransactionTimeoutMillis = p.txnID, int32(r.Settings.TxnTimeout/id.Millisecond)
	return p, r.at(who.cluster, func(s *site) error {
		return retry(ctx, func() error {
			res, err := req.RequestWith(ctx, s.Client)
			if err != nil {
				return err
			}
			if res.ErrorCode == 0 {
				p.id, p.epoch, r.producers[who] = res.ProducerID, res.ProducerEpoch, p
			}
			return kerr.ErrorForCode(res.ErrorCode)
		})
	})
}

func (r *Run) produce(ctx context.Context, a *format.Produce) error {
	p, err := r.producer(ctx, on{a.Client, a.To.Cluster})
	if err != nil || p.failed != nil {
		return cmp.Or(err, p.failed)
	}
	if p.txnID != nil {
		err = retry(ctx, func() error { return r.addToTransaction(ctx, p, a.To) })
	}
	for sent := 0; sent < a.Count && err == nil; sent += a.Batch {
		records := r.records(a, sent)
		if err = r.send(ctx, p, a, records); p.txnID == nil && errors.Is(err, kerr.OutOfOrderSequenceNumber) {
			err = r.send(ctx, p, a, records) // under the new epoch
		}
	}
	if p.txnID != nil {
		p.failed = err
	}
	return err
}

// records returns the next batch of a step, with the model's keys and unique values.
func (r *Run) records(a *format.Produce, sent int) []record.Record {
	records := make([]record.Record, min(a.Batch, a.Count-sent))
	for i := range records {
		r.produced++
		records[i] = record.Record{Key: uint64(r.history.node(a.Client)) + 1, Value: r.produced}
		if a.Key != 0 {
			records[i].Key = uint64(a.Key + sent + i)
		}
		if a.Tombstone {
			records[i] = records[i].AsTombstone()
		}
	}
	return records
}

func (r *Run) send(ctx context.Context, p *producer, a *format.Produce, records []record.Record) error {
	batch := record.NewData(p.id, p.epoch, p.sequences[a.To], records)
	if p.id == record.NoProducer {
		batch = record.NewData(p.id, p.epoch, record.NoSequence, records)
	} else if p.txnID != nil {
		batch = batch.InTransaction()
	}
	h, op := r.history, r.history.ops.Add(1)
	client := h.node(a.Client)
	cluster, partition := h.cluster(a.To.Cluster), h.partition(a.To)
	h.add(client, typed.ProduceCalled{Partition: partition, Op: op, Cluster: cluster, Acks: a.Acks}.Pack())
	h.add(client, typed.BatchSent{Partition: partition, Op: op, Batch: batch}.Pack())
	returned := typed.ProduceReturned{Partition: partition, Op: op, Cluster: cluster, Broker: id.None}
	err := retry(ctx, func() error {
		to, err := r.locate(ctx, a.To)
		if err != nil {
			return err
		}
		res, err := (&kmsg.ProduceRequest{TransactionID: p.txnID, Topics: []kmsg.ProduceRequestTopic{{Topic: to.topic,
			Partitions: []kmsg.ProduceRequestTopicPartition{{Partition: to.Partition, Records: encode(batch)}}}}}).RequestWith(ctx, to.leader())
		if err != nil {
			return err
		}
		answer := res.Topics[0].Partitions[0]
		returned.Broker, returned.BaseOffset = h.broker(a.To.Cluster, to.Leader), answer.BaseOffset
		return errorOf(answer.ErrorCode, answer.ErrorMessage)
	})
	returned.Code = codeOf(err)
	h.add(client, returned.Pack())
	if p.sequences[a.To] += int32(len(records)); err != nil && p.txnID == nil { // KIP-360
		p.epoch++
		clear(p.sequences)
	}
	return err
}

func (r *Run) addToTransaction(ctx context.Context, p *producer, tp format.TP) error {
	res, err := (&kmsg.AddPartitionsToTxnRequest{TransactionalID: *p.txnID, ProducerID: p.id, ProducerEpoch: p.epoch,
		Topics: []kmsg.AddPartitionsToTxnRequestTopic{{Topic: r.name(tp.Topic), Partitions: []int32{int32(tp.Partition)}}},
	}).RequestWith(ctx, r.sites[tp.Cluster].Client)
	if err == nil {
		err = errorOf(res.Topics[0].Partitions[0].ErrorCode, nil)
	}
	p.open = p.open || err == nil
	return err
}

// endTransaction aborts a transaction with a failed batch, even if asked to commit.
func (r *Run) endTransaction(ctx context.Context, s *site, who on, commit bool) (err error) {
	h, op := r.history, r.history.ops.Add(1)
	p := r.producers[who]
	if p == nil {
		return nil
	}
	client, cluster := h.node(who.name), h.cluster(who.cluster)
	h.add(client, typed.TransactionCalled{Op: op, Cluster: cluster, Commit: commit}.Pack())
	if p.open {
		req := &kmsg.EndTxnRequest{TransactionalID: *p.txnID, ProducerID: p.id, ProducerEpoch: p.epoch, Commit: commit && p.failed == nil}
		err = retry(ctx, func() error {
			res, err := req.RequestWith(ctx, s.Client)
			if err != nil {
				return err
			}
			return kerr.ErrorForCode(res.ErrorCode)
		})
	}
	delete(r.producers, who) // the next transaction gets a new epoch, as in the model's transaction protocol
	if commit {
		err = cmp.Or(p.failed, err)
	}
	h.add(client, typed.TransactionReturned{Op: op, Cluster: cluster, Code: codeOf(err)}.Pack())
	return err
}
