package audit

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/kafkalog"
)

const mirrorStateTopic = "__mirror_state"

// internalTopics belong to one cluster and are never mirrored byte for byte.
var internalTopics = []string{
	"__cluster_metadata", "__consumer_offsets", mirrorStateTopic, "__remote_log_metadata", "__share_group_state",
	"__transaction_state",
}

// input is one of the two directories given to Run.
type input struct {
	side     Side
	path     string
	resolved string            // path, absolute and without symbolic links
	single   string            // the partition's name if path is a partition directory
	dirs     map[string]string // partition directories by name
	starts   map[string]int64  // checkpointed log start offsets by name
	stored   map[partitionID]kafkalog.LastMirrored
	records  kafkalog.Records // shared by all partitions for its buffers
}

type partitionID struct {
	topicID string
	index   int32
}

func openInput(side Side, path string, r *Report) (*input, error) {
	listing, err := kafkalog.List(path)
	if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
		err = pathErr.Err
	}
	if err != nil {
		return nil, notLogs(side, path, err.Error())
	}
	in := &input{side: side, path: path, dirs: map[string]string{}}
	if in.resolved, err = filepath.Abs(path); err != nil {
		return nil, err
	}
	if in.resolved, err = filepath.EvalSymlinks(in.resolved); err != nil {
		return nil, err
	}
	logDir := path
	switch {
	case listing.HasSegments:
		logDir, in.single = filepath.Split(in.resolved)
		in.dirs[in.single] = path
		listing, _ = kafkalog.List(logDir) // only to find __mirror_state, which is optional
	case len(listing.Partitions) == 0:
		return nil, notLogs(side, path, "found no partition directories (such as orders-0) and no .log segments")
	default:
		in.addPartitions(listing, r)
	}
	if err := in.readStored(logDir, listing.Partitions); err != nil {
		r.Warnings = append(r.Warnings, fmt.Sprintf("the %s's %s is ignored: %v", side, mirrorStateTopic, err))
	}
	in.starts, err = kafkalog.LogStarts(logDir)
	return in, err
}

func notLogs(side Side, path, cause string) error {
	return &format.InputError{Word: path, Message: fmt.Sprintf("%s %s: %s", side, path, cause),
		Want: []string{"a Kafka log directory or partition directory"}}
}

func (in *input) addPartitions(listing kafkalog.Listing, r *Report) {
	for _, name := range slices.Concat(listing.Partitions, listing.Inactive) {
		dir := filepath.Join(in.path, name)
		if topic, _, ok := kafkalog.SplitName(name); ok && !slices.Contains(internalTopics, topic) {
			in.dirs[name] = dir
		} else {
			r.Skipped = append(r.Skipped, dir)
		}
	}
}

// readStored loads the LMEs in __mirror_state. If several mirrors stored one for a partition, the newest wins.
func (in *input) readStored(logDir string, names []string) error {
	stored := map[partitionID]kafkalog.LastMirrored{}
	for _, name := range names {
		if topic, _, _ := kafkalog.SplitName(name); topic != mirrorStateTopic {
			continue
		}
		found, err := kafkalog.ReadLastMirrored(filepath.Join(logDir, name))
		if err != nil {
			return err
		}
		for key, v := range found {
			id := partitionID{key.TopicID, key.Partition}
			if old, ok := stored[id]; !ok || cmp.Or(cmp.Compare(v.Timestamp, old.Timestamp), cmp.Compare(v.Epoch, old.Epoch)) > 0 {
				stored[id] = v
			}
		}
	}
	in.stored = stored
	return nil
}

// match returns the names of the partitions to audit. Two partition directories are compared whatever their names, under
// the source's. One partition directory selects its namesake in a log directory.
func match(source, mirror *input) ([]string, error) {
	if source.single != "" && mirror.single != "" {
		mirror.dirs = map[string]string{source.single: mirror.path}
	}
	names := slices.Collect(maps.Keys(source.dirs))
	if !slices.ContainsFunc(names, func(name string) bool { return mirror.dirs[name] != "" }) {
		return nil, fmt.Errorf("%s and %s have no partition in common, apart from internal topics", source.path, mirror.path)
	}
	if name := cmp.Or(source.single, mirror.single); name != "" {
		return []string{name}, nil
	}
	names = slices.AppendSeq(names, maps.Keys(mirror.dirs))
	slices.SortFunc(names, func(a, b string) int {
		aTopic, aIndex, _ := kafkalog.SplitName(a)
		bTopic, bIndex, _ := kafkalog.SplitName(b)
		return cmp.Or(cmp.Compare(aTopic, bTopic), cmp.Compare(aIndex, bIndex), cmp.Compare(a, b))
	})
	return slices.Compact(names), nil
}
