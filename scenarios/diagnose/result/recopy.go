package result

import (
	"fmt"
	"strings"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/wording"
)

// recopy counts the records that a mirror has truncated although its source had them. They are not lost, but the copy does not protect
// them until it has fetched them again. They count whether or not it has done so by the end of the run.
type recopy struct {
	records int
	pending int      // those of them that the copy still lacks when the run ends
	copies  []string // the cluster and topic of each truncated log
}

// add counts the records of one partition. A record that is in both lists of the report counts once.
func (r *recopy) add(names *id.Names, report *ledger.LossReport) {
	byCluster := make([]int, len(names.Clusters))
	pending := map[ledger.LostRecord]bool{}
	for _, x := range report.NotCopiedAgain {
		pending[x] = true
		byCluster[x.Cluster]++
	}
	for _, x := range report.Recopied {
		if !pending[x] {
			byCluster[x.Cluster]++
		}
	}
	r.pending += len(report.NotCopiedAgain)
	for c, n := range byCluster {
		if n > 0 {
			r.records += n
			r.copies = append(r.copies, names.Clusters[c]+"/"+names.Topic(report.Partition.Topic))
		}
	}
}

// note returns the line for the result, or "" if no record counts. It says "copied again" only once the recopy has finished.
func (r *recopy) note() string {
	if r.records == 0 {
		return ""
	}
	const label = "Truncated although the source had them"
	count := records(r.records) + " of " + wording.Few(r.copies, strings.Clone)
	if r.pending > 0 {
		return fmt.Sprintf("%s: %s (the copy still lacks %d)", label, count, r.pending)
	}
	return label + ", so they had to be copied again: " + count
}
