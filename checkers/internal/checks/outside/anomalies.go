package outside

import (
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// anomaly is one way in which a history is wrong. Its name follows Jepsen's Kafka workload where that has one.
type anomaly struct {
	name    string
	symptom symptom.Symptom
	harm    property.Harm // 0: that of its property
}

var (
	lostWrite             = anomaly{"lost-write", symptom.MissingRecord, property.DataLost}
	unseen                = anomaly{"unseen", symptom.MissingRecord, property.DataLost}
	logGap                = anomaly{"log-gap", symptom.MissingRecord, property.DataLost}
	overdeleted           = anomaly{"overdeleted", symptom.HighLogStart, property.DataLost}
	lostCommit            = anomaly{"lost-commit", symptom.LostCommit, property.DataLost}
	inconsistentOffsets   = anomaly{"inconsistent-offsets", symptom.DifferentRecords, property.LogsDiverged}
	replicaDiffers        = anomaly{"replica-differs", symptom.DifferentRecords, property.LogsDiverged}
	unsyncedRecords       = anomaly{"unsynced-records", symptom.DifferentRecords, property.LogsDiverged}
	foreignWrite          = anomaly{"foreign-write", symptom.WriteToMirror, property.LogsDiverged}
	groundlessRefusal     = anomaly{"groundless-refusal", symptom.WrongResponse, property.Unavailable}
	wronglyAccepted       = anomaly{"wrongly-accepted", symptom.WrongResponse, 0}
	nonmonotonicSend      = anomaly{"nonmonotonic-send", symptom.WrongOffset, 0}
	nonmonotonicPoll      = anomaly{"nonmonotonic-poll", symptom.DuplicateRecord, 0}
	nonmonotonicEnd       = anomaly{"nonmonotonic-end", symptom.MissingRecord, 0}
	pollSkip              = anomaly{"poll-skip", symptom.SkippedRecords, 0}
	phantomRecord         = anomaly{"phantom-record", symptom.WrongRead, 0}
	duplicate             = anomaly{"duplicate", symptom.DuplicateRecord, 0}
	undeletedRecords      = anomaly{"undeleted-records", symptom.WrongDeletion, 0}
	unsyncedRange         = anomaly{"unsynced-range", symptom.Lag, 0}
	wrongLag              = anomaly{"wrong-lag", symptom.WrongReport, 0}
	wrongState            = anomaly{"wrong-state", symptom.WrongState, 0}
	forgottenState        = anomaly{"forgotten-state", symptom.StaleState, 0}
	commitAhead           = anomaly{"commit-ahead", symptom.WrongCommit, 0}
	unsentCommit          = anomaly{"unsent-commit", symptom.WrongCommit, 0}
	resetOfActiveGroup    = anomaly{"reset-of-active-group", symptom.WrongCommit, 0}
	duplicateProducerID   = anomaly{"duplicate-producer-id", symptom.WrongProducerState, 0}
	partialCommit         = anomaly{"partial-commit", symptom.PrematureCommit, 0}
	zombieCommit          = anomaly{"zombie-commit", symptom.UnfencedWrite, 0}
	abortedRead           = anomaly{"aborted-read", symptom.UncommittedRead, 0}
	hiddenCommit          = anomaly{"hidden-commit", symptom.WithheldRecords, 0}
	hangingTransaction    = anomaly{"hanging-transaction", symptom.OpenTransaction, 0}
	fracturedRead         = anomaly{"fractured-read", symptom.LostCommit, 0}
	stuckLastStableOffset = anomaly{"stuck-last-stable-offset", symptom.StuckLastStableOffset, 0}
)

// valueAnomaly is a wrong value of k. A wrong ACL or group offset affects consumers at once.
func valueAnomaly(prefix string, s symptom.Symptom, k key) anomaly {
	kind := anomaly{name: prefix + "-" + valueNames[k.kind], symptom: s}
	if k.kind == event.ACLValue || k.kind == event.OffsetValue {
		kind.harm = property.ConsumersAffected
	}
	return kind
}

// readIn adds the reads that show a.
func (a *Anomaly) readIn(reads ...*read) *Anomaly {
	d := &a.Violation.Detail
	for _, r := range reads {
		d.Brokers = d.Brokers.With(r.broker)
		if r.cluster != d.Cluster {
			d.Peer = r.cluster
		}
	}
	return a
}

// at adds the offset that a concerns.
func (a *Anomaly) at(offset int64) *Anomaly {
	a.Violation.Detail.Offset = offset
	return a
}

// ofRecord adds the record that a concerns.
func (a *Anomaly) ofRecord(offset int64, r record.Record) *Anomaly {
	a.Violation.Detail.Key = int64(r.Key)
	return a.at(offset)
}

// ofValue adds the metadata that a concerns. Only a group's offset belongs to one partition.
func (a *Anomaly) ofValue(k key) *Anomaly {
	switch d := &a.Violation.Detail; k.kind {
	case event.OffsetValue:
		d.Client = id.Node(k.name)
	case event.ACLValue:
		d.ACL = k.name
	default:
		d.Partition = id.Partition{}
	}
	return a
}
