package writes

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/sim"
)

// activeCluster returns the cluster that the partition's failovers have left active, or ledger.NoCluster. A partition that took part in
// none follows the rest of its topic, because clients move by topic.
func activeCluster(l *ledger.Ledger, pt *ledger.Part) id.Cluster {
	if len(pt.Loss.Failovers) > 0 {
		return pt.Loss.Authority
	}
	for _, other := range l.Parts {
		if other.Topic == pt.Topic && len(other.Loss.Failovers) > 0 {
			return other.Loss.Authority
		}
	}
	return ledger.NoCluster
}

// Loss is a promised record that clients cannot read.
type Loss struct {
	*Write
	Why string // the rest of a sentence about the record
}

// Lost returns the losses among the promised records of pt. It leaves out a transaction that report lists as aborted by a failover.
// final says that the run is over.
func Lost(l *ledger.Ledger, world *sim.World, pt *ledger.Part, report *ledger.LossReport, promised []*Write, final bool) (lost []Loss) {
	logs := serving{l, world, pt, activeCluster(l, pt), final, map[*ledger.Shadow]map[uint64]int64{}}
	for _, x := range promised {
		if why := logs.whyLost(x); why != "" && !reversed(report, x) {
			lost = append(lost, Loss{x, why})
		}
	}
	return lost
}

// serving checks promised records of one partition against the logs. It does not depend on how the ledger classes a loss.
type serving struct {
	*ledger.Ledger
	world  *sim.World // for the state of the disks
	pt     *ledger.Part
	active id.Cluster // or ledger.NoCluster
	final  bool       // the run is over, so failed brokers and disks stay failed, and unfinished failovers count
	newest map[*ledger.Shadow]map[uint64]int64
}

// whyLost says why clients cannot read x, as the rest of a sentence about x. It returns "" if they can, or if x was removed on purpose.
func (s *serving) whyLost(x *Write) string {
	if x.expired {
		return s.whyNotMirrored(x)
	}
	for c, cp := range s.pt.In {
		promoting := s.final && cp.Registered && cp.State != record.Stopped && s.Topics[s.pt.Topic].Desired[c] == record.WantStopped
		if promoting && s.whyUnreadable(x, id.Cluster(c)) != "" {
			return "not on " + s.name(id.Cluster(c)) + ", whose failover has not finished"
		}
	}
	switch {
	case s.active != ledger.NoCluster:
		return s.whyUnreadable(x, s.active)
	case s.pt.In[x.Cluster].Registered && s.whyUnreadable(x, x.Cluster) == "":
		return ""
	case s.pt.In[x.Cluster].Registered && len(s.pt.Loss.Failovers) == 0:
		return s.whyUnreadable(x, x.Cluster)
	}
	for c := range s.pt.In { // the topic was deleted on the active cluster, so any copy will do
		if s.whyUnreadable(x, id.Cluster(c)) == "" {
			return ""
		}
	}
	return "deleted with the topic, and on no other cluster"
}

// whyNotMirrored returns "" unless the expired record x never reached a mirror that was running.
func (s *serving) whyNotMirrored(x *Write) string {
	for c := range id.Cluster(s.Clusters) {
		if x.mirrors.has(c) && !x.copies.has(c) && !x.compacted {
			return "removed by retention or DeleteRecords before being mirrored to " + s.name(c)
		}
	}
	return ""
}

// whyUnreadable says why a read_committed consumer of cluster c would not get x, or returns "".
func (s *serving) whyUnreadable(x *Write, c id.Cluster) string {
	log := s.StandingLog(s.pt, c)
	if !s.pt.In[c].Registered {
		return "not on " + s.name(c) + ", which does not have the partition"
	}
	if log != nil && x.compacted && (x.Record.Tombstone() || x.Offset < log.Start || s.newestOfKeys(log)[x.Record.Key] > x.Offset) {
		return ""
	}
	b := batchWith(log, x)
	switch {
	case b == nil && x.compacted:
		return "removed by compaction, and " + s.name(c) + " has no newer value of the key"
	case b == nil || log == nil:
		return "missing from the log of " + s.name(c)
	case log.Hidden(b) && !s.awaitsMarker(log, b, c):
		return "committed, but aborted or left open on " + s.name(c)
	case s.final:
		return s.whyNoReplicaServes(x, c, log)
	}
	return ""
}

