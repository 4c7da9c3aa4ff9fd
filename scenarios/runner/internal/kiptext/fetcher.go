package kiptext

import (
	"fmt"

	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
)

// fetcher is the state of the fetcher of Add 8. With some declared options it also runs before MIRRORING, and then only truncates.
type fetcher struct {
	fetch      leader.Command  // the last one sent
	errors     int             // of the fetches since the source's leader was found or has answered
	response   *leader.Fetched // to it
	due        kip1279.Action  // what the response calls for; zero once that is done
	startDue   bool            // the leader has taken the response, but not yet its log start offset
	discardDue bool            // a truncation has left only batches below that offset
	blocked    bool            // the response has a batch that must wait for a bump
	agreed     bool            // the response shows no divergence
	refill     refill
}

// maxRepeatedFetches is how often a leader may repeat a failed fetch before it looks for the source's leader again.
const maxRepeatedFetches = 3

// inheritedFetcher returns the fetcher with which a state starts. The text removes the fetcher during PAUSING and STOPPING, not before.
func (m *Monitor) inheritedFetcher(state kip1279.State) fetcher {
	if m.state() == kip1279.Mirroring && (state == kip1279.Pausing || state == kip1279.Stopping) {
		return m.work.fetcher
	}
	return fetcher{}
}

// fetches reports whether the leader may have a fetcher.
func (m *Monitor) fetches() bool {
	switch m.state() {
	case kip1279.Mirroring, kip1279.ULERecovery:
		return true
	case kip1279.Preparing:
		return m.work.preparing.phase >= lookedUp && (m.rules.Fixes.ComparesLogs || m.rules.Fixes.RefillsGaps)
	case kip1279.Pausing, kip1279.Stopping:
		return m.work.fetcher.fetch.Kind != "" && m.work.stopping.step == ""
	default:
		return false
	}
}

// compares reports whether the fetcher may only truncate.
func (m *Monitor) compares() bool {
	return m.state() == kip1279.Preparing || m.state() == kip1279.ULERecovery
}

func (m *Monitor) fetcherInput(in leader.Input) {
	f := &m.work.fetcher
	switch {
	case in.Failure != "", in.Rejected:
	case in.Kind == leader.FindSource:
		f.errors = 0
	case in.Kind == leader.Refill:
		f.refill.done = in.Error == ""
	case f.fetch.Kind == "": // not a reply to this state's fetcher
	case in.Kind == leader.Truncate:
		f.discardDue = f.response != nil && m.rules.Fetch.Discards(m.view.Log, f.response.LogStart)
	case in.Kind == leader.Append:
		m.fetchSucceeded()
	case in.Kind != leader.Fetch:
	case in.Fetched == nil:
		f.errors++
	default:
		m.fetched(in.Fetched)
	}
}

func (m *Monitor) fetched(res *leader.Fetched) {
	f := &m.work.fetcher
	f.response, f.errors = res, 0
	f.due = m.rules.Fetch.OnFetch(m.view.Log, res.FetchResponse, m.view.Unclean)
	f.agreed = f.due.Kind == kip1279.Append
	f.blocked = f.agreed && !m.rules.Fetch.AdmitsEpoch(m.told.batchEpoch, m.view.LeaderEpoch)
	if f.due.Kind == kip1279.Retry {
		m.progress.mustBackOff = true
	}
	if !f.agreed || m.state() != kip1279.Mirroring {
		return
	}
	// A leader may drop a response while it reads or stores the state, and one that has to wait for a bump.
	f.startDue = res.LogStart > m.view.Log.Start && !m.waitsForState() && !f.blocked
	if len(res.Batches) > 0 {
		return
	}
	if f.fetch.LongPoll {
		m.progress = progress{}
	} else {
		m.progress.mustBackOff = true
	}
	if m.checkLowered(leader.Append) == nil { // otherwise the leader may drop the response
		m.fetchSucceeded()
	}
}

func (m *Monitor) fetchSucceeded() {
	if !m.waitsForState() { // otherwise the leader cannot store a new count
		m.failures = failures{}
	}
}

func (m *Monitor) fetcherCommand(c leader.Command) *departure {
	f := &m.work.fetcher
	switch c.Kind {
	case leader.Fetch:
		return m.fetchAgain(c)
	case leader.MoveStart:
		return m.moveStart(c.Offset)
	case leader.Append:
		return m.append(c.Count)
	case leader.Restart:
		if f.response != nil && c.Offset == f.response.LogStart && m.discards() {
			f.discardDue, f.startDue = false, false
			return nil
		}
		return m.act(kip1279.Action{Kind: kip1279.Restart, Offset: c.Offset})
	case leader.Truncate:
		if f.due.Kind != kip1279.Truncate && c.Offset >= m.view.Log.End {
			return nil // it drops only the cache entry of a local epoch without records
		}
		if d := m.act(kip1279.Action{Kind: kip1279.Truncate, Offset: c.Offset}); d != nil {
			return d
		}
		return m.checkRefilled(c.Offset)
	default:
		return departs("sends %s in %s, which has no such step", c.Kind, m.state())
	}
}

// discards reports whether the log may be restarted at the source's log start offset, apart from what the response calls for.
func (m *Monitor) discards() bool {
	f := &m.work.fetcher
	return (f.discardDue || m.compares()) && m.rules.Fetch.Discards(m.view.Log, f.response.LogStart)
}

func (m *Monitor) fetchAgain(c leader.Command) *departure {
	f := &m.work.fetcher
	switch {
	case f.errors > maxRepeatedFetches:
		return departs("fetches again after %d errors, without finding the source's leader", f.errors)
	case f.startDue:
		return departs("fetches again without moving the log start offset to the source's, %d", f.response.LogStart)
	case f.discardDue:
		return departs("keeps a truncated log that lies below the source's log start offset").under("below-source-start")
	}
	f.fetch, f.due = c, kip1279.Action{}
	return m.checkSourceLeader()
}

func (m *Monitor) moveStart(offset int64) *departure {
	f := &m.work.fetcher
	var sourceStart int64
	if f.response != nil {
		sourceStart = f.response.LogStart
	}
	if offset > max(sourceStart, m.view.Log.Start) {
		return departs("moves the log start offset to %d, but the source's is %d", offset, sourceStart)
	}
	f.startDue = f.startDue && offset < min(sourceStart, m.view.LastStable)
	return nil
}

func (m *Monitor) append(count int) *departure {
	switch {
	case count == 0:
		return nil
	case m.compares():
		return departs("appends in %s", m.state()).from("Add 7, Add 8")
	}
	if d := m.act(kip1279.Action{Kind: kip1279.Append, Offset: kip1279.None}); d != nil {
		return d
	}
	return m.checkAppend(m.work.fetcher.response.Batches, count)
}

// act judges a change to the log.
func (m *Monitor) act(a kip1279.Action) *departure {
	f := &m.work.fetcher
	switch {
	case a.Kind != f.due.Kind || a.Offset != f.due.Offset:
		d := departs("sends %s, but the last fetch response calls for %s", actionText(a), actionText(f.due))
		if f.response != nil && f.response.Diverging != nil {
			d.from("Add 8")
		}
		return d
	case f.due.Next == kip1279.ULERecovery && !m.compares():
		return departs("sends %s before it has stored ULE_RECOVERY", actionText(a)).under("divergence")
	case f.due.Next == kip1279.Failed && !m.compares():
		m.failures.cause = leader.SourceDiverged
	}
	f.due = kip1279.Action{}
	if m.state() == kip1279.Mirroring || m.compares() {
		m.progress = progress{}
	}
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
