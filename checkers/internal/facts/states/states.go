package states

import "mirrorsim/model/record"

// PositionValue is a stored last mirrored epoch and offset.
type PositionValue struct {
	Epoch, Run  int32
	Offset      int64
	LeaderEpoch int32
}

// LegalFrom is, by the new state, the set of states that it may follow (section 3 of the design).
var LegalFrom = [record.States]uint16{
	record.Preparing:    from(record.Unknown, record.Stopped, record.Failed),
	record.EpochFencing: from(record.Mirroring),
	record.UleRecovery:  from(record.Mirroring),
	record.Mirroring: from(record.Preparing, record.EpochFencing, record.UleRecovery, record.Paused,
		record.Failed),
	record.Pausing:  from(record.Mirroring, record.Preparing, record.EpochFencing, record.UleRecovery),
	record.Paused:   from(record.Pausing),
	record.Stopping: ^from(record.Stopped),
	record.Stopped:  from(record.Stopping),
	record.Failed:   ^from(record.Stopped),
}

func from(states ...record.State) uint16 {
	var set uint16
	for _, s := range states {
		set |= 1 << s
	}
	return set
}
