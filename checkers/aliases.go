package checkers

import (
	"mirrorsim/checkers/internal/check"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/linearize"
	"mirrorsim/checkers/property"
)

// Types of package ledger.
type (
	OpResult           = ledger.OpResult
	Coarse             = ledger.Coarse
	Description        = ledger.Description
	Topology           = ledger.Topology
	Ledger             = ledger.Ledger
	Pending            = ledger.Pending
	SyncLists          = ledger.SyncLists
	SyncedAcl          = ledger.SyncedAcl
	Failover           = ledger.Failover
	Alignment          = ledger.Alignment
	LostRecord         = ledger.LostRecord
	LossReport         = ledger.LossReport
	GroupReport        = ledger.GroupReport
	TurnedTransaction  = ledger.TurnedTransaction
	HangingTransaction = ledger.HangingTransaction
	DuplicateRecord    = ledger.DuplicateRecord
	Epoch              = ledger.Epoch
	Role               = ledger.Role
	Shadow             = ledger.Shadow
)

// Constants of package ledger.
const (
	NoRole    = ledger.NoRole
	Leading   = ledger.Leading
	Following = ledger.Following
)

// NewLedger calls [ledger.NewLedger].
func NewLedger(t Topology) *Ledger { return ledger.NewLedger(t) }

// Several calls [ledger.Several].
func Several[N ~int | ~int64 | ~uint64](n N, one, many string) string {
	return ledger.Several(n, one, many)
}

// Noun calls [ledger.Noun].
func Noun[N ~int | ~int64 | ~uint64](n N, one, many string) string { return ledger.Noun(n, one, many) }

type (
	// Checker judges some properties. A [Suite] folds each event into the ledger, and then calls Observe if the event is of one of the
	// checker's Kinds. Finish judges the end of the run, Clone copies the checker for a fork, and AppendState appends its fingerprint.
	Checker = check.Checker
	// Reporter collects what the checkers find, through its methods Exercised, Violated, Excused and NotPromised.
	Reporter = check.Reporter
)

// Types of package linearize.
type (
	CrossCheck  = linearize.CrossCheck
	Anomaly     = linearize.Anomaly
	CrossCounts = linearize.CrossCounts
	Picture     = linearize.Picture
)

// NewCrossCheck calls [linearize.NewCrossCheck].
func NewCrossCheck(t Topology) *CrossCheck { return linearize.NewCrossCheck(t) }

// Types of package property.
type (
	ID        = property.ID
	Property  = property.Property
	Status    = property.Status
	Violation = property.Violation
	Verdict   = property.Verdict
)

// Constants of package property.
const (
	EpochOrder           = property.EpochOrder
	LeaderEpoch          = property.LeaderEpoch
	EraBoundary          = property.EraBoundary
	LogMatching          = property.LogMatching
	MirrorPrefix         = property.MirrorPrefix
	Convergence          = property.Convergence
	ExactCut             = property.ExactCut
	ReplicasAligned      = property.ReplicasAligned
	Durability           = property.Durability
	LossAccounted        = property.LossAccounted
	CleanSwitch          = property.CleanSwitch
	AckOffset            = property.AckOffset
	ReadOnly             = property.ReadOnly
	StopKeepsMirrored    = property.StopKeepsMirrored
	IntentObeyed         = property.IntentObeyed
	OneWritableSide      = property.OneWritableSide
	NoLoop               = property.NoLoop
	TopicIdentity        = property.TopicIdentity
	MetadataSync         = property.MetadataSync
	ClientEpoch          = property.ClientEpoch
	GroupOffset          = property.GroupOffset
	ProducerReset        = property.ProducerReset
	FreshProducer        = property.FreshProducer
	NoOpenTransaction    = property.NoOpenTransaction
	TransactionIsolation = property.TransactionIsolation
	LegalState           = property.LegalState
	PositionDurable      = property.PositionDurable
	NoHotLoop            = property.NoHotLoop
	Assertion            = property.Assertion
	LinearizableLog      = property.LinearizableLog
	ReachesDesired       = property.ReachesDesired
	LagDrains            = property.LagDrains
	BecomesWritable      = property.BecomesWritable
	IsrHeals             = property.IsrHeals
	ConsumerProgress     = property.ConsumerProgress
	FaultIsolation       = property.FaultIsolation
	Crossed              = property.Crossed
	FailoverAvailable    = property.FailoverAvailable
	ExactlyOnce          = property.ExactlyOnce
	KIPStep              = property.KIPStep
	SafeDiscovery        = property.SafeDiscovery
	PromotedConfigs      = property.PromotedConfigs
	ClientRecords        = property.ClientRecords
	ClientTransactions   = property.ClientTransactions
	ClientMetadata       = property.ClientMetadata
	MirrorComplete       = property.MirrorComplete
	FollowerKeepsShared  = property.FollowerKeepsShared
	PromotionKeeps       = property.PromotionKeeps
	ElectableComplete    = property.ElectableComplete
	Holds                = property.Holds
	Violated             = property.Violated
	NotPromised          = property.NotPromised
	NotExercised         = property.NotExercised
	Unknown              = property.Unknown
)

// Properties calls [property.Properties].
func Properties() []Property { return property.Properties() }