// awaitsMarker reports whether the transaction of b is open, and the coordinator on cluster c has yet to write its marker.
func (s *serving) awaitsMarker(log *ledger.Shadow, b *record.Batch, c id.Cluster) bool {
	return log.InOpenTransaction(b) && s.AwaitsCoordinator(s.pt, c, log.TransactionOf(b))
}

// batchWith returns the batch in which a log has x, or nil. The log may be nil.
func batchWith(log *ledger.Shadow, x *Write) *record.Batch {
	if log == nil || log.Outlived() || x.Offset < log.Start {
		return nil
	}
	if i := log.Position(x.Offset); i < len(log.Log) {
		for has := range recordsOf(x.Partition, log.Log[i].Now) {
			if has == x.ID {
				return log.Log[i].Now
			}
		}
	}
	return nil
}

// newestOfKeys returns the highest offset of each key among the committed records of a log, including compacted ones.
func (s *serving) newestOfKeys(log *ledger.Shadow) map[uint64]int64 {
	if s.newest[log] == nil {
		s.newest[log] = map[uint64]int64{}
		for _, entry := range log.Log {
			if entry.Now != nil && log.Hidden(entry.Now) {
				continue
			}
			for x := range recordsOf(s.pt.ID, entry.Batch) {
				s.newest[log][x.Record.Key] = x.Offset
			}
		}
	}
	return s.newest[log]
}

// whyNoReplicaServes returns "" if a usable replica of cluster c has x: its broker runs, its disk works, and no corrupt batch comes
// first. Intact followers do not make up for a corrupt leader, because Kafka neither repairs nor replaces it.
func (s *serving) whyNoReplicaServes(x *Write, c id.Cluster, leader *ledger.Shadow) string {
	var running, usable bool
	for n, log := range s.pt.Replicas {
		if s.Nodes[n].Cluster != c || s.Nodes[n].Down || batchWith(log, x) == nil {
			continue
		}
		running = true
		if s.world.Disk(id.Node(n)).Breaks(s.pt.ID) {
			continue
		}
		base, corrupt := s.firstCorrupt(id.Node(n), log)
		blocked := corrupt && base <= x.Offset
		if blocked && log == leader {
			return fmt.Sprintf("unreadable when the run ends: the batch at offset %d is corrupt on the leader of %s", base, s.name(c))
		}
		usable = usable || !blocked
	}
	switch {
	case !running:
		return "on no running broker of " + s.name(c) + " when the run ends, so a loss cannot be ruled out"
	case !usable:
		return "on no working disk of a running broker of " + s.name(c) + " when the run ends, so a loss cannot be ruled out"
	}
	return ""
}

// firstCorrupt returns the base offset of the first corrupt batch that a consumer of broker n's log would meet.
func (s *serving) firstCorrupt(n id.Node, log *ledger.Shadow) (base int64, found bool) {
	files := s.world.Disk(n).Find(s.pt.ID)
	if files == nil || len(files.Flipped) == 0 {
		return 0, false
	}
	for _, b := range files.Batches {
		if b.Last >= log.Start && !b.Intact() {
			return b.Base, true
		}
	}
	return 0, false
}

func (s *serving) name(c id.Cluster) string { return s.Topology.Names.Cluster(c) }

// reversed reports whether the loss report lists the transaction of x as aborted by a failover.
func reversed(report *ledger.LossReport, x *Write) bool {
	return slices.ContainsFunc(report.Turned, func(t ledger.TurnedTransaction) bool {
		return x.batch.Transactional && t.First <= x.Offset && x.Offset < t.Abort && t.ProducerID == x.batch.ProducerID
	})
}
