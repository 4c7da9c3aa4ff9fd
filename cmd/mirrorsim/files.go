package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/format"
)

// read is the content of a file that the command line names; want is what it is to be, for the error.
func read(file, want string) ([]byte, error) {
	src, err := readBounded(file)
	if err != nil {
		return nil, unreadable(file, want, err)
	}
	return src, nil
}

// Size limits of an input that is read whole. The size of a pipe is not known until it has been buffered, so its limit is lower.
const (
	maxFileBytes   = 1 << 30
	maxStreamBytes = 128 << 20
)

func readBounded(file string) ([]byte, error) {
	if !isStream(file) {
		if info, err := os.Stat(file); err == nil && info.Size() > maxFileBytes {
			return nil, fmt.Errorf("the file is larger than %d GiB", maxFileBytes>>30)
		}
		return os.ReadFile(file)
	}
	stream, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer func() { _ = stream.Close() }()
	src, err := io.ReadAll(io.LimitReader(stream, maxStreamBytes+1))
	if len(src) > maxStreamBytes {
		return nil, fmt.Errorf("the stream is longer than %d MiB", maxStreamBytes>>20)
	}
	return src, err
}

// rewritable refuses a file with the content src that cannot be rewritten in place as plain text.
func rewritable(file string, src []byte) error {
	if isStream(file) || bytes.HasPrefix(src, []byte("\x1f\x8b")) {
		return wrongValue("write", file, "cannot rewrite a pipe or a gzip file", "a plain text file")
	}
	return creatable("write", file)
}

// unreadable says of a file that the command line names why it cannot be read.
func unreadable(file, want string, err error) error {
	message := fmt.Sprintf("%s cannot be read: %v", file, reason(err))
	if f, err := catalogue.Find(file); err == nil {
		message += fmt.Sprintf("; %s is a built-in scenario, not a file", f.Name)
	}
	return &format.InputError{Word: file, Message: message, Want: []string{want}}
}

// reason is what the system says, without the file's name, which the error has already.
func reason(err error) error {
	var path *fs.PathError
	if errors.As(err, &path) {
		return path.Err
	}
	return err
}

// creatable refuses, before anything is run, the file of a flag that cannot be written. "" is no file.
func creatable(flag, file string) error {
	if file == "" || isStream(file) {
		return nil
	}
	if info, err := os.Stat(file); err == nil && info.IsDir() {
		return wrongValue(flag, file, "a directory", "a file")
	} else if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return wrongValue(flag, file, reason(err).Error(), "a valid path")
	}
	b, err := writeBeside(file)
	if err != nil {
		return wrongValue(flag, file, reason(err).Error(), "a file in a directory that exists and may be written to")
	}
	b.drop()
	return nil
}

// directory refuses, before anything is run, the directory of a flag that there is not. "" is none.
func directory(flag, dir string) error {
	if dir == "" {
		return nil
	}
	if info, err := os.Stat(dir); err != nil || !info.IsDir() {
		return wrongValue(flag, dir, "no such directory", "a directory that exists")
	}
	return nil
}
