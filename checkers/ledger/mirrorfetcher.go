package ledger

import (
	"math"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// MirrorFetcher is what the leader of a mirrored partition has been told by its source, and whether it has acted on that. A deposed leader
// keeps fetching until it hears of its successor. That never replaces what the current leader has heard.
type MirrorFetcher struct {
	Heard  Heard          // for the lag; unknown after a divergence
	Probe  SourceResponse // the last one without an error that a source broker has sent
	Halted bool           // the fetcher was removed, and not started again

	Leaving int32 // the leader epoch in which the leader asked to store another state that it has not entered yet, or -1
	refused bool  // the state write that was called last was answered with an error
	Ignored uint8 // divergences heard since then
}

// Heard is what the destination leader has heard last from the source.
type Heard struct {
	Node        id.Node
	LeaderEpoch int32
	Source      id.Node
	SourceEpoch int32  // the source leader epoch that the fetch named
	End         int64  // the source's high watermark
	Version     uint64 // of the source's log when it answered; 0 if that is not known
	Known       bool
}

// SourceResponse is the last answer that a source leader gave to this partition's mirror fetcher.
type SourceResponse struct {
	Source    id.Node
	Version   uint64 // of the source's log when it answered
	Cuts      uint64 // how often the source's log had been cut then
	Offset    int64
	Epoch     int32 // the last fetched epoch
	Diverging bool
	Applied   bool // the fetcher has heard a divergence since
}

func newMirrorFetcher() MirrorFetcher {
	return MirrorFetcher{Heard: Heard{Node: id.None}, Probe: SourceResponse{Source: id.None}, Leaving: -1}
}

// outranks reports whether Heard is the current leader's, and fetcher is another broker.
func (f *MirrorFetcher) outranks(fetcher id.Node, r *Registration) bool {
	return f.Heard.Known && f.Heard.Node == r.Leader && fetcher != r.Leader
}

// setRunning records that a broker has started or removed its fetcher.
func (f *MirrorFetcher) setRunning(fetcher id.Node, running bool, r *Registration) {
	f.Heard.Known, f.Halted = f.outranks(fetcher, r), !running
}

// sourceResponded records a response that is on its way, and returns the previous one.
func (f *MirrorFetcher) sourceResponded(response SourceResponse) (previous SourceResponse) {
	previous, f.Probe = f.Probe, response
	return previous
}

// fetched keeps the source's high watermark from a response that has arrived. After a divergence the logs differ, so the lag is unknown.
func (f *MirrorFetcher) fetched(fetcher id.Node, fetch typed.MirrorFetched, r *Registration) {
	if fetch.Code != wire.OK || f.outranks(fetcher, r) {
		return
	}
	if fetch.Diverging {
		f.Heard.Known = false
		f.Probe.Applied = f.Probe.Applied || fetch.LeaderEpoch == r.LeaderEpoch
		if f.refused {
			f.Ignored = min(f.Ignored, math.MaxUint8-1) + 1
		}
		return
	}
	f.Heard = Heard{
		Node:        fetcher,
		LeaderEpoch: fetch.LeaderEpoch,
		Source:      fetch.Source,
		SourceEpoch: fetch.SourceEpoch,
		End:         fetch.SourceHighWatermark,
		Known:       true,
	}
	if f.Probe.Source == fetch.Source && f.Probe.Offset == fetch.FetchOffset {
		f.Heard.Version = f.Probe.Version
	}
}

// leaderEpochChanged forgets a divergence. What it has led to may not have been stored, or may have been fenced.
func (f *MirrorFetcher) leaderEpochChanged() { f.Probe.Applied = false }

// stateEntered records that the leader starts afresh, so it has not ignored an earlier divergence.
func (f *MirrorFetcher) stateEntered() { f.Probe.Applied, f.Leaving = false, -1 }

// stateChangeRequested records that the leader of an epoch asks its coordinator to store another state.
func (f *MirrorFetcher) stateChangeRequested(epoch int32) {
	f.Leaving, f.refused, f.Ignored = epoch, false, 0
}

func (f *MirrorFetcher) stateWriteReturned(code wire.Code) { f.refused = code != wire.OK }

func (f *MirrorFetcher) appendState(dst []byte, r *Registration) []byte {
	heard, sent := &f.Heard, &f.Probe
	dst = Words(dst, uint64(heard.Node)<<48|uint64(heard.Source)<<40|id.Bit64(heard.Known)<<32|uint64(uint32(heard.LeaderEpoch)),
		uint64(heard.End), uint64(sent.Source)<<40|uint64(uint32(sent.Epoch))<<8|flagBits(sent.Diverging, sent.Applied), uint64(sent.Offset),
		uint64(f.Ignored)<<8|flagBits(f.refused, f.Leaving == r.LeaderEpoch, f.Halted))
	if heard.Known {
		dst = Words(dst, uint64(uint32(heard.SourceEpoch)))
	}
	return dst
}
