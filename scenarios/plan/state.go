package plan

import (
	"cmp"
	"slices"
	"sort"

	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/plan/internal/forecast"
)

// part is a partition of the plan, with defaults filled in for what the file leaves out. It is the state that the simulated
// brokers boot from.
type part struct {
	*Partition
	ref      partitionRef
	load     *workload
	from, to int // the mirror's source and destination
	state    record.State
	sides    [2]partSide
	groups   []groupOnPart
	class    *class
	original *Partition // as in the file; Partition has stand-ins for sides that are absent or unknown
	input    forecast.Partition

	mirrored  int64 // the end of what the destination copied
	common    int64 // below this offset both logs hold the same records
	lastEpoch int64 // STOPPED: the last mirrored epoch, or -1
	reset     bool  // STOPPED: the batch at mirrored is the producer reset

	// marks are the offsets that the protocol can act on, ascending from 0: log starts and ends, the failover offset and the
	// starts of recent epochs. Equivalent partitions differ in their values, never in their order.
	marks []int64
}

// partSide is a part on one cluster.
type partSide struct {
	start, end  int64
	committed   int64        // the high watermark at boot
	epochs      []EpochStart // never empty; the first entry covers the log start
	leaderEpoch int64
	replicaSet
}

// groupOnPart is a group's committed offsets for a part.
type groupOnPart struct {
	group int
	*GroupOffset
}

// standIn returns the partition with something to simulate in place of each side that is absent or unknown: a copy of the other
// side, or an empty log for a mirror that has yet to be created.
func (s *study) standIn(given *Partition, to int) *Partition {
	if !given.Sides[0].missing() && !given.Sides[1].missing() && !given.failoverUnknown {
		return given
	}
	x := *given
	for c := range x.Sides {
		side, other := &x.Sides[c], &given.Sides[1-c]
		if !side.missing() {
			continue
		}
		if side.Replicas == nil {
			side.Replicas, side.Leader = []int64{maxBroker}, maxBroker
			if s.down[c] {
				side.Replicas, side.Leader = append(slices.Clone(s.Clusters[c].Down), 0)[:1], -1
			}
			side.ISR = side.Replicas
		}
		side.Start, side.End, side.Epochs, side.LeaderEpoch = other.Start, other.End, nil, nil
		if side.absent && (c == to || x.State == "STOPPED") {
			side.End = side.Start
		}
	}
	switch end := min(x.Sides[0].End, x.Sides[1].End); {
	case x.State == "STOPPED":
		x.MirroredEnd = new(min(valueOr(x.MirroredEnd, end), end))
	case x.Sides[to].absent && x.State == "UNKNOWN":
		x.State, x.MirroredEnd = "MIRRORING", nil // it has no state yet, and so does not hold up a request for its topic
	default:
		x.MirroredEnd = nil
	}
	return &x
}

func (s *Side) missing() bool { return s.absent || s.unknown }

func (s *study) newPart(given *Partition, load *workload) *part {
	m := &s.Mirrors[load.topic.Mirror]
	x := s.standIn(given, m.To)
	p := &part{Partition: x, original: given, load: load, from: m.From, to: m.To, state: stateOf(x.State), lastEpoch: record.NoPosition}
	for c := range p.sides {
		given := &x.Sides[c]
		p.sides[c] = partSide{start: given.Start, end: given.End, committed: given.End, replicaSet: s.replicasOf(given, c, load.topic)}
		// A healthy ISR commits the leader's tail with its next fetch, before the first step.
		if given.HighWatermark != nil && !p.sides[c].accepts("all") {
			p.sides[c].committed = *given.HighWatermark
		}
	}
	p.mirrored = p.sides[p.to].end
	if x.MirroredEnd != nil {
		_, resets := s.config.MirroredProducer(record.NoProducer)
		p.mirrored, p.reset = *x.MirroredEnd, resets && *x.MirroredEnd < p.sides[p.to].end
	}
	p.fillEpochs(s.config)
	p.findCommon(s.config)
	p.findMarks()
	return p
}

