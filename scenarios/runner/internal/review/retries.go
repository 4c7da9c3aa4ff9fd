package review

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/result"
)

// FailedMirror describes the partitions that a failed wait of run depends on, and that are FAILED and will not be retried. It returns
// nil if there are none. text is the wait, and got its message.
func (r *Review) FailedMirror(run Run, text, got string) *result.FailedMirror {
	if !strings.HasPrefix(text, "until ") {
		return nil
	}
	x := retries{Run: run}
	if r != nil {
		x = r.retries()
	}
	return x.describe(x.notRetried(x.awaitedPartitions(text, got)))
}

// retries answers questions about the FAILED partitions of a run.
type retries struct {
	Run
	paused pausedClients // nil for a run without a review
}

func (r *Review) retries() retries { return retries{r.Run, r.paused} }

// notRetried returns the partitions that wait for the operator, and that feed an awaited one. If none is awaited, any may be.
func (r retries) notRetried(awaited []format.TP) (failed []place) {
	for _, p := range r.Ledger().Partitions() {
		for c := range id.Cluster(r.Ledger().Clusters) {
			feeds := func(tp format.TP) bool { return r.feeds(c, p, tp) }
			if r.whyNotRetried(c, p) != "" && (len(awaited) == 0 || slices.ContainsFunc(awaited, feeds)) {
				failed = append(failed, place{c, p})
			}
		}
	}
	return failed
}

// describe returns the facts about partitions that wait for the operator. Those that a recover step can help take precedence.
func (r retries) describe(failed []place) *result.FailedMirror {
	if len(failed) == 0 {
		return nil
	}
	recoverable := slices.DeleteFunc(slices.Clone(failed), func(at place) bool {
		exists, answers := r.sourceOf(at)
		return r.usedUp(at.cluster, at.partition) && exists && !answers
	})
	l, first := r.Ledger(), slices.Concat(recoverable, failed)[0]
	m := &result.FailedMirror{State: l.Where(l.Seek(first.partition), first.cluster) + " " + r.whyNotRetried(first.cluster, first.partition)}
	seen := map[topicOn]bool{}
	for _, at := range recoverable {
		if topic := (topicOn{cluster: at.cluster, topic: at.partition.Topic}); !seen[topic] {
			seen[topic] = true
			m.Recovers = append(m.Recovers, r.recoverStep(at.cluster, at.partition))
			m.Refused = m.Refused || r.lastRequestRefused(topic)
		}
		if name := r.Layout().TopicName(at.partition.Topic); isStopUnfinished(l, at) && !slices.Contains(m.Stopping, name) {
			m.Stopping = append(m.Stopping, name)
		}
	}
	return m
}

// lastRequestRefused reports whether the latest mirror request for a topic was refused for its state, against the scenario's
// expectations.
func (r retries) lastRequestRefused(on topicOn) bool {
	for _, call := range slices.Backward(r.Calls().Of(r.Layout().Admin[on.cluster])) {
		i := slices.IndexFunc(call.Topics, func(x wire.TopicResult) bool { return x.Topic == on.topic })
		if i < 0 || call.Step == nil {
			continue
		}
		if _, ofMirror := call.Step.Do.(*format.Operate); ofMirror {
			expected := func(e format.Expect) bool {
				x, ok := e.Do.(format.ErrorIs)
				return ok && x.Step == call.Number && x.Code == wire.InvalidClusterMirrorState
			}
			return call.Topics[i].Code == wire.InvalidClusterMirrorState && !slices.ContainsFunc(r.Layout().Scenario.Expect, expected)
		}
	}
	return false
}

// whyNotRetried describes a FAILED partition that waits for the operator. It returns "" for any other partition.
func (r retries) whyNotRetried(c id.Cluster, p id.Partition) string {
	reason, attempts := r.Ledger().Failure(c, p)
	switch {
	case r.Ledger().State(c, p) != record.Failed || r.Ledger().Desired(c, p) == record.WantNone:
		return ""
	case attempts == record.NotRetryable:
		return fmt.Sprintf("is FAILED with an error that is not retried (%v)", reason)
	case r.usedUp(c, p):
		return fmt.Sprintf("is FAILED and has no retries left (attempt %d: %v)", attempts, reason)
	}
	return ""
}

// usedUp reports whether a partition of a mirror is FAILED, and has had all its retries.
func (r retries) usedUp(c id.Cluster, p id.Partition) bool {
	l := r.Ledger()
	_, attempts := l.Failure(c, p)
	return l.State(c, p) == record.Failed && l.Desired(c, p) != record.WantNone && int64(attempts) > r.Layout().Settings.FailureAttempts
}

// awaitedPartitions returns the partitions that a failed wait names, or else those that its consumer reads. A wait with neither, such
// as one for a config, can depend on any partition.
func (r retries) awaitedPartitions(text, got string) (list []format.TP) {
	words := strings.FieldsFunc(text+" "+got, func(c rune) bool { return strings.ContainsRune(" =<>,;:@", c) })
	for _, p := range r.Ledger().Partitions() {
		for _, cluster := range r.Layout().Names.Clusters {
			tp := format.TP{Cluster: cluster, Topic: r.Layout().TopicName(p.Topic), Partition: int(p.Index)}
			all := format.TP{Cluster: cluster, Topic: tp.Topic, Partition: format.AllPartitions}
			if slices.Contains(words, tp.String()) || slices.Contains(words, all.String()) {
				list = append(list, tp)
			}
		}
	}
	if len(list) > 0 {
		return list
	}
	for _, due := range r.Begun() {
		if consume, ok := due.Step.Do.(*format.Consume); ok && slices.Contains(words, consume.Client) {
			list = append(list, consume.From)
		}
	}
	return list
}

// feeds reports whether tp is partition p on cluster c, or mirrors it through any number of clusters.
func (r retries) feeds(c id.Cluster, p id.Partition, tp format.TP) bool {
	if !r.Layout().Scenario.Covers(tp, r.Layout().TopicName(p.Topic), int(p.Index)) {
		return false
	}
	l, at := r.Ledger(), r.Layout().ClusterOf(tp.Cluster)
	for range r.Layout().Names.Clusters {
		if at == c {
			return true
		}
		source, ok := l.Source(at, l.Topics[l.Seek(p).Topic].Mirror[at])
		if !ok || l.Desired(at, p) != record.WantMirroring {
			break
		}
		at = source
	}
	return false
}

// recoverStep returns the statement that recovers p on cluster c.
func (r retries) recoverStep(c id.Cluster, p id.Partition) *format.Operate {
	l := r.Ledger()
	mirror := format.MirrorRef{Name: r.Layout().Names.Mirror(l.Topics[l.Seek(p).Topic].Mirror[c])}
	cluster := r.Layout().Names.Cluster(c)
	if slices.ContainsFunc(r.Layout().Scenario.Mirrors, func(m format.Mirror) bool { return m.Name == mirror.Name && m.To != cluster }) {
		mirror.Cluster = cluster
	}
	return &format.Operate{Request: format.RecoverTopics, Topics: []string{r.Layout().TopicName(p.Topic)}, Mirror: mirror}
}
