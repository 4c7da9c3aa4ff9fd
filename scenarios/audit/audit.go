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
	"mirrorsim/scenarios/internal/kafka/logdir"
)

// Options are the optional inputs of Run and RunClusters.
type Options struct {
	// LME gives last mirrored epochs by partition name, such as "orders-0". The key "" applies to all other partitions.
	// An entry overrides the logs and predicts a failback that truncates the source. The audit fails if that failback would remove
	// a record that the mirror lacks.
	LME map[string]LME
	// Exclude has regular expressions. A topic whose whole name matches one is not read, and is listed in Report.Excluded.
	// A topic that only __mirror_state has is matched by its id.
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
	e := estate{Report: r, source: s, mirror: m, exclude: exclude}
	buffers := new([2]logdir.Records)
	for i, name := range names {
		a := partitionAudit{ctx: ctx, result: &Partition{Partition: name}, buffers: buffers}
		if err := a.run(s, m, opts.lmeOf(name)); err != nil {
			return nil, err
		}
		r.add(a.result)
		e.ids = append(e.ids, a.id())
		e.ages = append(e.ages, a.age)
		if opts.Progress != nil {
			opts.Progress(i+1, len(names))
		}
	}
	e.conclude()
	return r, nil
}

func (o Options) lmeOf(name string) *LME {
	for _, key := range []string{name, ""} {
		if lme, ok := o.LME[key]; ok {
			return &lme
		}
	}
	return nil
}