// epochAt returns the entry that covers an offset. The first entry also covers everything below it.
func epochAt(list []EpochStart, offset int64) EpochStart {
	return list[max(sort.Search(len(list), func(i int) bool { return list[i].Start > offset })-1, 0)]
}

// epochsBelow returns the entries that start below an offset.
func epochsBelow(list []EpochStart, offset int64) []EpochStart {
	return slices.Clip(list[:sort.Search(len(list), func(i int) bool { return list[i].Start >= offset })])
}

func newest(list []EpochStart) int64 { return list[len(list)-1].Epoch }

func valueOr(n *int64, otherwise int64) int64 { return *cmp.Or(n, &otherwise) }

// fillEpochs completes both epoch histories. A side without one shares the other's up to the mirrored offset.
func (p *part) fillEpochs(config *protocol.Config) {
	source, dest := &p.sides[p.from], &p.sides[p.to]
	givenSource, givenDest := &p.Sides[p.from], &p.Sides[p.to]
	if source.epochs = givenSource.Epochs; source.epochs == nil {
		source.epochs = epochsBelow(givenDest.Epochs, p.mirrored)
	}
	if len(source.epochs) == 0 {
		source.epochs = []EpochStart{{max(p.onlyEpoch(), 0), 0}}
	}
	source.leaderEpoch = valueOr(givenSource.LeaderEpoch, newest(source.epochs))

	copied := epochsBelow(givenDest.Epochs, p.mirrored)
	if len(copied) == 0 {
		copied = epochsBelow(source.epochs, p.mirrored)
	}
	if len(copied) == 0 {
		copied = []EpochStart{{max(valueOr(p.LastEpoch, source.epochs[0].Epoch), 0), 0}}
	}
	if dest.epochs = givenDest.Epochs; dest.epochs == nil {
		dest.epochs = copied
	}
	leaderEpoch := max(newest(dest.epochs), source.leaderEpoch)
	if raised, due := config.Floor().Bump(int32(leaderEpoch), int32(leaderEpoch), int32(leaderEpoch)); due {
		leaderEpoch = int64(raised) // the mirror did this when it started; at the boot it would race with the first step
	}
	if p.MirroredEnd != nil {
		if p.mirrored > 0 {
			p.lastEpoch = valueOr(p.LastEpoch, newest(copied))
		}
		unwritten := dest.end == p.mirrored && givenDest.LeaderEpoch == nil && len(copied) == len(dest.epochs)
		if givenDest.Epochs == nil || unwritten { // the history does not show the epoch of the failover
			last := int32(newest(copied))
			bumped, _ := config.BumpTarget(last, last, last, uint8(p.to))
			own := EpochStart{valueOr(givenDest.LeaderEpoch, int64(bumped)), p.mirrored}
			dest.epochs = append(epochsBelow(copied, p.mirrored), own)
		}
		leaderEpoch = newest(dest.epochs)
	}
	dest.leaderEpoch = valueOr(givenDest.LeaderEpoch, leaderEpoch)
}

// onlyEpoch chooses the epoch of the source's records where no history is given: the highest that fits the file.
func (p *part) onlyEpoch() int64 {
	dest := &p.Sides[p.to]
	epoch := valueOr(p.Sides[p.from].LeaderEpoch, 0)
	limit := dest.LeaderEpoch
	if dest.Epochs != nil {
		limit = &dest.Epochs[0].Epoch
	}
	if limit != nil && p.MirroredEnd != nil {
		return valueOr(p.LastEpoch, max(min(epoch, *limit-1), 0))
	}
	return valueOr(p.LastEpoch, min(epoch, valueOr(limit, epoch)))
}

