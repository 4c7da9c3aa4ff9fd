package plan

import (
	"bytes"
	"errors"
	"io"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/textfile"
)

// ReadFile is Parse for a file. An error from opening or reading the file is an *fs.PathError.
func ReadFile(path string) (*Plan, error) {
	return textfile.Stream(path, func(src io.Reader, size int64) (*Plan, error) { return parseStream(path, src, size) })
}

// parseStream decodes and parses a file of size bytes.
func parseStream(file string, src io.Reader, size int64) (*Plan, error) {
	text := bytes.NewBuffer(make([]byte, 0, size+bytes.MinRead)) // UTF-8 fits, so it is not copied again
	_, err := text.ReadFrom(textfile.Text(src))
	if undecodable, ok := errors.AsType[*textfile.Error](err); ok {
		return nil, &format.SyntaxError{File: file, Line: undecodable.Line, Message: undecodable.Message}
	} else if err != nil {
		return nil, err
	}
	return parseText(file, text.Bytes())
}
