package main

import (
	"fmt"
	"io"
	"os"

	"mirrorsim/scenarios/textfile"
)

// replace atomically writes a file that the user named. It follows symbolic links.
func replace(file, text string) error {
	out, err := openOutput(file)
	if err == nil {
		defer out.Discard()
		if _, err = io.WriteString(out, text); err == nil {
			err = out.Commit()
		}
	}
	return cannotWrite(file, err)
}

// replaceEntry is replace for a name that mirrorsim chose in an output directory. It checks the entry first, because the
// directory may have changed during the run.
func (k outputKind) replaceEntry(file, text string) error {
	if err := k.checkEntry(file); err != nil {
		return err
	}
	return cannotWrite(file, textfile.Replace(file, []byte(text)))
}

func cannotWrite(file string, err error) error {
	if err != nil {
		return fmt.Errorf("cannot write %s: %w", file, reason(err))
	}
	return nil
}

// pendingOutput is a [textfile.Replacement] or a stream.
type pendingOutput interface {
	io.Writer
	Commit() error
	Discard()
}

// stream is a device or a pipe, which is written directly.
type stream struct{ *os.File }

func (s stream) Commit() error { return s.Close() }
func (s stream) Discard()      { _ = s.Close() }

// tryOutput returns the error that openOutput would, and changes nothing.
func tryOutput(file string) error {
	out, err := openOutput(file)
	if err == nil {
		out.Discard()
	}
	return err
}

// openOutput starts the output to a file that the user named.
func openOutput(file string) (pendingOutput, error) {
	if isStream(file) {
		f, err := os.OpenFile(file, os.O_WRONLY, 0)
		return stream{f}, err
	}
	file, err := followLinks(file)
	if err != nil {
		return nil, err
	}
	return textfile.NewReplacement(file)
}
