package outside

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// key names a register: any value other than a log that requests write and answers show.
type key struct {
	place
	kind event.Kind // of the event that shows the value. MirrorDescribed stands for the desired state
	name uint64     // the mirror, config, ACL binding, group or filter
}

// unset is the value of a register that was never written or was deleted.
const unset = -1 << 63

// write is a request's possible effect on a register, between called and until.
type write struct {
	value         int64
	called, until int
	certain       bool // it had taken effect by position done
	done          int
}

func topicKey(c id.Cluster, t id.Topic, kind event.Kind, name uint64) key {
	return key{place{c, id.Partition{Topic: t}}, kind, name}
}

func desiredKey(m *Mirror, t id.Topic) key {
	return topicKey(m.Cluster, t, event.MirrorDescribed, uint64(m.ID))
}

func (k key) on(c id.Cluster) key {
	k.cluster = c
	return k
}

// registerValue is the value of a register that an event carries.
type registerValue struct {
	key   key
	value int64
	stage event.Stage // Described for the responses OffsetFetched and MirrorDescribed
}

// valueOf returns the value that e carries, if it is about a register.
func (h *history) valueOf(e *event.Event) (registerValue, bool) {
	register := func(kind event.Kind, name uint64) key { return key{h.placeOf(e), kind, name} }
	switch e.Kind {
	case event.TopicValue:
		topic := typed.AsTopicValue(e)
		return registerValue{register(e.Kind, 0), int64(topic.Partitions), topic.Stage}, true
	case event.MirrorValue:
		mirror := typed.AsMirrorValue(e)
		return registerValue{register(e.Kind, uint64(mirror.Mirror)), int64(mirror.Source), mirror.Stage}, true
	case event.GroupFilterValue:
		return h.filterValue(e), true
	case event.TopicFilterValue:
		return h.topicFilterValue(e), true
	case event.ConfigValue:
		config := typed.AsConfigValue(e)
		return registerValue{register(e.Kind, uint64(config.Config)), valueIf(config.Set, config.Value), config.Stage}, true
	case event.ACLValue:
		acl := typed.AsACLValue(e)
		return registerValue{register(e.Kind, acl.ACL), valueIf(acl.Present, 0), acl.Stage}, true
	case event.OffsetValue:
		commit := typed.AsOffsetValue(e)
		return registerValue{register(e.Kind, uint64(commit.Group)), valueIf(commit.Offset >= 0, commit.Offset), commit.Stage}, true
	case event.OffsetFetched:
		offset := typed.AsOffsetFetched(e).Offset
		return registerValue{register(event.OffsetValue, uint64(e.Node)), valueIf(offset >= 0, offset), event.Described}, true
	case event.MirrorDescribed:
		desired := typed.AsMirrorDescribed(e).Desired
		return registerValue{register(e.Kind, uint64(e.Mirror)), valueIf(desired != record.WantNone, int64(desired)), event.Described}, true
	}
	return registerValue{}, false
}

// valueIf returns value if it is present, and unset otherwise.
func valueIf(present bool, value int64) int64 {
	if !present {
		return unset
	}
	return value
}

func (h *history) add(k key, w write) {
	if h.writes[k] == nil {
		h.keys = append(h.keys, k)
	}
	h.writes[k] = append(h.writes[k], w)
}

func (h *history) indexWrites(calls []*call) {
	for at, c := range calls {
		if h.events[at].Kind == event.AdminCalled {
			h.requests = append(h.requests, c)
		}
	}
	commits := map[key]int{} // each member's last commit, as an index into its register's writes
	for at, c := range calls {
		e := &h.events[at]
		v, ok := h.valueOf(e)
		switch {
		case e.Kind == event.MirrorIncludes:
			selected := typed.AsMirrorIncludes(e)
			h.included[inclusion{h.placeOf(e).cluster, selected.Mirror, selected.Topic, selected.Group}] = true
		case e.Kind == event.LogCleaned:
			h.addCleaning(at, c)
		case !ok:
		case v.stage == event.Declared:
			h.add(v.key, write{value: v.value, certain: true})
		case v.stage == event.Requested && c != nil:
			h.addRequest(v.key, v.value, c)
		case v.stage == event.Requested:
			commits[v.key] = len(h.writes[v.key])
			h.add(v.key, write{value: v.value, called: at, until: h.after(at, h.transit)})
		case v.stage == event.Acknowledged && h.writes[v.key] != nil:
			w := &h.writes[v.key][commits[v.key]]
			w.certain = true
			w.done, w.until = at, at
		}
	}
	for i := range h.Mirrors {
		for _, t := range h.topics {
			h.indexDesired(&h.Mirrors[i], t)
		}
	}
	for _, c := range h.requests {
		for _, k := range h.keys {
			if h.deletes(c, k) {
				h.addRequest(k, unset, c)
			} else if h.restoresFilter(c, k) {
				h.addRequest(k, h.writes[k][0].value, c)
			} else if h.mayMove(c, k) {
				h.add(k, write{value: unset, called: c.called, until: h.after(c.returned, h.transit)})
			}
		}
	}
}