// findCommon finds the first mirrored offset to which the two histories give different epochs.
func (p *part) findCommon(config *protocol.Config) {
	a, b := &p.sides[p.from], &p.sides[p.to]
	p.common = min(p.mirrored, a.end)
	if config.BatchEpoch == protocol.EpochRewritten {
		return
	}
	known := max(a.start, b.start, a.epochs[0].Start, b.epochs[0].Start)
	for _, e := range slices.Concat(a.epochs, b.epochs) {
		if at := max(e.Start, known); at < p.common && epochAt(a.epochs, at).Epoch != epochAt(b.epochs, at).Epoch {
			p.common = at
		}
	}
	// A history that was given only from some offset on continues backwards as the other one does.
	for c := range p.sides {
		s, other := &p.sides[c], &p.sides[1-c]
		if first := s.epochs[0]; first.Start > s.start && first.Start <= p.common {
			older := slices.Clone(epochsBelow(other.epochs, first.Start))
			older = slices.DeleteFunc(older, func(e EpochStart) bool { return e.Epoch > first.Epoch })
			s.epochs = slices.CompactFunc(append(older, s.epochs...), func(x, y EpochStart) bool { return x.Epoch == y.Epoch })
		}
	}
}

// findMarks leaves out the epochs that began in the common part of the logs: no truncation ends at their start, unless the
// recorded last mirrored epoch is older.
func (p *part) findMarks() {
	p.marks = []int64{0, p.mirrored, p.common}
	if p.reset {
		p.marks = append(p.marks, p.mirrored+1)
	}
	for c := range p.sides {
		s := &p.sides[c]
		p.marks = append(p.marks, s.start, s.committed, s.end)
		for _, e := range s.epochs {
			if e.Start > s.start && (e.Start >= p.common || p.lastEpoch >= 0 && e.Epoch > p.lastEpoch) {
				p.marks = append(p.marks, e.Start)
			}
		}
	}
	slices.Sort(p.marks)
	p.marks = slices.Compact(p.marks)
}

// rank returns the index of the last mark at or below an offset.
func (p *part) rank(offset int64) int {
	return sort.Search(len(p.marks), func(i int) bool { return p.marks[i] > offset }) - 1
}

// batches returns the log of cluster c, with a batch boundary at every mark and at every epoch start of either cluster.
func (p *part) batches(c int) (list []format.InitialBatch) {
	s := &p.sides[c]
	bounds := slices.Clone(p.marks)
	for _, e := range slices.Concat(p.sides[0].epochs, p.sides[1].epochs) {
		bounds = append(bounds, e.Start)
	}
	slices.Sort(bounds)
	bounds = slices.Compact(bounds)
	for i, first := range bounds {
		if first >= s.start && first < s.end {
			list = append(list, format.InitialBatch{First: first, Last: bounds[i+1] - 1, Epoch: int32(epochAt(s.epochs, first).Epoch),
				Own: first >= p.common, Reset: p.reset && c == p.to && first == p.mirrored})
		}
	}
	return list
}

// initialState returns the stored mirror state. A running mirror whose source is unavailable has failed before the first step.
// A FAILED partition retries by itself only if its source is still unavailable; otherwise it would already have recovered.
func (s *study) initialState(p *part) format.InitialState {
	x := format.InitialState{State: p.state, Epoch: int32(p.lastEpoch), Failover: valueOr(p.MirroredEnd, 0)}
	if p.state == record.Failed || p.state == record.Mirroring && s.failing(p) {
		x.State, x.Reason = record.Failed, cmp.Or(p.reason, record.SourceUnreachable)
		x.Exhausted = x.Reason != record.SourceUnreachable || s.sourceAvailable(p)
	}
	return x
}

func (s *study) sourceAvailable(p *part) bool { return s.connected() && !p.sides[p.from].leaderless }

// failing reports whether the mirror is trying to reach an unavailable source at the start, which makes it FAILED.
func (s *study) failing(p *part) bool {
	idle := slices.Contains([]record.State{record.Pausing, record.Paused, record.Stopping, record.Stopped}, p.state)
	return !idle && !s.sourceAvailable(p) && s.config.FailureIsState()
}

// diverged reports whether the destination holds mirrored records that the source does not have.
func (p *part) diverged() bool { return p.common < p.mirrored }

// gap is the number of offsets that the source deleted before they were mirrored.
func (p *part) gap() int64 {
	if p.MirroredEnd != nil {
		return 0
	}
	return max(p.sides[p.from].start-p.mirrored, 0)
}

// home is the cluster that clients use at the start: the source, or the destination after a failover.
func (p *part) home() int {
	if p.MirroredEnd != nil {
		return p.to
	}
	return p.from
}
