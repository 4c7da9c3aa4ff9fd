package main

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
)

// replace atomically writes a file that the user named. It follows symbolic links.
func replace(file, text string) error { return writeWhole(writeBeside, file, text) }

// replaceEntry is replace for a name that mirrorsim chose in an output directory. A link of that name is replaced and not
// followed, since it could lead to any file.
func replaceEntry(file, text string) error { return writeWhole(temporaryFor, file, text) }

func writeWhole(open func(string) (*beside, error), file, text string) error {
	b, err := open(file)
	if err == nil {
		defer b.drop()
		if _, err = b.WriteString(text); err == nil {
			err = b.put()
		}
	}
	if err != nil {
		return fmt.Errorf("cannot write %s: %w", file, reason(err))
	}
	return nil
}

// beside is an output in progress: a temporary file next to its destination, or a device or pipe that is written directly.
type beside struct {
	*os.File
	file string // the destination; empty for a device or pipe
}

// writeBeside starts the output to a file that the user named.
func writeBeside(file string) (*beside, error) {
	if isStream(file) {
		stream, err := os.OpenFile(file, os.O_WRONLY, 0)
		return &beside{File: stream}, err
	}
	file, err := followLinks(file)
	if err != nil {
		return nil, err
	}
	return temporaryFor(file)
}

func temporaryFor(file string) (*beside, error) {
	temp, err := os.CreateTemp(filepath.Dir(file), ".mirrorsim-*")
	if err != nil {
		return nil, err
	}
	return &beside{temp, file}, nil
}

// put completes the output and moves it to its destination.
func (b *beside) put() error {
	if b.file == "" {
		return b.Close()
	}
	if err := cmp.Or(b.Sync(), b.Close()); err != nil {
		return err
	}
	mode := os.FileMode(0o644) // of a new file; a temporary one is its owner's alone
	if info, err := os.Stat(b.file); err == nil {
		mode = info.Mode()
	}
	if err := os.Chmod(b.Name(), mode); err != nil {
		return err
	}
	return os.Rename(b.Name(), b.file)
}

// drop removes what was written, unless it was put in place.
func (b *beside) drop() {
	_ = b.Close()
	if b.file != "" {
		_ = os.Remove(b.Name())
	}
}
