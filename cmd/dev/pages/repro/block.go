package repro

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"mirrorsim/faults"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// resultMarker is the line that a block prints before the output that shows the bug.
const resultMarker = "Result:"

// settle follows a step whose effect depends on the fix, or cannot be polled.
const settle = "sleep 30"

// block returns the commands of a whole comparison.
func (c *comparison) block() (string, error) {
	x := c.flawed.script
	lines := x.declarations()
	lines = append(lines, c.waits(0)...)
	for i, step := range x.steps {
		commands, err := x.commands(i, c.flawed.snapshots[i+1])
		if err != nil {
			return "", err
		}
		if i == c.firstShown() {
			lines = append(lines, "echo "+resultMarker)
		}
		for note := range strings.Lines(step.Note) {
			lines = append(lines, "# "+strings.TrimSpace(strings.TrimPrefix(note, "#")))
		}
		lines = slices.Concat(lines, commands, c.waits(i+1))
	}
	if c.firstShown() == len(x.steps) {
		lines = append(lines, "echo "+resultMarker)
	}
	lines = append(lines, c.check.commands...)
	return strings.Join(foldElections(foldSleeps(lines)), "\n") + "\n", nil
}

// firstShown returns the first step whose output belongs to the result, or the number of steps if only the check's does.
func (c *comparison) firstShown() int {
	steps := len(c.flawed.steps)
	for i := range steps {
		if c.flawed.snapshots[i+1].result != c.fixed.snapshots[i+1].result {
			return i
		}
	}
	if len(c.check.commands) == 0 {
		return steps - 1
	}
	return steps
}

// waits returns the commands that wait for snapshot n. They wait for each change on which both runs agree.
func (c *comparison) waits(n int) (lines []string) {
	x, mustSleep := c.flawed.script, false
	for _, tp := range x.partitions {
		if x.unreachable(tp.Cluster, n) {
			continue
		}
		now, fixed := c.flawed.snapshots[n].partitions[tp], c.fixed.snapshots[n].partitions[tp]
		var before, fixedBefore partition
		if n > 0 {
			before, fixedBefore = c.flawed.snapshots[n-1].partitions[tp], c.fixed.snapshots[n-1].partitions[tp]
		}
		if !now.same(fixed) && !x.writes(n, tp) {
			mustSleep = mustSleep || !now.same(before) || !fixed.same(fixedBefore)
		}
		if now.state == fixed.state && now.state != before.state && now.state != record.Unknown {
			lines = append(lines, helper("await_state", tp, now.state))
		}
		if c.flawed.placesAt(n, tp) {
			lines = append(lines, x.elect(tp, c.flawed.snapshots[n]))
		}
		if before.exists && now.isr == fixed.isr && now.isr != before.isr {
			lines = append(lines, helper("await_isr", tp, now.isr))
		}
		if now.end == fixed.end && now.end != before.end && now.state == record.Mirroring && now.leader != "" {
			if c.flawed.endWasHigher(n, tp) {
				mustSleep = true
			} else {
				lines = append(lines, helper("await_offset", tp, now.end))
			}
		}
	}
	if mustSleep {
		lines = append(lines, settle)
	}
	return lines
}

// placesAt reports whether tp gets the model's leader at snapshot n, in place of Kafka's random one. That can cost a leader epoch, so it
// is done only if a broker of the cluster is to fail.
func (p *prediction) placesAt(n int, tp format.TP) bool {
	now := p.snapshots[n].partitions[tp]
	if p.snapshots[0].partitions[tp].exists || now.isr < 2 || now.isr != p.cluster(tp.Cluster).Brokers {
		return false
	}
	return p.failsBroker(tp.Cluster) && !p.snapshots[n-1].partitions[tp].exists
}

// endWasHigher reports whether tp has been truncated to below an earlier end. ListOffsets may then withhold the end (KIP-207).
func (p *prediction) endWasHigher(n int, tp format.TP) bool {
	return slices.ContainsFunc(p.snapshots[:n], func(s snapshot) bool { return s.partitions[tp].end > p.snapshots[n].partitions[tp].end })
}

// writes reports whether snapshot n follows a write to tp, for which the producer has already waited.
func (x *script) writes(n int, tp format.TP) bool {
	return slices.ContainsFunc(actions[*format.Produce](x.steps[max(0, n-1):n]), func(a *format.Produce) bool { return a.To == tp })
}

func (p partition) same(q partition) bool {
	return p.leader == q.leader && p.isr == q.isr && p.state == q.state && p.end == q.end && slices.Equal(p.visible, q.visible) &&
		slices.EqualFunc(p.replicas, q.replicas, slices.Equal) && maps.Equal(p.committed, q.committed)
}

// faulty says which brokers and links the first n steps leave down.
func (x *script) faulty(n int) map[faults.Target]bool {
	down := map[faults.Target]bool{}
	for _, a := range actions[*format.Fault](x.steps[:n]) {
		down[a.Plan.Fault.Target] = a.Plan.Fault.Kind != faults.Heal
	}
	return down
}

// unreachable reports whether the first n steps leave a cluster frozen or without a running broker.
func (x *script) unreachable(cluster string, n int) bool {
	running := x.cluster(cluster).Brokers
	for target, isDown := range x.faulty(n) {
		if home, _ := x.broker(target.Node); isDown && home == cluster {
			running--
		} else if isDown && target.Peer == cluster {
			return true
		}
	}
	return running == 0
}

// foldSleeps keeps the longest of adjacent sleeps, and none at the end.
func foldSleeps(lines []string) (folded []string) {
	longest := 0
	for _, line := range lines {
		var seconds int
		if _, err := fmt.Sscanf(line, "sleep %d", &seconds); err == nil {
			longest = max(longest, seconds)
			continue
		}
		if longest > 0 {
			folded = append(folded, fmt.Sprint("sleep ", longest))
		}
		folded, longest = append(folded, line), 0
	}
	return folded
}

// foldElections turns a run of elections in one partition into a loop.
func foldElections(lines []string) (folded []string) {
	for len(lines) > 0 {
		call := lines[0][:strings.LastIndex(lines[0], " ")+1]
		var orders []string
		for strings.HasPrefix(call, "elect ") && len(orders) < len(lines) && strings.HasPrefix(lines[len(orders)], call) {
			orders = append(orders, strings.TrimPrefix(lines[len(orders)], call))
		}
		if len(orders) < 2 {
			folded, lines = append(folded, lines[0]), lines[1:]
			continue
		}
		folded = append(folded, fmt.Sprintf("for replicas in %s; do %s$replicas; done", strings.Join(orders, " "), call))
		lines = lines[len(orders):]
	}
	return folded
}
