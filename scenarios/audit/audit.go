package audit

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"mirrorsim/scenarios/internal/kafkalog"
)

// Options are the optional inputs of Run and RunClusters.
type Options struct {
	// LME gives last mirrored epochs by partition name, such as "orders-0". The key "" applies to all other partitions.
	// An entry overrides the logs and predicts a failback that truncates the source.
	LME map[string]LME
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
	s, err := openInput(Source, sources, r)
	if err != nil {
		return nil, err
	}
	m, err := openInput(Mirror, mirrors, r)
	if err != nil {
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
	buffers, unread := new([2]kafkalog.Records), map[string]bool{}
	for i, name := range names {
		a := partitionAudit{ctx: ctx, result: &Partition{Partition: name}, buffers: buffers}
		if err := a.run(s, m, opts.lmeOf(name)); err != nil {
			return nil, err
		}
		r.add(a.result)
		unread[name] = a.unread
		if opts.Progress != nil {
			opts.Progress(i+1, len(names))
		}
	}
	if r.Compared.Partitions == 0 {
		r.Inconclusive = append(r.Inconclusive, "nothing was compared between the source and the mirror")
	} else if missed := r.uncompared(unread); len(missed) > 0 {
		r.Inconclusive = append(r.Inconclusive, fmt.Sprintf("%s of mirrored topics could not be compared in full, such as %s",
			plural(len(missed), "partition"), missed[0]))
	}
	if s.clusterID != "" && s.clusterID == m.clusterID {
		r.Inconclusive = append(r.Inconclusive, "the source and the mirror have the same cluster.id in meta.properties")
	}
	r.Consistent = r.ExitStatus() == 0
	return r, nil
}

// uncompared lists the partitions that have no overlap, are partly unread, or are on one side although their topic is on both.
func (r *Report) uncompared(unread map[string]bool) (names []string) {
	onSource, onMirror := map[string]bool{}, map[string]bool{}
	for _, p := range r.Partitions {
		topic, _, _ := kafkalog.SplitName(p.Partition)
		onSource[topic], onMirror[topic] = onSource[topic] || p.Source != nil, onMirror[topic] || p.Mirror != nil
	}
	for _, p := range r.Partitions {
		topic, _, _ := kafkalog.SplitName(p.Partition)
		if onSource[topic] && onMirror[topic] && (p.Source == nil || p.Mirror == nil || p.Status == NoOverlap || unread[p.Partition]) {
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
