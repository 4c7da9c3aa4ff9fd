package audit

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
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

// input is the directories of one side.
type input struct {
	side     Side
	replicas map[string][]kafkalog.Replica // by partition name
	selects  bool                          // every path is a partition directory
	stored   map[partitionID]kafkalog.LastMirrored

	clusterID string // from meta.properties; empty if there is none
}

var clusterIDLine = regexp.MustCompile(`(?m)^cluster\.id=(\S+)`)

type partitionID struct {
	topicID string
	index   int32
}

func openInput(side Side, paths []string, r *Report) (*input, error) {
	in := &input{side, map[string][]kafkalog.Replica{}, len(paths) > 0, map[partitionID]kafkalog.LastMirrored{}, ""}
	var cluster kafkalog.Cluster
	for _, path := range paths {
		single, err := cluster.Add(path)
		if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
			err = pathErr.Err
		}
		if err != nil {
			return nil, &format.InputError{Word: path, Message: fmt.Sprintf("%s %s: %v", side, path, err),
				Want: []string{"a partition directory, a Kafka log directory, or a directory above those"}}
		}
		in.selects = in.selects && single
	}
	for _, err := range cluster.Errors {
		r.Inconclusive = append(r.Inconclusive, err.Error())
	}
	r.Skipped = append(r.Skipped, cluster.Inactive...)
	logDirs := map[string]bool{}
	for _, replica := range cluster.Replicas {
		logDirs[filepath.Dir(replica.Resolved)] = true
		if topic, _, _ := kafkalog.SplitName(replica.Name); in.selects || !slices.Contains(internalTopics, topic) {
			in.replicas[replica.Name] = append(in.replicas[replica.Name], replica)
		} else {
			r.Skipped = append(r.Skipped, replica.Dir)
		}
	}
	for _, dir := range slices.Sorted(maps.Keys(logDirs)) {
		meta, _ := os.ReadFile(filepath.Join(dir, "meta.properties")) // copies of a log directory often lack it
		if m := clusterIDLine.FindSubmatch(meta); m != nil {
			in.clusterID = string(m[1])
		}
		if err := in.readStored(dir); err != nil {
			r.Warnings = append(r.Warnings, fmt.Sprintf("part of the %s's %s is ignored: %v", side, mirrorStateTopic, err))
		}
	}
	return in, nil
}

// readStored loads the LMEs in a log directory's __mirror_state. If a partition has several, the newest wins.
func (in *input) readStored(logDir string) (first error) {
	entries, _ := os.ReadDir(logDir) // the parent of a partition directory need not be readable
	for _, e := range entries {
		if topic, _, _ := kafkalog.SplitName(e.Name()); topic != mirrorStateTopic {
			continue
		}
		found, err := kafkalog.ReadLastMirrored(filepath.Join(logDir, e.Name()))
		first = cmp.Or(first, err)
		for key, v := range found {
			id := partitionID{key.TopicID, key.Partition}
			if old, ok := in.stored[id]; !ok || cmp.Or(cmp.Compare(v.Timestamp, old.Timestamp), cmp.Compare(v.Epoch, old.Epoch)) > 0 {
				in.stored[id] = v
			}
		}
	}
	return first
}

// match returns the names of the partitions to audit. Partition directories select their namesakes on the other side.
// If both sides are partition directories and one has a single name, all are replicas of one partition whatever their names.
func match(source, mirror *input) ([]string, error) {
	s, m := slices.Sorted(maps.Keys(source.replicas)), slices.Sorted(maps.Keys(mirror.replicas))
	common := slices.ContainsFunc(s, func(name string) bool { return mirror.replicas[name] != nil })
	names := slices.Concat(s, m)
	switch {
	case !common && source.selects && mirror.selects && min(len(s), len(m)) == 1:
		source.merge(s[0])
		mirror.merge(s[0])
		return s[:1], nil
	case !common && (source.selects || mirror.selects):
		return nil, errors.New("the source and the mirror have no partition in common, apart from internal topics")
	case source.selects && !mirror.selects:
		names = s
	case mirror.selects && !source.selects:
		names = m
	}
	slices.SortFunc(names, func(a, b string) int {
		aTopic, aIndex, _ := kafkalog.SplitName(a)
		bTopic, bIndex, _ := kafkalog.SplitName(b)
		return cmp.Or(cmp.Compare(aTopic, bTopic), cmp.Compare(aIndex, bIndex), cmp.Compare(a, b))
	})
	return slices.Compact(names), nil
}

// merge files all replicas under one name.
func (in *input) merge(name string) {
	in.replicas = map[string][]kafkalog.Replica{name: slices.Concat(slices.Collect(maps.Values(in.replicas))...)}
}
