package report

import (
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
)

// Record is a record that the loss report lists.
type Record struct {
	Category     string `json:"category"` // such as lost, discarded or returned
	Cluster      string `json:"cluster"`
	Partition    string `json:"partition"`
	Offset       int64  `json:"offset"`
	LeaderEpoch  int32  `json:"leader_epoch"`
	Key          uint64 `json:"key"`
	Value        uint64 `json:"value"`
	Acknowledged bool   `json:"acknowledged"`

	// MissingFrom names, with commas between them, the clusters on which this category is the record's fate. It is empty if the entry
	// only gives a further cause, or is no loss.
	MissingFrom string `json:"missing_from,omitempty"`
}

// Records returns the records of all loss reports, by partition and category.
func Records(l *checkers.Ledger) (all []Record) {
	names := l.Topology.Names
	for _, r := range l.LossReports() {
		missing := missingFrom(&r, names)
		for _, category := range r.Categories() {
			if category.Name == "" {
				continue
			}
			for _, x := range category.Records {
				all = append(all, Record{category.Name, names.Cluster(x.Cluster), names.Partition(r.Partition),
					x.Offset, x.Epoch, x.Key, x.Value, x.Acknowledged, strings.Join(missing[listing{category.Name, x}], ",")})
			}
		}
	}
	return all
}

// listing is a record under a category of the loss report.
type listing struct {
	category string
	record   ledger.LostRecord
}

// missingFrom returns the names of the clusters on which each listing is the record's fate.
func missingFrom(r *ledger.LossReport, names *id.Names) map[listing][]string {
	clusters := map[listing][]string{}
	for _, x := range r.Missing {
		at := listing{x.Fate.String(), x.LostRecord}
		clusters[at] = append(clusters[at], names.Cluster(x.On))
	}
	return clusters
}
