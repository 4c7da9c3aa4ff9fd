package scene

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

const (
	rowsPerClass  = 4 // the most entries of one class that compete for the key events, besides the cited ones
	clientRowCost = 8 // of each nearer row of a client, for the next one
)

// query is what a failure says about the events that can explain it.
type query struct {
	about   subject
	cluster id.Cluster   // ledger.NoCluster if it names none
	offset  int64        // math.MaxInt64 if it names none
	kinds   []event.Kind // of evidence
	cited   [2]uint64
}

// about returns the entries about a partition, its topic and the nodes, newest first.
func (t *timeline) about(p subject) (all []*entry) {
	for s, classes := range t.entries {
		if s == p || s == (subject{p.topic, wholeTopic}) || s == (subject{}) {
			for _, list := range classes {
				all = append(all, list...)
			}
		}
	}
	slices.SortFunc(all, func(a, b *entry) int { return cmp.Compare(b.Index, a.Index) })
	return all
}

func (q *query) cites(x *entry) bool {
	return slices.ContainsFunc(q.cited[:], func(i uint64) bool { return i != 0 && (i == x.Index || i == x.lastIndex) })
}

// explains reports whether x is evidence. Routine events count only on the cluster that failed.
func (q *query) explains(x *entry) bool {
	relevant := q.cluster == ledger.NoCluster || x.cluster == q.cluster || x.importance == major
	return relevant && x.importance != citedOnly && slices.Contains(q.kinds, x.Kind)
}

// byClient reports whether x is what a client saw, which is a symptom and never the damage itself.
func (x *entry) byClient() bool {
	group := x.Kind.Group()
	return group == event.ClientEvents || group == event.AdminEvents
}

// removes reports whether x is a truncation whose range includes the offset. Both ends of the range count.
func (x *entry) removes(offset int64) bool {
	if x.Kind != event.Truncated {
		return false
	}
	cut := typed.AsTruncated(&x.Event)
	return cut.LogEnd <= offset && offset <= cut.LogEndBefore
}

// pivot returns the entry that did the damage: the newest that passes the strongest of these tests. It returns nil if none does.
func (q *query) pivot(entries []*entry) *entry {
	until := cmp.Or(q.cited[1], math.MaxUint64)
	evidence := func(x *entry) bool { return x.Index <= until && !x.byClient() && q.explains(x) }
	local := func(x *entry) bool { return q.cluster == ledger.NoCluster || x.cluster == q.cluster }
	for _, test := range []func(*entry) bool{
		func(x *entry) bool { return q.cites(x) && evidence(x) },
		func(x *entry) bool { return x.removes(q.offset) && evidence(x) && x.importance == major },
		func(x *entry) bool { return x.removes(q.offset) && evidence(x) },
		func(x *entry) bool { return q.cites(x) && x.lastIndex >= until && !x.byClient() },
		func(x *entry) bool { return evidence(x) && local(x) && x.Kind != event.Truncated && !x.repeatsState() },
	} {
		if i := slices.IndexFunc(entries, test); i >= 0 {
			return entries[i]
		}
	}
	return nil
}

func (x *entry) aboutMetadata() bool {
	return x.Kind == event.AclChanged || x.Kind == event.ConfigChanged
}

// aboutOtherTopic reports whether x changes an ACL of a topic other than the one that failed.
func (q *query) aboutOtherTopic(names *id.Names, x *entry) bool {
	if x.Kind != event.AclChanged {
		return false
	}
	acl, ok := record.ParseAcl(strings.Fields(names.Acl(typed.AsAclChanged(&x.Event).ACL))...)
	return ok && acl.Resource == record.TopicResource && acl.Name != "*" && acl.Name != q.about.topic
}

// sameFault reports whether x and y are one fault, or one recovery, that struck nodes of a cluster at the same instant.
func (x *entry) sameFault(y *entry) bool {
	if x.Kind != y.Kind || x.At != y.At || x.cluster != y.cluster {
		return false
	}
	switch x.Kind {
	case event.Started:
		return true
	case event.Crashed:
		return typed.AsCrashed(&x.Event).Cause == typed.AsCrashed(&y.Event).Cause
	case event.NodeSet:
		a, b := typed.AsNodeSet(&x.Event), typed.AsNodeSet(&y.Event)
		return a.Hindrance == b.Hindrance && a.Begins == b.Begins && a.Delay == b.Delay
	}
	return false
}

