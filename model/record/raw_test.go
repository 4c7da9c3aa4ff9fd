package record

import (
	"bytes"
	"testing"
)

func decoded(t *testing.T, attributes int16, last int32, records ...[]byte) *Batch {
	t.Helper()
	src := foreign(attributes, bytes.Join(records, nil), int32(len(records)), last)
	b, _, err := DecodeV2(src)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(b.AppendV2(nil), src) {
		t.Fatalf("%+v does not encode to the bytes it was decoded from", b)
	}
	return b
}

func TestDecodeKRaftControl(t *testing.T) {
	for kind := byte(2); kind <= 6; kind++ {
		b := decoded(t, control, 1, kmsgRecord(0, []byte{0, 0, 0, kind}, []byte{0}), kmsgRecord(1, []byte{0, 0, 0, 6}, []byte{0}))
		if b.Control != OtherControl || b.Size() != 0 || b.Compacted() {
			t.Errorf("type %d: %+v", kind, b)
		}
	}
}

func TestCoversRaw(t *testing.T) {
	first, second := kmsgRecord(0, []byte("a"), []byte("1")), kmsgRecord(1, []byte("b"), []byte{})
	whole := decoded(t, 0, 1, first, second)
	abort := decoded(t, control, 0, kmsgRecord(0, make([]byte, 4), make([]byte, 6)))
	for name, c := range map[string]struct {
		b, c *Batch
		want bool
	}{
		"equal":               {whole, decoded(t, 0, 1, first, second), true},
		"thinned":             {whole, decoded(t, 0, 1, second), true},
		"emptied":             {whole, decoded(t, 0, 1), true},
		"more records":        {decoded(t, 0, 1, first), whole, false},
		"null for empty":      {whole, decoded(t, 0, 1, kmsgRecord(1, []byte("b"), nil)), false},
		"compressed, differs": {decoded(t, 1, 0, []byte("x")), decoded(t, 1, 0, []byte("y")), false},
		"emptied marker":      {abort, decoded(t, control, 0), true},
		"marker and data":     {abort, decoded(t, 0, 0), false},
	} {
		if got := c.b.Covers(c.c); got != c.want {
			t.Errorf("%s: Covers = %v", name, got)
		}
	}
}
