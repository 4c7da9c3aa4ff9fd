package textfile

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"strings"
)

const (
	maxExpanded = 64 << 20 // bytes that Lines decompresses
	headBytes   = 4        // enough to recognize every format
	gzipMagic   = "\x1f\x8b"
)

// Error says why a file's content cannot be decoded. I/O errors keep their own types.
type Error struct {
	Line    int // 1 if the cause is not in one line
	Message string
	Want    []string // the supported formats, unless the message says what to do
}

// Error returns the message.
func (e *Error) Error() string { return e.Message }

// unreadable returns the error for a file whose format is unsupported or damaged.
func unreadable(message string) error {
	return &Error{Line: 1, Message: message, Want: []string{"UTF-8 or UTF-16 text, optionally compressed with gzip"}}
}

var unsupported = []struct{ magic, name string }{
	{"\xff\xfe\x00\x00", "encoded in UTF-32"},
	{"\x00\x00\xfe\xff", "encoded in UTF-32"},
	{"\x7fELF", "binary"},
	{"PK\x03\x04", "a zip archive"},
	{"\x28\xb5\x2f\xfd", "compressed with zstd"},
	{"\xfd7zX", "compressed with xz"},
	{"BZh9", "compressed with bzip2"},
	{gzipMagic, "compressed twice"},
}

// NewReader is Text for a stream that may be compressed with gzip. Its errors name the formats that it cannot read.
func NewReader(src io.Reader) (io.Reader, error) {
	r, head, err := peek(src)
	if err == nil && strings.HasPrefix(head, gzipMagic) {
		var z *gzip.Reader
		if z, err = gzip.NewReader(r); err != nil {
			return nil, damaged(err)
		}
		r, head, err = peek(gzipReader{z})
	}
	if err != nil {
		return nil, err
	}
	for _, u := range unsupported {
		if strings.HasPrefix(head, u.magic) {
			return nil, unreadable("the file is " + u.name)
		}
	}
	return Text(r), nil
}

// Decode is NewReader for a file in memory. It bounds decompression, and converts line ends that are carriage returns alone.
func Decode(src []byte) (string, error) {
	var text strings.Builder
	text.Grow(len(src))
	lines := NewLines(bytes.NewReader(src), int64(len(src)))
	for line := range lines.All() {
		text.WriteString(line)
	}
	return text.String(), lines.Err()
}

// bounded is NewReader with a limit on decompression, for a file of size bytes.
func bounded(src io.Reader, size int64) (io.Reader, error) {
	r, err := NewReader(src)
	limit := max(maxExpanded, 2*size) // only gzip can double the size
	return &limited{r, limit, errExpands}, err
}

var errExpands = unreadable(fmt.Sprintf("the gzip data expands to more than %d MiB; decompress it first", maxExpanded>>20))

func peek(src io.Reader) (*bufio.Reader, string, error) {
	r := bufio.NewReader(src)
	head, err := r.Peek(headBytes)
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return r, string(head), err
}

// gzipReader names gzip in its errors; a bare "unexpected EOF" does not tell the user what is wrong.
type gzipReader struct{ io.Reader }

func (z gzipReader) Read(p []byte) (int, error) {
	n, err := z.Reader.Read(p)
	if err != nil && !errors.Is(err, io.EOF) {
		err = damaged(err)
	}
	return n, err
}

func damaged(err error) error { return unreadable("the gzip data is damaged: " + err.Error()) }
