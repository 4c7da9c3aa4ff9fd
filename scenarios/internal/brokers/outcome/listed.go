package outcome

import (
	"maps"
	"slices"
	"strings"

	"mirrorsim/model/record"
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
	*Script                   // up to that step
	act                       format.Act
	before, actual, predicted Facts
}

// listed are the known differences that no protocol option expresses.
var listed = []struct {
	name    string
	matches func(difference) bool
}{
	{"July prototype: a stop of a paused topic succeeds and does nothing", func(d difference) bool {
		a, ok := d.act.(*format.Operate)
		return ok && a.Request == format.StopTopics && maps.Equal(d.actual, d.before.Lasting()) &&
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
	{"July prototype: a group offset is not raised to the start of a log without epochs", func(d difference) bool {
		return d.each(func(tp, fact string) bool {
			return strings.HasPrefix(fact, "group ") && d.actual[tp+" log"] == "empty" && d.actual[tp+" "+fact] == d.before[tp+" "+fact] &&
				d.actual[tp+" state"] == "MIRRORING" && d.predicted[tp+" "+fact] != "0" && d.act.Keyword() != "consume" &&
				strings.HasPrefix(d.actual[tp+" offsets"], "start="+d.predicted[tp+" "+fact]+" ")
		})
	}},
	{"race: after a failback both clusters sync configs, and the first sync wins", func(d difference) bool {
		return d.mirroredBothWays("MIRRORING", "STOPPED", "FAILED") && d.each(func(topic, fact string) bool {
			_, config := record.ParseConfigKey(fact)
			return config && Has(d.Steps, func(a *format.Config) bool { return a.Key == fact && a.Value == d.actual[topic+" "+fact] })
		})
	}},
	{"race: mirrors that run in both directions keep bumping epochs, and a retry can skip the loop check", func(d difference) bool {
		return d.mirroredBothWays("MIRRORING", "FAILED", "PAUSED")
	}},
}

// each reports whether f holds for every fact that differs.
func (d difference) each(f func(subject, fact string) bool) bool {
	return !slices.ContainsFunc(d.actual.Differing(d.predicted), func(name string) bool {
		subject, fact, _ := strings.Cut(name, " ")
		return !f(subject, fact)
	})
}

// mirroredBothWays reports whether, in a scenario of two clusters, the model has a partition in one of the states on both, either
// before or after the step.
func (d difference) mirroredBothWays(states ...string) bool {
	return len(d.Scenario.Clusters) == 2 && slices.ContainsFunc(d.Partitions, func(a format.TP) bool {
		b := a
		a.Cluster, b.Cluster = d.Scenario.Clusters[0].Name, d.Scenario.Clusters[1].Name
		return slices.ContainsFunc([]Facts{d.before, d.predicted}, func(f Facts) bool {
			return slices.Contains(states, f[a.String()+" state"]) && slices.Contains(states, f[b.String()+" state"])
		})
	})
}

// explain names the listed difference at the last step of a trace, or returns "".
func (m *Model) explain(actual Trace, predicted Facts) string {
	step, soFar := len(actual)-1, *m.Script
	soFar.Steps = m.Steps[:step+1]
	d := difference{&soFar, m.Steps[step].Do, actual[max(step-1, 0)], actual[step], predicted}
	for _, l := range listed {
		if l.matches(d) {
			return l.name
		}
	}
	return ""
}
