package fuzzrun

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Send passes one line from a worker to the coordinator. kind is a file name.
func (r *Run) Send(t *testing.T, kind, record string) {
	t.Helper()
	if r.dir == "" {
		return
	}
	file, err := os.OpenFile(filepath.Join(r.dir, kind), os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o600)
	must(t, err)
	_, err = file.WriteString(record + "\n") // one append, so that the records of two workers do not mix
	must(t, errors.Join(err, file.Close()))
}

// Received returns the records of a kind that the workers have sent. It returns nil except in the coordinator.
func (r *Run) Received(kind string) (records []string) {
	r.f.Helper()
	if r.cache == "" {
		return nil
	}
	text, err := os.ReadFile(filepath.Join(r.dir, kind))
	if !errors.Is(err, fs.ErrNotExist) {
		must(r.f, err)
	}
	for line := range strings.Lines(string(text)) {
		records = append(records, strings.TrimSuffix(line, "\n"))
	}
	return records
}
