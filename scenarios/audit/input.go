package audit

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path/filepath"
	"regexp"
	"slices"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/kafka/logdir"
	"mirrorsim/scenarios/textfile"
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
	replicas map[string][]logdir.Replica // by partition name
	selects  bool                        // every path is a partition directory
	mirrorState

	clusterID   string          // from meta.properties; empty if there is none
	excludedIDs map[string]bool // of the topics that Options.Exclude matched
	missing     []logdir.MissingReplica
	unindexed   bool // a segment with an aborted transaction has no offset index
}

var (
	clusterIDLine = regexp.MustCompile(`(?m)^cluster\.id=(\S+)`)
	nodeIDLine    = regexp.MustCompile(`(?m)^(?:node|broker)\.id=(\S+)`)
)

// metaProperty returns a value in a log directory's meta.properties, or "". Copies of a log directory often lack the file.
func metaProperty(logDir string, line *regexp.Regexp) string {
	meta, _ := logdir.ReadFile(filepath.Join(logDir, "meta.properties"), 1<<20)
	if m := line.FindSubmatch(meta); m != nil {
		return string(m[1])
	}
	return ""
}

type partitionID struct {
	topicID string
	index   int32
}

func openInput(ctx context.Context, side Side, paths []string, exclude *regexp.Regexp, r *Report) (*input, error) {
	in := &input{side: side, replicas: map[string][]logdir.Replica{}, selects: len(paths) > 0, excludedIDs: map[string]bool{}}
	var cluster logdir.Cluster
	for _, path := range paths {
		single, err := cluster.Add(ctx, path)
		if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
			err = pathErr.Err
		}
		if err != nil {
			return nil, cmp.Or[error](ctx.Err(), &format.InputError{Word: path, Message: textfile.Escape(fmt.Sprintf("%s %s: %v", side, path, err)),
				Want: []string{"a partition directory, a Kafka log directory, or a directory above those"}})
		}
		in.selects = in.selects && single
	}
	for _, err := range cluster.Errors {
		r.Inconclusive = append(r.Inconclusive, err.Error())
	}
	r.Skipped, in.missing = append(r.Skipped, cluster.Inactive...), cluster.Missing
	logDirs := map[string]bool{}
	for _, replica := range cluster.Replicas {
		logDirs[filepath.Dir(replica.Resolved)] = true
		switch topic, _, named := logdir.SplitName(replica.Name); {
		case !in.selects && slices.Contains(internalTopics, topic):
			r.Skipped = append(r.Skipped, replica.Dir)
		case named && exclude.MatchString(topic):
			r.Excluded = append(r.Excluded, topic)
			id, _ := logdir.ReadTopicID(replica.Dir) // an excluded topic's files may be bad
			in.excludedIDs[id] = true
		default:
			in.replicas[replica.Name] = append(in.replicas[replica.Name], replica)
		}
	}
	dirs := slices.Sorted(maps.Keys(logDirs))
	in.readState(dirs, r)
	return in, in.readClusterID(dirs)
}

// readClusterID refuses a side with the brokers of two clusters, where one's replicas would stand in for those that the other lacks.
func (in *input) readClusterID(logDirs []string) error {
	var first string
	for _, dir := range logDirs {
		switch id := metaProperty(dir, clusterIDLine); {
		case id == "" || id == in.clusterID:
		case in.clusterID == "":
			in.clusterID, first = id, dir
		default:
			return errors.New(textfile.Escape(fmt.Sprintf("the %s has brokers of two clusters: cluster.id is %.40s in %s and %.40s in %s",
				in.side, in.clusterID, filepath.Join(first, "meta.properties"), id, filepath.Join(dir, "meta.properties"))))
		}
	}
	return nil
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
		aTopic, aIndex, _ := logdir.SplitName(a)
		bTopic, bIndex, _ := logdir.SplitName(b)
		return cmp.Or(cmp.Compare(aTopic, bTopic), cmp.Compare(aIndex, bIndex), cmp.Compare(a, b))
	})
	return slices.Compact(names), nil
}

// merge files all replicas under one name.
func (in *input) merge(name string) {
	in.replicas = map[string][]logdir.Replica{name: slices.Concat(slices.Collect(maps.Values(in.replicas))...)}
}
