package sweep

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/go-json-experiment/json/jsontext"

	"mirrorsim/faults"
	"mirrorsim/scenarios/runner"
)

const (
	reportSchema   = "mirrorsim.sweep/1"
	maxReportBytes = 64 << 20
	maxEntries     = 1_000_000 // of all lists in a report, other than seeds
	maxResumeBytes = 1 << 30
)

// decodeReport parses a stored report and checks everything that summing and printing rely on.
func decodeReport(data []byte) (*SweepReport, error) {
	if tooManyEntries(data) {
		return nil, errTooManyEntries
	}
	r := &SweepReport{}
	if err := json.Unmarshal(data, r); err != nil || r.Schema != reportSchema {
		return nil, errors.New("not a complete " + reportSchema + " report")
	}
	var err error
	if r.level, err = faults.ParseLevel(r.Faults); err != nil || !r.consistent() {
		return nil, errors.New("the report is damaged: fields are missing or contradict each other")
	}
	r.Earlier = nil // results of other simulation versions are never summed
	return r, nil
}

var errTooManyEntries = fmt.Errorf("the report has more than %d list entries", maxEntries)

// tooManyEntries bounds the memory of decoding, in which an entry of two bytes can become a struct of hundreds.
func tooManyEntries(data []byte) bool {
	if len(data) < 2*maxEntries {
		return false
	}
	d := jsontext.NewDecoder(bytes.NewBuffer(data), jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	for entries := 0; entries <= maxEntries; {
		parent, _ := d.StackIndex(d.StackDepth())
		token, err := d.ReadToken()
		switch {
		case err != nil: // json.Unmarshal checks the syntax before it allocates
			return false
		case parent == '[' && token.Kind() != ']':
			entries++
		case token.Kind() == '"' && token.String() == "seeds" && d.PeekKind() == '[':
			if d.SkipValue() != nil {
				return false
			}
		}
	}
	return true
}

func (r *SweepReport) consistent() bool {
	grouped := 0
	for _, f := range r.Failures {
		if f == nil || len(f.Examples) == 0 || f.Shrunk != "" && f.ShrunkTo == nil {
			return false
		}
		grouped += f.Runs
	}
	if n := r.Unconfirmed; n != nil && (*n < 0 || *n > r.Known) {
		return false
	}
	return len(r.Protocols) > 0 && len(r.Properties) > 0 && r.Shard.valid() && !slices.Contains(r.Arms, nil) &&
		min(r.Count, r.Holds, r.Violated, r.Unknown, r.NotPromised, r.Known) >= 0 && (r.AllowKnown || r.Known == 0) &&
		r.Runs == r.Holds+r.Violated+r.Unknown+r.NotPromised+r.Known && grouped == r.Violated &&
		(r.Count == 0 || r.Runs <= r.Shard.share(r.Count))
}

// firstDifference compares two lists of settings that have the same layout.
func firstDifference(a, b []string) (inA, inB string, differ bool) {
	for i := range a {
		if a[i] != b[i] {
			return a[i], b[i], true
		}
	}
	return "", "", false
}

// protocolsText names revisions, their changed options, and the leader, which they all share.
func protocolsText(list []runner.ReportProtocol) string {
	var words []string
	for _, p := range list {
		words = append(words, strings.Join(append([]string{p.Revision}, setsOf(p)...), " --set "))
	}
	if len(list) == 0 {
		return ""
	}
	return strings.Join(words, ",") + list[0].LeaderFlag()
}

// setsOf returns a protocol's changed options as NAME=TOKEN.
func setsOf(p runner.ReportProtocol) (sets []string) {
	for _, name := range slices.Sorted(maps.Keys(p.Set)) {
		sets = append(sets, name+"="+p.Set[name])
	}
	return sets
}
