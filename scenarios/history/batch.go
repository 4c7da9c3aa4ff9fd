package history

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"mirrorsim/checkers/spell"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// batch is a record.Batch in a line, by the names that kafka-dump-log prints. A pointer is nil where the field is left out.
type batch struct {
	Base             *wide           `json:"base_offset"`
	Last             *wide           `json:"last_offset"`
	LeaderEpoch      *int32          `json:"leader_epoch"`
	CRC              *uint32         `json:"crc"`
	ProducerID       *wide           `json:"producer_id,omitzero"`
	ProducerEpoch    *int16          `json:"producer_epoch,omitzero"`
	BaseSequence     *int32          `json:"base_sequence,omitzero"`
	Transactional    bool            `json:"transactional,omitzero"`
	Control          string          `json:"control,omitzero"`
	CoordinatorEpoch int32           `json:"coordinator_epoch,omitzero"`
	Deltas           []int32         `json:"deltas,omitzero"`
	Records          [][2]recordWord `json:"records,omitempty"`
	States           []state         `json:"states,omitempty"`
	Transactions     int             `json:"transactions,omitzero"`
	Groups           int             `json:"groups,omitzero"`

	TransactionRecords []transaction `json:"transaction_records,omitempty"`
	GroupRecords       []group       `json:"group_records,omitempty"`
	Origin             *origin       `json:"origin,omitzero"`
}

// origin is a record.Origin.
type origin struct {
	Event uint64         `json:"event"`
	Node  jsontext.Value `json:"node"`
}

// mostCounted bounds the records of which a batch only says how many there are.
const mostCounted = 4096

// These zero values stand in for the records of a batch that only counts them, as older histories do.
var (
	countedTransactions [mostCounted]record.Transaction
	countedGroups       [mostCounted]record.GroupRecord
)

// CountsOnly reports whether b was read from a history that gives only the number of its transaction or group records.
func CountsOnly(b *record.Batch) bool {
	return len(b.Transactions) > 0 && &b.Transactions[0] == &countedTransactions[0] || len(b.Groups) > 0 && &b.Groups[0] == &countedGroups[0]
}

// putBatch appends a batch; false: it has bytes that no field tells of.
func putBatch(dst []byte, n *names, b *record.Batch) ([]byte, bool) {
	x := batch{Base: new(wide(b.Base)), Last: new(wide(b.Last)), LeaderEpoch: &b.LeaderEpoch, CRC: &b.CRC,
		Transactional: b.Transactional, CoordinatorEpoch: b.CoordinatorEpoch, Deltas: b.Deltas,
		Transactions: len(b.Transactions), Groups: len(b.Groups)}
	if b.ProducerID != record.NoProducer || b.ProducerEpoch != -1 || b.BaseSequence != record.NoSequence {
		x.ProducerID, x.ProducerEpoch, x.BaseSequence = new(wide(b.ProducerID)), &b.ProducerEpoch, &b.BaseSequence
	}
	if !b.IsData() {
		x.Control = b.Control.String()
	}
	for _, r := range b.Records {
		x.Records = append(x.Records, [2]recordWord{recordWord(r.Key), recordWord(r.Value)})
	}
	c := recordCodec{names: n}
	x.States = convertAll(b.States, c.putState)
	if b.Origin.Event != 0 {
		x.Origin = &origin{b.Origin.Event, c.put(broker, int64(b.Origin.Node))}
	}
	if !CountsOnly(b) {
		x.TransactionRecords, x.GroupRecords = convertAll(b.Transactions, c.putTransaction), convertAll(b.Groups, c.putGroup)
	}
	text, err := json.Marshal(&x)
	return append(dst, text...), b.Raw == nil && c.bad == nil && err == nil
}

// takeBatch reads a batch.
func takeBatch(raw jsontext.Value, n *names) (*record.Batch, *refusal) {
	var x batch
	if err := json.Unmarshal(raw, &x, json.RejectUnknownMembers(true)); err != nil {
		return nil, batchError(err)
	}
	if x.Base == nil || x.Last == nil || x.LeaderEpoch == nil || x.CRC == nil {
		return nil, refuse("a field of the batch is missing", "base_offset, last_offset, leader_epoch and crc")
	}
	b := &record.Batch{Base: int64(*x.Base), Last: int64(*x.Last), LeaderEpoch: *x.LeaderEpoch, CRC: *x.CRC, ProducerID: record.NoProducer,
		ProducerEpoch: -1, BaseSequence: record.NoSequence, Transactional: x.Transactional, CoordinatorEpoch: x.CoordinatorEpoch,
		Deltas: x.Deltas}
	if x.ProducerID != nil {
		if x.ProducerEpoch == nil || x.BaseSequence == nil {
			return nil, refuse("a field of the batch is missing", "producer_epoch and base_sequence with producer_id")
		}
		b.ProducerID, b.ProducerEpoch, b.BaseSequence = int64(*x.ProducerID), *x.ProducerEpoch, *x.BaseSequence
	}
	if bad := placed(b); bad != nil {
		return nil, bad
	}
	if x.Control != "" {
		v, bad := controlWords.take(quoted(nil, x.Control), n)
		if bad != nil {
			return nil, bad
		}
		b.Control = record.Control(v)
	}
	if bad := x.contents(b, n); bad != nil {
		return nil, bad
	}
	return b, filled(b, &x)
}

