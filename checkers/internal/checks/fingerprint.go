package checks

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
)

// AppendInts appends values to a fingerprint.
func AppendInts(dst []byte, values ...int64) []byte {
	for _, v := range values {
		dst = ledger.Words(dst, uint64(v))
	}
	return dst
}

// Bits packs booleans into one value of a fingerprint.
func Bits(flags ...bool) (word int64) {
	for i, set := range flags {
		word |= int64(id.Bit(set)) << i
	}
	return word
}
