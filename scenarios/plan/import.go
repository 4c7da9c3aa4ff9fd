package plan

import (
	"bytes"
	"cmp"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/kafkatool"
)

// ImportOptions name the saved output of Kafka's tools for two clusters.
type ImportOptions struct {
	// Source and Mirror are files or directories with the output of kafka-topics --describe, of kafka-get-offsets (with
	// "earliest" or "latest" in the file name) and of kafka-consumer-groups --describe, and with partition directories that hold
	// a leader-epoch-checkpoint. Groups and checkpoints are optional.
	Source, Mirror []string
	// State is that of the mirror: MIRRORING, PAUSED or STOPPED. If it is empty, the plan lists it as unknown.
	State string
}

// ImportReport is the result of plan import as JSON, schema mirrorsim.import/1.
type ImportReport struct {
	Schema  string   `json:"schema"`  // mirrorsim.import/1
	Plan    string   `json:"plan"`    // the plan file, in YAML
	Missing []string `json:"missing"` // the facts that the output does not show
}

// importedNames are the clusters of an imported plan.
var importedNames = [2]string{"source", "mirror"}

// importer builds a plan file from two clusters.
type importer struct {
	clusters [2]*kafkatool.Cluster
	state    string
	included map[kafkatool.Partition][2]int64 // with their log ends
	body     bytes.Buffer
	unknown  remarks // facts without which no answer is an all-clear
	assumed  remarks // facts that have a default, or that the report asks for
}

// Import writes a plan from saved tool output. Its steps are a failover, or a failback if the state is STOPPED.
func Import(o ImportOptions) (*ImportReport, error) {
	m := &importer{state: cmp.Or(strings.ToUpper(o.State), "MIRRORING"), included: map[kafkatool.Partition][2]int64{}}
	if known := []string{"MIRRORING", "PAUSED", "STOPPED"}; !slices.Contains(known, m.state) {
		return nil, &format.InputError{Word: clip(o.State), Message: "--state " + clip(o.State) + ": not a state to import", Want: known}
	}
	if o.State == "" {
		m.unknown.add("", "the mirror state is assumed to be MIRRORING; --state gives it")
	}
	for c, paths := range [2][]string{o.Source, o.Mirror} {
		if err := m.read(c, paths); err != nil {
			return nil, err
		}
	}
	m.checkDistinct(o)
	m.writeTopics()
	if len(m.included) == 0 {
		return nil, &format.InputError{Message: "no partition is described in full on both clusters",
			Want: []string{"output for the same topics from --source and --mirror"}}
	}
	m.writeSteps(m.writeGroups())
	m.unknown.add("", "producers and their rates: add producers, or producers: {} for none")
	m.assumed.add("", "the age of the output and brokers that are down: add measured and down")
	m.assumed.add("", "records above the high watermark, which kafka-get-offsets does not show")
	r := &ImportReport{Schema: "mirrorsim.import/1", Plan: m.text(), Missing: slices.Concat(m.unknown.lines(), m.assumed.lines())}
	if _, err := Parse("the imported plan", []byte(r.Plan)); err != nil {
		return nil, err
	}
	return r, nil
}

func (m *importer) read(c int, paths []string) error {
	flag := "--" + importedNames[c]
	x, err := kafkatool.Read(paths)
	if _, located := err.(*format.SyntaxError); located {
		return err
	} else if err != nil {
		word := flag
		if bad, ok := errors.AsType[*fs.PathError](err); ok {
			word = bad.Path
		}
		return &format.InputError{Word: word, Message: flag + ": " + err.Error(), Want: []string{"saved tool output and log directories"}}
	}
	missing := cmp.Or(when(x.Topics == nil, "kafka-topics --describe"), when(x.Earliest == nil, "kafka-get-offsets --time earliest"),
		when(x.Latest == nil, "kafka-get-offsets --time latest"))
	if missing != "" {
		return &format.InputError{Word: flag, Message: strings.Join(append([]string{flag}, paths...), " ") + ": found no output of " + missing,
			Want: []string{"a directory or files with that output"}}
	}
	for _, path := range x.Skipped {
		m.assumed.add(filepath.Base(path), "skipped, not the output of a known tool")
	}
	if x.Groups != nil && len(x.Groups) == 0 {
		m.assumed.add("", "the kafka-consumer-groups output of the "+importedNames[c]+" is empty, taken to mean that it has no groups")
	}
	m.clusters[c] = x
	return nil
}

