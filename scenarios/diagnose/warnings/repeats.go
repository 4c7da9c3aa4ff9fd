package warnings

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
)

// repetition is a place where records occur twice: in the reads of a group, or in the log itself.
type repetition struct {
	place
	group id.Node // id.None for duplicates in the log
}

// acceptRepeats accepts the records that a line about one partition counts as read again or duplicated now.
func (r *Review) acceptRepeats(line metLine) {
	var at repetition
	switch e := line.Expectation.(type) {
	case format.GroupReadIs:
		if e.PassedOver {
			return
		}
		at = repetition{r.placeOf(e.TP), r.Layout().Node[e.Client]}
	case format.ReportIs:
		if e.Heading != format.Duplicates {
			return
		}
		at = repetition{r.placeOf(e.TP), id.None}
	default:
		return
	}
	r.acceptance.repeats[at] = r.countRepeats(at)
}

func (r *Review) countRepeats(at repetition) int64 {
	if at.group == id.None {
		return r.Checked().Listed(format.Duplicates, r.tpOf(at.place))
	}
	again, _ := r.Ledger().GroupReads(at.group, at.cluster, at.partition)
	return again
}

// repeatsInTopic sums the repetitions in the partitions of one topic on one cluster.
type repeatsInTopic struct {
	group      id.Node
	topic      format.TP
	total      int64
	unaccepted []repetition
}

// checkRepeats warns of the records that a group has read again, or that a log has twice, beyond those that a line has counted.
// A processor reads its inputs again after each aborted transaction, so only its results count.
func (r *Review) checkRepeats() {
	var topics []*repeatsInTopic
	for _, at := range r.repetitions() {
		whole := r.tpOf(at.place)
		whole.Partition = format.AllPartitions
		i := slices.IndexFunc(topics, func(x *repeatsInTopic) bool { return x.group == at.group && x.topic == whole })
		if i < 0 {
			i, topics = len(topics), append(topics, &repeatsInTopic{group: at.group, topic: whole})
		}
		n := r.countRepeats(at)
		if topics[i].total += n; n > r.acceptance.repeats[at] {
			topics[i].unaccepted = append(topics[i].unaccepted, at)
		}
	}
	for _, x := range topics {
		switch {
		case len(x.unaccepted) == 0:
		case x.group == id.None:
			r.warnOfDuplicates(x)
		case !r.isProcessor(x.group):
			r.warnOfRereading(x)
		}
	}
}

// repetitions returns each place that has any, once.
func (r *Review) repetitions() (all []repetition) {
	for _, report := range r.Losses().Reports(format.NoLoss{}) {
		first := len(all)
		for _, x := range report.Duplicates {
			if at := (repetition{place{x.Cluster, report.Partition}, id.None}); !slices.Contains(all[first:], at) {
				all = append(all, at)
			}
		}
		for _, x := range report.Groups {
			if x.Again > 0 {
				all = append(all, repetition{place{x.Cluster, report.Partition}, x.Group})
			}
		}
	}
	return all
}

func (r *Review) warnOfDuplicates(x *repeatsInTopic) {
	r.diagnosedHarm(Duplicates, 0, x.topic.Cluster+"/"+x.topic.Topic, diagnosis{
		problem:    "has " + ledger.Several(x.total, "record", "records") + " twice, written before a failover and again after it",
		remedy:     "let the producer's writes finish before the failover",
		acceptedBy: format.ReportIs{Heading: format.Duplicates, TP: x.topic, N: x.total, AtMost: true},
		ruledOutBy: format.ReportIs{Heading: format.Duplicates, TP: x.topic, AtMost: true},
	})
}

// warnOfRereading warns at the latest step that has given the group that topic on that cluster.
func (r *Review) warnOfRereading(x *repeatsInTopic) {
	group := r.Layout().Names.Node(x.group)
	var offsets []result.GroupOffset
	for _, at := range x.unaccepted {
		offsets = append(offsets, result.GroupOffset{Group: x.group, Cluster: at.cluster, Partition: at.partition})
	}
	records := ledger.Several(x.total, "record", "records")
	d := diagnosis{
		problem:    fmt.Sprintf("makes %s read %s of %s/%s again", group, records, x.topic.Cluster, x.topic.Topic),
		remedy:     r.Journal().WhyReadAgain(r.Ledger(), offsets),
		acceptedBy: format.GroupReadIs{Client: group, TP: x.topic, N: x.total, AtMost: true},
		ruledOutBy: format.GroupReadIs{Client: group, TP: x.topic, AtMost: true},
	}
	w := d.warning(Harm, ReadAgain, 0, "group "+group)
	for _, a := range r.Calls().Assignments() {
		if a.Step != nil && a.Client == x.group && (place{a.Cluster, a.Partition}) == x.unaccepted[0].place {
			w.Line, w.Text = a.Step.Line, a.Step.String()
		}
	}
	r.warnings = append(r.warnings, w) // one step can give the group several topics
}
