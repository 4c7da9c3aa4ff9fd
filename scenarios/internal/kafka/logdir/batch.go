package logdir

import (
	"encoding/binary"
	"fmt"
	"math"

	"mirrorsim/model/record"
)

// Byte positions in a batch header (Kafka's DefaultRecordBatch).
const (
	lengthAt        = 8
	leaderEpochAt   = 12 // the batch length counts from here
	magicAt         = 16
	crcAt           = 17
	attributesAt    = 21 // the CRC covers the batch from here
	lastDeltaAt     = 23
	baseTimestampAt = 27
	maxTimestampAt  = 35
	producerIDAt    = 43
	producerEpochAt = 51
	baseSequenceAt  = 53
	countAt         = 57
	headerSize      = 61
	minRecordBytes  = 7 // of each record after the header
)

// Message formats v0 and v1 share the positions of the offset, the length and the magic byte. Their CRC covers the rest from there.
const (
	legacyCRCAt    = 12
	minLegacyBytes = 26
)

// Bits of the attributes.
const (
	codecMask        = 7
	logAppendTimeBit = 1 << 3
	transactionalBit = 1 << 4
	controlBit       = 1 << 5
)

// Batch is a record batch with a valid CRC. Unlike a [record.Batch] it is a view of a Reader's buffer.
type Batch struct {
	Base, Last    int64 // first and last offset; compaction keeps both
	ProducerID    int64
	Count         int64 // records present
	LeaderEpoch   int32
	BaseSequence  int32
	ProducerEpoch int16
	Control       record.Control
	Transactional bool
	Bytes         []byte // the whole batch
	File          string
	Position      Position

	attributes uint16
}

// CorruptError reports bytes in a segment that are not a valid batch.
type CorruptError struct {
	File     string
	Position int64 // of the batch, in bytes
	Cause    string
	Damage   Damage
}

// Damage says whether a crash can have caused a CorruptError.
type Damage uint8

// The kinds of damage.
const (
	Malformed Damage = iota // the batch was written whole, but makes no sense
	Garbled                 // its length, magic byte or CRC is wrong, as when some of its pages never reached the disk
	Torn                    // the file ends inside it
)

// UnsupportedError reports an intact batch that Kafka can read and this package cannot.
type UnsupportedError struct {
	File     string
	Position int64 // of the batch, in bytes
	Last     int64 // its last offset
	Cause    string
}

// Error names the file, the position and the cause.
func (e *UnsupportedError) Error() string {
	return fmt.Sprintf("%s: position %d: %s", e.File, e.Position, e.Cause)
}

// Error names the file, the position and the cause.
func (e *CorruptError) Error() string {
	return fmt.Sprintf("%s: position %d: %s", e.File, e.Position, e.Cause)
}

func (b *Batch) corrupt(format string, args ...any) error {
	return b.damaged(Malformed, format, args...)
}

func (b *Batch) damaged(d Damage, format string, args ...any) error {
	return &CorruptError{b.File, b.Position.Byte, fmt.Sprintf(format, args...), d}
}

func (b *Batch) unsupported(last int64, format string, args ...any) error {
	return &UnsupportedError{b.File, b.Position.Byte, last, fmt.Sprintf(format, args...)}
}

func int32At(src []byte, at int) int32 { return int32(binary.BigEndian.Uint32(src[at:])) }
func int64At(src []byte, at int) int64 { return int64(binary.BigEndian.Uint64(src[at:])) }

// parse fills b from a whole batch of at least headerSize bytes.
func (b *Batch) parse(src []byte) error {
	b.Bytes = src
	src = src[:headerSize]
	b.Base = int64At(src, 0)
	b.Last = b.Base + int64(int32At(src, lastDeltaAt))
	b.LeaderEpoch = int32At(src, leaderEpochAt)
	b.ProducerID = int64At(src, producerIDAt)
	b.ProducerEpoch = int16(binary.BigEndian.Uint16(src[producerEpochAt:]))
	b.BaseSequence = int32At(src, baseSequenceAt)
	b.Count = int64(int32At(src, countAt))
	b.attributes = binary.BigEndian.Uint16(src[attributesAt:])
	b.Transactional = b.attributes&transactionalBit != 0
	b.Control = record.Data
	switch {
	case b.Base < 0 || b.Last < b.Base || b.Last == math.MaxInt64 || b.Count < 0 || b.Count > b.Last-b.Base+1:
		return b.corrupt("invalid header: %d records at offsets %d to %d", b.Count, b.Base, b.Last)
	case b.codec() == codecNone && b.Count*minRecordBytes > int64(len(b.Bytes)-headerSize):
		return b.corrupt("invalid header: %d records cannot fit in a batch of %d bytes", b.Count, len(b.Bytes))
	case b.codec() > codecZstd:
		return b.corrupt("unknown compression codec %d", b.codec())
	case b.Count*minRecordBytes > MaxBatchBytes:
		return b.unsupported(b.Last, "cannot decompress the batch: %v", errTooLarge)
	case b.attributes&controlBit != 0:
		return b.parseControl()
	}
	return nil
}

func (b *Batch) codec() codec { return codec(b.attributes & codecMask) }

// parseControl reads the control type. Like Kafka it accepts types that it does not know.
func (b *Batch) parseControl() error {
	b.Control = record.OtherControl
	if b.Count == 0 {
		return nil
	}
	records := Records{batch: b, rest: b.Bytes[headerSize:], left: b.Count, Record: Record{Offset: b.Base - 1}}
	if b.codec() != codecNone || !records.Next() || len(records.Key) < 4 {
		return b.corrupt("invalid control record")
	}
	switch binary.BigEndian.Uint16(records.Key[2:]) {
	case 0:
		b.Control = record.Abort
	case 1:
		b.Control = record.Commit
	case 7:
		b.Control = record.MirrorPidReset
	}
	return nil
}

// MaxTimestamp returns the latest timestamp of the batch's records, in milliseconds.
func (b *Batch) MaxTimestamp() int64 { return int64At(b.Bytes, maxTimestampAt) }

// LogAppendTime reports whether the broker has set the timestamps of the batch.
func (b *Batch) LogAppendTime() bool { return b.attributes&logAppendTimeBit != 0 }