// checkDistinct notes a file or directory that is given for both clusters, under any name.
func (m *importer) checkDistinct(o ImportOptions) {
	for _, source := range o.Source {
		a, errA := os.Stat(source)
		for _, mirror := range o.Mirror {
			if b, errB := os.Stat(mirror); errA == nil && errB == nil && os.SameFile(a, b) {
				m.unknown.add(source, "given as both --source and --mirror, so a cluster is compared with itself")
			}
		}
	}
}

// logEnd returns the highest log end that any file shows, and notes where the files disagree.
func (m *importer) logEnd(c int, p kafkatool.Partition) int64 {
	x := m.clusters[c]
	end := x.Latest[p]
	differs := func(witness string, offset int64) {
		m.unknown.add(p.String(), "on the "+importedNames[c]+", kafka-get-offsets and "+witness+
			" disagree about the log end; the highest is used, and the log may still be growing")
		end = max(end, offset)
	}
	for _, offset := range x.GroupEnds[p] {
		if offset != x.Latest[p] {
			differs("kafka-consumer-groups", offset)
		}
	}
	if epochs := x.Epochs[p]; epochs != nil && epochs[len(epochs)-1].Start > end {
		differs("leader-epoch-checkpoint", epochs[len(epochs)-1].Start)
	}
	return end
}

// sortedKeys returns the keys of two maps, each once.
func sortedKeys[V any](a, b map[string]V) []string {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b))
	slices.Sort(keys)
	return slices.Compact(keys)
}

// side gathers a partition on one cluster. It returns false if the output lacks part of it.
func (m *importer) side(c int, p kafkatool.Partition) (Side, bool) {
	x := m.clusters[c]
	a, described := x.Topics[p.Topic].Partitions[p.Index]
	start, hasStart := x.Earliest[p]
	end, hasEnd := x.Latest[p]
	if why := cmp.Or(when(!described, "kafka-topics does not list it"), when(!hasStart || !hasEnd, "its offsets are missing"),
		when(start > end, "its earliest offset is above its latest")); why != "" {
		m.unknown.add(p.String(), "left out, since on the "+importedNames[c]+" "+why)
		return Side{}, false
	}
	s := Side{Replicas: a.Replicas, Start: start, End: m.logEnd(c, p)}
	if a.Leader >= 0 { // it leads by coming first, so that the plan stays valid when brokers are marked as down
		s.ISR = append([]int64{a.Leader}, slices.DeleteFunc(slices.Clone(a.ISR), func(b int64) bool { return b == a.Leader })...)
	}
	for _, e := range x.Epochs[p] {
		s.Epochs = append(epochsBelow(s.Epochs, e.Start), EpochStart{int64(e.Epoch), e.Start})
	}
	if s.Epochs == nil {
		m.assumed.add(p.String(), "leader epochs, which only leader-epoch-checkpoint files show")
	}
	return s, true
}

// ownEpochStart returns the first offset of an epoch that the mirror has and did not copy from the source.
func ownEpochStart(source, mirror *Side) (offset int64, found bool) {
	if source.Epochs == nil {
		return 0, false
	}
	for _, e := range mirror.Epochs {
		copied := epochAt(source.Epochs, e.Start).Epoch == e.Epoch && e.Start < source.End
		if e.Start > max(source.Start, mirror.Start) {
			copied = copied && slices.Contains(source.Epochs, e)
		}
		if !copied && e.Start >= source.Start && e.Start < mirror.End {
			return e.Start, e.Start > mirror.Start || e.Start == 0 // retention moves the first entry
		}
	}
	return 0, false
}

// failoverOffset infers mirrored-end for a STOPPED partition. For another it notes signs of a failover, and returns false.
func (m *importer) failoverOffset(p kafkatool.Partition, source, mirror *Side) (int64, bool) {
	offset, found := ownEpochStart(source, mirror)
	switch {
	case m.state != "STOPPED":
		if found || mirror.End > source.End {
			m.unknown.add(p.String(), "the mirror has records that the source lacks: it was failed over, or measured after the source")
		}
		return 0, false
	case found:
		m.assumed.add(p.String(), "the failover offset: mirrored-end is where the mirror's first own epoch starts")
		return offset, true
	}
	m.unknown.add(p.String(), "mirrored-end is only an upper bound; mirrorsim audit finds the offset in the logs")
	return min(source.End, mirror.End), true
}
