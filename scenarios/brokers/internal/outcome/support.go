package outcome

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/faults"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// Refusal is the error for a scenario that brokers cannot run.
type Refusal struct {
	Scenario string
	Reasons  []Reason
}

// Reason is why brokers cannot run a line, or the whole scenario if Line is 0.
type Reason struct {
	Line int
	Why  string // a fact, which a colon and advice for the scenario's author may follow
}

// Error lists the reasons, one on each line.
func (r *Refusal) Error() string {
	return "scenario " + r.Scenario + " cannot run on brokers:\n  " + strings.Join(r.lines(), "\n  ")
}

// Summary returns the reasons in one line.
func (r *Refusal) Summary() string { return strings.Join(r.lines(), "; ") }

// WithoutAdvice returns the refusal for a reader who cannot change the scenario.
func (r *Refusal) WithoutAdvice() *Refusal {
	plain := &Refusal{Scenario: r.Scenario}
	for _, reason := range r.Reasons {
		reason.Why, _, _ = strings.Cut(reason.Why, ": ")
		plain.Reasons = append(plain.Reasons, reason)
	}
	return plain
}

func (r *Refusal) lines() (lines []string) {
	for _, reason := range r.Reasons {
		if reason.Line > 0 {
			reason.Why = fmt.Sprintf("line %d: %s", reason.Line, reason.Why)
		}
		lines = append(lines, reason.Why)
	}
	return lines
}

func when(condition bool, why string) string {
	if condition {
		return why
	}
	return ""
}

func (x *Script) checkDeclarations(refuse func(line int, why string)) {
	seen := map[string]bool{}
	for _, t := range x.Scenario.Topics {
		duplicate := seen[t.Name] && !format.Internal(t.Name)
		refuse(t.Line, when(duplicate, "topic "+t.Name+" cannot exist on two clusters from the start: "+
			"declare "+t.Name+" on one cluster, without id-of, and let a start create the copy"))
		refuse(t.Line, when(t.RemoteStorage || t.Configs[record.RemoteStorageEnable.String()] == "true", "remote-storage is not supported"))
		seen[t.Name] = true
	}
	for _, set := range x.Scenario.Settings {
		refuse(set.Line, when(!slices.Contains(allowedSettings, set.Key), "setting "+set.Key+" is not supported"))
	}
}

// unsupported returns why a step cannot follow the steps so far, or "".
func (x *Script) unsupported(step *format.Step) string {
	if step.When.Kind == format.At {
		return `steps cannot overlap: remove "at"`
	}
	switch a := step.Do.(type) {
	case *format.Until, *format.Wait, *format.Describe,
		*format.Commit, *format.Abort,
		*format.CreateMirror, *format.DeleteMirror,
		*format.DeleteTopics, *format.CreatePartitions, *format.DeleteRecords,
		*format.ResetOffset, *format.ResetOffsetWithEpoch:
		return ""
	case *format.Config:
		return when(a.Changes(record.RemoteStorageEnable) && a.Value == "true", "remote-storage is not supported")
	case *format.Leave:
		return when(!x.Scenario.IsGroup(a.Client), "leave is not supported for a producer")
	case *format.Produce:
		if a.KeepsRunning() {
			return "a running producer is not supported: give the step a partition and a number of records"
		}
		if a.To.Partition == format.AllPartitions {
			return "produce needs one partition"
		}
		return when(a.Acks >= 0 || a.PID >= 0, "acks=0, acks=1 and pid= are not supported")
	case *format.Consume:
		if a.From.Topic == format.AllTopics {
			return "consume needs the topic by name"
		}
		if a.Seeks {
			return "from= is not supported"
		}
		return when(Has(x.Steps, func(b *format.Consume) bool {
			return a.Client == b.Client && a.From.Cluster == b.From.Cluster && (a.ReadCommitted != b.ReadCommitted || a.Reset != b.Reset)
		}), "a consumer cannot change its isolation level or reset policy")
	case *format.Operate:
		return when(a.Patterns != nil, "pattern= is not supported")
	case *format.CreateTopics:
		return when(slices.ContainsFunc(a.Topics, func(name string) bool {
			t := x.Scenario.TopicOf(a.On, name)
			return !t.Absent || t.On != a.On || Has(x.Steps, func(b *format.CreateTopics) bool { return slices.Contains(b.Topics, name) })
		}), "only an absent topic can be created, and only once")
	case *format.Elect:
		return when(a.Coordinator.Name != "", "Kafka picks other coordinators than the model: elect a partition of __mirror_state")
	case *format.Compact:
		return when(a.Keep != nil || len(x.Partitions) > len(x.Scenario.Clusters), "compact needs a scenario with one partition, and no keep=")
	case *format.ConfigMirror:
		return "changing a mirror's filters is not supported: set them in the mirror statement"
	case *format.Retention:
		return "retention cannot stop at an offset: use delete-records"
	case *format.Live:
		return when(a.Core != nil, "core= is not supported")
	case *format.Fault:
		return x.unsupportedFault(a.Plan)
	}
	return step.Do.Keyword() + " is not supported"
}

// unsupportedExpectation returns why brokers cannot check e, or "".
func unsupportedExpectation(e format.Expectation) string {
	const why = " writes to a fork of the run, which brokers do not have: remove the line"
	switch e.(type) {
	case format.Serving:
		return "expect serving" + why
	case format.Standby:
		return "expect standby" + why
	}
	return ""
}

func (x *Script) unsupportedFault(p faults.Planned) string {
	f := p.Fault
	cluster, _ := x.Broker(f.Target.Node)
	onBroker := cluster != "" && f.Target.Peer == "" && !f.Spare
	onLink := x.Cluster(f.Target.Node) != nil && x.Cluster(f.Target.Peer) != nil && f.Target.Node != f.Target.Peer
	switch {
	case p.When != faults.When{}:
		return "brokers have no failpoints"
	case onBroker && slices.Contains([]faults.Kind{faults.Crash, faults.Pause, faults.Heal}, f.Kind),
		onLink && (f.Kind == faults.Cut || f.Kind == faults.Heal):
		return when(f.For != 0, `steps take too long on brokers for a timed fault: replace "for" with a "fault heal" step`)
	}
	return "the supported faults are crash and pause of a named broker, and cut between two clusters"
}
