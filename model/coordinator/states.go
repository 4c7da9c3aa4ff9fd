package coordinator

import (
	"mirrorsim/model/record"
)

// Row is one state of a mirrored partition: what the partition's leader does in it, what comes then, and over which edges
// the partition gets there (section 3 of the design). A self-edge is always legal and in no row.
type Row struct {
	State  record.State
	Action string
	Then   string
	Source string // of action and edges
	From   []Edge // in the order of the states
}

// Edge leads to the state of its Row.
type Edge struct {
	State record.State // from which it leads
	When  string       // what takes a partition over it
	Mark  string       // the decision that it depends on, such as "D46 unknown-stop=stopping"; empty if none
	// Unaware: only a leader that does not know of the state takes a partition over it, or one that loses its source in a moment to
	// which next to no run comes; no sweep is asked for it.
	Unaware bool
}

// Machine is the state machine of a mirrored partition, as the pages and mirrorsim protocols --states describe it. Legal
// decides; a test compares the two. The caller owns the answer.
func Machine() []Row {
	return append(mirroringRows(), stoppingRows()...)
}

const (
	ifFenced       = "D15 epoch-floor"
	ifRecovers     = "D11 divergence"
	ifFailed       = "D36 failure-state=failed"
	ifStopsFailed  = "D59 failed-stop=at-once"
	ifSyncsStopped = "D69 stopped-sync=continue"
	ifActsFirst    = "D17 persist-order=act-first"
)

// mirroringRows are the states up to MIRRORING, and those that it leaves for and returns from.
func mirroringRows() []Row {
	return []Row{
		{State: record.Unknown, Action: "none; no state is stored yet, and the topic is read-only",
			Then: "PREPARING when the topic is started", Source: "add-remove text, Add 6"},
		{State: record.Preparing,
			Action: "check for a reverse mirror, look up the LME at the source, truncate to it and wait for the followers; " +
				"aligned calls this state LOG_ALIGNMENT",
			Then: "MIRRORING", Source: "add-remove text, Add 6 and 7",
			From: []Edge{
				{State: record.Unknown, When: "the topic is started"},
				{State: record.Stopped, When: "the topic is started again"},
				{State: record.Failed, When: "a failed alignment is retried"},
			}},
		{State: record.EpochFencing,
			Action: "remove the fetcher, refresh the source's metadata and raise the leader epoch to at least the source's",
			Then:   "MIRRORING", Source: "docs/protocol.md, section 5",
			From: []Edge{{State: record.Mirroring, When: "a fetched batch or the source's leader epoch is above the leader epoch",
				Mark: ifFenced}}},
		{State: record.UleRecovery,
			Action: "remove the fetcher, truncate to the point of divergence and wait for all replicas",
			Then:   "MIRRORING", Source: "docs/protocol.md, section 3",
			From: []Edge{{State: record.Mirroring, When: "the source's log has diverged, and the topic supports unclean elections",
				Mark: ifRecovers}}},
		{State: record.Mirroring, Action: "start the fetcher at the log end", Then: "no automatic transition", Source: "add-remove text, Add 8",
			From: []Edge{
				{State: record.Preparing, When: "the replicas have truncated"},
				{State: record.EpochFencing, When: "the leader epoch shows in this broker's metadata", Mark: ifFenced},
				{State: record.UleRecovery, When: "all replicas have truncated", Mark: ifRecovers},
				{State: record.Paused, When: "the topic is resumed; nothing is truncated"},
				{State: record.Failed, When: "a failure after alignment is retried"},
			}},
		{State: record.Pausing, Action: "remove the fetcher", Then: "PAUSED",
			Source: "start-stop text, Pause 3 and 4",
			From: []Edge{{State: record.Mirroring, When: "the topic is paused",
				Mark: "D25 early-pause"}}},
		{State: record.Paused, Action: "none; the topic stays read-only", Then: "no automatic transition",
			Source: "start-stop text, Pause 5 and Resume 4",
			From:   []Edge{{State: record.Pausing, When: "the fetcher is removed"}}},
	}
}

// stoppingRows are the states of the stop, and FAILED.
func stoppingRows() []Row {
	const stop = "a stop was accepted"
	stopping := Row{State: record.Stopping, Action: "run the steps of stop-order; a new leader starts again from the first",
		Then: "STOPPED", Source: "add-remove text, Remove 3 and 4; start-stop text, Stop 4 and 5",
		From: []Edge{{State: record.Unknown, When: stop, Mark: "D46 unknown-stop=stopping"}}}
	failed := Row{State: record.Failed,
		Action: "store the error, the attempt count and the previous state; retry a transient error after 1 s, doubling to 300 s " +
			"with 20% jitter, up to failure-attempts times",
		Then: "the previous state, on a retry or RecoverMirrorTopics", Source: "docs/protocol.md, section 3"}
	for s := record.Preparing; s <= record.Failed; s++ {
		switch s {
		case record.Stopping, record.Stopped:
		case record.Failed:
			stopping.From = append(stopping.From, Edge{State: s, When: stop, Mark: ifStopsFailed})
		case record.Mirroring, record.Paused:
			stopping.From = append(stopping.From, Edge{State: s, When: stop})
		default:
			stopping.From = append(stopping.From, Edge{State: s, When: stop, Mark: "D18 stop-from"})
		}
	}
	for s := record.Unknown; s <= record.Stopping; s++ {
		e := Edge{State: s, When: "the action fails", Mark: ifFailed}
		switch s {
		case record.Unknown:
			e.When, e.Mark = "alignment fails before PREPARING is stored", ifActsFirst
		case record.UleRecovery:
			e.When, e.Unaware = "the source is unreachable, or a stale leader writes FAILED", true
		case record.Pausing, record.Paused, record.Stopping:
			e.When, e.Unaware = "a stale leader writes FAILED, or tiered-check=any-state applies", true
		}
		failed.From = append(failed.From, e)
	}
	failed.From = append(failed.From, Edge{State: record.Stopped, Mark: ifSyncsStopped, Unaware: true,
		When: "the old source has deleted the topic, or tiered-check=any-state applies"})
	return []Row{stopping,
		{State: record.Stopped, Action: "make the topic writable", Then: "PREPARING when the topic is started",
			Source: "add-remove text, Remove 5; start-stop text, Stop 6",
			From: []Edge{
				{State: record.Stopping, When: "the stop sequence is done"},
				{State: record.Failed, When: "a partition that failed in STOPPED is recovered",
					Mark: ifSyncsStopped, Unaware: true},
			}},
		failed}
}
