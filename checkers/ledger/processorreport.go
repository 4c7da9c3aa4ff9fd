package ledger

import (
	"iter"
	"slices"
	"strings"

	"mirrorsim/checkers/internal/account"
	"mirrorsim/checkers/internal/delivery"
	"mirrorsim/checkers/internal/processing"
	"mirrorsim/checkers/internal/production"
	"mirrorsim/model/id"
)

// ProcessorReport says how far a processor is from one result for each input in each of its output topics.
type ProcessorReport struct {
	Client   id.Node
	Inputs   int            // that were judged
	NoResult []ProcessFault // one for each input that lacks a result
	Several  []ProcessFault // one for each input that has more than one
	NoInput  []ProcessFault // one for each result whose input is not there

	// Undecided counts the inputs of which no read can tell. They or their results have been deleted, or a commit is still in progress.
	Undecided int64
	// Unreadable describes a record of its topics that is there, but that a consumer cannot get. It is "" if there is none.
	Unreadable string
	// Rehearsal says that it has written results, and all of them in drills.
	Rehearsal bool
}

// ProcessFault is an input whose results are wrong in an output topic.
type ProcessFault struct {
	Cluster     id.Cluster // on which the input was looked for
	Partition   id.Partition
	Offset      int64
	Output      string
	ProcessedOn []id.Cluster // where a transaction with its results has committed
}

// Faults returns the length of the three lists together.
func (r *ProcessorReport) Faults() int { return len(r.NoResult) + len(r.Several) + len(r.NoInput) }

// Summary gives the counts of a report that has a fault or cannot read a record, and returns "" for any other.
func (r *ProcessorReport) Summary() string {
	var parts []string
	add := func(faults []ProcessFault, one, many string) {
		if len(faults) > 0 {
			parts = append(parts, Several(len(faults), one, many))
		}
	}
	add(r.NoResult, "input has no result", "inputs have no result")
	add(r.Several, "input has several results", "inputs have several results")
	add(r.NoInput, "result has no input", "results have no input")
	if r.Unreadable != "" {
		parts = append(parts, r.Unreadable)
	}
	return strings.Join(parts, "; ")
}

// ProcessorReports judges each processor that has been started, where production is now. If that is undecided, a report is for the
// cluster on which it has the most faults.
func (l *Ledger) ProcessorReports() (reports []ProcessorReport) {
	var candidates account.Clusters
	for _, pt := range l.Parts {
		candidates |= l.serving(pt)
	}
	for i := range l.apps {
		var worst *ProcessorReport
		for c := range max(candidates, account.Only(0)).All() {
			logs := &processorLogs{ledger: l, preferred: c}
			if r := logs.report(l.apps[i].Client, l.apps[i].Judge(logs)); worst == nil || r.Faults() > worst.Faults() {
				worst = &r
			}
		}
		worst.Rehearsal = l.wroteOnlyInDrills(&l.apps[i])
		reports = append(reports, *worst)
	}
	return reports
}

func (l *Ledger) wroteOnlyInDrills(app *processing.App) (only bool) {
	logs := &processorLogs{ledger: l}
	for p, k := range app.Results {
		a := logs.auditOf(p)
		if a == nil {
			return false
		}
		if w := a.pt.book.Find(k); w == nil || !a.timeline.InDrill(production.Act{Cluster: w.Cluster, At: w.Written}) {
			return false
		}
		only = true
	}
	return only
}

// ProcessorStay is the report on a period in which a processor depended on one cluster alone, for one input partition.
type ProcessorStay struct {
	ProcessorReport
	Cluster    id.Cluster
	Partitions []id.Partition // the input and its outputs
}

// ProcessorStays judges the stays that the last IntentChanged, TopicRemoved, OffsetStored or ConsumerMoved has ended. With inProgress,
// it judges the other ones. A stay is left out if one of its topics has been deleted.
func (l *Ledger) ProcessorStays(inProgress bool) (stays []ProcessorStay) {
	for i := range l.apps {
		app := &l.apps[i]
		for _, s := range app.Stays() {
			if s.Over == inProgress {
				continue
			}
			parts, ok := l.partsOf(app, s.Cluster, s.Partition)
			if !ok {
				continue
			}
			logs := &processorLogs{ledger: l, preferred: s.Cluster, local: true}
			stay := ProcessorStay{ProcessorReport: logs.report(app.Client, app.JudgeStay(s, logs)), Cluster: s.Cluster}
			for _, pt := range parts {
				stay.Partitions = append(stay.Partitions, pt.ID)
			}
			stays = append(stays, stay)
		}
	}
	return stays
}

// processorLogs shows package processing the logs of production, or those of one cluster.
type processorLogs struct {
	ledger    *Ledger
	preferred id.Cluster // the cluster to read if production is undecided
	local     bool       // read that cluster, wherever production is

	audits     map[id.Partition]*audit // filled on demand
	unreadable string
}

