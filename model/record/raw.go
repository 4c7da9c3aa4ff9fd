package record

import (
	"bytes"
	"encoding/binary"
)

// recordsStart is where the records begin in the bytes that the CRC covers.
const recordsStart = headerSize - crcStart

// rawCount returns the record count in the header in Raw.
func (b *Batch) rawCount() int {
	if len(b.Raw) < recordsStart {
		return 0
	}
	return int(binary.BigEndian.Uint32(b.Raw[recordsStart-4:]))
}

// coversBytes reports whether every encoded record of c is in b, with the same offset, key and value.
func (b *Batch) coversBytes(c *Batch) bool {
	whole, part := b.appendCovered(nil), c.appendCovered(nil)
	switch {
	case b.IsData() != c.IsData() || len(whole) < recordsStart || len(part) < recordsStart:
		return false
	case len(part) == recordsStart || bytes.Equal(whole[recordsStart:], part[recordsStart:]):
		return true
	case (whole[1]|part[1])&compression != 0:
		return false
	}
	have, want := reader{whole, recordsStart}, reader{part, recordsStart}
	for want.at < len(part) {
		w, err := want.record()
		h := wireRecord{delta: -1}
		for err == nil && h.delta < w.delta {
			h, err = have.record()
		}
		if err != nil || h.delta != w.delta || !sameNullable(h.key, w.key) || !sameNullable(h.value, w.value) {
			return false
		}
	}
	return true
}

func sameNullable(a, b []byte) bool { return (a == nil) == (b == nil) && bytes.Equal(a, b) }
