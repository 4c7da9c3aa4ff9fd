package format

import (
	"slices"
	"strings"
)

// Process starts a processor on a topic or a partition. It runs until its [Leave] on that cluster:
//
//	process app A/orders to invoices,totals
//
// For each record that it reads with read_committed, it writes one result to each of the topics To, on the same cluster. It commits its
// offsets in the same transaction. The step has completed when the client was told.
type Process struct {
	Client string
	From   TP // a partition or a whole topic
	To     []string
}

func parseProcess(l *line) Act {
	l.acceptsTopics = true
	a := &Process{Client: l.client("process", Processor), From: l.tp()}
	if a.From.Topic == AllTopics || Internal(a.From.Topic) {
		l.fail(a.From.Topic, "a processor needs its input topic by name, and cannot read an internal one", l.p.s.topicsAt(a.From.Cluster)...)
	}
	l.keyword("to")
	if a.To = l.topicNames(endOfLine); len(a.To) == 0 {
		l.fail("", "incomplete statement", "the output topics, such as invoices,totals")
	}
	l.checkTopicsOn(a.From.Cluster, a.To)
	l.checkOutputs(a)
	l.p.processes = append(l.p.processes, a)
	return a
}

// checkOutputs requires that an application treats a topic alike on every cluster, and that no result is processed forever.
func (l *line) checkOutputs(a *Process) {
	for _, output := range a.To {
		switch {
		case Internal(output):
			l.fail(output, "a processor cannot write to an internal topic", l.p.s.topicsAt(a.From.Cluster)...)
		case l.p.feeds(output, a.From.Topic):
			l.fail(output, "the results in this topic would become inputs of this step again")
		}
	}
	for _, earlier := range l.p.processes {
		switch {
		case earlier.Client != a.Client:
		case earlier.From.Topic == a.From.Topic && !slices.Equal(slices.Sorted(slices.Values(earlier.To)), slices.Sorted(slices.Values(a.To))):
			l.fail(strings.Join(a.To, ","), "an earlier step gives "+a.Client+" other outputs for "+a.From.Topic, strings.Join(earlier.To, ","))
		case slices.Contains(earlier.To, a.From.Topic) || slices.Contains(a.To, earlier.From.Topic):
			l.fail(a.Client, "a processor cannot read a topic that it writes", "a second processor")
		}
	}
}

// feeds reports whether the records of one topic reach another through the earlier process steps, which have no cycle.
func (p *parser) feeds(from, to string) bool {
	reached := []string{from}
	for i := 0; i < len(reached); i++ {
		for _, a := range p.processes {
			for _, output := range a.To {
				if a.From.Topic == reached[i] && !slices.Contains(reached, output) {
					reached = append(reached, output)
				}
			}
		}
	}
	return slices.Contains(reached, to)
}

// Keyword is process.
func (*Process) Keyword() string { return "process" }

// AppendText appends the line.
func (a *Process) AppendText(dst []byte) []byte {
	dst = a.From.AppendText(append(dst, "process "+a.Client+" "...))
	return append(dst, " to "+strings.Join(a.To, ",")...)
}

// Simpler returns the step with one output less, and for a whole topic the step for its first partition.
func (a *Process) Simpler() (simpler []Act) {
	for i := 0; len(a.To) > 1 && i < len(a.To); i++ {
		simpler = append(simpler, changed(a, func(b *Process) { b.To = slices.Delete(slices.Clone(a.To), i, i+1) }))
	}
	if a.From.Partition == AllPartitions {
		simpler = append(simpler, changed(a, func(b *Process) { b.From.Partition = 0 }))
	}
	return simpler
}
