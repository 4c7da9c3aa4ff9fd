package drive

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"time"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/brokers/internal/outcome"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/kafka/cluster"
)

// Run is one real run of a model's script. Batch.Run fills in the other exported fields.
type Run struct {
	*outcome.Model
	Kafka  string // version and commit
	Prefix string // of its topics, mirrors, groups and transactional ids
	Actual outcome.Trace
	Faults []Fault
	Outage Outage // the longest; zero if no fault was held
	Err    error  // why the run broke off or could not be judged

	sites     map[string]*site
	history   *history
	outages   outages
	producers map[on]*producer
	consumers map[on]*consumer
	sources   map[on]string // by mirror
	desired   map[on]desire // by topic
	placed    map[format.TP]bool
	produced  uint64
	described map[*site][]description // by the mirror tool, after the last step
}

// on is a client, mirror or topic on a cluster.
type on struct{ name, cluster string }

// desire is the last accepted mirror request for a topic.
type desire struct {
	mirror string
	state  record.Desired
}

func (r *Run) begin(sites map[string]*site, prefix string) {
	r.sites, r.Prefix, r.Kafka, r.history = sites, prefix, sites[r.Scenario.Clusters[0].Name].Version(), newHistory(r.Prediction)
	r.producers, r.consumers = map[on]*producer{}, map[on]*consumer{}
	r.sources, r.desired, r.placed = map[on]string{}, map[on]desire{}, map[format.TP]bool{}
}

// name returns the name that the brokers see.
func (r *Run) name(name string) string {
	if format.Internal(name) {
		return name
	}
	return r.Prefix + name
}

func (r *Run) runSteps(ctx context.Context, o Observer) error {
	o.Waiting(r, "its topics and mirrors to be created")
	if err := r.declare(ctx); err != nil {
		return fmt.Errorf("creating the topics and mirrors: %w", err)
	}
	for _, step := range r.Steps {
		if err := r.runStep(ctx, step.Do, o); err != nil {
			return fmt.Errorf("%s: %w", step.Do.AppendText(nil), err)
		}
		o.Stepped()
	}
	return nil
}

func (r *Run) declare(ctx context.Context) (err error) {
	for _, t := range r.Scenario.Topics {
		if err == nil && !t.Absent && !format.Internal(t.Name) {
			err = r.sites[t.On].createTopic(ctx, r.name(t.Name), &t)
		}
	}
	for _, m := range r.Scenario.Mirrors {
		if err == nil && !m.Absent {
			err = r.createMirror(ctx, &m, m.From)
		}
	}
	if err == nil {
		_, err = r.settle(ctx, 0, func(f outcome.Facts) bool { return len(f.Differing(r.Initial)) == 0 })
	}
	return err
}

func (r *Run) runStep(ctx context.Context, a format.Act, o Observer) error {
	step, begun := "`"+string(a.AppendText(nil))+"`", time.Now()
	o.Waiting(r, step+" to complete")
	result, err := resultOf(r.do(ctx, a))
	if err != nil {
		return err
	}
	r.outages.observe(a, begun, time.Now())
	r.Outage = r.outages.longest()
	o.Waiting(r, "the brokers to settle after "+step)
	with := func(f outcome.Facts) outcome.Trace {
		f = maps.Clone(f)
		f.SetResult(a, result)
		if consume, ok := a.(*format.Consume); ok && result == "" { // a consumer fails in its poll, after the step has returned
			f.SetResult(a, r.consumeResult(consume))
		}
		return append(r.Actual, f)
	}
	// After a difference nothing is worth waiting for, except that the last quiet point is judged.
	differed := !r.Expects(r.Actual) && len(r.Actual)+1 < len(r.Steps)
	expected := func(f outcome.Facts) bool { return differed || r.Expects(with(f)) }
	var least time.Duration
	if !differed && r.Decisive(r.Actual) { // a late sync or retry must not be taken for another build's behavior
		least = slowSync
	}
	facts, err := r.settle(ctx, least, expected)
	if err != nil {
		return err
	}
	moved, err := r.place(ctx)
	if err == nil && moved {
		facts, err = r.settle(ctx, 0, expected)
	}
	if compact, ok := a.(*format.Compact); ok && err == nil {
		err = r.at(compact.Partition.Cluster, func(s *site) error { return s.setCleaner(ctx, false) })
	}
	if err == nil {
		r.Actual = with(facts)
	}
	return err
}

const (
	pollInterval = time.Second
	slowSync     = 30 * time.Second // one round of metadata syncs on a busy machine
	patience     = 4 * slowSync
	settleLimit  = 5 * time.Minute
)

func duration(d id.Duration) time.Duration { return time.Duration(d) * time.Microsecond }

// quietWindow returns how long nothing may change before a quiet point: two metadata syncs, if there are any.
func (r *Run) quietWindow() time.Duration {
	if len(r.Scenario.Mirrors) == 0 {
		return pollInterval
	}
	return 2 * duration(r.Settings.MetadataRefresh)
}

// settle waits for a quiet point. Unexpected facts count only after a much longer wait, so that a slow machine is not taken for a
// model difference.
func (r *Run) settle(ctx context.Context, least time.Duration, expected func(outcome.Facts) bool) (outcome.Facts, error) {
	window := r.quietWindow()
	ctx, cancel := context.WithTimeout(ctx, settleLimit)
	defer cancel()
	var last outcome.Facts
	for begun, since := time.Now(), time.Now(); ; {
		facts, err := r.observe(ctx)
		if err != nil || last == nil || len(facts.Changed(last)) > 0 {
			last, since = facts, time.Now()
		}
		if time.Since(since) >= window && time.Since(begun) >= least && (expected(facts) || time.Since(begun) >= patience) {
			return facts, nil
		}
		for _, s := range r.sites {
			if err := s.Err(); err != nil {
				return nil, err
			}
		}
		if cluster.Sleep(ctx, pollInterval) != nil {
			return nil, fmt.Errorf("no quiet point within %v: %w", settleLimit, cmp.Or(err, errors.New("the partitions kept changing")))
		}
	}
}