// joined returns one entry for a fault of several nodes, which are newest first.
func joined(names *id.Names, group []*entry) *entry {
	first := *group[len(group)-1]
	separator := ", together with "
	for _, x := range slices.Backward(group) {
		if x.Node != first.Node {
			first.Remark += separator + names.Node(x.Node)
			separator = ", "
		}
	}
	return &first
}

func (x *entry) repeatsState() bool {
	if x.Kind != event.StateStored {
		return false
	}
	stored := typed.AsStateStored(&x.Event)
	return stored.Before == stored.State
}

// rank formats the entries, which are newest first, and returns them oldest first with the index of the pivot. The pivot and the cited
// events cost nothing. Their origins and the nearest evidence of each kind cost little. Other rows cost more the further they are from
// the pivot.
// The rows of clients never add to that distance, so that a burst of errors cannot push out its cause.
func (q *query) rank(l *checkers.Ledger, entries []*entry) (rows []Row, pivotIndex uint64) {
	pivot := q.pivot(entries)
	if pivot != nil {
		pivotIndex = pivot.Index
	}
	type kindOn struct {
		kind    event.Kind
		cause   any
		cluster id.Cluster
	}
	repeats, seen := map[class]int{}, map[kindOn]bool{}
	isRoot := func(x *entry) bool { return x == pivot || q.cites(x) }
	origins := past(entries).origins(where(entries, isRoot))
	pinned := func(x *entry) bool { return isRoot(x) || origins[x] > 0 }
	told := map[*entry]bool{}
	distance, clientRows := 0, 0
	for _, x := range nearestFirst(entries, pivot) {
		explains, rank := q.explains(x), x.importance
		if explains {
			rank = major
		} else if rank > 0 && pivot != nil && pivot.aboutMetadata() {
			rank += minor // records and faults say little about an ACL or a config
		}
		irrelevant := rank < 0 || !explains && q.aboutOtherTopic(l.Topology.Names, x)
		if told[x] || !pinned(x) && (irrelevant || repeats[x.class] >= rowsPerClass) {
			continue
		}
		group := where(entries, func(y *entry) bool { return y == x || x.sameFault(y) && !pinned(x) && !pinned(y) })
		line := joined(l.Topology.Names, group)
		cells := line.format(l)
		if cells.Text == "" {
			continue
		}
		cost := int(rank) + repeats[x.class]*repeatCost + distance
		for _, y := range group {
			repeats[y.class]++
			told[y] = true
		}
		if x.byClient() {
			cost += clientRows * clientRowCost
			clientRows++
		} else {
			distance++
		}
		if kind := (kindOn{x.Kind, x.class.cause, x.cluster}); explains && !seen[kind] {
			cost, seen[kind] = int(major), true
		}
		if isRoot(x) {
			cost = 0
		} else if pinned(x) {
			cost = min(cost, origins[x])
		}
		rows = append(rows, Row{line.Index, cells, cost})
	}
	slices.SortFunc(rows, func(a, b Row) int { return cmp.Compare(a.Index, b.Index) })
	return rows, pivotIndex
}

func where(entries []*entry, test func(*entry) bool) (passed []*entry) {
	for _, x := range entries {
		if test(x) {
			passed = append(passed, x)
		}
	}
	return passed
}

// nearestFirst orders entries, which are newest first, by their distance from the pivot. Causes come before it, so an entry after it
// counts as twice as far.
func nearestFirst(entries []*entry, pivot *entry) []*entry {
	at := max(0, slices.Index(entries, pivot))
	ordered := make([]*entry, 0, len(entries))
	for before, after := at, at-1; len(ordered) < len(entries); {
		if after < 0 || before < len(entries) && before-at <= 2*(at-after) {
			ordered, before = append(ordered, entries[before]), before+1
		} else {
			ordered, after = append(ordered, entries[after]), after-1
		}
	}
	return ordered
}
