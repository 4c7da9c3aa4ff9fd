package loss

import (
	"cmp"
	"math"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// checkElectable verifies, for electable-complete, that a clean election could lose no owed record at or above offset from. Every ISR
// member and eligible leader replica must serve the committed records that the cluster's log serves, or a newer value of their key.
//
// Package replication checks that these replicas have the newest committed batch, and that logs match. Neither shows what a replica
// lacks in a compaction gap, or below its log start offset.
func (c *promotionKeeps) checkElectable(e replicaEvent, from int64, r *checks.Reporter) {
	cp, standing := e.part.In[e.cluster], e.ledger.Logs.OfCluster(e.part, e.cluster)
	if standing == nil || cp.DamagePending() { // the next leader shows what the fault has removed
		return
	}
	for n, log := range e.part.Replicas {
		node := id.Node(n)
		if log == nil || log == standing || !cp.Candidates().Has(node) || log.Outlived() {
			continue
		}
		intact := log.LostEnd == 0 // the controller has yet to learn that any other replica has lost writes
		if intact && (log.Compacted || log.Start > standing.Start) {
			replica := e
			replica.log = log
			c.checkCandidate(replica, node, standing, from, r)
		}
	}
}

// checkCandidate reports the owed records that e.log, the log of an electable replica on the given broker, lacks.
func (c *promotionKeeps) checkCandidate(e replicaEvent, broker id.Node, standing *ledger.Shadow, from int64, r *checks.Reporter) {
	var lacking, damaged []owedRecord
	var excuse string
	var newest map[uint64]int64
	records := c.list(e).between(from, math.MaxInt64)
	for i := range records {
		x := &records[i]
		if x.Status != statusOwed || serves(e.log, x) || !serves(standing, x) || !inForce(e, x) {
			continue
		}
		if newest == nil {
			newest = newestOfKeys(e.log, e.log.End)
		}
		if c.deletedUpstream(e, x) || wasCompacted(e, x) && newest[x.Key] > x.Offset {
			continue
		}
		if why := c.damageTo(e, x); why != "" {
			damaged, excuse = append(damaged, *x), cmp.Or(excuse, why)
		} else {
			lacking = append(lacking, *x)
		}
	}
	if len(lacking) > 0 {
		r.Violated(property.ElectableComplete, lackedByCandidate(e, broker, &lacking[0]))
	}
	if len(damaged) > 0 {
		checks.Limit(r, excuse).Violated(property.ElectableComplete, lackedByCandidate(e, broker, &damaged[0]))
	}
}

// inForce reports whether x and its COMMIT marker are committed now. A mirror that has truncated either may have copied it again, but
// followers need not have it before the high watermark has passed it again.
func inForce(e replicaEvent, x *owedRecord) bool {
	return e.part.In[e.cluster].History.Has(cmp.Or(x.Marker, x.Batch), func(b committed.Batch) bool {
		return b.Held && b.Committed > 0 && b.Fate == committed.None
	})
}

func lackedByCandidate(e replicaEvent, broker id.Node, x *owedRecord) property.Violation {
	role := "eligible leader replica "
	if e.part.In[e.cluster].ISR.Has(broker) {
		role = "ISR member "
	}
	subject := owedSubject(e, broker, x)
	lacks := role + subject.Replica() + " lacks " + describeRecord(x)
	if wasCompacted(e, x) {
		subject = subject.Shows(symptom.CompactedKey)
		lacks += " after compaction and has no newer record of its key"
	}
	const rule = "that record is committed, so a clean election could lose it"
	return subject.Complaint(lacks+", but "+rule, rule, lacks, x.Committed, e.Event)
}

// firstCommitted returns an offset at or below the first record that the leader has committed by raising its high watermark from the
// given offset. A COMMIT marker commits earlier records.
func firstCommitted(log *ledger.Shadow, from int64) int64 {
	for _, entry := range log.Log[log.Position(from):log.Position(max(from, log.HighWatermark))] {
		if entry.Batch.Control == record.Commit {
			return 0
		}
	}
	return from
}
