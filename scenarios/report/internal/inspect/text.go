package inspect

import (
	"fmt"
	"strings"

	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/wording"
)

// String formats the state for a terminal.
func (s *State) String() string {
	var b strings.Builder
	for _, p := range s.Partitions {
		fmt.Fprintf(&b, "\n%s/%s: leader %s in epoch %d, ISR %v\n", p.Cluster, p.Partition, p.Leader, p.LeaderEpoch, p.ISR)
		if m := p.Mirror; m != nil {
			fmt.Fprintf(&b, "  mirror %s from %s: desired %s, stored %s, LME %s, coordinator %s\n",
				m.Name, m.Source, m.Desired, m.Stored, m.LME, m.Coordinator)
		}
		writeList(&b, "  configs: ", p.Configs...)
		writeList(&b, "  committed offsets: ", p.Groups...)
		for i := range p.Replicas {
			p.Replicas[i].write(&b)
		}
	}
	var faults, messages []string
	for _, o := range s.Faults {
		faults = append(faults, "      "+narrate.Columns(o.Since, "", o.Text))
	}
	for _, r := range s.InFlight {
		messages = append(messages, r.String())
	}
	for _, section := range []struct {
		title string
		lines []string
	}{{"Other waits", s.Waits}, {"Active faults, since", faults}, {"Messages in flight, due at", messages}} {
		if len(section.lines) > 0 {
			fmt.Fprintf(&b, "\n%s:\n  %s\n", section.title, strings.Join(section.lines, "\n  "))
		}
	}
	return b.String()
}

func (r *Replica) write(b *strings.Builder) {
	fmt.Fprintf(b, "  %s %s%s%s\n", r.Broker, r.Role, when(r.LeaderEpoch >= 0, fmt.Sprintf(" in epoch %d, ISR %v", r.LeaderEpoch, r.ISR)),
		when(r.Believes != "", "; believes "+r.Believes))
	writeList(b, "    log           ", fmt.Sprintf("%s (start %d, end %d, HW %d%s)", r.Log, r.Start, r.End, r.HighWatermark,
		when(r.LastStable >= 0, fmt.Sprint(", LSO ", r.LastStable))))
	writeList(b, "    epoch cache   ", r.Epochs)
	writeList(b, "    producers     ", r.Producers...)
	writeList(b, "    transactions  ", r.Transactions...)
	writeList(b, "    waits         ", r.Waits...)
}

func writeList(b *strings.Builder, label string, items ...string) {
	if len(items) > 0 {
		wording.WriteFolded(b, label, strings.Join(items, "; "))
	}
}
