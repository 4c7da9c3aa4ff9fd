package drive

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/brokers/internal/outcome"
	"mirrorsim/scenarios/format"
)

func (r *Run) elect(ctx context.Context, a *format.Elect) error {
	call := r.history.request(a.Partition, typed.AdminCalled{Request: event.AdminRequest(wire.ElectLeaders)})
	p, err := r.locate(ctx, a.Partition)
	if p == nil {
		return call.done(err)
	}
	_, named := r.Broker(a.To)
	if a.To != "" && int32(named) == p.Leader {
		return call.done(kerr.ElectionNotNeeded)
	}
	how := kadm.ElectPreferredReplica
	if a.Unclean {
		how = kadm.ElectLiveReplica
	}
	for n := range p.Replicas { // the model elects the next one in the assignment, so the cyclic order is kept
		i := (slices.Index(p.Replicas, p.Leader) + 1 + n) % len(p.Replicas)
		b := p.Replicas[i]
		if b != p.Leader && p.site.Up(int(b)) && (a.Unclean || slices.Contains(p.ISR, b)) && (a.To == "" || int(b) == named) {
			return call.done(p.lead(ctx, slices.Concat(p.Replicas[i:], p.Replicas[:i]), how))
		}
	}
	return call.done(kerr.EligibleLeadersNotAvailable)
}

// lead assigns the replicas and elects the first one.
func (p *partition) lead(ctx context.Context, replicas []int32, how kadm.ElectLeadersHow) error {
	assigned, err := p.site.admin().AlterPartitionAssignments(ctx, kadm.AlterPartitionAssignmentsReq{p.topic: {p.Partition: replicas}})
	if err = cmp.Or(err, assigned.Error()); err != nil || p.Leader == replicas[0] {
		return err
	}
	elected, err := p.site.admin().ElectLeaders(ctx, how, kadm.TopicsSet{p.topic: {p.Partition: {}}})
	if err = cmp.Or(err, elected[p.topic][p.Partition].Err); errors.Is(err, kerr.ElectionNotNeeded) { // kgo repeated the request
		return nil
	}
	return err
}

// place gives the partitions that Kafka has just placed the model's round-robin leaders. That costs a leader epoch, so it is done
// only on clusters whose brokers the script names.
func (r *Run) place(ctx context.Context) (moved bool, err error) {
	for _, tp := range r.Partitions {
		s, t := r.sites[tp.Cluster], r.Scenario.TopicOf(tp.Cluster, tp.Topic)
		named := s.SeparateController || outcome.Has(r.Steps, func(a *format.Elect) bool { return a.To != "" && a.Partition == tp })
		if !named || r.placed[tp] || t == nil || t.On == tp.Cluster && tp.Partition < t.Partitions {
			continue
		}
		p, err := r.locate(ctx, tp)
		if absent(err) {
			continue
		} else if err != nil {
			return false, err
		}
		r.placed[tp] = true
		replicas := make([]int32, len(p.Replicas))
		for i := range replicas {
			replicas[i] = int32((tp.Partition + i) % s.Brokers)
		}
		if len(s.Addresses()) == s.Brokers && !slices.Equal(replicas, p.Replicas) {
			if err := retry(ctx, func() error { return p.lead(ctx, replicas, kadm.ElectPreferredReplica) }); err != nil {
				return false, err
			}
			moved = true
		}
	}
	return moved, nil
}
