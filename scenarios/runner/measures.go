package runner

import (
	"mirrorsim/scenarios/internal/measure"
)

// Cost is how long a run's failovers and failbacks took, and what they used up. It affects no verdict. Its fields are:
//
//   - Stops [Times]: for each stop of a topic, from the request until all its partitions are STOPPED and writable.
//   - Failbacks [Times]: for each failback of a topic, from the request until all its partitions have lag 0.
//   - Resets int: the MIRROR_PID_RESET records that stops appended.
//   - LeaderEpoch int32: the highest of any mirrored partition at the end, or -1 if none was mirrored.
//   - CopiedAgain int: the records that were truncated and then mirrored again.
type Cost = measure.Cost

// Times is a slice of durations, in the order in which they ended. Its String method lists them in seconds.
type Times = measure.Times

// Coverage says which of the situations that a sweep must include occurred in a run, or in its fork with a lasting fault. Its
// fields are booleans:
//
//   - FinishedStop: all partitions of a mirrored topic were STOPPED and writable at once.
//   - FinishedFailback: later, all of them were MIRRORING with lag 0 on the other cluster at once.
//   - FaultWhileAligningOrStopping: a temporary fault was in effect while a partition was PREPARING or STOPPING.
//   - LostAtFailover: the loss report lists a record as lost at a failover.
//   - PermanentFault: a node stayed down in the liveness phase, or kept its fault.
type Coverage = measure.Coverage

// Reach counts the parts of the protocol that a run exercised, and the faults that hit them. Its fields are:
//
//   - Points[failpoint]: how often a node reached the failpoint.
//   - Crashes[failpoint]: how often a node crashed there.
//   - Edges[from][to]: how often one mirror state was stored over a different one.
//   - Kinds[kind]: how many faults of the kind took effect.
//   - Pairs[kind][state]: how many of those hit a partition in the state.
//   - Lasting[fault]: how many forks were judged while brokers kept that fault. A sweep's report names the faults.
//
// Its method Add(*Reach) adds the counts of another run. Begin a sum with [NewReach].
type Reach = measure.Reach

// NewReach returns a Reach with all counts at zero.
func NewReach() Reach { return measure.NewReach() }
