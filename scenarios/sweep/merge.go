package sweep

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"mirrorsim/checkers"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/textfile"
)

// Merge combines the JSON reports of all shards of a sweep, one per file, in any order. Except for WallSeconds, which is the sum
// over the shards, the result equals the report of the same sweep in one process. The error names missing, duplicate and
// mismatched shards. An interrupted shard is not an error: it is named in Short, and the merged sweep does not pass.
func Merge(files ...string) (*SweepReport, error) {
	if len(files) == 0 {
		return nil, errors.New("merge: no files")
	}
	m := &merger{files: map[int]string{}}
	for _, file := range files {
		r, err := readReport(file)
		if err != nil {
			return nil, err
		}
		m.add(file, r)
	}
	if missing := m.missing(); missing != "" {
		m.problems = append(m.problems, missing)
	}
	if len(m.problems) > 0 {
		return nil, errors.New(strings.Join(firstOf(m.problems, 10), "\n"))
	}
	r := m.total
	r.Shard = Shard{}
	if r.Simulation != "" { // older reports do not record the minimizer's settings
		r.minimizable()
	}
	r.conclude(len(m.unfinished) > 0)
	slices.Sort(m.unfinished)
	r.Short = slices.Insert(r.Short, 0, m.unfinished...)
	return r, nil
}

// merger sums shards one at a time.
type merger struct {
	total                *SweepReport   // starts as the first file's report
	files                map[int]string // by shard index
	problems, unfinished []string
}

func (m *merger) add(file string, r *SweepReport) {
	if m.total == nil {
		m.total = r
	}
	if got, want, differ := firstDifference(r.settings(), m.total.settings()); differ {
		m.problems = append(m.problems, fmt.Sprintf("mismatched shard %v: %s has %.200s, but %s has %.200s",
			r.Shard, file, got, m.files[m.total.Shard.Index], want))
		return
	}
	if other, ok := m.files[r.Shard.Index]; ok {
		m.problems = append(m.problems, fmt.Sprintf("duplicate shard %v: %s and %s", r.Shard, other, file))
		return
	}
	m.files[r.Shard.Index] = file
	if r.StoppedEarly {
		m.unfinished = append(m.unfinished, fmt.Sprintf("shard %v (%s) is unfinished", r.Shard, file))
	}
	if r != m.total {
		m.total.absorb(r)
		m.total.Canary = cmp.Or(m.total.Canary, r.Canary)
	}
}

// missing names the shards that were not added, or returns "".
func (m *merger) missing() string {
	var gaps []string
	next, n := 0, m.total.Shard.stride()
	for _, i := range append(slices.Sorted(maps.Keys(m.files)), n) {
		switch {
		case i == next+1:
			gaps = append(gaps, Shard{next, n}.String())
		case i > next:
			gaps = append(gaps, fmt.Sprintf("%v to %v", Shard{next, n}, Shard{i - 1, n}))
		}
		next = i + 1
	}
	if len(gaps) == 0 {
		return ""
	}
	return "missing " + checkers.Noun(n-len(m.files), "shard ", "shards ") + strings.Join(gaps, ", ")
}

// settings lists what all shards of a sweep must agree on.
func (r *SweepReport) settings() []string {
	var properties []string
	for _, p := range slices.Backward(r.Properties) { // invariants first, since messages shorten the list
		properties = append(properties, p.ID)
	}
	return []string{
		r.origin(),
		checkers.Several(r.Shard.stride(), "shard", "shards"),
		"--protocol " + protocolsText(r.Protocols),
		"--faults " + r.Faults,
		fmt.Sprint("--seed-start ", r.SeedStart),
		fmt.Sprint("--duration ", r.duration()),
		fmt.Sprint("--count ", r.Count),
		fmt.Sprint("--shrink-runs ", r.ShrinkRuns),
		fmt.Sprintf("--doom=%t --faults-end=%t", r.Doom, r.FaultsEnd),
		fmt.Sprint("--allow-known=", r.AllowKnown),
		"the properties " + strings.Join(properties, ", "),
	}
}

func (r *SweepReport) duration() time.Duration {
	return time.Duration(r.DurationSeconds * float64(time.Second)).Round(time.Microsecond)
}

func readReport(file string) (*SweepReport, error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	data, err := io.ReadAll(io.LimitReader(f, maxReportBytes+1))
	if err := errors.Join(err, f.Close()); err != nil {
		return nil, err
	}
	r, err := decodeShard(data)
	if err != nil {
		return nil, &format.SyntaxError{File: file, Line: 1, Message: err.Error(), Want: []string{"the output of sweep --shard I/N --json"}}
	}
	return r, nil
}

func decodeShard(data []byte) (*SweepReport, error) {
	switch {
	case len(data) == 0:
		return nil, errors.New("the file is empty; its shard may have been killed")
	case len(data) > maxReportBytes:
		return nil, fmt.Errorf("the file is larger than %d MiB", maxReportBytes>>20)
	}
	text, err := textfile.Decode(data)
	if err != nil {
		return nil, err
	}
	return decodeReport([]byte(text))
}
