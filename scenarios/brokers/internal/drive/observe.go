package drive

import (
	"cmp"
	"context"
	"fmt"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/brokers/internal/outcome"
	"mirrorsim/scenarios/format"
)

// observe returns the current facts. It can fail while the brokers are changing something.
func (r *Run) observe(ctx context.Context) (outcome.Facts, error) {
	facts, reads := outcome.Facts{}, map[string]int64{}
	for who, c := range r.consumers {
		reads[who.name] += c.reads.Load()
		facts.AddReads(who.name, reads[who.name])
	}
	for _, tp := range r.Partitions {
		seen, err := r.look(ctx, tp)
		if err != nil {
			return nil, fmt.Errorf("reading %v: %w", tp, err)
		}
		if seen != nil {
			facts.AddPartition(tp, &seen.Partition)
		}
	}
	return facts, nil
}

// snapshot is a partition as it is now.
type snapshot struct {
	outcome.Partition
	where     *partition
	committed map[string]kadm.Offset // of every group; -1 if it has none
}

// look returns nil for a partition that does not exist or has no leader.
func (r *Run) look(ctx context.Context, tp format.TP) (*snapshot, error) {
	p, err := r.locate(ctx, tp)
	if absent(err) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	s := &snapshot{Partition: outcome.Partition{ISR: len(p.ISR), LME: -1}, where: p}
	if s.Log, err = p.offsets(ctx); err != nil {
		return nil, err
	}
	for _, broker := range p.ISR {
		batches, err := p.readFiles(broker)
		if err != nil {
			return nil, err
		}
		if s.Replicas = append(s.Replicas, batches); broker == p.Leader {
			s.Log.Batches = batches
		}
	}
	stored, err := p.site.mirrorState(ctx, p)
	if s.State = stored.state.State; stored.lme != nil {
		s.LME = stored.lme.Epoch
	}
	return s, cmp.Or(err, r.readGroups(ctx, s), r.readConfigs(ctx, s, r.Scenario.TopicOf(tp.Cluster, tp.Topic)))
}

func (r *Run) readGroups(ctx context.Context, s *snapshot) error {
	s.Groups, s.committed = map[string]int64{}, map[string]kadm.Offset{}
	for _, c := range r.Scenario.Clients {
		if c.Kind != format.Group {
			continue
		}
		offsets, err := s.where.site.admin().FetchOffsets(ctx, r.name(c.Name))
		if err = cmp.Or(err, offsets.Error()); err != nil {
			return err
		}
		s.committed[c.Name] = kadm.Offset{At: -1}
		if o, ok := offsets.Lookup(s.where.topic, s.where.Partition); ok && o.At >= 0 {
			s.Groups[c.Name], s.committed[c.Name] = o.At, o.Offset
		}
	}
	return nil
}

// readConfigs reads the configs that the script declares or changes. In the model, the flags of a topic statement are not configs.
func (r *Run) readConfigs(ctx context.Context, s *snapshot, t *format.Topic) error {
	s.Configs = map[record.ConfigKey]string{}
	for _, key := range r.ConfigKeys() {
		res, err := (&kmsg.DescribeConfigsRequest{Resources: []kmsg.DescribeConfigsRequestResource{{ResourceType: kmsg.ConfigResourceTypeTopic,
			ResourceName: s.where.topic, ConfigNames: key.Names()}}}).RequestWith(ctx, s.where.leader())
		if err == nil {
			err = kerr.ErrorForCode(res.Resources[0].ErrorCode)
		}
		if err != nil {
			return err
		}
		changed := outcome.Has(r.Steps[:min(len(r.Actual)+1, len(r.Steps))], func(a *format.Config) bool {
			return a.Changes(key) && a.On == s.where.site.Name
		})
		for _, c := range res.Resources[0].Configs {
			declared := t != nil && s.where.site.declaredConfigs(t)[c.Name] != "" && t.Configs[key.String()] == ""
			if c.Source == kmsg.ConfigSourceDynamicTopicConfig && c.Value != nil && (changed || !declared) {
				s.Configs[key] = *c.Value
				if value, valid := record.ParseConfig(key, *c.Value); valid { // Kafka prints a ratio of 1 as 1.0
					s.Configs[key] = value.Text
				}
			}
		}
	}
	return nil
}
