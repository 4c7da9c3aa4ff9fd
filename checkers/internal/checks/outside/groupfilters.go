package outside

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// The values of a filter's register.
const (
	rejects int64 = iota
	passes
)

// filterKey names the register that says whether one filter of a mirror lets a group through.
func filterKey(c id.Cluster, m id.Mirror, group id.Node, exclude bool) key {
	return topicKey(c, 0, event.GroupFilterValue, uint64(m)<<32|uint64(group)<<1|id.Bit64(exclude))
}

func (h *history) filterValue(e *event.Event) registerValue {
	filter := typed.AsGroupFilterValue(e)
	v := registerValue{filterKey(h.Cluster[e.Node], filter.Mirror, filter.Group, filter.Exclude), rejects, filter.Stage}
	if filter.Passes {
		v.value = passes
	}
	return v
}

// restoresFilter reports whether c asks to create the mirror of filter register k. The mirror then has its declared filters.
func (h *history) restoresFilter(c *call, k key) bool {
	isFilter := k.kind == event.GroupFilterValue || k.kind == event.TopicFilterValue
	return isFilter && c.admin.Request.Is(wire.CreateMirror) && c.cluster == k.cluster && k.name>>32 == uint64(c.admin.Mirror)
}

// selectsGroup reports whether m's filters may have selected a group at some time between from and to, and whether they certainly
// did throughout.
func (h *history) selectsGroup(m *Mirror, group id.Node, from, to int) (may, must bool) {
	filters := []key{filterKey(m.Cluster, m.ID, group, false), filterKey(m.Cluster, m.ID, group, true)}
	return h.selects(filters, inclusion{m.Cluster, m.ID, 0, group}, from, to)
}

// selects is selectsGroup for the include and exclude registers of any topic or group x.
func (h *history) selects(filters []key, x inclusion, from, to int) (may, must bool) {
	if h.writes[filters[0]] == nil || h.writes[filters[1]] == nil { // no request changes them
		declared := h.included[x]
		return declared, declared
	}
	alwaysRejects := func(k key) bool { return !h.may(k, from, to, is(passes)) }
	mayReject := func(k key) bool { return h.may(k, from, to, is(rejects)) }
	return !slices.ContainsFunc(filters, alwaysRejects), !slices.ContainsFunc(filters, mayReject)
}
