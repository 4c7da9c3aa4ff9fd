package drive

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/twmb/franz-go/pkg/kerr"

	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/kafka/cluster"
)

// do carries out an action. See resultOf for its error.
func (r *Run) do(ctx context.Context, a format.Act) error {
	switch a := a.(type) {
	case *format.Wait:
		return cluster.Sleep(ctx, duration(a.For))
	case *format.Fault:
		return r.fault(ctx, a.Plan.Fault)
	case *format.Produce:
		return r.at(a.To.Cluster, func(*site) error { return r.produce(ctx, a) })
	case *format.Consume:
		return r.consume(ctx, a)
	case *format.Commit:
		return r.finish(ctx, a.Client, a.On, true)
	case *format.Abort:
		return r.finish(ctx, a.Client, a.On, false)
	case *format.Leave:
		return r.finish(ctx, a.Client, a.On, false)
	case *format.Operate:
		return r.at(r.Scenario.FindMirror(a.Mirror).To, func(s *site) error { return r.operate(ctx, s, a) })
	case *format.CreateMirror:
		return r.at(r.Scenario.FindMirror(a.Mirror).To, func(*site) error { return r.requestMirror(ctx, a) })
	case *format.DeleteMirror:
		return r.at(r.Scenario.FindMirror(a.Mirror).To, func(s *site) error { return r.deleteMirror(ctx, s, a.Mirror.Name) })
	case *format.CreateTopics:
		return r.eachTopic(a.On, a.Topics, func(s *site, t format.TP) error { return r.createTopic(ctx, s, t) })
	case *format.DeleteTopics:
		return r.eachTopic(a.On, a.Topics, func(s *site, t format.TP) error { return r.deleteTopic(ctx, s, t) })
	case *format.CreatePartitions:
		return r.eachTopic(a.On, a.Topics, func(s *site, t format.TP) error { return r.createPartitions(ctx, s, t, a.Partitions) })
	case *format.Config:
		return r.eachTopic(a.On, a.Topics, func(s *site, t format.TP) error { return r.alterConfig(ctx, s, t, a) })
	case *format.DeleteRecords:
		return r.deleteRecords(ctx, a)
	case *format.ResetOffset:
		return r.do(ctx, &format.ResetOffsetWithEpoch{ResetOffset: *a, Epoch: -1})
	case *format.ResetOffsetWithEpoch:
		return r.at(a.Partition.Cluster, func(s *site) error { return r.resetOffset(ctx, s, a) })
	case *format.Elect:
		return r.elect(ctx, a)
	case *format.Compact:
		return r.at(a.Partition.Cluster, func(s *site) error { return r.compact(ctx, s, a.Partition) })
	}
	return fmt.Errorf("%s is not supported", a.Keyword())
}

// at sends a request to a cluster. Without a running broker it can only time out.
func (r *Run) at(cluster string, request func(*site) error) error {
	if r.sites[cluster].Client == nil {
		return kerr.RequestTimedOut
	}
	return request(r.sites[cluster])
}

func (r *Run) eachTopic(cluster string, topics []string, request func(*site, format.TP) error) (first error) {
	for _, topic := range topics {
		first = cmp.Or(first, r.at(cluster, func(s *site) error { return request(s, format.TP{Cluster: cluster, Topic: topic}) }))
	}
	return first
}

// finish commits, or else aborts a transaction or leaves a group.
func (r *Run) finish(ctx context.Context, client, cluster string, commit bool) error {
	who := on{client, cmp.Or(cluster, r.Client(client).On)}
	return r.at(who.cluster, func(s *site) error {
		if r.Scenario.IsGroup(client) {
			return r.commitOffsets(ctx, who, !commit)
		}
		return r.endTransaction(ctx, s, who, commit)
	})
}

func (r *Run) fault(ctx context.Context, f faults.Fault) error {
	h, t, heal := r.history, f.Target, f.Kind == faults.Heal
	home, broker := r.Broker(t.Node)
	if home == "" { // TCP needs both directions, so a cut stops the connections of both clusters
		h.add(h.admin(t.Node), typed.LinkSet{To: h.admin(t.Peer), Up: heal}.Pack())
		return errors.Join(r.sites[t.Node].SetLink(t.Peer, heal), r.sites[t.Peer].SetLink(t.Node, heal))
	}
	s := r.sites[home]
	if heal {
		defer h.add(h.node(t.Node), typed.Started{}.Pack())
		return s.Heal(ctx, broker)
	}
	h.add(h.node(t.Node), typed.Crashed{Cause: event.ProcessCrash}.Pack())
	if f.Kind == faults.Pause {
		return s.Pause(ctx, broker)
	}
	return s.Crash(ctx, broker)
}
