package main

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/format"
)

// read parses a file that the command line names; want is what it is to be, for the error.
func read[T any](file, want string, readFile func(path string) (T, error)) (T, error) {
	content, err := readFile(file)
	if errors.As(err, new(*fs.PathError)) {
		err = unreadable(file, want, err)
	}
	return content, err
}

// rewritable refuses a file that cannot be rewritten in place as plain text.
func rewritable(file string) error {
	if isStream(file) || isGzip(file) {
		return wrongValue("write", file, "cannot rewrite a pipe or a gzip file", "a plain text file")
	}
	return creatable("write", file)
}

func isGzip(file string) bool {
	f, err := os.Open(file)
	if err != nil {
		return false
	}
	defer func() { _ = f.Close() }()
	var magic [2]byte
	_, err = io.ReadFull(f, magic[:])
	return err == nil && string(magic[:]) == "\x1f\x8b"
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
	if err := tryOutput(file); err != nil {
		return wrongValue(flag, file, reason(err).Error(), "a writable file in a directory that exists and may be written to")
	}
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
