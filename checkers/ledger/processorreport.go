package ledger

import (
	"slices"
	"strings"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/processing"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/id"
)

// ProcessorReport says how far a processor is from one result for each input in each of its output topics.
type ProcessorReport struct {
	Client   id.Node
	Inputs   int            // that were judged
	NoResult []ProcessFault // one for each input that lacks a result
	Several  []ProcessFault // one for each input that has more than one
	NoInput  []ProcessFault // one for each result whose input is not there

	// Undecided counts the inputs of which no read can tell. A commit is in progress, or its results were deleted while it was.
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
			parts = append(parts, spell.Several(len(faults), one, many))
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

// ProcessorReports judges each processor that has been started, where production is now. If that is undecided, an input has every fault
// that it has on some candidate.
func (ac *Accounting) ProcessorReports() (reports []ProcessorReport) {
	l := ac.ledger
	var candidates book.Clusters
	for _, pt := range l.Parts {
		candidates |= l.Production.serving(pt)
	}
	audits := map[id.Partition]*audit{}
	for i := range l.Records.apps {
		app, unreadable := &l.Records.apps[i], ""
		var readings []processing.Logs
		for c := range max(candidates, book.Only(0)).All() {
			readings = append(readings, productionLogs{clusterLogs{l, c, audits}, &unreadable})
		}
		r := reportOf(app.Client, app.Judge(readings...))
		r.Unreadable, r.Rehearsal = unreadable, clusterLogs{ledger: l, audits: audits}.hasOnlyDrillResults(app)
		reports = append(reports, r)
	}
	return reports
}

// ProcessorStay is the report on a period in which a processor depended on one cluster alone, for one input partition.
type ProcessorStay struct {
	ProcessorReport
	Cluster    id.Cluster
	Partitions []id.Partition // the input and its outputs
}

// ProcessorStays judges the stays that the last IntentChanged, TopicRemoved, OffsetStored or ConsumerMoved has ended. With inProgress,
// it judges the other ones. A stay is left out if one of its topics has been deleted, or if one of its partitions has no final log,
// because no leader has taken over since a fault outside the fault model.
func (ac *Accounting) ProcessorStays(inProgress bool) (stays []ProcessorStay) {
	l := ac.ledger
	for i := range l.Records.apps {
		app := &l.Records.apps[i]
		for _, s := range app.Stays() {
			if s.Over == inProgress {
				continue
			}
			parts, ok := l.Records.PartsOfProcessor(app, s.Cluster, s.Partition)
			if !ok || slices.ContainsFunc(parts, func(pt *Part) bool { return pt.In[s.Cluster].DamagePending() }) {
				continue
			}
			logs := clusterLogs{l, s.Cluster, map[id.Partition]*audit{}}
			stay := ProcessorStay{ProcessorReport: reportOf(app.Client, app.JudgeStay(s, logs)), Cluster: s.Cluster}
			for _, pt := range parts {
				stay.Partitions = append(stay.Partitions, pt.ID)
			}
			stays = append(stays, stay)
		}
	}
	return stays
}

func reportOf(client id.Node, t processing.Tally) ProcessorReport {
	convert := func(faults []processing.Fault) (list []ProcessFault) {
		for _, x := range faults {
			list = append(list, ProcessFault{x.Cluster, x.Partition, x.Offset, x.Output, slices.Collect(x.ProcessedOn.All())})
		}
		return list
	}
	return ProcessorReport{
		Client:    client,
		Inputs:    t.Inputs,
		NoResult:  convert(t.NoResult),
		Several:   convert(t.Several),
		NoInput:   convert(t.NoInput),
		Undecided: t.Undecided,
	}
}
