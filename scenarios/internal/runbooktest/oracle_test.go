package runbooktest

import (
	"fmt"
	"maps"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// A sentRecord is what the clients know of one record.
type sentRecord struct {
	record.Record
	serial    serial
	partition id.Partition
	offset    int64 // -1 until it is acknowledged
	promised  bool  // its producer was told of its commit
	deleted   bool  // by production, on purpose
	readable  bool  // in the final read of production
}

type producerOn struct {
	client  id.Node
	cluster id.Cluster
}

// A groupView is what a group's member was told.
type groupView struct {
	name      string
	partition id.Partition
	begun     bool
	positions map[id.Cluster]int64 // on the clusters where it is a member
	settled   map[serial]bool      // received, before its first position, or waived by the operator
	// passed has the records below a position that it had on a current cluster, while production still had to serve them.
	passed map[serial]bool
	// passedOnCopy has them by cluster, until that cluster is in production. Deleting a copy erases what the group passed there.
	passedOnCopy map[string]map[serial]bool
}

// An oracle decides what was lost from the events of clients and the operator's intent. It never sees a broker's state.
type oracle struct {
	names      *id.Names
	current    []string // as in step
	production string   // as in step

	records  []*sentRecord // by serial-1
	byValue  map[record.Record]*sentRecord
	inFlight map[uint32]*record.Batch // by request
	pending  map[producerOn][]*sentRecord
	groups   []*groupView
	polled   []*record.Batch // by the read in progress

	erasedSkip bool // a group skipped a record on a copy that was then deleted
}

func newOracle() *oracle {
	return &oracle{
		byValue:  map[record.Record]*sentRecord{},
		inFlight: map[uint32]*record.Batch{},
		pending:  map[producerOn][]*sentRecord{},
	}
}

// beginStep takes in the intent of a step.
func (o *oracle) beginStep(s step) {
	o.current, o.production = s.current, s.production
	for _, g := range o.groups {
		maps.Copy(g.passed, g.passedOnCopy[s.production])
		delete(g.passedOnCopy, s.production)
		for n := range g.passedOnCopy[s.dropsCopy] {
			o.erasedSkip = o.erasedSkip || !g.settled[n]
		}
		delete(g.passedOnCopy, s.dropsCopy)
		o.markPassed(g)
	}
	for _, n := range s.deletes {
		o.records[n-1].deleted = true
	}
	for _, n := range s.waives {
		o.group(s.waivedFor).settled[n] = true
	}
}

func (o *oracle) observe(e *event.Event) {
	if e.Kind.Group() != event.ClientEvents && e.Kind.Group() != event.OutsideEvents {
		return
	}
	switch x := typed.Unpack(e).(type) {
	case typed.BatchSent:
		o.sent(x)
	case typed.ProduceReturned:
		o.acknowledged(producerOn{e.Node, x.Cluster}, x)
	case typed.TransactionReturned:
		o.ended(producerOn{e.Node, x.Cluster}, x)
	case typed.BatchPolled:
		o.polled = append(o.polled, x.Batch)
	case typed.ConsumerRead:
		g := o.group(o.names.Node(e.Node))
		for _, r := range o.takePolled(x.From) {
			g.settled[r.serial] = true
		}
		o.moved(g, x.Partition, x.Cluster, x.To)
	case typed.ConsumerMoved:
		if x.Code == wire.OK {
			o.moved(o.group(o.names.Node(e.Node)), x.Partition, x.Cluster, x.Position)
		}
	case typed.GroupReturned:
		if x.Leave {
			delete(o.group(o.names.Node(e.Node)).positions, x.Cluster)
		}
	case typed.LogRead: // only the final read has these
		for _, r := range o.takePolled(x.Earliest) {
			r.readable = r.readable || x.ReadCommitted
		}
	}
}

func (o *oracle) sent(x typed.BatchSent) {
	o.inFlight[x.Op] = x.Batch
	for _, value := range x.Batch.Records {
		r := &sentRecord{Record: value, serial: serial(len(o.records) + 1), partition: x.Partition, offset: -1}
		o.records, o.byValue[value] = append(o.records, r), r
	}
}

func (o *oracle) acknowledged(producer producerOn, x typed.ProduceReturned) {
	if x.Code != wire.OK {
		return
	}
	batch := o.inFlight[x.Op]
	for i, value := range batch.Records {
		r := o.byValue[value]
		r.offset, r.promised = x.BaseOffset+int64(i), !batch.Transactional
		if batch.Transactional {
			o.pending[producer] = append(o.pending[producer], r)
		}
	}
}

func (o *oracle) ended(producer producerOn, x typed.TransactionReturned) {
	for _, r := range o.pending[producer] {
		r.promised = x.Commit && x.Code == wire.OK
	}
	delete(o.pending, producer)
}

// takePolled returns the records of the read in progress. A consumer drops those of the first batch that lie below its position.
func (o *oracle) takePolled(position int64) (records []*sentRecord) {
	for _, batch := range o.polled {
		for i, value := range batch.Records {
			if batch.IsData() && batch.OffsetOf(i) >= position {
				records = append(records, o.byValue[value])
			}
		}
	}
	o.polled = nil
	return records
}

func (o *oracle) group(name string) *groupView {
	if i := slices.IndexFunc(o.groups, func(g *groupView) bool { return g.name == name }); i >= 0 {
		return o.groups[i]
	}
	g := &groupView{
		name:         name,
		positions:    map[id.Cluster]int64{},
		settled:      map[serial]bool{},
		passed:       map[serial]bool{},
		passedOnCopy: map[string]map[serial]bool{},
	}
	o.groups = append(o.groups, g)
	return g
}

func (o *oracle) moved(g *groupView, p id.Partition, c id.Cluster, position int64) {
	if g.begun { // a group that has begun one partition owes all of an added one
		g.partition = p
	} else {
		g.begun, g.partition = true, p
		for _, r := range o.below(p, position) {
			g.settled[r.serial] = true
		}
	}
	g.positions[c] = position
	o.markPassed(g)
}

// markPassed ignores positions on drill copies and old sources, where an offset can belong to another record than in production.
func (o *oracle) markPassed(g *groupView) {
	for c, position := range g.positions {
		name := o.names.Cluster(c)
		if !slices.Contains(o.current, name) {
			continue
		}
		passed := g.passed
		if name != o.production {
			if g.passedOnCopy[name] == nil {
				g.passedOnCopy[name] = map[serial]bool{}
			}
			passed = g.passedOnCopy[name]
		}
		for _, r := range o.below(g.partition, position) {
			if !r.deleted {
				passed[r.serial] = true
			}
		}
	}
}

// skipped reports whether g moved past a record without receiving it, in production or on a copy that still exists.
func (g *groupView) skipped(n serial) bool {
	passed := g.passed[n]
	for _, onCopy := range g.passedOnCopy {
		passed = passed || onCopy[n]
	}
	return passed && !g.settled[n]
}

// below returns the records of p that were acknowledged with an offset below the given one.
func (o *oracle) below(p id.Partition, offset int64) []*sentRecord {
	return slices.DeleteFunc(slices.Clone(o.records), func(r *sentRecord) bool {
		return r.partition != p || r.offset < 0 || r.offset >= offset
	})
}

// lacking returns how many promised records production lacks. It is valid after the final read.
func (o *oracle) lacking() (n int) {
	for _, r := range o.records {
		if r.isLacking() {
			n++
		}
	}
	return n
}

func (r *sentRecord) isLacking() bool { return r.promised && !r.readable && !r.deleted }

// losses describes each broken promise. It is valid after the final read.
func (o *oracle) losses() (losses []string) {
	for _, r := range o.records {
		if !r.promised {
			continue
		}
		name := fmt.Sprintf("%s offset %d (key %d)", o.names.Partition(r.partition), r.offset, r.Key)
		if r.isLacking() {
			losses = append(losses, "production lacks "+name)
		}
		for _, g := range o.groups {
			if g.skipped(r.serial) {
				losses = append(losses, g.name+" skipped "+name)
			}
		}
	}
	return losses
}