// deletes reports whether c asks to delete the topic or mirror that k belongs to.
func (h *history) deletes(c *call, k key) bool {
	ofMirror := (k.kind == event.MirrorValue || k.kind == event.MirrorDescribed) && k.name == uint64(c.admin.Mirror)
	return c.cluster == k.cluster && (c.admin.Request.Is(wire.DeleteMirror) && ofMirror ||
		c.admin.Request.Is(wire.DeleteTopics) && k.partition.Topic == c.partition.Topic)
}

// mayMove reports whether c starts the topic of desired state k in another mirror, which some revisions allow once it is stopped.
func (h *history) mayMove(c *call, k key) bool {
	return h.HandsOverStopped && c.admin.Request.IsAction(wire.StartMirrorTopics) && c.cluster == k.cluster &&
		k.kind == event.MirrorDescribed && k.name != uint64(c.admin.Mirror) && k.partition.Topic == c.partition.Topic
}

func (h *history) addRequest(k key, value int64, c *call) {
	delay := h.transit
	// A coordinator takes commits until it hears of a deletion, and a broker keeps working on a request that has timed out.
	if k.kind == event.OffsetValue && value == unset || c.code == wire.RequestTimedOut {
		delay = h.staleness
	}
	if !h.refused(c) {
		h.add(k, write{value, c.called, h.after(c.returned, delay), c.code == wire.OK, c.returned})
	}
}

var desiredAfter = [...]record.Desired{wire.StartMirrorTopics: record.WantMirroring, wire.StopMirrorTopics: record.WantStopped,
	wire.PauseMirrorTopics: record.WantPaused, wire.ResumeMirrorTopics: record.WantMirroring}

// desiredBy returns the desired state that a request asks for, if it asks for one.
func desiredBy(request event.AdminRequest) (record.Desired, bool) {
	if action, ok := request.Action(); ok && int(action) < len(desiredAfter) {
		return desiredAfter[action], true
	}
	return record.WantNone, false
}

// indexDesired adds the writes to a topic's desired state. A mirror request must not take effect after its response.
func (h *history) indexDesired(m *Mirror, t id.Topic) {
	k := desiredKey(m, t)
	discoverableUntil := 0
	for _, c := range h.requests {
		desired, setsDesired := desiredBy(c.admin.Request)
		switch {
		case h.deletes(c, k):
			discoverableUntil = h.end()
		case c.admin.Request.Is(wire.DeleteTopics) && c.partition.Topic == t: // deleting the source's topic may stop the mirror
			h.add(k, write{value: int64(record.WantStopped), called: c.called, until: h.end()})
		case !setsDesired || c.cluster != m.Cluster || c.admin.Mirror != m.ID:
		case c.partition.Topic == t && !h.refused(c), c.partition.Topic != t && c.admin.Patterns: // a stop's patterns may match
			w := write{int64(desired), c.called, c.returned, c.code == wire.OK && c.partition.Topic == t, c.returned}
			if !w.certain {
				w.until = h.after(c.returned, h.staleness)
			}
			w.certain = w.certain && (desired != record.WantPaused || !h.DropsEarlyPauses)
			h.add(k, w)
			if c.admin.Request.IsAction(wire.StartMirrorTopics) && !h.createdAtSource(m, t, c.called) {
				h.add(k, write{value: int64(record.WantStopped), called: c.called, until: h.end()}) // as for a deleted source topic
			}
		}
	}
	h.indexExclusions(m, t)
	if discoverable, _ := h.selectsTopic(m, t, 0, h.end()); discoverable {
		h.add(k, write{value: int64(record.WantMirroring), until: discoverableUntil})
	}
}

// createdAtSource reports whether the source of m had certainly created t, or accepted a mirror request for it, by position at.
func (h *history) createdAtSource(m *Mirror, t id.Topic, at int) bool {
	isSource := func(c id.Cluster) bool {
		another := func(v int64) bool { return v != unset && v != int64(c) }
		return c != m.Cluster && !h.may(topicKey(m.Cluster, 0, event.MirrorValue, uint64(m.ID)), at, at, another)
	}
	return slices.ContainsFunc(h.keys, func(k key) bool {
		return k == topicKey(k.cluster, t, event.TopicValue, 0) && isSource(k.cluster) && h.lastCertain(k, at).value != unset
	}) || slices.ContainsFunc(h.requests, func(o *call) bool {
		_, setsDesired := desiredBy(o.admin.Request)
		accepted := setsDesired && o.code == wire.OK
		return accepted && o.partition.Topic == t && o.returned <= at && isSource(o.cluster)
	})
}

// lastCertain returns the latest write to k that had certainly taken effect by position at.
func (h *history) lastCertain(k key, at int) write {
	last := write{value: unset}
	for _, w := range h.writes[k] {
		if w.certain && w.done <= at && w.called >= last.called {
			last = w
		}
	}
	return last
}

// may reports whether its own cluster's requests can have given k an acceptable value at some time between from and to.
func (h *history) may(k key, from, to int, accept func(int64) bool) bool {
	last := h.lastCertain(k, from)
	return accept(last.value) || slices.ContainsFunc(h.writes[k], func(w write) bool {
		return w.called <= to && w.until >= last.called && accept(w.value)
	})
}

func is[T record.Desired | int64](want T) func(int64) bool {
	return func(v int64) bool { return v == int64(want) }
}
func isUnset(v int64) bool  { return v == unset }
func readOnly(v int64) bool { return v == int64(record.WantMirroring) || v == int64(record.WantPaused) }
