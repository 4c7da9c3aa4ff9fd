package textfile

import (
	"errors"
	"io"
	"strings"
	"testing"
	"testing/iotest"
)

func TestOnlyAByteOrderMarkChangesTheBytes(t *testing.T) {
	for data, want := range map[string]string{
		"":                       "",
		"a":                      "a",
		"caf\xe9\r\n":            "caf\xe9\r\n",
		"\ufeff":                 "",
		"\ufeffcaf\xe9":          "caf\xe9",
		"\xff\xfe\xe9\x00\n\x00": "é\n",
		"\xfe\xff\x00\xe9\x00\n": "é\n",
		"\xff\xfea\x00b":         "a\ufffd",
	} {
		if got := ToUTF8([]byte(data)); string(got) != want {
			t.Errorf("ToUTF8(%q) = %q, want %q", data, got, want)
		}
		if got, err := io.ReadAll(Text(iotest.OneByteReader(strings.NewReader(data)))); string(got) != want || err != nil {
			t.Errorf("Text(%q) = %q and %v, want %q", data, got, err, want)
		}
	}
}

func TestTextEndsAtANULByte(t *testing.T) {
	for _, c := range []struct {
		data, before string
		line         int
	}{
		{"a\x00\n\x00", "a", 1},
		{"\x00a\x00\n", "", 1},
		{"a\n# b\x00\nc\n", "a\n# b", 2},
		{"\xff\xfea\x00\n\x00\x00\x00", "a\n", 2},
	} {
		got, err := io.ReadAll(Text(strings.NewReader(c.data)))
		refusal, ok := errors.AsType[*Error](err)
		if string(got) != c.before || !ok || refusal.Line != c.line || !strings.HasSuffix(refusal.Message, "save it as UTF-8") {
			t.Errorf("%q: got %q and %#v, want %q and an error in line %d", c.data, got, err, c.before, c.line)
		}
	}
}
