package audit

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/kafkalog"
)

// Options are the optional inputs of Run and RunClusters.
type Options struct {
	// LME gives last mirrored epochs by partition name, such as "orders-0". The key "" applies to all other partitions.
	// An entry overrides the logs and predicts a failback that truncates the source.
	LME map[string]LME
	// Exclude has regular expressions. A topic whose whole name matches one is not read, and is listed in Report.Excluded.
	Exclude []string
	// Progress, if not nil, is called after each partition.
	Progress func(done, total int)
}

// Run is RunClusters for one directory on each side.
func Run(ctx context.Context, source, mirror string, opts Options) (*Report, error) {
	return RunClusters(ctx, []string{source}, []string{mirror}, opts)
}

// RunClusters audits a source cluster against its mirror. Each path is a partition directory, a broker's log directory,
// or a directory above those. Files that are corrupt or unreadable are part of the report. An error means that a path or
// an option is wrong, or that ctx was canceled.
func RunClusters(ctx context.Context, sources, mirrors []string, opts Options) (*Report, error) {
	r := &Report{Schema: "mirrorsim.audit/1", Partitions: []Partition{}}
	for _, pattern := range opts.Exclude {
		if _, err := regexp.Compile(pattern); err != nil {
			return nil, &format.InputError{
				Word:    pattern,
				Message: fmt.Sprintf("cannot exclude %.60q", pattern),
				Want:    []string{"a regular expression"},
			}
		}
	}
	exclude, err := regexp.Compile("^(?:" + strings.Join(opts.Exclude, ")$|^(?:") + ")$")
	if err != nil { // such as an unterminated \Q
		return nil, fmt.Errorf("cannot exclude %.60q: %w", opts.Exclude, err)
	}
	s, sourceErr := openInput(ctx, Source, sources, exclude, r)
	m, mirrorErr := openInput(ctx, Mirror, mirrors, exclude, r)
	if err := cmp.Or(sourceErr, mirrorErr); err != nil {
		return nil, err
	}
	names, err := match(s, m)
	if err != nil {
		return nil, err
	}
	for _, name := range slices.Sorted(maps.Keys(opts.LME)) {
		if name != "" && (s.replicas[name] == nil || m.replicas[name] == nil) {
			return nil, fmt.Errorf("an LME is given for %q, which is not a partition on both sides", name)
		}
	}
	buffers, topicIDs := new([2]kafkalog.Records), make([]string, len(names))
	for i, name := range names {
		a := partitionAudit{ctx: ctx, result: &Partition{Partition: name}, buffers: buffers}
		if err := a.run(s, m, opts.lmeOf(name)); err != nil {
			return nil, err
		}
		r.add(a.result)
		topicIDs[i] = a.replicas[0].files.TopicID
		if opts.Progress != nil {
			opts.Progress(i+1, len(names))
		}
	}
	if r.Compared.Partitions == 0 {
		r.Inconclusive = append(r.Inconclusive, "nothing was compared between the source and the mirror")
	}
	if open := r.unaccounted(topicIDs, s, m); len(open) > 0 {
		r.Inconclusive = append(r.Inconclusive, fmt.Sprintf("%s could not be accounted for, such as %s", plural(len(open), "partition"), open[0]))
	}
	r.noteMissing(slices.Concat(s.missing, m.missing))
	if s.clusterID != "" && s.clusterID == m.clusterID {
		r.Inconclusive = append(r.Inconclusive, "the source and the mirror have the same cluster.id in meta.properties")
	}
	if s.unindexed || m.unindexed {
		r.Warnings = append(r.Warnings, "transaction indexes were not checked for segments without any index file")
	}
	r.Excluded, r.Consistent = slices.Compact(slices.Sorted(slices.Values(r.Excluded))), r.ExitStatus() == 0
	return r, nil
}

// noteMissing makes the audit inconclusive if a broker has lost a replica of an audited topic.
func (r *Report) noteMissing(missing []kafkalog.Replica) {
	topics := map[string]bool{}
	for _, p := range r.Partitions {
		topic, _, _ := kafkalog.SplitName(p.Partition)
		topics[topic] = true
	}
	for _, x := range missing {
		if topic, _, _ := kafkalog.SplitName(x.Name); topics[topic] {
			r.Inconclusive = append(r.Inconclusive, x.Dir+" is missing, but the broker's checkpoint lists it")
		}
	}
}

// unaccounted lists the partitions that lack evidence. One may be on one side only if the mirror's __mirror_state shows that its
// topic is not mirrored. That takes a complete copy, which also lists every topic that is on both sides.
func (r *Report) unaccounted(topicIDs []string, source, mirror *input) (names []string) {
	complete := mirror.stateComplete
	for i, p := range r.Partitions {
		complete = complete && (p.Source == nil || p.Mirror == nil || mirror.mirrored[topicIDs[i]])
	}
	for i, id := range topicIDs {
		p := &r.Partitions[i]
		switch {
		case p.Source != nil && p.Mirror != nil:
		case source.mirrored[id] || mirror.mirrored[id]:
			p.doubt("__mirror_state shows that its topic is mirrored")
		case !complete || id == "":
			p.doubt("no complete __mirror_state shows that it is not mirrored; add brokers or exclude the topic")
		}
		if p.Status == NoOverlap || len(p.Unaccounted) > 0 {
			names = append(names, p.Partition)
		}
	}
	return names
}

func (o Options) lmeOf(name string) *LME {
	for _, key := range []string{name, ""} {
		if lme, ok := o.LME[key]; ok {
			return &lme
		}
	}
	return nil
}
