package situation

import (
	"slices"

	"mirrorsim/model/record"
)

// remedy is one change to a scenario. The zero value is none.
type remedy struct {
	edit  edit
	steps []step // that the edit adds
}

// edit is the kind of change.
type edit uint8

const (
	noEdit edit = iota
	addBefore
	addAtEnd
	replace
	leaveOut
	useOwnMirror
	declareCopy
	writeToSource
	growSource
	undoLaterStart
	fixDeadSource
	fixAddedPartition
)

// step is a statement that a remedy adds. A remedy's steps run in this order.
type step uint8

const (
	createMirror step = iota
	awaitStopped
	awaitPaused
	startTopics
	resumeTopics
	recoverTopics
	awaitMirroring
	awaitSameLog // after awaitMirroring, because log alignment can truncate a copy that was equal
	awaitWritable
	stepCount
)

func before(steps ...step) remedy  { return remedy{addBefore, steps} }
func atEnd(steps ...step) remedy   { return remedy{addAtEnd, steps} }
func instead(steps ...step) remedy { return remedy{replace, steps} }

// remedies has the one safe remedy for a goal in a situation. None adds a stop, which is a failover. None removes an exclusion or deletes
// a topic. None starts a topic that another cluster copies from here, which could leave no cluster writable.
var remedies = map[Goal]map[class]remedy{
	Start: {
		noMirror:      before(createMirror),
		internalTopic: {edit: leaveOut},
		inTwinMirror:  {edit: useOwnMirror},
		lacksCopy:     {edit: declareCopy},
		stopping:      before(awaitStopped),
		starting:      {edit: leaveOut},
		mirroring:     {edit: leaveOut},
		gaveUp:        instead(recoverTopics),
		pausing:       instead(awaitPaused, resumeTopics),
		paused:        instead(resumeTopics),
	},
	Stop: {
		inTwinMirror: {edit: useOwnMirror},
		notStarted:   before(startTopics, awaitMirroring, awaitSameLog),
		promoted:     {edit: leaveOut}, // a start would copy nothing new, and would truncate production
		stale:        before(startTopics, awaitMirroring, awaitSameLog),
		stopping:     {edit: leaveOut},
		starting:     before(awaitMirroring, awaitSameLog),
		mirroring:    before(awaitSameLog),
		cutOff:       {edit: fixDeadSource},
		gaveUp:       before(recoverTopics, awaitMirroring, awaitSameLog),
		needsRepair:  before(recoverTopics, awaitMirroring, awaitSameLog),
		pausing:      before(awaitPaused, resumeTopics, awaitMirroring, awaitSameLog),
		paused:       before(resumeTopics, awaitMirroring, awaitSameLog),
	},
	Pause: {
		inTwinMirror: {edit: useOwnMirror},
		notStarted:   before(startTopics, awaitMirroring, awaitSameLog),
		promoted:     before(startTopics, awaitMirroring, awaitSameLog),
		stale:        before(startTopics, awaitMirroring, awaitSameLog),
		starting:     before(awaitMirroring, awaitSameLog),
		gaveUp:       before(recoverTopics, awaitMirroring, awaitSameLog),
		needsRepair:  before(recoverTopics, awaitMirroring, awaitSameLog),
		pausing:      {edit: leaveOut},
		paused:       {edit: leaveOut},
	},
	Resume: {
		inTwinMirror: {edit: useOwnMirror},
		notStarted:   instead(startTopics),
		promoted:     instead(startTopics),
		stale:        instead(startTopics),
		stopping:     instead(awaitStopped, startTopics),
		starting:     {edit: leaveOut},
		mirroring:    {edit: leaveOut},
		gaveUp:       instead(recoverTopics),
		pausing:      before(awaitPaused),
	},
	Recover: {
		inTwinMirror: {edit: useOwnMirror},
		notStarted:   instead(startTopics),
		promoted:     instead(startTopics),
		stale:        instead(startTopics),
		starting:     {edit: leaveOut},
		mirroring:    {edit: leaveOut},
		pausing:      instead(awaitPaused, resumeTopics),
		paused:       instead(resumeTopics),
	},
	DeleteMirror: {
		stopping: before(awaitStopped),
	},
	Write: {
		stopping:       before(awaitWritable),
		addedAfterStop: {edit: fixAddedPartition},
		starting:       {edit: writeToSource},
		mirroring:      {edit: writeToSource},
		gaveUp:         {edit: writeToSource},
		needsRepair:    {edit: writeToSource},
		pausing:        {edit: writeToSource},
		paused:         {edit: writeToSource},
	},
	DeleteData: {
		stopping: before(awaitWritable),
	},
	AddPartitions: {
		starting:  {edit: growSource},
		mirroring: {edit: growSource},
	},
	AwaitCopy: {
		paused: before(resumeTopics),
	},
	EndHealthy: {
		stopNeedsRecover: atEnd(recoverTopics),
		looping:          {edit: undoLaterStart},
		gaveUp:           atEnd(recoverTopics, awaitMirroring),
		needsRepair:      atEnd(recoverTopics, awaitMirroring),
	},
	EndWritable: {
		stopping:         atEnd(awaitWritable),
		stopNeedsRecover: atEnd(recoverTopics, awaitWritable),
		addedAfterStop:   {edit: fixAddedPartition},
		looping:          {edit: undoLaterStart},
	},
}

// remedyFor returns the entry of the table, unless the topic or its source cannot take part in it.
func (t *Topic) remedyFor(goal Goal) remedy {
	r := remedies[goal][t.class()]
	usesSource := r.edit == writeToSource || r.edit == growSource
	movesAway := t.missedBy != nil || t.rival != nil // production may have left the source, or was meant to
	if usesSource && (t.lead.source != sourceWritable || movesAway) {
		return remedy{}
	}
	for _, s := range r.steps {
		if !t.canTake(s) {
			return remedy{}
		}
	}
	if t.emptySource { // `until same-log` does not accept two empty logs
		r.steps = slices.DeleteFunc(slices.Clone(r.steps), func(s step) bool { return s == awaitSameLog })
	}
	return r
}

func (t *Topic) canTake(s step) bool {
	switch s {
	case createMirror:
		return t.desired == record.WantNone && t.onward == nil
	case startTopics:
		return t.lead.source.canBeCopied() && t.onward == nil && t.rival == nil && t.exclusion.pattern == ""
	case resumeTopics, recoverTopics, awaitMirroring, awaitSameLog:
		return t.lead.source.canBeCopied()
	}
	return true
}
