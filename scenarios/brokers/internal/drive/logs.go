package drive

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/kafka/logdir"
	"mirrorsim/scenarios/internal/readback"
)

// Byte positions in a record batch.
const crcAt, attributesAt, timestampsAt, recordsAt = 17, 21, 27, 61

// encode returns a batch with the current time, which the model's batches lack.
func encode(b *record.Batch) []byte {
	time.Sleep(3 * time.Millisecond) // longer than log.roll.ms in cleanerConfig
	bytes, now := b.At(0, -1).AppendV2(nil), uint64(time.Now().UnixMilli())
	binary.BigEndian.PutUint64(bytes[timestampsAt:], now)
	binary.BigEndian.PutUint64(bytes[timestampsAt+8:], now)
	binary.BigEndian.PutUint32(bytes[crcAt:], crc32.Checksum(bytes[attributesAt:], crc32.MakeTable(crc32.Castagnoli)))
	return bytes
}

// unpack fills in the records of a batch that encode made. Because of its timestamps, record.DecodeV2 leaves them in Raw.
func unpack(b *record.Batch) error {
	if !b.IsData() || b.Raw == nil {
		return nil
	}
	b.Deltas = []int32{}
	for rest := b.Raw[recordsAt-attributesAt:]; len(rest) > 0; {
		var x kmsg.Record
		size, n := binary.Varint(rest)
		err := x.ReadFrom(rest)
		if len(x.Headers) == 1 { // a tombstone
			x.Value = x.Headers[0].Value
		}
		if err != nil || len(x.Key) != 8 || len(x.Value) != 8 || size <= 0 || size > int64(len(rest)-n) {
			return fmt.Errorf("the batch at offset %d has a record that no step produced", b.Base)
		}
		b.Records = append(b.Records, record.Record{Key: binary.BigEndian.Uint64(x.Key), Value: binary.BigEndian.Uint64(x.Value)})
		b.Deltas, rest = append(b.Deltas, x.OffsetDelta), rest[n+int(size):]
	}
	return nil
}

// readFiles returns a replica's whole log, which no client can fetch.
func (p *partition) readFiles(broker int32) ([]*record.Batch, error) {
	batches, err := logdir.ReadAll(p.dir(broker))
	for _, b := range batches {
		err = errors.Join(err, unpack(b))
	}
	return batches, err
}

// offsets returns the leader's log start offset, last stable offset and high watermark.
// It takes them from a fetch, because ListOffsets withholds the last two while a new leader's high watermark lags (KIP-207).
func (p *partition) offsets(ctx context.Context) (format.Log, error) {
	start, err := p.logStart(ctx, p.leader())
	if err != nil {
		return format.Log{}, err
	}
	answer, err := p.fetch(ctx, start, false)
	return format.Log{Start: answer.LogStartOffset, LastStable: answer.LastStableOffset, HighWatermark: answer.HighWatermark}, err
}

// logStart asks a broker for the first offset that can be fetched.
func (p *partition) logStart(ctx context.Context, broker kmsg.Requestor) (int64, error) {
	const earliest = -2
	res, err := (&kmsg.ListOffsetsRequest{ReplicaID: -1, Topics: []kmsg.ListOffsetsRequestTopic{{Topic: p.topic,
		Partitions: []kmsg.ListOffsetsRequestTopicPartition{{Partition: p.Partition, CurrentLeaderEpoch: -1, Timestamp: earliest}},
	}}}).RequestWith(ctx, broker)
	if err != nil {
		return 0, err
	}
	answer := res.Topics[0].Partitions[0]
	return answer.Offset, kerr.ErrorForCode(answer.ErrorCode)
}

func (p *partition) fetch(ctx context.Context, offset int64, committed bool) (answer kmsg.FetchResponseTopicPartition, err error) {
	req, from := kmsg.NewPtrFetchRequest(), kmsg.NewFetchRequestTopicPartition()
	from.Partition, from.FetchOffset, from.PartitionMaxBytes = p.Partition, offset, logdir.MaxBatchBytes
	req.IsolationLevel = int8(id.Bit(committed))
	req.Topics = []kmsg.FetchRequestTopic{{Topic: p.topic, Partitions: []kmsg.FetchRequestTopicPartition{from}}}
	res, err := req.RequestWith(ctx, p.leader())
	if err == nil {
		err = kerr.ErrorForCode(res.ErrorCode)
	}
	if err != nil {
		return answer, err
	}
	answer = res.Topics[0].Partitions[0]
	return answer, kerr.ErrorForCode(answer.ErrorCode)
}

// fetchAll returns what a consumer gets between two offsets.
func (p *partition) fetchAll(ctx context.Context, next, end int64, committed bool) (log []*record.Batch, err error) {
	for previous := int64(-1); previous < next && next < end; {
		answer, err := p.fetch(ctx, next, committed)
		if previous = next; err != nil {
			return nil, err
		}
		var batches []*record.Batch
		for rest := answer.RecordBatches; len(rest) > 0; {
			b, size, err := record.DecodeV2(rest)
			if err == nil {
				err = unpack(b)
			}
			if err != nil {
				return nil, err
			}
			batches, rest, next = append(batches, b), rest[size:], b.Last+1
		}
		var aborted []wire.AbortedTransaction
		for _, t := range answer.AbortedTransactions {
			aborted = append(aborted, wire.AbortedTransaction{ProducerID: t.ProducerID, First: t.FirstOffset})
		}
		if committed {
			batches = readback.WithoutAborted(batches, aborted)
		}
		log = append(log, batches...)
	}
	return log, nil
}
