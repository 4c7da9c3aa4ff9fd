package sweep

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/dustin/go-humanize/english"

	"mirrorsim/checkers/spell"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/textfile"
)

// Merge combines the JSON reports of all shards of a sweep, one per file, in any order. Except for WallSeconds, which is the sum
// over the shards, the result equals the report of the same sweep in one process. The error names missing, duplicate and
// mismatched shards. An interrupted shard is not an error: it is named in Short, and the merged sweep does not pass.
func Merge(files ...string) (*SweepReport, error) {
	if len(files) == 0 {
		return nil, errors.New("merge: no files")
	}
	var r *SweepReport        // the sum, which starts as the first file's report
	added := map[int]string{} // the files by shard index
	var problems, unfinished []string
	for _, file := range files {
		shard, err := readReport(file)
		if err != nil {
			return nil, err
		}
		r = cmp.Or(r, shard)
		if got, want, differ := firstDifference(shard.settings(), r.settings()); differ {
			problems = append(problems, fmt.Sprintf("mismatched shard %v: %s has %.200s, but %s has %.200s", shard.Shard, file, got, files[0], want))
			continue
		}
		if other, ok := added[shard.Shard.Index]; ok {
			problems = append(problems, fmt.Sprintf("duplicate shard %v: %s and %s", shard.Shard, other, file))
			continue
		}
		added[shard.Shard.Index] = file
		if shard.StoppedEarly {
			unfinished = append(unfinished, fmt.Sprintf("shard %v (%s) is unfinished", shard.Shard, file))
		}
		if shard != r {
			r.absorb(shard)
			r.Canary = cmp.Or(r.Canary, shard.Canary)
		}
	}
	if n := r.Shard.stride(); len(added) < n {
		problems = append(problems, missing(added, n))
	}
	if len(problems) > 0 {
		return nil, errors.New(strings.Join(firstOf(problems, 10), "\n"))
	}
	r.Shard = Shard{}
	if r.Simulation != "" { // older reports do not record the minimizer's settings
		r.minimizable()
	}
	r.conclude(len(unfinished) > 0)
	slices.Sort(unfinished)
	r.Short = slices.Insert(r.Short, 0, unfinished...)
	return r, nil
}

// missing names those of n shards that have no file.
func missing(files map[int]string, n int) string {
	var gaps []string
	next := 0
	for _, i := range append(slices.Sorted(maps.Keys(files)), n) {
		switch {
		case i == next+1:
			gaps = append(gaps, Shard{next, n}.String())
		case i > next:
			gaps = append(gaps, fmt.Sprintf("%v to %v", Shard{next, n}, Shard{i - 1, n}))
		}
		next = i + 1
	}
	return "missing " + english.PluralWord(n-len(files), "shard ", "shards ") + strings.Join(gaps, ", ")
}

// settings lists what all shards of a sweep must agree on.
func (r *SweepReport) settings() []string {
	var properties []string
	for _, p := range slices.Backward(r.Properties) { // invariants first, since messages shorten the list
		properties = append(properties, p.ID)
	}
	return []string{
		r.origin(),
		spell.Several(r.Shard.stride(), "shard", "shards"),
		"--protocol " + protocolsText(r.Protocols),
		"--faults " + r.Faults,
		fmt.Sprint("--seed-start ", r.SeedStart),
		fmt.Sprint("--duration ", r.duration()),
		fmt.Sprint("--count ", r.Count),
		fmt.Sprint("--shrink-runs ", r.ShrinkRuns),
		fmt.Sprintf("--doom=%t --faults-end=%t", r.Doom, r.FaultsEnd),
		fmt.Sprint("--allow-known=", r.AllowKnown),
		fmt.Sprint("--strict=", r.Strict),
		"the properties " + strings.Join(properties, ", "),
	}
}

func (r *SweepReport) duration() time.Duration {
	return time.Duration(r.DurationSeconds * float64(time.Second)).Round(time.Microsecond)
}

func readReport(file string) (*SweepReport, error) {
	data, err := textfile.ReadFile(file, maxReportBytes)
	if tooLarge, ok := errors.AsType[textfile.TooLarge](err); ok {
		return nil, notShard(file, tooLarge)
	} else if err != nil {
		return nil, err
	}
	r, err := decodeShard(data)
	if err != nil {
		return nil, notShard(file, err)
	}
	return r, nil
}

func notShard(file string, err error) error {
	return &format.SyntaxError{File: file, Line: 1, Message: err.Error(), Want: []string{"the output of sweep --shard I/N --json"}}
}

func decodeShard(data []byte) (*SweepReport, error) {
	if len(data) == 0 {
		return nil, errors.New("the file is empty; its shard may have been killed")
	}
	text, err := textfile.Decode(data)
	if err != nil {
		return nil, err
	}
	return decodeReport([]byte(text))
}
