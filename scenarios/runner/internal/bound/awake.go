package bound

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/scenarios/internal/narrate"
)

// WhyAwake says in one clause why the time of a run is not being skipped. last is the event that keeps it from being idle, or nil if
// no event does.
func WhyAwake(r layout.Run, last *event.Event) string {
	if r.Layout().Settings.TimerQuantum > 0 {
		return "no time is skipped under the timer quantum of an exploration"
	}
	if last == nil {
		return "time cannot be skipped while a message is delayed by more than a minute, a timer of more than 6 minutes keeps firing, " +
			"or the nth= of a fault is counting down"
	}
	names := r.Layout().Names
	what := (&narrate.Teller{Names: names}).Sentence(last)
	if what == "" {
		what = last.Kind.String()
	}
	text := fmt.Sprintf("the run has not become idle (latest event, on %s: %s)", names.Node(last.Node), what)
	if last.Kind == event.AclChanged && swappedByIdleMirror(r, last) {
		text += ". Two mirrors keep swapping this ACL (finding acl-that-changes-sides), which `set acl-sync=included` fixes"
	}
	return text
}

// swappedByIdleMirror reports whether a mirror has changed an ACL, its source mirrors its cluster in turn, and one of these two mirrors
// copies no topic. That one would leave the ACL alone under acl-sync=included.
func swappedByIdleMirror(r layout.Run, e *event.Event) bool {
	l, layout := r.Ledger(), r.Layout()
	here, writer := layout.Cluster[e.Node], typed.AsAclChanged(e).ByMirror
	there, known := l.Metadata.Source(here, writer)
	if !known || !layout.Protocol.ReplacesACLs() {
		return false
	}
	for _, declared := range layout.Scenario.Mirrors {
		reverse := layout.Mirror[declared.Name]
		if source, known := l.Metadata.Source(there, reverse); known && source == here && (isIdle(l, here, writer) || isIdle(l, there, reverse)) {
			return true
		}
	}
	return false
}

// isIdle reports whether mirror m on cluster c is not meant to copy any topic.
func isIdle(l *ledger.Ledger, c id.Cluster, m id.Mirror) bool {
	return !slices.ContainsFunc(l.Metadata.Topics, func(t *ledger.Topic) bool {
		return t.Mirror[c] == m && t.Desired[c] == record.WantMirroring
	})
}
