package narrate

import (
	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
)

// logStartRemark says why a leader has raised its log start offset, or returns "". fetcher is the latest MirrorFetched or Truncated.
//
// A leader follows its source's log start offset in the step in which it handles a fetch response or restarts its log. A retention check
// is a step of its own, and has neither event. The age of the removed records cannot tell the two apart, because there may be none.
func logStartRemark(l *checkers.Ledger, e, fetcher *event.Event) string {
	moved := typed.AsStartMoved(e)
	if l == nil || moved.LogStart <= moved.LogStartBefore {
		return ""
	}
	switch log := l.Log(e.Node, e.Partition); {
	case log == nil || log.Role != ledger.Leading:
	case fetcher.At == e.At && fetcher.Node == e.Node && fetcher.Partition == e.Partition:
		return " (follows the source's log start offset)"
	case l.Expired:
		return " (past retention.ms)"
	}
	return ""
}