// batchError says in one clause why a batch does not parse.
func batchError(err error) *refusal {
	var semantic *json.SemanticError
	if !errors.As(err, &semantic) {
		return refuse("not a batch")
	}
	where := "field " + string(semantic.JSONPointer) + " of the batch"
	if errors.Is(err, json.ErrUnknownName) {
		return refuse(where+" is not known", batchFields...)
	}
	if errors.Is(err, errNotWide) {
		return refuse(where+" has an invalid value", "a whole number of 64 bits, "+wideHint)
	}
	return refuse(where + " has an invalid value")
}

// batchFields are the fields of a batch.
var batchFields = []string{"base_offset", "last_offset", "leader_epoch", "crc", "producer_id", "producer_epoch", "base_sequence",
	"transactional", "control", "coordinator_epoch", "deltas", "records", "states", "transactions", "groups",
	"transaction_records", "group_records", "origin"}

// placed refuses a batch that can stand at no offset. Only the sparse batches of initial logs are wider than Kafka's.
func placed(b *record.Batch) *refusal {
	switch {
	case b.Base < 0 || b.Last < b.Base || b.Last == math.MaxInt64 || b.Last-b.Base > math.MaxInt32-1 && b.Deltas == nil:
		return refuse(fmt.Sprintf("invalid batch offsets %d to %d", b.Base, b.Last), "0 <= base_offset <= last_offset")
	case b.LeaderEpoch < 0:
		return refuse("the batch has no leader epoch", "leader_epoch from 0")
	case b.ProducerEpoch < -1 || b.BaseSequence < -1:
		// Below -1 is the id of a mirrored batch under producer-ids=map-negative.
		return refuse("the batch has invalid producer fields", "producer_id a number, producer_epoch and base_sequence from -1")
	}
	return nil
}

// contents takes the records.
func (x *batch) contents(b *record.Batch, n *names) *refusal {
	for _, r := range x.Records {
		b.Records = append(b.Records, record.Record{Key: uint64(r[0]), Value: uint64(r[1])})
	}
	c := recordCodec{names: n}
	b.States, b.Groups = convertAll(x.States, c.takeState), convertAll(x.GroupRecords, c.takeGroup)
	b.Transactions = convertAll(x.TransactionRecords, c.takeTransaction)
	if x.Origin != nil {
		b.Origin = record.Origin{Event: x.Origin.Event, Node: id.Node(c.take("origin", broker, x.Origin.Node))}
	}
	if x.Transactions < 0 || x.Transactions > mostCounted || x.Groups < 0 || x.Groups > mostCounted {
		return refuse("the batch's record count is out of range", fmt.Sprintf("transactions and groups from 0 to %d", mostCounted))
	}
	if x.Transactions > 0 && b.Transactions == nil {
		b.Transactions = countedTransactions[:x.Transactions]
	}
	if x.Groups > 0 && b.Groups == nil {
		b.Groups = countedGroups[:x.Groups]
	}
	if x.Transactions != len(b.Transactions) || x.Groups != len(b.Groups) {
		return refuse("the batch's record count does not match its records", "transactions and groups equal to the lengths of their lists")
	}
	return c.bad
}

// filled refuses a batch that does not hold as many records as it has offsets, or deltas.
func filled(b *record.Batch, x *batch) *refusal {
	kinds := 0
	for _, n := range []int{len(b.Records), len(b.States), len(b.Transactions), len(b.Groups)} {
		if n > 0 {
			kinds++
		}
	}
	want := b.Count()
	if x.Deltas != nil {
		want = int64(len(x.Deltas))
	}
	outside := func(d int32) bool { return d < 0 || int64(d) >= b.Count() }
	switch {
	case !b.IsData() && (b.Size() > 0 || b.Last != b.Base || x.Deltas != nil):
		return refuse("a control batch must have one offset and no records", "last_offset equal to base_offset")
	case !b.IsData():
		return nil
	case kinds > 1:
		return refuse("the batch has records of two kinds", "records, states, transactions or groups")
	case int64(b.Size()) != want:
		return refuse(fmt.Sprintf("the batch has %s", spell.Several(b.Size(), "record", "records")),
			fmt.Sprintf("%d: one for each of its offsets, or of its deltas", want))
	case !slices.IsSorted(x.Deltas) || len(slices.Compact(slices.Clone(x.Deltas))) != len(x.Deltas) ||
		slices.ContainsFunc(x.Deltas, outside):
		return refuse("the deltas do not match the batch's offsets", fmt.Sprintf("ascending numbers from 0 to %d", b.Count()-1))
	}
	return nil
}

// setBatch puts a batch into the event that tells of it, and what the event repeats of it. The batch of a compaction is what
// the cleaner has left.
func setBatch(e *event.Event, b *record.Batch) *refusal {
	switch e.Batch = b; e.Kind {
	case event.Appended:
		e.BatchEpoch, e.Offset, e.End = b.LeaderEpoch, b.Base, b.Last+1
		e.ProducerID, e.Sequence = b.ProducerID, b.BaseSequence
	case event.Refilled:
		e.Offset, e.End = b.Base, b.Last+1
	case event.Compacted:
		if b.Base != e.Offset || b.Last+1 != e.End {
			return refuse(fmt.Sprintf("the batch's offsets %d to %d do not match the event", b.Base, b.Last),
				"a batch from base_offset to before end")
		}
		e.Sequence = int32(b.Size())
	}
	return nil
}
