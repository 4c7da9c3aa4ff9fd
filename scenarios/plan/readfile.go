package plan

import (
	"bytes"
	"io"
	"slices"

	"mirrorsim/scenarios/textfile"
)

// ReadFile is Parse for a file. An error from opening or reading the file is an *fs.PathError.
func ReadFile(path string) (*Plan, error) {
	src, err := textfile.Stream(path, readText)
	if err != nil {
		return nil, err
	}
	return Parse(path, src)
}

// readText stops after the first block that has a NUL character, which Parse refuses. Three zero bytes include one in UTF-16 too.
func readText(src io.Reader, size int64) ([]byte, error) {
	const blockBytes = 1 << 20
	text := make([]byte, size)
	read := 0
	for block := range slices.Chunk(text, blockBytes) {
		n, err := io.ReadFull(src, block)
		read += n
		if err != nil && err != io.EOF && err != io.ErrUnexpectedEOF {
			return nil, err
		}
		if err != nil || bytes.Contains(block, []byte("\x00\x00\x00")) {
			break
		}
	}
	return text[:read], nil
}