func (v *processorLogs) report(client id.Node, t processing.Tally) ProcessorReport {
	convert := func(faults []processing.Fault) (list []ProcessFault) {
		for _, x := range faults {
			list = append(list, ProcessFault{v.Cluster(x.Partition), x.Partition, x.Offset, x.Output, slices.Collect(x.ProcessedOn.All())})
		}
		return list
	}
	return ProcessorReport{
		Client:     client,
		Inputs:     t.Inputs,
		NoResult:   convert(t.NoResult),
		Several:    convert(t.Several),
		NoInput:    convert(t.NoInput),
		Undecided:  t.Undecided,
		Unreadable: v.unreadable,
	}
}

func (v *processorLogs) Name(t id.Topic) string { return v.ledger.userName(t) }

func (v *processorLogs) On(c id.Cluster) processing.Logs {
	return &processorLogs{ledger: v.ledger, preferred: c, local: true, audits: v.audits}
}

func (v *processorLogs) Start(p id.Partition) int64 {
	if a, c := v.auditOf(p), v.Cluster(p); a != nil && a.logs[c].Shadow != nil {
		return a.logs[c].Start
	}
	return 0
}

func (v *processorLogs) Partitions(t id.Topic) (list []id.Partition) {
	for _, pt := range v.ledger.Parts {
		if pt.ID.Topic == t {
			list = append(list, pt.ID)
		}
	}
	return list
}

func (v *processorLogs) Cluster(p id.Partition) id.Cluster {
	pt := v.ledger.Seek(p)
	if v.local || pt == nil {
		return v.preferred
	}
	if serving := v.ledger.serving(pt); serving.Has(v.preferred) {
		return v.preferred
	} else if serving != 0 {
		return slices.Collect(serving.All())[0]
	}
	if source, _ := pt.Loss.timeline.Current(); pt.Loss.timeline.Begun() {
		return source
	}
	return id.Cluster(max(slices.IndexFunc(pt.In, func(cp *ClusterPart) bool { return cp.Registered && !cp.Mirrored }), 0))
}

// auditOf returns the audit of p, or nil if the history has not shown that partition.
func (v *processorLogs) auditOf(p id.Partition) *audit {
	if pt := v.ledger.Seek(p); pt != nil && v.audits[p] == nil {
		if v.audits == nil {
			v.audits = map[id.Partition]*audit{}
		}
		v.audits[p] = v.ledger.newAudit(pt)
	}
	return v.audits[p]
}

func (v *processorLogs) Read(p id.Partition) iter.Seq2[account.Key, bool] {
	return func(yield func(account.Key, bool) bool) {
		a, c := v.auditOf(p), v.Cluster(p)
		if a == nil || a.logs[c].Shadow == nil || a.logs[c].deleted {
			return
		}
		log := a.logs[c].Shadow
		for _, entry := range log.Log {
			for k := range account.KeysOf(entry.Now) {
				standing := log.standingOf(entry.Now)
				if k.Offset < log.Start || standing == delivery.Aborted {
					continue
				}
				v.noteUnreadable(a, c, k)
				if !yield(k, standing == delivery.Committed && k.Offset < log.LastStable()) {
					return
				}
			}
		}
	}
}

// noteUnreadable keeps the first reason why production cannot serve a record that it has promised.
func (v *processorLogs) noteUnreadable(a *audit, c id.Cluster, k account.Key) {
	if w := a.pt.book.Find(k); !v.local && v.unreadable == "" && w != nil && w.Promised {
		if why := a.whyUnavailable(c, a.logs[c].Shadow, w); why != "" {
			v.unreadable = "offset " + Num(k.Offset) + " of " + a.Where(a.pt, c) + " is " + why
		}
	}
}

func (v *processorLogs) Compacted(p id.Partition, k account.Key) bool {
	a := v.auditOf(p)
	if a == nil {
		return false
	}
	w := a.pt.book.Find(k)
	return w != nil && w.Compacted
}

func (v *processorLogs) Deleted(p id.Partition, k account.Key) bool {
	a := v.auditOf(p)
	if a == nil {
		return false
	}
	w := a.pt.book.Find(k)
	return w == nil || w.RemovedBy.Has(v.Cluster(p))
}

func (v *processorLogs) Removed(p id.Partition, k account.Key) bool {
	a, c := v.auditOf(p), v.Cluster(p)
	if a == nil {
		return false
	}
	w := a.pt.book.Find(k)
	if w == nil { // the book forgets a committed record only after production has deleted it
		return true
	}
	log := &a.logs[c]
	found, entry := log.find(w)
	if found == held || entry != nil && log.aborts(entry) {
		return false
	}
	if v.local {
		return found == cleaned || log.Shadow != nil && k.Offset < log.Start
	}
	fate := a.fate(w, c).Fate
	return fate == account.Deleted || fate == account.Superseded
}
