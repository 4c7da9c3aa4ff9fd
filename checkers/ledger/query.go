package ledger

import (
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// cp is the partition p on cluster c, nil if the history has not named it.
func (l *Ledger) cp(c id.Cluster, p id.Partition) *ClusterPart {
	if pt := l.Seek(p); pt != nil && int(c) < l.Clusters {
		return pt.In[c]
	}
	return nil
}

// Partitions are the partitions that the history has named, ordered by topic and index; those of internal topics too.
func (l *Ledger) Partitions() []id.Partition {
	all := make([]id.Partition, len(l.Sorted))
	for i, slot := range l.Sorted {
		all[i] = l.Parts[slot].ID
	}
	return all
}

// Leader is the leader of p that the metadata log of c names, and its leader epoch: id.None and -1 if the partition is
// not registered there, id.None if nobody leads.
func (l *Ledger) Leader(c id.Cluster, p id.Partition) (id.Node, int32) {
	if cp := l.cp(c, p); cp != nil {
		return cp.Leader, cp.LeaderEpoch
	}
	return id.None, -1
}

// ISR is the ISR of p in the metadata log of c.
func (l *Ledger) ISR(c id.Cluster, p id.Partition) id.Set {
	if cp := l.cp(c, p); cp != nil {
		return cp.ISR
	}
	return 0
}

// Replicas are those of p on c by the metadata log.
func (l *Ledger) Replicas(c id.Cluster, p id.Partition) id.Set {
	if cp := l.cp(c, p); cp != nil {
		return cp.Assigned
	}
	return 0
}

// Log is the log of p on broker n, nil if it holds none. It is good until the next event.
func (l *Ledger) Log(n id.Node, p id.Partition) *Shadow {
	if pt := l.Seek(p); pt != nil && int(n) < len(pt.Replicas) {
		return pt.Replicas[n]
	}
	return nil
}

// State is the mirror state of p on c that was committed last; Unknown if none was. Over several mirrors of one
// partition it is the newest.
func (l *Ledger) State(c id.Cluster, p id.Partition) record.State {
	if cp := l.cp(c, p); cp != nil {
		return cp.State
	}
	return record.Unknown
}

// Desired is what the controller of c wants of p's topic.
func (l *Ledger) Desired(c id.Cluster, p id.Partition) record.Desired {
	if pt := l.Seek(p); pt != nil && int(c) < l.Clusters {
		return l.Topic(pt).Desired[c]
	}
	return record.WantNone
}

// Writable tells whether the leader of p on c has said that it takes client writes of a mirrored topic.
func (l *Ledger) Writable(c id.Cluster, p id.Partition) bool {
	pt := l.Seek(p)
	if pt == nil || int(c) >= l.Clusters {
		return false
	}
	s := l.Logs.OfLeader(pt, c)
	return s != nil && s.Writable
}

// Position is the last mirrored position of p that was committed last on c; ok is false if none was. The epoch or the offset is
// record.NoPosition if the protocol does not store it, or the mirror had copied nothing.
func (l *Ledger) Position(c id.Cluster, p id.Partition) (epoch int32, offset int64, ok bool) {
	if cp := l.cp(c, p); cp != nil {
		return cp.position.Epoch, cp.position.Offset, cp.position.Known
	}
	return record.NoPosition, record.NoPosition, false
}

// Lag is the source's high watermark, heard last by the present leader of p on c in its present leader epoch, less its
// own (section 2 of the design). It is unknown before the first answer and after a divergence, and may be negative.
func (l *Ledger) Lag(c id.Cluster, p id.Partition) (int64, bool) {
	pt := l.Seek(p)
	if pt == nil || int(c) >= l.Clusters {
		return 0, false
	}
	cp := pt.In[c]
	s := l.Logs.OfLeader(pt, c)
	if s == nil || !cp.Heard.Known || cp.Heard.Node != cp.Leader || cp.Heard.LeaderEpoch != cp.LeaderEpoch {
		return 0, false
	}
	return cp.Heard.End - s.HighWatermark, true
}

// Lost is the number of records of p that the loss report lists as lost at a failover away from cluster c: they stood
// in c's log, and the other cluster had not mirrored them when it was stopped.
func (l *Ledger) Lost(c id.Cluster, p id.Partition) int64 {
	return countOn(c, l.LossReport(p).Lost)
}

func countOn(c id.Cluster, records []LostRecord) (n int64) {
	for _, x := range records {
		if x.Cluster == c {
			n++
		}
	}
	return n
}

// Topic returns the topic of a partition.
func (l *Ledger) Topic(pt *Part) *Topic { return l.Metadata.Topics[pt.Topic] }

// PartWritable tells whether the leader of pt on cluster c, which knows that it leads, takes client writes: it sees a plain
// topic, or has said that it takes them.
func (l *Ledger) PartWritable(pt *Part, c id.Cluster) bool {
	if pt == nil || int(c) >= l.Clusters {
		return false
	}
	cp := pt.In[c]
	s := l.Logs.OfLeader(pt, c)
	return cp.Registered && cp.Current(cp.Leader, s) &&
		(s.Writable || l.Topic(pt).Seen[cp.Leader] == record.WantNone)
}
