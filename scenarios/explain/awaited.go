package explain

import (
	"reflect"
	"slices"

	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/expect"
	"mirrorsim/scenarios/internal/operands"
	"mirrorsim/scenarios/runner"
)

// awaitedLoss returns a clause on the lost, unreadable or skipped records that the unfinished step f may be waiting for, or "".
func (c *inquiry) awaitedLoss(r *diagnose.Diagnosis, f runner.Failure) string {
	s, err := c.scenario.Under(c.design.Config)
	if err != nil {
		return ""
	}
	acts := actsUpTo(s, f.Step)
	if len(acts) == 0 {
		return ""
	}
	for _, report := range r.Ledger.LossReports() {
		if !awaits(s, acts, r.Names.BaseName(report.Partition.Topic), int(report.Partition.Index)) {
			continue
		}
		partition := r.Names.Partition(report.Partition)
		isLost := func(x expect.Breach) bool { return !x.Provisional() }
		switch owed := expect.Breaches(r.Ledger, &report)[:len(report.Owed)]; {
		case slices.ContainsFunc(owed, isLost) || len(report.Undeleted)+len(report.Uncommitted) > 0:
			return partition + " has lost records"
		case len(owed) > 0:
			return partition + " has records that cannot be read"
		}
		for _, skip := range report.Missed {
			if awaitsReadsOf(acts[len(acts)-1], r.Names.Node(skip.Group)) {
				return skip.Reader(r.Names) + " has skipped records of " + partition
			}
		}
	}
	return ""
}

// awaitsReadsOf reports whether a step waits for the reads of a client. Skipped records hold up no other wait.
func awaitsReadsOf(step format.Act, client string) bool {
	until, ok := step.(*format.Until)
	if !ok {
		return false
	}
	reads, ok := until.Cond.(format.ReadIs)
	return ok && reads.Client == client
}

// actsUpTo returns the actions of s in the order of the run, up to and including last. A repeated step counts at its last repetition.
// The list is empty if last is nil, or not a step of s.
func actsUpTo(s *format.Scenario, last *format.Step) []format.Act {
	var acts []format.Act
	end := 0
	for _, due := range s.Unroll() {
		if due.Step == nil {
			continue
		}
		acts = append(acts, due.Step.Do)
		if last != nil && due.Step.Line == last.Line && reflect.DeepEqual(due.Step.Do, last.Do) {
			end = len(acts)
		}
	}
	return acts[:end]
}

// awaits reports whether the last of acts may be waiting for the records of a partition. A wait for a client's reads depends on the
// partitions that the client reads, a wait for the whole run on all of them, and a wait for offsets on those that it names. No other step
// waits for records.
func awaits(s *format.Scenario, acts []format.Act, topic string, partition int) bool {
	step := acts[len(acts)-1]
	until, ok := step.(*format.Until)
	if !ok {
		_, live := step.(*format.Live)
		return live
	}
	switch cond := until.Cond.(type) {
	case format.ReadIs:
		covers := func(input format.TP) bool { return s.Covers(input, topic, partition) }
		return slices.ContainsFunc(inputsOf(cond.Client, acts), covers)
	case format.CaughtUp:
		return slices.Contains(cond.Topics, topic)
	case format.Quiet:
		return true
	}
	return slices.ContainsFunc(operands.Parts(until.Cond), needsRecords) && namesPartition(step, topic, partition)
}

// needsRecords reports whether records have to arrive for a condition to be met.
func needsRecords(condition any) bool {
	switch c := condition.(type) {
	case format.OffsetIs:
		return c.Which != format.LogStart
	case format.LagIs, format.SameLog, format.CommittedIs:
		return true
	}
	return false
}

// inputsOf returns the partitions and topics that acts tell a consumer, group or processor to read.
func inputsOf(client string, acts []format.Act) (inputs []format.TP) {
	for _, act := range acts {
		switch a := act.(type) {
		case *format.Consume:
			if a.Client == client {
				inputs = append(inputs, a.From)
			}
		case *format.Process:
			if a.Client == client {
				inputs = append(inputs, a.From)
			}
		}
	}
	return inputs
}

// namesPartition reports whether a step names a partition, or its whole topic.
func namesPartition(step format.Act, topic string, partition int) bool {
	return slices.ContainsFunc(operands.Of(step).Partitions, func(tp format.TP) bool {
		return tp.Topic == topic && (tp.Partition == format.AllPartitions || tp.Partition == partition)
	})
}
