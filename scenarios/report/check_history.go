package report

import (
	"context"
	"fmt"
	"io"
	"slices"
	"sort"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/linearize"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/history"
	"mirrorsim/scenarios/report/internal/scene"
	"mirrorsim/scenarios/runner"
)

// CheckedHistory is what the checkers say of a history that was read.
type CheckedHistory struct {
	About    string // where it is from, in its own words
	Verdicts []property.Verdict
	Scenes   []Scene           // of the violated properties, in order of detection
	Unknown  []history.Unknown // kinds of events that were not understood
	Accepted []string          // waits that the design accepts (section 13), in words
	Complete bool              // it has its last line. Without it nothing is judged that only the end can show
	Stopped  bool              // by the context, before it was read to its end
	Lived    bool              // it tells of the end of a second phase
	Events   uint64
	Virtual  id.Duration
	Strict   bool // set by the caller: warnings make the verdict unknown

	Ledger     *checkers.Ledger
	hasData    bool
	hasCalls   bool // it has recording-started, which the outside view needs
	countsOnly bool // some batch lacks its transaction or group records
	violations []scene.Violation
	resumes    []eventLine // the events that follow a blank line or another line without an event, in order
}

type eventLine struct{ index, line uint64 }

// Scene holds the key events before a violation, in columns of time, node and description.
type Scene struct {
	Rows []string
}

// CheckHistory reads a history line by line and judges it, with porcupine as a second opinion if crossCheck is set. file is its
// name for errors: a *format.SyntaxError for what is not in the schema, or the error of src. When the context is done, the history
// is as good as cut off there.
func CheckHistory(ctx context.Context, file string, src io.Reader, crossCheck bool) (*CheckedHistory, error) {
	in, err := history.NewReader(file, src)
	if err != nil {
		return nil, err
	}
	t := in.Topology()
	suite, err := checkers.NewSuite(t)
	if err != nil {
		return nil, err
	}
	var cross *linearize.CrossCheck // nil: nobody asked for it
	if crossCheck {
		cross = linearize.NewCrossCheck(t)
	}
	r, observer, assertion := &CheckedHistory{About: in.About()}, scene.NewObserver(), ""
	for ctx.Err() == nil {
		index, _ := in.Events()
		l, err := in.Next()
		if err == io.EOF {
			break
		}
		if err != nil {
			return nil, err
		}
		r.locate(index, uint64(in.LineNumber()))
		switch {
		case l.Event != nil:
			suite.Observe(l.Event)
			r.hasData = r.hasData || writesData(suite.Ledger(), l.Event)
			r.hasCalls = r.hasCalls || l.Event.Kind == event.RecordingStarted
			r.countsOnly = r.countsOnly || countsOnly(l.Event)
			if cross != nil {
				cross.Observe(l.Event)
			}
			observer.Observe(suite, l.Event)
		case l.Live != nil:
			r.Lived = true
			suite.JudgeLive(l.Live.Core, l.Live.Bound, l.Live.Waits)
			observer.Notice(suite.Ledger(), suite.Verdicts())
		case l.End != nil:
			assertion = l.End.Assertion
		}
	}
	r.Events, r.Virtual = in.Events()
	r.Complete, r.Unknown, r.Stopped = in.Ended(), in.Unknown(), ctx.Err() != nil && !in.Ended()
	r.finish(suite, cross, assertion)
	r.collectScenes(observer)
	return r, nil
}

// writesData reports whether e appends or acknowledges records of a topic that is not internal.
func writesData(l *checkers.Ledger, e *event.Event) bool {
	if e.Kind == event.Appended && typed.AsAppended(e).Batch.IsData() {
		pt := l.Seek(e.Partition)
		return pt != nil && !l.Topic(pt).Internal
	}
	return e.Kind == event.ProduceReturned && typed.AsProduceReturned(e).Code == wire.OK
}

// countsOnly reports whether e has a batch that lacks its transaction or group records.
func countsOnly(e *event.Event) bool {
	batch, _ := typed.Batch(e)
	return batch != nil && history.CountsOnly(batch)
}

// sceneRows is the most events in a Scene.
const sceneRows = 12

// collectScenes adds the violations found at the end and fills in the result's scenes.
func (r *CheckedHistory) collectScenes(o *scene.Observer) {
	r.violations = o.Violations(r.Ledger, r.Verdicts)
	for _, v := range slices.SortedFunc(slices.Values(r.violations), func(a, b scene.Violation) int { return a.Order - b.Order }) {
		var x Scene
		rows, widths := v.Scene.Key(sceneRows)
		for _, row := range rows {
			x.Rows = append(x.Rows, widths.Format(row.Cells))
		}
		r.Scenes = append(r.Scenes, x)
	}
}

