package history

import (
	"errors"
	"strconv"

	"github.com/go-json-experiment/json/jsontext"
)

// maxExact is the magnitude up to which a double holds every integer.
// Many JSON readers parse numbers as doubles, so an integer beyond it is written as a decimal string.
const maxExact = 1 << 53

// wideHint completes the description of a field whose range goes beyond maxExact.
const wideHint = "as a string beyond 2^53"

var errNotWide = errors.New("not a whole number of 64 bits, " + wideHint)

func isExact(v int64) bool { return v >= -maxExact && v <= maxExact }

// appendWide appends v as a JSON number if a double holds it, and otherwise as a string.
func appendWide(dst []byte, v int64) []byte {
	if isExact(v) {
		return strconv.AppendInt(dst, v, 10)
	}
	return append(strconv.AppendInt(append(dst, '"'), v, 10), '"')
}

// unquoteInteger returns the text of a JSON value, without the quotes if it is a string that holds a JSON number.
func unquoteInteger(raw jsontext.Value) jsontext.Value {
	if raw.Kind() == '"' {
		if inner := raw[1 : len(raw)-1]; inner.IsValid() && inner.Kind() == '0' {
			return inner
		}
	}
	return raw
}

// parseWide reads a JSON number or a decimal string.
// It refuses a JSON number beyond maxExact, which an earlier tool may have rounded.
func parseWide(raw jsontext.Value) (int64, bool) {
	v, err := strconv.ParseInt(string(unquoteInteger(raw)), 10, 64)
	return v, err == nil && (isExact(v) || raw.Kind() == '"')
}

// wide is an int64 in a batch. It is written by appendWide and read by parseWide.
type wide int64

// MarshalJSONTo implements json.MarshalerTo.
func (w wide) MarshalJSONTo(out *jsontext.Encoder) error {
	return out.WriteValue(appendWide(out.AvailableBuffer(), int64(w)))
}

// UnmarshalJSON implements json.Unmarshaler.
func (w *wide) UnmarshalJSON(raw []byte) error {
	v, ok := parseWide(raw)
	if !ok {
		return errNotWide
	}
	*w = wide(v)
	return nil
}

// lenientWide is a wide for the fields in which version 1 also allows null, and a JSON number beyond maxExact.
type lenientWide int64

// MarshalJSONTo implements json.MarshalerTo.
func (w lenientWide) MarshalJSONTo(out *jsontext.Encoder) error { return wide(w).MarshalJSONTo(out) }

// UnmarshalJSON implements json.Unmarshaler.
func (w *lenientWide) UnmarshalJSON(raw []byte) error {
	v, err := strconv.ParseInt(string(unquoteInteger(raw)), 10, 64)
	if err != nil && string(raw) != "null" {
		return errNotWide
	}
	*w = lenientWide(v)
	return nil
}

// offsetOrToken is the offset field of a group record, which holds a group offset or a fencing token.
// Version 1 writes a token as a JSON number of up to 64 bits.
type offsetOrToken struct {
	lenientWide
	isToken bool
}

// IsZero makes omitzero leave out an offset or a token of 0.
func (o offsetOrToken) IsZero() bool { return o.lenientWide == 0 }

// MarshalJSONTo implements json.MarshalerTo.
func (o offsetOrToken) MarshalJSONTo(out *jsontext.Encoder) error {
	if o.isToken {
		return out.WriteToken(jsontext.Int(int64(o.lenientWide)))
	}
	return o.lenientWide.MarshalJSONTo(out)
}

// recordWord is the key or the value of a record.
// Version 1 writes it as a JSON number of up to 64 bits. It is also read from a decimal string.
type recordWord uint64

// UnmarshalJSON implements json.Unmarshaler.
func (w *recordWord) UnmarshalJSON(raw []byte) error {
	v, err := strconv.ParseUint(string(unquoteInteger(raw)), 10, 64)
	if err != nil && string(raw) != "null" {
		return errNotWide
	}
	*w = recordWord(v)
	return nil
}
