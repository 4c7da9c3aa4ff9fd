package result

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/wording"
)

// Processor is the result for one exactly-once application, where production ends.
type Processor struct {
	Name       string `json:"name"`
	Inputs     int    `json:"inputs"`
	NoResult   int    `json:"no_result"`            // inputs that lack a result in some output topic
	Several    int    `json:"several_results"`      // inputs that have more than one
	NoInput    int    `json:"no_input"`             // results whose input is not there
	Undecided  int64  `json:"undecided,omitempty"`  // inputs of which no read can tell
	Unreadable string `json:"unreadable,omitempty"` // why a consumer cannot read one of its topics

	paragraphs []Paragraph
}

// exact reports whether the processor is known to have one result for each input.
func (p Processor) exact() bool {
	return p.NoResult+p.Several+p.NoInput == 0 && p.Undecided == 0 && p.Unreadable == ""
}

func (b *builder) addProcessors() {
	for _, r := range b.l.Accounting.ProcessorReports() {
		row := Processor{
			Name:       b.names.Node(r.Client),
			Inputs:     r.Inputs,
			NoResult:   len(r.NoResult),
			Several:    len(r.Several),
			NoInput:    len(r.NoInput),
			Undecided:  r.Undecided,
			Unreadable: r.Unreadable,
		}
		several := b.explain(&r, r.Several, "Several results from %s: %s of %s", "input", (*processors).causeOfSeveral)
		for i := range several {
			several[i].RuledOut = b.rulesOutSeveral(row)
		}
		row.paragraphs = slices.Concat(
			b.explain(&r, r.NoResult, "No result from %s: %s of %s", "input", b.causeOfNoResult),
			several,
			b.explain(&r, r.NoInput, "No input: %s wrote %s for records that %s lacks", "result", b.causeOfNoInput),
		)
		if r.Undecided > 0 {
			b.Notes = append(b.Notes, fmt.Sprintf("Not known for %s: %s, because the outcome of a commit is unknown.",
				row.Name, spell.Several(r.Undecided, "input", "inputs")))
		}
		if r.Unreadable != "" {
			b.Notes = append(b.Notes, "Not known for "+row.Name+": "+r.Unreadable+".")
		}
		b.Processors = append(b.Processors, row)
	}
}

// rulesOutSeveral reports whether the scenario ends with an expectation that allows a processor fewer inputs with several results.
func (b *builder) rulesOutSeveral(p Processor) bool {
	allowsFewer := func(x format.ExactlyOnce) bool { return x.Client == p.Name && x.Several < p.Several }
	return b.timeline != nil && layout.Expects(b.scenario(), allowsFewer)
}

// faultExplainer finds the cause of one fault of a processor.
type faultExplainer func(q *processors, app string, x ledger.ProcessFault) cause

// explain returns one paragraph for each cause among the faults. The headline takes the processor, a count of units and the topics.
func (b *builder) explain(r *ledger.ProcessorReport, faults []ledger.ProcessFault, headline, unit string, why faultExplainer) []Paragraph {
	type explained struct {
		cause
		topic string
	}
	var all []explained
	app := b.names.Node(r.Client)
	for _, x := range faults {
		q := newInquiry(b.l, b.timeline, &ledger.LossReport{Partition: x.Partition})
		all = append(all, explained{topic: q.name(x.Cluster) + "/" + q.topic})
		if b.timeline != nil {
			all[len(all)-1].cause = b.asTold(why(&processors{q, &groups{q}}, app, x))
		}
	}
	var paragraphs []Paragraph
	for _, same := range lists.Group(all, func(x, y explained) bool { return x.cause == y.cause }) {
		topics := wording.Few(same, func(x explained) string { return x.topic })
		p := b.paragraphOf(fmt.Sprintf(headline, app, spell.Several(len(same), unit, unit+"s"), topics), same[0].cause)
		p.OfProcessor = true
		paragraphs = append(paragraphs, p)
	}
	return paragraphs
}

// processors explains the missing and extra results of the processors.
type processors struct {
	*inquiry
	groups *groups
}

// resumption returns the last move of a processor's position in the partition that matches, or nil.
func (q *processors) resumption(app string, match func(*entry) bool) *entry {
	return q.ofPart.Last(q.log.End(), func(e *entry) bool {
		return e.Kind == timeline.GroupMoved && q.names.Node(e.Group) == app && match(e)
	})
}

