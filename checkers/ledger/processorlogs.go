package ledger

import (
	"iter"
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/delivery"
	"mirrorsim/checkers/internal/facts/processing"
	"mirrorsim/checkers/internal/facts/production"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/id"
)

// This file shows the logs and the account to package processing, in three ways: those of one cluster during a stay, those of production,
// and those of the cluster to which a processor has followed its input.

// clusterLogs is the logs of one cluster, wherever production is. A stay has no failover, so only that cluster removes its records.
type clusterLogs struct {
	ledger  *Ledger
	cluster id.Cluster
	audits  map[id.Partition]*audit // filled on demand
}

// auditOf returns the audit of p, or nil if the history has not shown that partition.
func (v clusterLogs) auditOf(p id.Partition) *audit {
	if pt := v.ledger.Seek(p); pt != nil && v.audits[p] == nil {
		v.audits[p] = v.ledger.Accounting.newAudit(pt)
	}
	return v.audits[p]
}

// find returns the entry of a record in the book, or nil.
func (v clusterLogs) find(p id.Partition, k book.Key) *book.Write {
	if pt := v.ledger.Seek(p); pt != nil {
		return pt.book.Find(k)
	}
	return nil
}

func (v clusterLogs) Cluster(id.Partition) id.Cluster { return v.cluster }

func (v clusterLogs) With(id.Partition) processing.Logs { return v }

func (v clusterLogs) Name(t id.Topic) string { return v.ledger.Topology.Names.BaseName(t) }

func (v clusterLogs) Partitions(t id.Topic) (list []id.Partition) {
	for _, pt := range v.ledger.Parts {
		if pt.ID.Topic == t {
			list = append(list, pt.ID)
		}
	}
	return list
}

func (v clusterLogs) Read(p id.Partition) iter.Seq2[book.Key, bool] {
	return func(yield func(book.Key, bool) bool) {
		a := v.auditOf(p)
		if a == nil || a.logs[v.cluster].Shadow == nil || a.logs[v.cluster].deleted {
			return
		}
		log := a.logs[v.cluster].Shadow
		for _, entry := range log.Log {
			for k := range book.KeysOf(entry.Now) {
				standing := log.standingOf(entry.Now)
				if k.Offset < log.Start || standing == delivery.Aborted {
					continue
				}
				if !yield(k, standing == delivery.Committed && k.Offset < log.LastStable()) {
					return
				}
			}
		}
	}
}

// Promised yields nothing, because a stay owes no result for an input that has left the log.
func (clusterLogs) Promised(id.Partition) iter.Seq[book.Key] {
	return slices.Values([]book.Key(nil))
}

func (v clusterLogs) Superseded(p id.Partition, k book.Key) bool {
	w := v.find(p, k)
	if w == nil {
		return false
	}
	a := v.auditOf(p)
	found, _ := a.logs[v.cluster].find(w)
	return a.supersededByProduction(w, v.cluster) || found != held && w.SupersededFor(v.cluster)
}

func (v clusterLogs) Deleted(p id.Partition, k book.Key) bool {
	w := v.find(p, k)
	return w == nil || w.RemovedBy.Has(v.cluster)
}

func (v clusterLogs) Settled(p id.Partition, k book.Key) processing.Settlement {
	w := v.find(p, k)
	if w == nil { // it was deleted and forgotten before the processor started, and a replica that had missed that has served it
		return processing.SettledInDoubt
	}
	log := &v.auditOf(p).logs[v.cluster]
	if found, _ := log.find(w); found == cleaned || found == absent && log.Shadow != nil && k.Offset < log.Start {
		return settlementBy(log.outcomeOf(w))
	}
	return processing.Unsettled
}

// hasOnlyDrillResults reports whether an application has written results, and all of them in drills.
func (v clusterLogs) hasOnlyDrillResults(app *processing.App) (only bool) {
	for p, k := range app.Results {
		if w := v.find(p, k); w == nil || !v.auditOf(p).timeline.InDrill(production.Act{Cluster: w.Cluster, At: w.Written}) {
			return false
		}
		only = true
	}
	return only
}

// productionLogs is the logs of production. Its cluster is the one to read where production is undecided.
type productionLogs struct {
	clusterLogs
	unreadable *string // gets the first reason why production cannot serve a record that it has promised
}

func (v productionLogs) Cluster(p id.Partition) id.Cluster {
	a := v.auditOf(p)
	switch {
	case a == nil || a.serving.Has(v.cluster):
		return v.cluster
	case a.serving != 0:
		return slices.Collect(a.serving.All())[0]
	case a.pt.Loss.timeline.Begun():
		source, _ := a.pt.Loss.timeline.Current()
		return source
	}
	return id.Cluster(max(slices.IndexFunc(a.pt.In, func(cp *ClusterPart) bool { return cp.Registered && !cp.Mirrored }), 0))
}

// on returns the logs of the cluster on which p is in production.
func (v productionLogs) on(p id.Partition) clusterLogs {
	return clusterLogs{v.ledger, v.Cluster(p), v.audits}
}

func (v productionLogs) With(p id.Partition) processing.Logs {
	return followedLogs{v.on(p), v.auditOf(p)}
}

func (v productionLogs) Read(p id.Partition) iter.Seq2[book.Key, bool] {
	return func(yield func(book.Key, bool) bool) {
		logs := v.on(p)
		for k, stable := range logs.Read(p) {
			v.noteUnreadable(v.auditOf(p), logs.cluster, k)
			if !yield(k, stable) {
				return
			}
		}
	}
}

func (v productionLogs) noteUnreadable(a *audit, c id.Cluster, k book.Key) {
	if w := a.pt.book.Find(k); *v.unreadable == "" && w != nil && w.Promised {
		if why := a.whyUnavailable(c, a.logs[c].Shadow, w); why != "" {
			*v.unreadable = "offset " + spell.Num(k.Offset) + " of " + a.Where(a.pt, c) + " is " + why
		}
	}
}

func (v productionLogs) Promised(p id.Partition) iter.Seq[book.Key] {
	return func(yield func(book.Key) bool) {
		a := v.auditOf(p)
		for i := 0; a != nil && i < len(a.pt.book.All()); i++ {
			if w := &a.pt.book.All()[i]; w.Promised && !yield(w.ID()) {
				return
			}
		}
	}
}

func (v productionLogs) Superseded(p id.Partition, k book.Key) bool {
	return v.on(p).Superseded(p, k)
}

func (v productionLogs) Deleted(p id.Partition, k book.Key) bool { return v.on(p).Deleted(p, k) }

func (v productionLogs) Settled(p id.Partition, k book.Key) processing.Settlement {
	return followedLogs{v.on(p), nil}.Settled(p, k)
}

// followedLogs is the logs of the cluster on which a processor's input is in production. An output topic may not have moved there, so
// what it lost to retention while the input was elsewhere is settled too.
type followedLogs struct {
	clusterLogs
	input *audit // nil if only each topic's own production counts
}

func (v followedLogs) Settled(p id.Partition, k book.Key) processing.Settlement {
	w := v.find(p, k)
	if w == nil {
		return v.clusterLogs.Settled(p, k)
	}
	output := *v.auditOf(p)
	if own := output.settlement(w, v.cluster); own != processing.Unsettled || v.input == nil {
		return own
	}
	output.timeline = v.input.timeline
	return output.settlement(w, v.cluster)
}
