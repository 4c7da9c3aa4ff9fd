package drive

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"reflect"
	"slices"
	"sync"

	"mirrorsim/model/id"
	"mirrorsim/scenarios/brokers/internal/outcome"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/kafka/cluster"
)

// Batch is runs that share their clusters and run at the same time.
type Batch struct {
	Runs  []*Run
	needs map[string]need // by cluster
}

// need is what a script requires of a cluster.
type need struct {
	spec     cluster.Spec
	internal []format.Topic
}

// maxBatch keeps a broker's metadata sync, which handles one mirror at a time, within its interval.
const maxBatch = 20

// Batches groups runs. One with faults or other cluster-wide steps gets clusters of its own.
func Batches(runs []*Run) (batches []*Batch) {
	for _, r := range runs {
		needs := map[string]need{}
		for _, c := range r.Scenario.Clusters {
			needs[c.Name] = r.needOf(c)
		}
		i := slices.IndexFunc(batches, func(b *Batch) bool { return !r.exclusive() && b.admits(needs) })
		if i < 0 {
			i, batches = len(batches), append(batches, &Batch{needs: needs})
		}
		batches[i].Runs = append(batches[i].Runs, r)
		maps.Copy(batches[i].needs, needs)
	}
	return batches
}

func (b *Batch) admits(needs map[string]need) bool {
	for name, n := range needs {
		if other, ok := b.needs[name]; ok && !reflect.DeepEqual(n, other) {
			return false
		}
	}
	return len(b.Runs) < maxBatch && !b.Runs[0].exclusive()
}

func all[A format.Act](A) bool { return true }

func (r *Run) exclusive() bool {
	return outcome.Has(r.Steps, all[*format.Fault]) || outcome.Has(r.Steps, all[*format.Compact]) ||
		outcome.Has(r.Steps, func(a format.Act) bool { return slices.ContainsFunc(format.TopicsIn(a), format.Internal) })
}

func (r *Run) needOf(c format.Cluster) need {
	ms := func(d id.Duration) string { return fmt.Sprint(int64(d / id.Millisecond)) }
	s := &r.Settings
	n := need{spec: cluster.Spec{Name: c.Name, Brokers: c.Brokers, Config: map[string]string{
		"min.insync.replicas":                           fmt.Sprint(defaultMinISR(c.Brokers)),
		"transaction.max.timeout.ms":                    ms(s.TxnTimeout),
		"mirror.metadata.refresh.interval.ms":           ms(s.MetadataRefresh),
		"mirror.failed.retry.initial.backoff.ms":        ms(s.FailureRetry),
		"mirror.failed.retry.max.backoff.ms":            ms(s.FailureRetryMax),
		"mirror.failed.retry.max.attempts":              fmt.Sprint(s.FailureAttempts),
		"log.initial.task.delay.ms":                     "0",
		"log.retention.check.interval.ms":               "86400000", // a day, so the model's retention check is not compared
		"log.flush.start.offset.checkpoint.interval.ms": "2000",     // the audit reads the checkpoint
	}}}
	for _, internal := range []struct{ topic, configPrefix string }{
		{format.StateTopic, "mirror.state.topic"},
		{format.GroupTopic, "offsets.topic"},
		{format.TransactionTopic, "transaction.state.log"},
	} {
		t := r.Scenario.InternalTopic(internal.topic, c.Name, s)
		t.Pos = format.Pos{}
		n.internal = append(n.internal, t)
		n.spec.Config[internal.configPrefix+".num.partitions"] = fmt.Sprint(t.Partitions)
	}
	if outcome.Has(r.Steps, all[*format.Compact]) {
		maps.Copy(n.spec.Config, cleanerConfig)
	}
	for _, step := range r.Steps {
		if a, ok := step.Do.(*format.Fault); ok {
			t := a.Plan.Fault.Target
			if home, _ := r.Broker(t.Node); home == c.Name {
				n.spec.SeparateController = true
			} else if peer := map[string]string{t.Node: t.Peer, t.Peer: t.Node}[c.Name]; peer != "" && !slices.Contains(n.spec.Links, peer) {
				n.spec.Links = append(n.spec.Links, peer)
			}
		}
	}
	if !n.spec.SeparateController { // no broker is to fail, so a busy machine must not get one fenced
		n.spec.Config["broker.session.timeout.ms"] = "120000"
	}
	return n
}

func defaultMinISR(brokers int) int { return (&format.Topic{Replicas: brokers}).MinInSync() }

// Observer is told how a batch advances. Its functions are called concurrently.
type Observer struct {
	Stepped func()                    // after each step of a run
	Waiting func(r *Run, what string) // when a run begins to wait for something else
	Ended   func(*Run)                // once a run is judged or has broken off; never for a run that ctx has cut short
}

// Run starts the clusters in dir, completes every run and stops the clusters. The error is for clusters that did not start.
func (b *Batch) Run(ctx context.Context, kafka *cluster.Kafka, dir string, o Observer) error {
	sites := map[string]*site{}
	var started sync.WaitGroup
	errs := make([]error, len(b.needs))
	for i, name := range slices.Sorted(maps.Keys(b.needs)) {
		s := &site{}
		sites[name] = s
		defer s.close()
		started.Go(func() { errs[i] = s.start(ctx, kafka, filepath.Join(dir, name), b.needs[name]) })
	}
	started.Wait()
	if err := errors.Join(errs...); err != nil {
		return err
	}
	var ended sync.WaitGroup
	for i, r := range b.Runs {
		r.begin(sites, fmt.Sprintf("r%d-", i+1))
		ended.Go(func() {
			defer r.closeConsumers()
			if r.Err = r.runSteps(ctx, o); r.Err == nil {
				o.Waiting(r, "the final read of every partition")
				r.Err = r.judge(ctx)
			}
			if ctx.Err() == nil {
				o.Ended(r)
			}
		})
	}
	ended.Wait()
	return nil
}