// finish judges what the end shows, if the history has one.
func (r *CheckedHistory) finish(suite *checkers.Suite, cross *linearize.CrossCheck, assertion string) {
	if r.Complete {
		suite.Finish()
	}
	r.Verdicts, r.Accepted, r.Ledger = suite.Verdicts(), suite.Accepted(), suite.Ledger()
	runner.NameAssertion(r.Verdicts, assertion)
	if cross == nil {
		return
	}
	v, _ := cross.Verdict(r.Events)
	if !r.Complete && v.Status != property.Violated {
		v.Status = property.Unknown
	}
	r.Verdicts = append(r.Verdicts, v)
}

// Table is the verdict on every property. Those of liveness are not exercised in a history without a second phase, of which
// Verdicts says nothing.
func (r *CheckedHistory) Table() []property.Verdict {
	var list []property.Verdict
	for _, p := range property.Properties() {
		i := slices.IndexFunc(r.Verdicts, func(v property.Verdict) bool { return v.Property == p.ID })
		switch {
		case i >= 0:
			list = append(list, r.Verdicts[i])
		case p.Liveness:
			list = append(list, property.Verdict{Property: p.ID, Status: property.NotExercised})
		}
	}
	return list
}

// warnings returns the reasons why a pass would show less than it seems to.
func (r *CheckedHistory) warnings() []string {
	list := []string{}
	var skipped uint64
	for _, u := range r.Unknown {
		skipped += u.Events
	}
	if skipped > 0 {
		list = append(list, fmt.Sprintf("the checkers did not see %s of unknown kind", spell.Several(skipped, "event", "events")))
	}
	if r.countsOnly {
		list = append(list, "the history only counts its transaction and group records, so the coordinators' logs were not checked")
	}
	if !r.hasCalls {
		list = append(list, "the history has no recording-started event, so the client-* properties and mirror-complete were not checked")
	}
	if !r.hasData {
		list = append(list, "no record is written in this history")
	}
	losses := r.Ledger.LossReports()
	if slices.ContainsFunc(losses, func(x ledger.LossReport) bool { return len(x.Undeleted) > 0 }) {
		list = append(list, "a deleted key survives on a replica, because its tombstone expired before it was copied")
	}
	if slices.ContainsFunc(losses, func(x ledger.LossReport) bool { return len(x.Returned) > 0 }) {
		list = append(list, "records were served again after DeleteRecords had succeeded")
	}
	if slices.ContainsFunc(losses, func(x ledger.LossReport) bool { return len(x.Unaborted)+len(x.Uncommitted) > 0 }) {
		list = append(list, "a transaction has another outcome on a replica, because its marker expired before it was copied")
	}
	if runner.AnyIs(r.Verdicts, property.NotPromised) {
		list = append(list, "a fault outside the fault model excused a property")
	}
	return list
}

// Verdict returns holds, violated or unknown. A history cannot hold if it is incomplete, writes no record, has events that were skipped,
// exercises no property, or has warnings under Strict. Records that a failover loses are no violation.
func (r *CheckedHistory) Verdict() string { return r.status().String() }

func (r *CheckedHistory) status() property.Status {
	exercised := slices.ContainsFunc(r.Verdicts, func(v property.Verdict) bool { return v.Occasions > 0 })
	seenWhole := r.Complete && r.hasData && len(r.Unknown) == 0
	switch {
	case runner.AnyIs(r.Verdicts, property.Violated):
		return property.Violated
	case runner.AnyIs(r.Verdicts, property.Unknown) || !seenWhole || !exercised || r.Strict && len(r.warnings()) > 0:
		return property.Unknown
	}
	return property.Holds
}

// ExitStatus is that of a run: 0 holds, 1 violated, 4 unknown.
func (r *CheckedHistory) ExitStatus() int { return r.status().ExitStatus() }

// Line is the line of the file in which the event of that index stands: the header is the first.
func (r *CheckedHistory) Line(index uint64) uint64 {
	from := eventLine{index: 0, line: 2}
	if i := sort.Search(len(r.resumes), func(i int) bool { return r.resumes[i].index > index }); i > 0 {
		from = r.resumes[i-1]
	}
	return from.line + index - from.index
}

// locate records the line of an event index, unless it follows from the lines before.
func (r *CheckedHistory) locate(index, line uint64) {
	if r.Line(index) != line {
		r.resumes = append(r.resumes, eventLine{index, line})
	}
}
