package textfile

import (
	"bufio"
	"io"
	"iter"
	"strings"
)

// MaxLine is the length from which Lines delivers a line in pieces.
const MaxLine = 64 << 20

// Lines reads the text of a file line by line. It holds one piece of one line at a time.
type Lines struct {
	text    *bufio.Reader
	end     byte // of a line; 0 until the first line has been read
	number  int
	partial bool // the last piece did not end its line
	err     error
}

// NewLines decodes src, which has size bytes, as Decode does.
func NewLines(src io.Reader, size int64) *Lines {
	text, err := bounded(src, size)
	return &Lines{text: bufio.NewReader(text), err: err}
}

// Partial reports whether a piece is continued by the next one.
func Partial(piece string) bool { return len(piece) >= MaxLine && !strings.HasSuffix(piece, "\n") }

// All returns the pieces that have not been read yet. Each ends with a newline, unless it is Partial or the last of the file.
func (l *Lines) All() iter.Seq[string] {
	return func(yield func(string) bool) {
		for l.err == nil {
			piece := l.next()
			if piece == "" {
				return
			}
			if !l.partial {
				l.number++
			}
			l.partial = Partial(piece)
			if !yield(piece) {
				return
			}
		}
	}
}

// Number returns the line number of the last piece, from 1.
func (l *Lines) Number() int { return l.number }

// Err returns the error that ended the text early: an *Error, or that of the source.
func (l *Lines) Err() error {
	if l.err == io.EOF {
		return nil
	}
	return l.err
}

// next returns the next piece. Lines end in carriage returns if the first piece has one and no newline.
func (l *Lines) next() string {
	if l.end == 0 {
		l.end = '\n'
		first := l.read()
		if strings.HasSuffix(first, "\n") || !strings.Contains(first, "\r") {
			return first
		}
		l.text, l.end, l.err = bufio.NewReader(io.MultiReader(strings.NewReader(first), l.text)), '\r', nil
	}
	if l.end == '\r' {
		return strings.ReplaceAll(l.read(), "\r", "\n")
	}
	return l.read()
}

// read returns "" after an error, since a line that an error cut short would be misread.
func (l *Lines) read() string {
	var piece strings.Builder
	for {
		chunk, err := l.text.ReadSlice(l.end)
		piece.Grow(len(chunk)) // doubles, which leaves less garbage than Write
		piece.Write(chunk)
		if err != bufio.ErrBufferFull {
			l.err = err
			break
		}
		if piece.Len() >= MaxLine {
			break
		}
	}
	if l.Err() != nil {
		return ""
	}
	return piece.String()
}
