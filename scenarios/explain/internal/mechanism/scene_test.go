package mechanism

import (
	"testing"

	"mirrorsim/checkers"
)

func TestATopicNameIsNoEvidence(t *testing.T) {
	for topic, f := range map[string]fact{"skipped": skipsNewRecords, "nonmonotonic-send": lossOnElection} {
		v := checkers.Violation{Sentence: "the mirror committed offset 5 for group g in B/" + topic + "-0, above the high watermark 3"}
		if f(&scene{Violation: v, property: "group-offset"}) {
			t.Errorf("the topic name %s is taken for evidence", topic)
		}
	}
}
