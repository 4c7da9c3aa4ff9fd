package outcome

import (
	"fmt"
	"maps"
	"regexp"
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
	{Name: "stopped-sync", Token: "continue"},
}

// difference is the first step at which a run differs from the model.
type difference struct {
	*Script                   // up to that step
	trace                     Trace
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
		return slices.ContainsFunc(d.Partitions, func(tp format.TP) bool { return d.lostItsMirror(tp) && d.refusesAppend(tp) })
	}},
	{"July prototype: a group offset is not raised to the start of a log without epochs", func(d difference) bool {
		return d.each(func(tp, fact string) bool {
			return strings.HasPrefix(fact, "group ") && d.actual[tp+" log"] == "empty" &&
				(d.actual[tp+" "+fact] == d.before[tp+" "+fact] || d.actual[tp+" "+fact] == "0") &&
				d.actual[tp+" state"] == "MIRRORING" && d.predicted[tp+" "+fact] != "0" && d.act.Keyword() != "consume" &&
				strings.HasPrefix(d.actual[tp+" offsets"], "start="+d.predicted[tp+" "+fact]+" ")
		})
	}},
	{
		"July prototype: a transaction that ends on a read-only partition never completes, and blocks its transactional id",
		func(d difference) bool {
			a, ok := d.act.(*format.Produce)
			return ok && d.actual[Result] == "REQUEST_TIMED_OUT" && d.endedReadOnly(a)
		},
	},
	{"July prototype: a leader that restarts during STOPPING can write two reset markers", func(d difference) bool {
		return d.act.Keyword() == "fault" && d.each(func(tp, fact string) bool {
			return d.before[tp+" state"] == "STOPPING" && (fact == "log" || fact == "offsets") && twoResets.MatchString(d.actual[tp+" log"])
		})
	}},
	{"July prototype: a transaction that a failback leaves open below the log start offset holds the LSO there", func(d difference) bool {
		return d.each(func(tp, fact string) bool {
			var start, lso, hw int
			_, err := fmt.Sscanf(d.actual[tp+" offsets"], "start=%d lso=%d hw=%d", &start, &lso, &hw)
			return err == nil && fact == "offsets" && d.actual[tp+" state"] == "MIRRORING" && 0 < start && start == lso &&
				strings.HasSuffix(d.predicted[tp+" offsets"], fmt.Sprint(" hw=", hw))
		})
	}},
	{"July prototype: a request to a deleted mirror is INVALID_CLUSTER_MIRROR_STATE", func(d difference) bool {
		return d.actual[Result] == "INVALID_CLUSTER_MIRROR_STATE" && d.predicted[Result] == "UNKNOWN_CLUSTER_MIRROR"
	}},
	{"July prototype: the loop check fails a partition that was added on the promoted source, where it is UNKNOWN", func(d difference) bool {
		return d.each(func(tp, fact string) bool {
			return fact == "state" && d.actual[tp+" state"] == "FAILED" && slices.ContainsFunc(d.Partitions, func(source format.TP) bool {
				_, name, _ := strings.Cut(tp, "/")
				return source.String() == source.Cluster+"/"+name && d.actual[source.String()+" log"] != "" &&
					d.actual[source.String()+" state"] == "" && d.actual[source.Cluster+"/"+source.Topic+"-0 state"] == "STOPPED"
			})
		})
	}},
	{"mirror tool: a start succeeds and starts nothing if the source lacks the topic", func(d difference) bool {
		a, ok := d.act.(*format.Operate)
		return ok && a.Request == format.StartTopics && maps.Equal(d.actual, d.before.Lasting()) &&
			d.before[d.Scenario.FindMirror(a.Mirror).From+"/"+a.Topics[0]+"-0 log"] == ""
	}},
	{"race: a new copy stays in UNKNOWN if its leader asks a coordinator that does not know the topic yet", func(d difference) bool {
		return d.act.Keyword() == "start" && d.each(func(tp, _ string) bool {
			return d.before[tp+" log"] == "" && d.actual[tp+" log"] == "empty" && d.actual[tp+" state"] == "" && d.actual[tp+" isr"] != "1"
		})
	}},
	{"race: after a failback both clusters sync configs, and the first sync wins", func(d difference) bool {
		return d.mirroredBothWays("MIRRORING", "STOPPED", "FAILED") && d.each(func(topic, fact string) bool {
			key, config := record.ParseConfigKey(fact)
			return config && Has(d.Steps, func(a *format.Config) bool { return a.Changes(key) && a.Value == d.actual[topic+" "+fact] })
		})
	}},
	{"race: mirrors that run in both directions keep bumping epochs, and a retry can skip the loop check", func(d difference) bool {
		notStopped := func(tp, fact string) bool { return d.predicted[tp+" "+fact] != "STOPPED" }
		return d.mirroredBothWays("MIRRORING", "FAILED", "PAUSED") && (d.each(notStopped) || d.refusesStop())
	}},
}

// lostItsMirror reports whether tp has no mirror state, and a mirror into its cluster has been deleted.
func (d difference) lostItsMirror(tp format.TP) bool {
	return d.before[tp.String()+" state"] == "" &&
		Has(d.Steps, func(a *format.DeleteMirror) bool { return d.Scenario.FindMirror(a.Mirror).To == tp.Cluster })
}

// refusesAppend reports whether the brokers refused a write or a transaction marker that the model appends to tp. The client learns
// nothing of a refused marker, because its transaction has ended by then.
func (d difference) refusesAppend(tp format.TP) bool {
	log := tp.String() + " log"
	switch a := d.act.(type) {
	case *format.Produce:
		return a.To == tp && d.actual[Result] == "READ_ONLY_TOPIC" && d.predicted[Result] == ""
	case *format.Commit, *format.Abort:
		return d.actual[Result] == d.predicted[Result] && d.actual[log] == d.before[log] &&
			slices.Contains(d.actual.Differing(d.predicted), log)
	}
	return false
}

// refusesStop reports whether a stop was refused, and changed no log. Each bump of a source's leader epoch fails the fetcher that
// reads it, and a stop is not accepted in FAILED.
func (d difference) refusesStop() bool {
	a, ok := d.act.(*format.Operate)
	return ok && a.Request == format.StopTopics && d.actual[Result] == "INVALID_CLUSTER_MIRROR_STATE" &&
		!slices.ContainsFunc(d.Partitions, func(tp format.TP) bool { return d.actual[tp.String()+" log"] != d.before[tp.String()+" log"] })
}

var twoResets = regexp.MustCompile(`\d+-\d+:reset@\d+$`)

// endedReadOnly reports whether the producer has ended a transaction while the partition was a copy.
func (d difference) endedReadOnly(a *format.Produce) bool {
	for i, step := range d.Steps {
		ends := Has([]format.Step{step}, func(b *format.Commit) bool { return b.Client == a.Client }) ||
			Has([]format.Step{step}, func(b *format.Abort) bool { return b.Client == a.Client })
		if state := d.trace[i][a.To.String()+" state"]; ends && state != "" && state != "STOPPED" {
			return true
		}
	}
	return false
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
	d := difference{&soFar, actual, m.Steps[step].Do, actual[max(step-1, 0)], actual[step], predicted}
	for _, l := range listed {
		if l.matches(d) {
			return l.name
		}
	}
	return ""
}
