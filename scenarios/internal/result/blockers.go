package result

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// Blockers are the facts that may explain a failed statement. They are recorded when it fails. Its message and the advice on it are
// both made from them.
type Blockers struct {
	RepeatedStop string        // the advice on a stop shortly before, if it was refused for a stopped topic
	Misdirected  string        // describes the latest mirror request, if it has stopped a stopped topic that another mirror copies
	Failed       *FailedMirror // nil unless the statement is a wait that depends on such a mirror
	Copy         Explanation   // of any other copies that a wait depends on
	BelowMinISR  string        // names the internal topics that a step needs, and that are below their minimum ISR
	NotStarted   string        // see [Journal.NotStarted]
	GroupSync    string        // see [Journal.WhyReadAgain] and [Journal.WhyOutdated]
	Turn         int           // how often the step on its line had begun, as [Journal.Fail] has counted
}

// FailedMirror describes the FAILED partitions that a wait depends on, and that are not retried any more.
type FailedMirror struct {
	State    string            // a clause on their topics
	Recovers []*format.Operate // the requests that restart them; empty if that helps none of them
	// Refused says that one of their topics has had its latest request refused. A recover after that request would come too late.
	Refused bool
	// Stopping names those of their topics whose stop is pending.
	Stopping []string
}

// RecoverCost returns what has to follow any advice to recover topics whose stop is pending. It returns "" for no topics.
func RecoverCost(stopping ...string) string {
	if len(stopping) == 0 {
		return ""
	}
	return " (" + CostOfRecovering(stopping) + ")"
}

// CostOfRecovering is [RecoverCost] as a bare clause.
func CostOfRecovering(stopping []string) string {
	return "the `recover` completes the pending stop of " + listOf(stopping, strings.Clone) + ", and loses what the copy lacks; " +
		"to avoid that, recover and catch up before the stop"
}

// RecoverSteps names the recover requests within a sentence.
func (m *FailedMirror) RecoverSteps() string {
	var steps []string
	for _, request := range m.Recovers {
		steps = append(steps, fmt.Sprintf("`%s`", request.AppendText(nil)))
	}
	return strings.Join(steps, " and ")
}

// Fact describes m without a claim that any step would let the wait finish.
func (m *FailedMirror) Fact() string {
	if len(m.Recovers) == 0 {
		return m.State
	}
	return m.State + "; there is no further attempt without " + m.RecoverSteps() + RecoverCost(m.Stopping...)
}

// String describes m in the message of the wait.
func (m *FailedMirror) String() string {
	if len(m.Recovers) == 0 || m.Refused {
		return m.Fact()
	}
	return fmt.Sprintf("%s, so add %s before this step, once the cause is gone", m.State, m.RecoverSteps()) + RecoverCost(m.Stopping...)
}

// NotStarted says that no mirror was started for a topic, if one of the partitions of a failure is a copy that only a mirror can fill.
// It returns "" otherwise, or if j is nil.
func (j *Journal) NotStarted(l *ledger.Ledger, partitions []format.TP) string {
	if j == nil {
		return ""
	}
	for _, tp := range partitions {
		if j.awaitsFirstStart(l, tp) {
			return "no mirror was started for " + tp.Topic + " on " + tp.Cluster
		}
	}
	return ""
}

// awaitsFirstStart reports whether the cluster of tp has a mirror from a cluster with that topic, and has neither mirrored the topic nor
// had one of its own.
func (j *Journal) awaitsFirstStart(l *ledger.Ledger, tp format.TP) bool {
	names := l.Topology.Names
	c := slices.Index(names.Clusters, tp.Cluster)
	canMirror := func(m format.Mirror) bool { return m.To == tp.Cluster && j.scenario.TopicOf(m.From, tp.Topic) != nil }
	if c < 0 || !slices.ContainsFunc(j.scenario.Mirrors, canMirror) {
		return false
	}
	isCopy := slices.ContainsFunc(j.scenario.Topics, func(t format.Topic) bool {
		return t.Name == tp.Topic && t.On == tp.Cluster && t.IDOf != ""
	})
	for _, pt := range l.Parts {
		q := topicInquiry(l, j, pt.ID.Topic)
		if q.topic != tp.Topic {
			continue
		}
		changed := slices.ContainsFunc(q.ofTopic, func(e entry) bool {
			return e.cluster == id.Cluster(c) && (e.kind == desiredChanged || e.kind == topicRemoved)
		})
		if changed || l.Desired(id.Cluster(c), pt.ID) != record.WantNone || pt.In[c].Registered && !isCopy {
			return false
		}
	}
	return true
}

// Fail notes that the statement with a line and a text has failed. It does nothing if j is nil.
func (j *Journal) Fail(line int, text string, b Blockers) {
	if j == nil {
		return
	}
	for _, s := range j.begun {
		if s.Line == line {
			b.Turn++
		}
	}
	j.blockers[statement{line: line, step: text}] = b
}

// BlockersOf returns what [Journal.Fail] has noted for a statement in the run of t.
func BlockersOf(t *Table, line int, text string) Blockers {
	return t.blockers[statement{line: line, step: text}]
}
