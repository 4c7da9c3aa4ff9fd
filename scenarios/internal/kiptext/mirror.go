package kiptext

import (
	"errors"
	"fmt"

	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
)

// mirroring is the state of the fetcher of Add 8.
type mirroring struct {
	fetch       leader.Command // the last one sent in this state
	lostSource  bool           // it got an error, and the source's leader has not been found since
	due         kip1279.Action // what its response calls for; zero once that is done
	sourceStart int64          // the source's log start offset in that response
	startDue    bool           // the leader has taken the response, but not yet that offset
}

func (m *Monitor) mirroringInput(in leader.Input) {
	f := &m.work.mirroring
	switch {
	case in.Failure != "", in.Rejected:
	case in.Kind == leader.FindSource:
		f.lostSource = false
	case in.Kind == leader.Append:
		m.fetchSucceeded()
	case in.Kind != leader.Fetch, f.fetch.Kind == "": // not the reply to a fetch of this state
	case in.Fetched == nil:
		f.lostSource = true
	default:
		m.fetched(in.Fetched)
	}
}

func (m *Monitor) fetched(res *leader.Fetched) {
	f := &m.work.mirroring
	f.due = m.rules.Fetch.OnFetch(m.view.Log, res.FetchResponse, m.view.Unclean)
	f.sourceStart = res.LogStart
	// A leader may drop a response while it reads or stores the state.
	f.startDue = f.due.Kind == kip1279.Append && res.LogStart > m.view.Log.Start && !m.waitsForState()
	idle := f.due.Kind == kip1279.Append && len(res.Batches) == 0
	switch {
	case idle && f.fetch.LongPoll:
		m.progress = progress{}
	case idle, f.due.Kind == kip1279.Retry:
		m.progress.mustBackOff = true
	}
	if idle {
		m.fetchSucceeded()
	}
}

func (m *Monitor) fetchSucceeded() {
	if !m.waitsForState() { // otherwise the leader cannot store a new count
		m.failures = failures{}
	}
}

func (m *Monitor) mirroringCommand(c leader.Command) error {
	f := &m.work.mirroring
	switch c.Kind {
	case leader.Fetch:
		return f.fetchAgain(c)
	case leader.MoveStart:
		if c.Offset > max(f.sourceStart, m.view.Log.Start) {
			return fmt.Errorf("moves the log start offset to %d, but the source's is %d", c.Offset, f.sourceStart)
		}
		f.startDue = f.startDue && c.Offset < min(f.sourceStart, m.view.LastStable)
		return nil
	case leader.Append:
		if c.Count == 0 {
			return nil
		}
		return m.act(kip1279.Action{Kind: kip1279.Append, Offset: kip1279.None})
	case leader.Restart:
		return m.act(kip1279.Action{Kind: kip1279.Restart, Offset: c.Offset})
	case leader.Truncate:
		if f.due.Kind != kip1279.Truncate && c.Offset >= m.view.Log.End {
			return nil // it drops only the cache entry of a local epoch without records
		}
		return m.act(kip1279.Action{Kind: kip1279.Truncate, Offset: c.Offset})
	default:
		return m.outOfPlace(c)
	}
}

func (f *mirroring) fetchAgain(c leader.Command) error {
	switch {
	case f.lostSource:
		return errors.New("fetches again after an error, without finding the source's leader")
	case f.startDue:
		return fmt.Errorf("fetches again without moving the log start offset to the source's, %d", f.sourceStart)
	}
	f.fetch, f.due = c, kip1279.Action{}
	return nil
}

// act judges a change to the log.
func (m *Monitor) act(a kip1279.Action) error {
	f := &m.work.mirroring
	if a.Kind != f.due.Kind || a.Offset != f.due.Offset {
		return fmt.Errorf("sends %s, but the last fetch response calls for %s (Add 8)", actionText(a), actionText(f.due))
	}
	f.due, m.progress = kip1279.Action{}, progress{}
	return nil
}

func actionText(a kip1279.Action) string {
	switch a.Kind {
	case kip1279.Truncate, kip1279.Restart:
		return fmt.Sprintf("%s at offset %d", a.Kind, a.Offset)
	case kip1279.Append:
		return "append"
	default:
		return "no change to the log"
	}
}
