package outcome

import (
	"slices"
	"strings"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// Revision is the revision that models upstream's code.
const Revision = "aligned"

// julyOptions turn Revision, which follows later code, into the July 2026 prototype.
var julyOptions = []runner.Set{
	{Name: "marker", Token: "epoch"},
	{Name: "divergence", Token: "truncate"},
	{Name: "isr-join", Token: "epoch-start"},
	{Name: "epoch-floor", Token: "fenced-plus-one"},
	{Name: "coordinator-fence", Token: "none"},
}

// difference is the first step at which a run differs from the model.
type difference struct {
	*Script
	act                       format.Act
	before, actual, predicted Facts
}

// listed are the known differences that no protocol option expresses. docs/brokers.md describes them.
var listed = []struct {
	name    string
	matches func(difference) bool
}{
	{"July prototype: a stop of a paused topic succeeds and does nothing", func(d difference) bool {
		a, ok := d.act.(*format.Operate)
		return ok && a.Request == format.StopTopics && d.actual[Result] == "" && only(d.actual.Changed(d.before), Result) &&
			d.before[d.Scenario.FindMirror(a.Mirror).To+"/"+a.Topics[0]+"-0 state"] == "PAUSED"
	}},
	{"July prototype: a running copy accepts DeleteRecords, CreatePartitions and DeleteTopics", func(d difference) bool {
		return slices.Contains([]string{"delete-records", "create-partitions", "delete-topics"}, d.act.Keyword()) && d.actual[Result] == "" &&
			slices.Contains([]string{"READ_ONLY_TOPIC", "MIRROR_TOPIC_NOT_STOPPED"}, d.predicted[Result])
	}},
	{"July prototype: deleting a mirror makes its stopped topics read-only", func(d difference) bool {
		a, ok := d.act.(*format.Produce)
		return ok && d.actual[Result] == "READ_ONLY_TOPIC" && d.predicted[Result] == "" && d.before[a.To.String()+" state"] == "" &&
			Has(d.Steps, func(b *format.DeleteMirror) bool { return d.Scenario.FindMirror(b.Mirror).To == a.To.Cluster })
	}},
}

// only reports whether every name ends in one of the suffixes.
func only(names []string, suffixes ...string) bool {
	return !slices.ContainsFunc(names, func(name string) bool {
		return !slices.ContainsFunc(suffixes, func(suffix string) bool { return strings.HasSuffix(name, suffix) })
	})
}

// explain names the listed difference at the last step of a trace, or returns "".
func (m *Model) explain(actual Trace, predicted Facts) string {
	step := len(actual) - 1
	d := difference{m.Script, m.Steps[step].Do, actual[max(step-1, 0)], actual[step], predicted}
	for _, l := range listed {
		if l.matches(d) {
			return l.name
		}
	}
	return ""
}