// offsetSetter returns the last step before a resumption that decided its offset: a reset, or else the stop that ended the offset sync.
func (q *processors) offsetSetter(app string, resumed *entry) (s *step, isReset bool) {
	reset := timeline.Is(func(a *format.ResetOffset) bool {
		return a.Client == app && q.isPartition(a.Partition, resumed.Cluster)
	})
	if stop := q.ofTopic.Last(resumed.Moment, timeline.Desired(record.WantStopped, resumed.Cluster)); stop != nil {
		s = q.behind(stop)
	}
	if r := q.steps.Last(resumed.Moment, reset); r != nil && (s == nil || r.Order > s.Order) {
		return r, true
	}
	return s, false
}

func (q *processors) causeOfSeveral(app string, x ledger.ProcessFault) cause {
	if outputs := q.separateTopics(x.Output, x.ProcessedOn...); outputs != "" {
		return blame(nil, "%s wrote results for those inputs to %s. These are separate topics that no mirror links, "+
			"and the results in each of them count.", app, outputs)
	}
	resumed := q.resumption(app, func(e *entry) bool { return e.To <= x.Offset })
	if resumed == nil {
		return cause{}
	}
	here := q.name(resumed.Cluster)
	stored := q.groups.lastOffset(resumed.Group, resumed.Cluster, resumed.Moment)
	filter := q.groups.filterAgainst(resumed.Group, resumed.Cluster, resumed.Moment)
	switch setter, isReset := q.offsetSetter(app, resumed); {
	case isReset:
		return blame(setter, "it moved %s back on %s, to inputs that already had results.", app, here)
	case filter != nil:
		return q.groups.filteredGroup(filter, resumed.Moment, app+" therefore processed inputs again")
	case stored != nil && stored.Kind == timeline.OffsetRemoved &&
		q.groups.awaitingSync(resumed.Group, resumed.Cluster, resumed.Moment) == nil:
		return q.groups.expiredOffset(stored, app+" therefore began again at the start of the log")
	case setter == nil:
		return blame(q.groups.lastProcess(app, resumed.Moment), "%s resumed on %s at inputs that already had results.", app, here)
	case q.groups.liveMember(resumed.Group, resumed.Cluster, setter.Moment) != nil:
		return q.oldMember(app, q.groups.liveMember(resumed.Group, resumed.Cluster, setter.Moment), setter)
	default:
		return q.staleOffset(app, resumed, setter)
	}
}

// staleOffset explains why a processor resumed at an offset that the last sync before a stop had left behind its results.
func (q *processors) staleOffset(app string, resumed *entry, stop *step) cause {
	const behind = "the offset of %[1]s on %[2]s was behind the results that had been mirrored, so %[1]s processed those inputs again."
	here := q.name(resumed.Cluster)
	stopped := q.ofTopic.Last(resumed.Moment, timeline.Desired(record.WantStopped, resumed.Cluster))
	if paused := q.groups.pausedBefore(stopped); paused != nil {
		return blamePause(paused, "the mirror was paused while "+behind, app, here)
	}
	if commit := q.groups.offsetToSync(resumed.Group, resumed.Cluster, resumed.Moment); commit != nil {
		u, lacks := q.groups.lacking(commit, resumed.Cluster, resumed.Moment, app+" therefore processed inputs again")
		if lacks && u.chanceUntil(u.deadline(stop, resumed.Moment).Moment).hadTime {
			return u.notCopied(stop)
		}
	}
	return blame(stop, behind, app, here)
}

// oldMember blames the step that started a member of app which was still alive at the stop. The sync skips a group that has a member.
func (q *processors) oldMember(app string, joined *entry, stop *step) cause {
	here, survived := q.name(joined.Cluster), ""
	crash := q.steps.First(joined.Moment, timeline.Is(func(a *format.Fault) bool {
		return a.Plan.Fault.Kind.Downs() && a.Plan.Fault.Target.Node == here
	}))
	if crash != nil && crash.Order < stop.Order {
		survived = fmt.Sprintf(" It had survived %v, which leaves clients running.", crash)
	}
	return blame(q.groups.lastProcess(app, joined.Moment),
		"this old member of %s on %s was still alive at %v, so no sync had updated its offsets "+
			"there.%s", app, here, stop, survived)
}

