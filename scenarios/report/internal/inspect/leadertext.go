package inspect

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/spell"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
)

// inputText describes an input by its kind and the fields that this kind sets.
func inputText(in leader.Input) string {
	kind, view := string(in.Kind), in.View
	if problem := cmp.Or(string(in.Failure), string(in.Error)); problem != "" {
		return kind + " failed: " + problem
	}
	if in.Rejected {
		return kind + " rejected"
	}
	switch in.Kind {
	case leader.Elected, leader.Changed:
		return phrase(kind, "desired "+string(view.Desired), fmt.Sprint("leader epoch ", view.LeaderEpoch),
			when(view.Recovery > 0, fmt.Sprint("recovery ", view.Recovery)), when(view.Unclean, "unclean"), when(view.Tiered, "tiered"),
			when(in.Kind == leader.Elected, fmt.Sprint("log end ", view.Log.End)))
	case leader.ReadState:
		stored := when(in.LME != nil, fmt.Sprintf("%s of run %d", lmeText(in.LME), in.LMERun))
		return phrase(kind+" "+string(in.Record.State), fmt.Sprint("state epoch ", in.Record.StateEpoch), recordText(in.Record), stored)
	case leader.WriteState:
		return phrase(kind+" "+string(in.Record.State), fmt.Sprint("state epoch ", in.Record.StateEpoch))
	case leader.WriteLME, leader.LookUpOwn:
		return phrase(kind, lmeText(in.LME))
	case leader.LookUp:
		return phrase(kind, lmeText(in.LME), fmt.Sprint("source epoch ", in.SourceEpoch))
	case leader.FindSource:
		return phrase(kind, fmt.Sprint("source epoch ", in.SourceEpoch))
	case leader.Fetch:
		return phrase(kind, fetchedText(in.Fetched))
	case leader.Append, leader.AppendMarkers, leader.Truncate:
		return phrase(kind, when(in.Kind == leader.Truncate && !in.Removed, "nothing removed"), fmt.Sprint("log end ", view.Log.End))
	case leader.Bump:
		return phrase(kind, fmt.Sprint("leader epoch ", view.LeaderEpoch))
	default:
		return kind + " done"
	}
}

func fetchedText(f *leader.Fetched) string {
	switch {
	case f.OutOfRange:
		return fmt.Sprintf("out of range: the source's log starts at %d and ends at %d", f.LogStart, f.LogEnd)
	case f.Diverging != nil:
		return fmt.Sprintf("diverging: epoch %d ends at %d", f.Diverging.Epoch, f.Diverging.End)
	case len(f.Batches) == 0:
		return "no batches"
	}
	first, last := f.Batches[0], f.Batches[len(f.Batches)-1]
	return fmt.Sprintf("%s, offsets %d-%d, last epoch %d", spell.Several(len(f.Batches), "batch", "batches"),
		first.Base, last.Last, last.LeaderEpoch)
}

func commandsText(commands []leader.Command) string {
	var texts []string
	for _, c := range commands {
		texts = append(texts, commandText(c))
	}
	return cmp.Or(strings.Join(texts, ", "), "nothing")
}

// commandText describes a command that the host has not checked yet, so any field may be missing.
func commandText(c leader.Command) string {
	var object, detail string
	switch c.Kind {
	case leader.WriteState:
		if c.Record != nil {
			object, detail = string(c.Record.State), recordText(c.Record)
		}
	case leader.WriteLME:
		detail = lmeText(c.LME)
	case leader.FindSource, leader.Bump:
		object = when(c.Epoch != 0, fmt.Sprint("epoch >= ", c.Epoch))
	case leader.Refill, leader.Truncate, leader.Restart, leader.MoveStart:
		object = fmt.Sprint("at ", c.Offset)
	case leader.Append:
		object = fmt.Sprint(c.Count)
	case leader.AppendMarkers:
		object = markersText(c.Markers)
	case leader.Await:
		object = joined(" + ", when(c.Until.Committed, "committed"), when(c.Until.MinISR, "min ISR"), when(c.Until.ISRFetched, "ISR fetched"),
			when(c.Until.ISRTruncated, "ISR truncated"), when(c.Until.AllTruncated, "all truncated"))
	case leader.Sleep:
		object = fmt.Sprint(c.Millis, "ms")
	case leader.Cancel:
		object = string(c.Of)
	default:
	}
	return phrase(joined(" ", string(c.Kind), object), detail, when(c.KeepFirst, "keep first"), when(c.Barrier, "barrier"),
		when(c.LongPoll, "long poll"), when(c.Lower, "lower"), when(c.BackOff, "back off"))
}

// recordText describes what a record tells the next leader, apart from its state.
func recordText(r *leader.Record) string {
	return joined(", ", fmt.Sprint("run ", r.Run), when(r.Aligned, "aligned"), when(r.Intact, "intact"), string(r.Reason),
		when(r.Attempts > 0, fmt.Sprint("attempt ", r.Attempts)))
}

func lmeText(lme *kip1279.LME) string {
	if lme == nil {
		return "no LME"
	}
	return fmt.Sprintf("LME epoch %d offset %d", lme.Epoch, lme.Offset)
}

func markersText(markers []kip1279.Batch) string {
	var types []string
	for _, m := range markers {
		types = append(types, string(m.Type))
	}
	return strings.Join(types, " + ")
}

func accessText(a leader.Access) string {
	markers := when(a.Markers != leader.RetryMarkers, string(a.Markers)+" markers")
	return cmp.Or(joined(", ", when(a.Produce, "produce"), when(a.OffsetSync, "offset sync"), markers), "none")
}

// phrase returns head, followed in parentheses by the details that are not empty.
func phrase(head string, details ...string) string {
	text := joined(", ", details...)
	return head + when(text != "", " ("+text+")")
}

// joined joins the words that are not empty.
func joined(separator string, words ...string) string {
	return strings.Join(slices.DeleteFunc(words, func(word string) bool { return word == "" }), separator)
}
