package textfile

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"strings"

	"golang.org/x/text/encoding/unicode"
)

// Accepted names the supported encodings, for error messages.
const Accepted = "UTF-8 or UTF-16 text, optionally compressed with gzip"

const (
	maxExpanded = 64 << 20 // bytes that Lines decompresses
	headBytes   = 4        // enough to recognize every format
	gzipMagic   = "\x1f\x8b"
	utf8BOM     = "\xef\xbb\xbf"
)

// Error says why a file's content cannot be decoded. I/O errors keep their own types.
type Error string

// Error returns the reason.
func (e Error) Error() string { return string(e) }

var unsupported = []struct{ magic, name string }{
	{"\xff\xfe\x00\x00", "encoded in UTF-32"},
	{"\x00\x00\xfe\xff", "encoded in UTF-32"},
	{"\x00\x00", "binary"},
	{"\x7fELF", "binary"},
	{"PK\x03\x04", "a zip archive"},
	{"\x28\xb5\x2f\xfd", "compressed with zstd"},
	{"\xfd7zX", "compressed with xz"},
	{"BZh9", "compressed with bzip2"},
	{gzipMagic, "compressed twice"},
}

// NewReader returns a stream of src's text in UTF-8, without a byte order mark. Invalid UTF-8 passes through unchanged, so that
// comments in a legacy code page do no harm.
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
			return nil, Error("the file is " + u.name)
		}
	}
	// Every format starts with ASCII, so alternating zero bytes identify UTF-16 that has no byte order mark.
	zeros := func(i int) bool { return len(head) == headBytes && head[i] == 0 && head[i+2] == 0 }
	switch {
	case strings.HasPrefix(head, utf8BOM):
		_, err = r.Discard(len(utf8BOM))
	case strings.HasPrefix(head, "\xff\xfe"), zeros(1):
		return unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewDecoder().Reader(r), nil
	case strings.HasPrefix(head, "\xfe\xff"), zeros(0):
		return unicode.UTF16(unicode.BigEndian, unicode.UseBOM).NewDecoder().Reader(r), nil
	}
	return r, err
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

var errExpands = Error(fmt.Sprintf("the gzip data expands to more than %d MiB; decompress it first", maxExpanded>>20))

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

func damaged(err error) error { return Error("the gzip data is damaged: " + err.Error()) }
