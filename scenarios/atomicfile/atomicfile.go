package atomicfile

import (
	"cmp"
	"os"
	"path/filepath"
)

// File is the new content of a file. Nobody sees it at its destination before Commit.
type File struct {
	temp        *os.File
	destination string
}

// Create starts the new content of the file at path. The caller must call Discard, even after Commit.
func Create(path string) (*File, error) {
	temp, err := os.CreateTemp(filepath.Dir(path), ".mirrorsim-*")
	if err != nil {
		return nil, err
	}
	return &File{temp, path}, nil
}

// Write implements io.Writer.
func (f *File) Write(p []byte) (int, error) { return f.temp.Write(p) }

// Commit moves the content to its destination. An existing file's permissions are kept, and a new one gets 0644.
func (f *File) Commit() error {
	mode := os.FileMode(0o644)
	if info, err := os.Stat(f.destination); err == nil {
		mode = info.Mode()
	}
	if err := cmp.Or(f.temp.Chmod(mode), f.temp.Sync(), f.temp.Close()); err != nil {
		return err
	}
	return os.Rename(f.temp.Name(), f.destination)
}

// Discard removes the content, unless it has been committed.
func (f *File) Discard() {
	_ = f.temp.Close()
	_ = os.Remove(f.temp.Name())
}

// Write replaces the file at path with data.
func Write(path string, data []byte) error {
	f, err := Create(path)
	if err != nil {
		return err
	}
	defer f.Discard()
	if _, err := f.Write(data); err != nil {
		return err
	}
	return f.Commit()
}
