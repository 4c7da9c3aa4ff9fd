package checkers

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// groupPlaces are the partitions of __consumer_offsets on which groups were placed, as what their coordinators stored has shown.
type groupPlaces []groupPlace

type groupPlace struct {
	cluster id.Cluster
	group   id.Node
	slot    int32 // of the partition
}

// find is the place of a group; nil if nothing was stored of it yet.
func (p groupPlaces) find(c id.Cluster, group id.Node) *groupPlace {
	for i := range p {
		if p[i].cluster == c && p[i].group == group {
			return &p[i]
		}
	}
	return nil
}

// note learns the place of a group from an offset that was stored: what its coordinator has appended last is that.
func (p *groupPlaces) note(l *Ledger, e *event.Event) {
	c := l.Cluster(e.Node)
	slot, newest := int32(-1), uint64(0)
	for _, pt := range l.Parts {
		if s := pt.Replicas[e.Node]; l.Topics[pt.Topic].Offsets && s != nil && len(s.Log) > 0 && s.Log[len(s.Log)-1].Index > newest {
			slot, newest = pt.Slot, s.Log[len(s.Log)-1].Index
		}
	}
	if x := p.find(c, e.Peer); x != nil {
		x.slot = slot
	} else if slot >= 0 {
		*p = append(*p, groupPlace{c, e.Peer, slot})
	}
}

// judgeCommitted judges that an offset is taken for committed only when its record is below the high watermark of its partition of
// __consumer_offsets: until then it may yet be gone, and a group that was told of it would go on behind what it resumes from later.
func (p groupPlaces) judgeCommitted(l *Ledger, e *event.Event, r *Reporter) {
	c := l.Cluster(e.Node)
	x := p.find(c, e.Peer)
	if x == nil || x.slot < 0 {
		return
	}
	place := l.Parts[x.slot]
	s := place.Replicas[e.Node]
	if s == nil {
		return
	}
	r.Exercised(GroupOffset)
	if e.End <= s.HighWatermark {
		return
	}
	r.Violated(GroupOffset, ledger.Complaint(l.Name(e.Node)+" treats offset "+ledger.Num(e.Offset)+" of group "+l.Name(e.Peer)+" in "+
		l.Where(l.Part(e.Partition), c)+
		" as committed, but the commit record ends at offset "+ledger.Num(e.End)+" in "+l.Replica(place, e.Node)+", above the high watermark "+
		ledger.Num(s.HighWatermark), "the high watermark is "+ledger.Num(s.HighWatermark), "the commit record ends at offset "+
		ledger.Num(e.End), 0, e))
}

func (p groupPlaces) appendState(dst []byte) []byte {
	for _, x := range p {
		dst = ledger.Words(dst, uint64(x.cluster)<<40|uint64(x.group)<<32|uint64(uint32(x.slot)))
	}
	return dst
}
