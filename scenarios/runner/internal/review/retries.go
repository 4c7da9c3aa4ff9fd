package review

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/env"
)

// RecoveryHint names the recover steps that a failed wait needs, because a partition that it depends on is FAILED and will not be
// retried. The result is a suffix for got, or "".
func RecoveryHint(run env.Run, text, got string) string {
	if !strings.HasPrefix(text, "until ") {
		return ""
	}
	r, l := retries{run}, run.Ledger()
	var first string
	var steps []string
	awaited := r.awaitedPartitions(text, got)
	for _, p := range l.Partitions() {
		for i := range r.Layout().Names.Clusters {
			c := id.Cluster(i)
			why := r.whyNotRetried(c, p)
			if why == "" || len(awaited) > 0 && !slices.ContainsFunc(awaited, func(tp format.TP) bool { return r.feeds(c, p, tp) }) {
				continue
			}
			if first == "" {
				first = l.Where(l.Seek(p), c) + " " + why
			}
			if step := "`" + r.recoverStep(c, p) + "`"; !slices.Contains(steps, step) {
				steps = append(steps, step)
			}
		}
	}
	if first == "" {
		return ""
	}
	return fmt.Sprintf("; %s, so add %s before this step, once the cause is gone", first, strings.Join(steps, " and "))
}

// retries answers questions about the FAILED partitions of a run.
type retries struct{ env.Run }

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
func (r retries) recoverStep(c id.Cluster, p id.Partition) string {
	l := r.Ledger()
	mirror := format.MirrorRef{Name: r.Layout().Names.Mirror(l.Topics[l.Seek(p).Topic].Mirror[c])}
	cluster := r.Layout().Names.Cluster(c)
	if slices.ContainsFunc(r.Layout().Scenario.Mirrors, func(m format.Mirror) bool { return m.Name == mirror.Name && m.To != cluster }) {
		mirror.Cluster = cluster
	}
	step := format.Operate{Request: format.RecoverTopics, Topics: []string{r.Layout().TopicName(p.Topic)}, Mirror: mirror}
	return string(step.AppendText(nil))
}
