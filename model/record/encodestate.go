package record

import (
	"encoding/binary"
	"strconv"

	"mirrorsim/model/id"
)

// modelTag is the tagged field that carries the fields which only the model has, so that the CRC covers them. Kafka
// skips tags that it does not know.
const modelTag = 100

// appendRecord appends a __mirror_state record in the layout of Apache Kafka's MirrorPartitionState and
// LastMirrorEpochs schemas. A tombstone has a null value.
func (s *MirrorState) appendRecord(dst []byte, delta int32) []byte {
	var key [32]byte
	var value [128]byte
	if s.Tombstone {
		return appendRecord(dst, delta, s.appendKey(key[:0]), nil)
	}
	return appendRecord(dst, delta, s.appendKey(key[:0]), s.appendValue(value[:0]))
}

// appendKey appends the record type, mirror name, topic id and partition. The name is the mirror's number in decimal.
func (s *MirrorState) appendKey(dst []byte) []byte {
	var digits [3]byte
	name := strconv.AppendUint(digits[:0], uint64(s.Mirror), 10)
	dst = append(dst, 0, id.Bit(s.Kind == LastMirroredEpochs), 0, byte(len(name)))
	dst = append(dst, name...)
	dst = binary.BigEndian.AppendUint64(dst, 0)
	dst = binary.BigEndian.AppendUint64(dst, uint64(s.Partition.Topic))
	return binary.BigEndian.AppendUint32(dst, uint32(s.Partition.Index))
}

func (s *MirrorState) appendValue(dst []byte) []byte {
	var buf [40]byte
	own := binary.BigEndian.AppendUint32(buf[:0], uint32(s.Run))
	own = binary.BigEndian.AppendUint64(own, uint64(s.Life))
	dst = append(dst, 0, 0) // version
	if s.Kind == LastMirroredEpochs {
		dst = binary.BigEndian.AppendUint32(dst, uint32(s.Epoch))
		dst = binary.BigEndian.AppendUint64(dst, uint64(s.Offset))
		dst = s.appendEpochs(dst)
	} else {
		dst = append(dst, byte(s.State)-1) // UNKNOWN is -1
		dst = s.appendEpochs(dst)
		dst = s.appendError(dst)
		dst = binary.BigEndian.AppendUint16(dst, uint16(s.Attempts))
		dst = append(dst, byte(s.Previous)-1)
		own = binary.BigEndian.AppendUint32(own, uint32(s.Recovery))
		own = binary.BigEndian.AppendUint64(own, uint64(s.Aligned))
		own = append(own, id.Bit(s.Agreed)|id.Bit(s.LogIntact)<<1)
		if s.SourceCreatedAt != 0 {
			own = binary.BigEndian.AppendUint64(own, uint64(s.SourceCreatedAt))
		}
		if s.SourceEpoch != 0 {
			own = binary.BigEndian.AppendUint32(own, uint32(s.SourceEpoch))
		}
	}
	dst = append(dst, 1, modelTag, byte(len(own)))
	return append(dst, own...)
}

func (s *MirrorState) appendEpochs(dst []byte) []byte {
	dst = binary.BigEndian.AppendUint32(dst, uint32(s.LeaderEpoch))
	return binary.BigEndian.AppendUint32(dst, uint32(s.StateEpoch))
}

// appendError appends the error message as a compact nullable string.
func (s *MirrorState) appendError(dst []byte) []byte {
	if s.Reason == NoReason {
		return append(dst, 0)
	}
	text := s.Reason.String()
	return append(binary.AppendUvarint(dst, uint64(len(text))+1), text...)
}
