package plan

import (
	"fmt"

	"mirrorsim/scenarios/internal/kafka/snapshot"
	"mirrorsim/scenarios/plan/internal/forecast"
)

// A plan simulates neither retention nor compaction. Where they can cost records, it is UNKNOWN at best, whichever questions are asked.

// askedOrFirst returns q if it is asked, and otherwise the first question that is.
func (p *Plan) askedOrFirst(q Question) Question {
	if p.asks(q) {
		return q
	}
	return p.Ask[0]
}

// openUnequalDeletion leaves the question open for each config by which the two clusters would delete different records of a topic.
func (a *answerer) openUnequalDeletion() {
	for i := range a.Topics {
		for _, d := range snapshot.DeletionDifferences(a.Topics[i].given) {
			a.open(a.Topics[i].Name, fmt.Sprintf("%s differs: %s on %s, %s on %s. One cluster may delete records that the other keeps; %s",
				d.Name, d.Values[0], a.Clusters[0].Name, d.Values[1], a.Clusters[1].Name, snapshot.DeletionRemedy))
		}
	}
}

// openCompactedFailback leaves the question open if p is compacted, unless the forecast shows that no failback truncates it.
func (a *answerer) openCompactedFailback(p *part, f *forecast.Prediction) {
	if !p.load.topic.compacted || a.config.RecopiesHiddenRecords() {
		return
	}
	for c := range letters {
		uncertain := a.unknownOffsets(p) != "" || a.unlistedWrites(p, c) != "" || a.doubts[p] != ""
		if a.requests(p, actStart, c) && (f.Truncated[c].Of > 0 || uncertain) {
			a.open(p.load.topic.Name, "it is compacted, and the failback may truncate it on "+a.Clusters[c].Name+". That can lose keys, "+
				"because the values that the truncated records replaced are not fetched again. Check the logs with mirrorsim audit")
		}
	}
}
