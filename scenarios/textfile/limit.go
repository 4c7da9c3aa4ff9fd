package textfile

import (
	"bytes"
	"fmt"
	"io"
	"io/fs"
	"os"
)

// Limits of a scenario, a recording or a plan. A stream is buffered, because its size is not known, so its limit is lower.
const (
	MaxFile   = 1 << 30
	maxStream = 128 << 20
)

// TooLarge is the error for an input that exceeds a limit. Its value is the limit in bytes, a multiple of 1 MiB.
type TooLarge int64

// Error names the limit.
func (limit TooLarge) Error() string {
	if limit%(1<<30) == 0 {
		return fmt.Sprintf("the file is larger than %d GiB", limit>>30)
	}
	return fmt.Sprintf("the file is larger than %d MiB", limit>>20)
}

// Limit returns a reader that fails with TooLarge after limit bytes of r, or at once if the expected size is larger.
func Limit(r io.Reader, size, limit int64) io.Reader {
	if size > limit {
		return &limited{left: -1, err: TooLarge(limit)}
	}
	return &limited{r, limit, TooLarge(limit)}
}

// limited is an io.LimitedReader that does not mistake its limit for the end of the input.
type limited struct {
	r    io.Reader
	left int64 // negative once the limit is exceeded
	err  error
}

func (l *limited) Read(p []byte) (int, error) {
	if l.left < 0 {
		return 0, l.err
	}
	n, err := l.r.Read(p[:min(int64(len(p)), l.left+1)])
	if l.left -= int64(n); l.left < 0 {
		return n - 1, l.err
	}
	return n, err
}

// Size returns the size of a regular file, and 0 for a pipe or a device.
func Size(f *os.File) int64 {
	if info, err := f.Stat(); err == nil && info.Mode().IsRegular() {
		return info.Size()
	}
	return 0
}

// ReadFile is os.ReadFile for at most limit bytes. Its errors are of type *fs.PathError.
func ReadFile(path string, limit int64) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }()
	return readAll(f, limit)
}

func readAll(f *os.File, limit int64) ([]byte, error) {
	var data bytes.Buffer
	size := Size(f)
	if size <= limit {
		data.Grow(int(size) + bytes.MinRead) // a regular file is never copied
	}
	_, err := data.ReadFrom(Limit(f, size, limit))
	if err == TooLarge(limit) {
		return nil, &fs.PathError{Op: "read", Path: f.Name(), Err: err}
	}
	return data.Bytes(), err
}

// Stream passes a scenario, a recording or a plan to parse, with its size. Its own errors are of type *fs.PathError.
func Stream[T any](path string, parse func(src io.Reader, size int64) (T, error)) (none T, err error) {
	f, err := os.Open(path)
	if err != nil {
		return none, err
	}
	defer func() { _ = f.Close() }()
	if size := Size(f); size > MaxFile {
		return none, &fs.PathError{Op: "read", Path: path, Err: TooLarge(MaxFile)}
	} else if size > 0 {
		return parse(io.LimitReader(f, size), size)
	}
	data, err := io.ReadAll(Limit(f, 0, maxStream))
	if err == TooLarge(maxStream) {
		err = &fs.PathError{Op: "read", Path: path, Err: fmt.Errorf("the stream is longer than %d MiB", maxStream>>20)}
	}
	if err != nil {
		return none, err
	}
	return parse(bytes.NewReader(data), int64(len(data)))
}
