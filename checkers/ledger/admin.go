package ledger

import (
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/wire"
)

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
