package textfile

import (
	"bytes"
	"io"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// decoder converts bytes that begin with a byte order mark to UTF-8 without the mark. Other bytes pass unchanged, even if they are
// not valid UTF-8, so that comments in a legacy code page do no harm.
func decoder() transform.Transformer { return unicode.BOMOverride(transform.Nop) }

// ToUTF8 decodes a file that has a byte order mark. It returns any other content as it is, so the file may be binary.
func ToUTF8(data []byte) []byte {
	text, _, _ := transform.Bytes(decoder(), data) // the decoder replaces malformed UTF-16, and never fails
	return text
}

// Text is ToUTF8 for a stream that must be text. It delivers the text before the first NUL byte, and then fails with an *Error.
func Text(src io.Reader) io.Reader {
	return &textReader{decoded: transform.NewReader(src, decoder()), line: 1}
}

type textReader struct {
	decoded io.Reader
	line    int   // of the next byte
	err     error // set at the first NUL byte
}

func (t *textReader) Read(p []byte) (int, error) {
	if t.err != nil {
		return 0, t.err
	}
	n, err := t.decoded.Read(p)
	text, _, hasNUL := bytes.Cut(p[:n], []byte{0})
	t.line += bytes.Count(text, []byte{'\n'})
	if hasNUL {
		t.err = &Error{Line: t.line, Message: "the file has a NUL byte, so it is binary or in another encoding; save it as UTF-8"}
		return len(text), nil // the next call fails, so that the caller parses the complete lines first
	}
	return n, err
}