func (b *builder) causeOfNoResult(q *processors, app string, x ledger.ProcessFault) cause {
	here := q.name(x.Cluster)
	if len(x.ProcessedOn) > 0 {
		if outputs := q.separateTopics(x.Output, x.ProcessedOn[0], x.Cluster); outputs != "" {
			return blame(nil, "%s had committed their results on %s, but %s/%s lacks them, and %[1]s has not processed those inputs "+
				"again. Its outputs %[5]s are separate topics that no mirror links.",
				app, q.name(x.ProcessedOn[0]), here, x.Output, outputs)
		}
		return b.followsFromLoss(x.Output, "%s had committed their results on %s, but %s lacks them where production ends, and %[1]s has "+
			"not processed those inputs again.", app, q.name(x.ProcessedOn[0]), x.Output)
	}
	started := q.groups.lastProcess(app, q.log.End())
	gone := q.removal(timeline.Expired, x.Cluster, x.Offset, moment{})
	switch resumed := q.resumption(app, func(e *entry) bool { return e.Cluster == x.Cluster }); {
	case (resumed == nil || resumed.To <= x.Offset) && q.startsLater(app, here):
		c := blame(nil, "the run ended before the `process` step that starts %s on %s.", app, here)
		c.awaitsStep = true
		return c
	case resumed == nil:
		return blame(nil, "%s never read this partition on %s, where production ends.", app, here)
	case resumed.Code != wire.OK:
		return blame(started, "%s then stopped on %s with %v.", app, here, resumed.Code)
	case gone != nil && gone.Order < resumed.Order:
		gone = q.originOf(gone, x.Offset)
		return blame(q.log.During(gone.Moment), "%s deleted the inputs during this step, before %s had processed them.", q.name(gone.Cluster),
			app)
	case resumed.To <= x.Offset:
		return blame(nil, "%s had not processed them on %s when the run ended. It had left, crashed or could not commit.", app, here)
	default:
		setter, _ := q.offsetSetter(app, resumed)
		return blame(cmp.Or(setter, started), "%s then resumed on %s above inputs that had no result.", app, here)
	}
}

// startsLater reports whether a step that the run has not reached starts app on the topic, on that cluster.
func (q *processors) startsLater(app, cluster string) bool {
	reached := 0
	if n := len(q.log.Steps); n > 0 {
		reached = q.log.Steps[n-1].Number
	}
	return slices.ContainsFunc(q.scenario.Unroll()[1:], func(due format.Due) bool {
		a, ok := due.Step.Do.(*format.Process)
		return ok && due.Number > reached && a.Client == app && a.From.Cluster == cluster && a.From.Topic == q.topic
	})
}

// originOf returns the deletion of an offset that a mirror's deletion has followed. Any other deletion is its own origin.
func (q *processors) originOf(deletion *entry, offset int64) *entry {
	byMirror := func(e *entry) bool {
		change := q.ofTopic.Last(e.Moment, timeline.DesiredChanged.On(e.Cluster))
		return change != nil && timeline.Follows(change.Desired)
	}
	if !byMirror(deletion) {
		return deletion
	}
	return cmp.Or(q.ofPart.Last(deletion.Moment, func(e *entry) bool {
		return e.Kind == timeline.Expired && e.From <= offset && offset < e.To && !byMirror(e)
	}), deletion)
}

func (b *builder) causeOfNoInput(q *processors, app string, x ledger.ProcessFault) cause {
	return b.followsFromLoss(q.topic, "%s has the results, but the inputs that %s read are missing from %s.", x.Output, app,
		q.name(x.Cluster))
}

// followsFromLoss returns a cause that has the step of a topic's lost records, if one step is to blame for all of them.
func (b *builder) followsFromLoss(topic, text string, args ...any) cause {
	c := blame(nil, text+" In a planned switch, promote inputs and outputs together, once the logs are equal.", args...)
	losses := slices.DeleteFunc(slices.Clone(b.Losses), func(x Loss) bool { return x.Topic != topic || x.Category == skipped })
	if len(losses) > 0 && !slices.ContainsFunc(losses, func(x Loss) bool { return x.why.Statement != losses[0].why.Statement }) {
		c.Statement = losses[0].why.Statement
	}
	return c
}

// processorGrid has one row for each processor.
func processorGrid(t *Table) Grid {
	grid := Grid{Head: []string{"Processor", "Inputs", "No result", "Several results", "Results without input"}}
	for _, p := range t.Processors {
		grid.Rows = append(grid.Rows,
			[]string{p.Name, strconv.Itoa(p.Inputs), strconv.Itoa(p.NoResult), strconv.Itoa(p.Several), strconv.Itoa(p.NoInput)})
	}
	return grid
}

// separateTopics lists the topics of one name with which some clusters end. It returns "" unless they have several IDs.
func (q *processors) separateTopics(name string, clusters ...id.Cluster) string {
	var topics []string
	for _, t := range q.ledger.Metadata.Topics {
		has := func(c id.Cluster) bool { return q.names.BaseName(t.ID) == name && q.existedOn(t.ID, c, q.log.End()) }
		if i := slices.IndexFunc(clusters, has); i >= 0 {
			topics = lists.AppendNew(topics, q.name(clusters[i])+"/"+name)
		}
	}
	if len(topics) < 2 {
		return ""
	}
	return wording.And(topics)
}
