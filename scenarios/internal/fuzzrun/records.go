package fuzzrun

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
)

// Send passes one line to the process that ends the target: the coordinator, or this process without fuzzing. kind is a file name.
func (r *Run) Send(t testing.TB, kind, record string) {
	t.Helper()
	if r.dir == "" {
		r.local.add(kind, record)
		return
	}
	file, err := os.OpenFile(filepath.Join(r.dir, kind), os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o600)
	must(t, err)
	_, err = file.WriteString(record + "\n") // one append, so that the records of two workers do not mix
	must(t, errors.Join(err, file.Close()))
}

// Received returns the records of a kind that have been sent. It returns nil in a worker.
func (r *Run) Received(kind string) (records []string) {
	r.f.Helper()
	if r.cache == "" {
		return r.local.get(kind)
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

// localRecords holds the records of a target that is not being fuzzed. Its inputs may be parallel subtests.
type localRecords struct {
	mu     sync.Mutex
	byKind map[string][]string
}

func (l *localRecords) add(kind, record string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.byKind == nil {
		l.byKind = map[string][]string{}
	}
	l.byKind[kind] = append(l.byKind[kind], record)
}

func (l *localRecords) get(kind string) []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.byKind[kind])
}
