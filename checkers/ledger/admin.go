package ledger

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/wire"
)

// foldAdmin applies the operator's requests and their responses. It needs only a few of the outside view's events.
func (l *Ledger) foldAdmin(e *event.Event) {
	if !l.inTopology(e) {
		return
	}
	switch e.Kind {
	case event.BatchSent:
		l.foldBatchSent(typed.AsBatchSent(e))
	case event.BatchPolled:
		if k := l.Clients[e.Node]; k != nil {
			k.polled = append(k.polled, typed.AsBatchPolled(e).Batch)
		}
	case event.MirrorIncludes:
		l.foldMirrorIncludes(l.Cluster(e.Node), typed.AsMirrorIncludes(e))
	case event.TopicFilterValue:
		l.foldTopicFilterValue(l.Cluster(e.Node), typed.AsTopicFilterValue(e))
	case event.ProductionNamed:
		l.foldProductionNamed(l.Cluster(e.Node), typed.AsProductionNamed(e).Topic)
	case event.AdminCalled:
		call := typed.AsAdminCalled(e)
		l.client(e.Node).adminCalled(call)
		l.foldRecoveryCalled(call, e.Index)
		l.foldStopCalled(call)
	case event.AdminReturned:
		result := typed.AsAdminReturned(e)
		l.client(e.Node).adminReturned(result)
		l.foldRecoveryReturned(result)
		l.foldStopReturned(result, e.Index)
		l.foldDeletionReturned(result)
	case event.MirrorDescribed:
		l.foldDescribed(l.Cluster(e.Node), typed.AsMirrorDescribed(e))
	case event.LogCleaned:
		l.foldDeletionCalled(l.Cluster(e.Node), typed.AsLogCleaned(e))
		l.foldRetentionCheck(l.Cluster(e.Node), typed.AsLogCleaned(e))
	}
}

// adminCalled opens a request, or adds a topic to an open one. A request has one call and one result per topic.
func (k *client) adminCalled(call typed.AdminCalled) {
	for i := range k.admin {
		if k.admin[i].Op == call.Op {
			k.admin[i].waits++
			return
		}
	}
	k.Called++
	k.admin = append(k.admin, OpResult{Op: call.Op, waits: 1})
}

// adminReturned records one topic's result. The request keeps its first error, and finishes with the result of its last topic.
func (k *client) adminReturned(result typed.AdminReturned) {
	i := slices.IndexFunc(k.admin, func(request OpResult) bool { return request.Op == result.Op })
	if i < 0 {
		return
	}
	request := &k.admin[i]
	if wire.Code(request.Code) == wire.OK {
		request.Code = uint8(result.Code)
	}
	request.waits--
	if request.waits > 0 {
		return
	}
	k.finish(*request)
	k.admin = slices.Delete(k.admin, i, i+1)
}
