package audit

import (
	"context"
	"fmt"
	"maps"
	"slices"
)

// Options are the optional inputs of Run.
type Options struct {
	// LME gives last mirrored epochs by partition name, such as "orders-0". The key "" applies to all other partitions.
	// An entry overrides the logs and predicts a failback that truncates the source.
	LME map[string]LME
	// Progress, if not nil, is called after each partition.
	Progress func(done, total int)
}

// Run audits source against mirror. Each is a broker's log directory or one partition directory. Corrupt segments are
// part of the report. An error means that the input could not be read, had nothing to compare, or that ctx was canceled.
func Run(ctx context.Context, source, mirror string, opts Options) (*Report, error) {
	r := &Report{Schema: "mirrorsim.audit/1", Consistent: true}
	s, err := openInput(Source, source, r)
	if err != nil {
		return nil, err
	}
	m, err := openInput(Mirror, mirror, r)
	if err != nil {
		return nil, err
	}
	names, err := match(s, m)
	if err != nil {
		return nil, err
	}
	if s.resolved == m.resolved {
		r.Warnings = append(r.Warnings, "source and mirror are the same directory: only defects within one log can be found")
	}
	for _, name := range slices.Sorted(maps.Keys(opts.LME)) {
		if name != "" && (s.dirs[name] == "" || m.dirs[name] == "") {
			return nil, fmt.Errorf("an LME is given for %q, which is not a partition on both sides", name)
		}
	}
	for i, name := range names {
		p := Partition{Partition: name}
		if err := auditPartition(ctx, &p, s, m, opts.lmeOf(name)); err != nil {
			return nil, err
		}
		p.Status = p.status()
		r.Consistent = r.Consistent && p.Status != Diverged && p.Status != Defective
		r.Partitions = append(r.Partitions, p)
		if opts.Progress != nil {
			opts.Progress(i+1, len(names))
		}
	}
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

func auditPartition(ctx context.Context, p *Partition, source, mirror *input, given *LME) error {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	shared := sharedTransactions{}
	var logs []*scan
	for _, in := range []*input{source, mirror} {
		if in.dirs[p.Partition] == "" {
			continue
		}
		s, err := newScan(ctx, fail, in, p, shared)
		if err != nil {
			return err
		}
		defer s.reader.Close()
		logs = append(logs, s)
	}
	if len(logs) == 1 {
		logs[0].finish()
		return context.Cause(ctx)
	}
	c := comparison{result: p, source: logs[0], mirror: logs[1], shared: shared}
	c.run()
	c.predictFailback(given)
	c.checkKeys(maxPendingKeys)
	return context.Cause(ctx)
}
