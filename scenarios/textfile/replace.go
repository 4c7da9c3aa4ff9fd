package textfile

import (
	"cmp"
	"crypto/rand"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// This file replaces a file whole or not at all. The library and the commands write their results with it.
//
// The new content goes to a temporary file in the same directory, which is synced and then renamed. A link is replaced, not followed.
//
// No library fits: google/renameio does not support Windows, and natefinch/atomic and moby/sys/atomicwriter ignore the umask.

// Replacement is the new content of a file. Nobody sees it at its destination before Commit.
type Replacement struct {
	temp        *os.File
	destination string
}

var errReadOnly = errors.New("the file is read-only")

// NewReplacement starts the new content of the file at path. The caller must call Discard, even after Commit.
// An existing file must be writable, and keeps its mode. A new one gets 0666 less the umask.
func NewReplacement(path string) (*Replacement, error) {
	old, err := os.Lstat(path)
	if err != nil || !old.Mode().IsRegular() {
		return create(path, 0o666)
	}
	if err := checkWritable(path, old.Mode()); err != nil {
		return nil, err
	}
	f, err := create(path, old.Mode().Perm())
	if err != nil {
		return nil, err
	}
	if err := f.temp.Chmod(old.Mode()); err != nil { // restores what the umask took
		f.Discard()
		return nil, err
	}
	return f, nil
}

// create opens the temporary file. [os.CreateTemp] would give it 0600, whatever the umask allows.
func create(path string, perm fs.FileMode) (*Replacement, error) {
	name := filepath.Join(filepath.Dir(path), ".mirrorsim-"+rand.Text())
	temp, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, perm)
	if err != nil {
		return nil, err
	}
	return &Replacement{temp, path}, nil
}

// checkWritable applies the file's own permissions, which a rename ignores. The mode binds root too, who can open any file.
func checkWritable(path string, mode fs.FileMode) error {
	if mode&0o200 == 0 {
		return &fs.PathError{Op: "replace", Path: path, Err: errReadOnly}
	}
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	return f.Close()
}

// Write implements io.Writer.
func (f *Replacement) Write(p []byte) (int, error) { return f.temp.Write(p) }

// Commit moves the content to its destination.
func (f *Replacement) Commit() error {
	if err := cmp.Or(f.temp.Sync(), f.temp.Close()); err != nil {
		return err
	}
	return os.Rename(f.temp.Name(), f.destination)
}

// Discard removes the content, unless it has been committed.
func (f *Replacement) Discard() {
	_ = f.temp.Close()
	_ = os.Remove(f.temp.Name())
}

// Replace replaces the file at path with data.
func Replace(path string, data []byte) error {
	f, err := NewReplacement(path)
	if err != nil {
		return err
	}
	defer f.Discard()
	if _, err := f.Write(data); err != nil {
		return err
	}
	return f.Commit()
}
