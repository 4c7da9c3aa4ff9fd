package main

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/model/disk"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/plog"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// modelLog runs operations on a plog.Log, with the calls that model/replica makes.
type modelLog struct {
	*plog.Log
	disk   disk.Disk
	files  *disk.Partition
	out    node.Effects
	staged []op
}

// kafkaRules is the log's configuration.
type kafkaRules struct{}

// ResetClearsTransactions implements plog.Rules. It is never consulted: Kafka 4.4.0 has no MIRROR_PID_RESET.
func (kafkaRules) ResetClearsTransactions() bool { return false }

// IndexesAfterFetch is abort-index=kafka.
func (kafkaRules) IndexesAfterFetch() bool { return true }

func newModelLog() *modelLog {
	m := &modelLog{}
	m.files = m.disk.Create(id.Partition{Topic: 1})
	m.Log = plog.Open(m.files, kafkaRules{}, &m.out)
	return m
}

// modelAnswers runs ops on an empty log and returns the result and state after each.
func modelAnswers(ops []op) []string {
	m, answers := newModelLog(), make([]string, len(ops))
	for i, o := range ops {
		answers[i] = m.apply(o) + m.state()
	}
	return answers
}

func (m *modelLog) apply(o op) string {
	switch n := o.args[0]; o.verb {
	case produce:
		return m.produce(o)
	case replicate:
		return m.replicate(o)
	case stage:
		m.staged = append(m.staged, o)
	case fetch:
		return m.fetch(n, int(o.args[1]))
	case elect:
		m.AssignEpoch(int32(n), m.End(), &m.out)
	case highWatermark:
		m.SetHighWatermark(n, 0, &m.out)
	case deleteRecords:
		m.MoveStart(n, &m.out)
	case truncate:
		m.TruncateTo(n, 0, event.Diverged, &m.out)
	case startAt:
		m.RestartAt(n, 0, &m.out)
	case roll:
		m.Roll()
	case restart:
		m.Close()
		m.reopen(n, 0, 0)
	case crash, powerLoss:
		m.reopen(n, int(o.args[1]), int(o.args[2]))
	}
	return "ok"
}

// replicate appends the staged batches and that of last, as a follower appends a fetch response.
func (m *modelLog) replicate(last op) string {
	ops, before := append(m.staged, last), m.End()
	m.staged = nil
	defer m.FinishAppend(before)
	for _, o := range ops {
		b := batchOf(o).At(m.End()+o.args[argGap], int32(o.args[argLeaderEpoch]))
		if m.AppendAsIs(b, b.LeaderEpoch, event.FromLeader, &m.out); m.End() <= b.Base {
			return wire.InvalidTxnState.String()
		}
	}
	return fmt.Sprint("at ", before+ops[0].args[argGap])
}

// fetch returns the offsets of at most limit batches from one segment, as Kafka reads them, and the aborted transactions that are listed.
func (m *modelLog) fetch(from int64, limit int) string {
	if next := m.Read(m.HighWatermark(), m.End(), 1); m.HighWatermark() < m.End() && (next == nil || next[0].Base != m.HighWatermark()) {
		return "skipped" // Kafka's read would move the high watermark to the start of a batch
	}
	m.SetHighWatermark(m.HighWatermark(), 0, &m.out) // Kafka's read can refresh the last stable offset, so both sides do
	if from < m.Start() || from > m.End() {
		return wire.OffsetOutOfRange.String()
	}
	batches := m.Read(from, m.LastStable(), limit)
	if len(batches) == 0 || from >= m.LastStable() {
		return "nothing"
	}
	if i := slices.IndexFunc(m.files.Segments, func(base int64) bool { return base > batches[0].Base }); i >= 0 {
		batches = m.Read(from, min(m.LastStable(), m.files.Segments[i]), limit)
	}
	last := batches[len(batches)-1].Last
	answer := fmt.Sprintf("read %d-%d aborted", batches[0].Base, last)
	for _, t := range m.AbortedInFetch(from, last+1) {
		answer += fmt.Sprintf(" %d:%d", t.ProducerID, t.First)
	}
	return answer
}

func (m *modelLog) produce(o op) string {
	b, epoch := batchOf(o), int32(o.args[argLeaderEpoch])
	var base int64
	var duplicate bool
	var code wire.Code
	switch o.kind {
	case commit, abort:
		_, code = m.CheckMarker(b.ProducerID, b.ProducerEpoch, b.CoordinatorEpoch)
	case verified:
		base, duplicate, code = m.CheckProducer(b, plog.StartAtZero)
	default:
		base, duplicate, code = m.CheckProducer(b, plog.Accept)
	}
	if duplicate || code != wire.OK {
		m.AssignEpoch(epoch, m.End(), &m.out)
	} else {
		base = m.AppendLeader(b, epoch, event.FromClient, &m.out).Base
	}
	if code != wire.OK {
		return code.String()
	}
	return fmt.Sprint("at ", base)
}

func batchOf(o op) *record.Batch {
	producer, epoch, sequence := o.args[argProducer], int16(o.args[argProducerEpoch]), int32(o.args[argSequence])
	switch o.kind {
	case commit:
		return record.NewMarker(record.Commit, producer, epoch, sequence)
	case abort:
		return record.NewMarker(record.Abort, producer, epoch, sequence)
	}
	b := record.NewData(producer, epoch, sequence, make([]record.Record, o.args[argRecords]))
	b.Transactional = o.kind != data
	return b.Sealed()
}

// reopen drops the last batches of the active segment and the last epoch entries, then recovers the log.
func (m *modelLog) reopen(hw int64, lostBatches, lostEpochs int) {
	f := m.files
	m.Checkpoint()
	f.HighWatermark = hw
	active := m.Start()
	if n := len(f.Segments); n > 0 {
		active = f.Segments[n-1]
	}
	f.BatchesSynced = len(f.Batches) - len(m.Read(active, m.End(), lostBatches))
	f.EpochsSynced = max(0, len(f.Epochs)-lostEpochs)
	m.disk.PowerLoss(func(_ disk.File, synced, _ int64) int64 { return synced })
	m.Log = plog.Open(f, kafkaRules{}, &m.out)
}

// producers returns the producer entries, as the log reports them.
func (m *modelLog) producers() []typed.ProducerReported {
	m.out.Reset()
	m.Report(event.ReportEnd, 0, &m.out)
	var entries []typed.ProducerReported
	for _, e := range m.out.Events {
		if e.Kind == event.ProducerReported {
			entries = append(entries, typed.AsProducerReported(&e))
		}
	}
	return entries
}

// state lists the offsets, the leader-epoch cache (epoch:start), endOffsetFor of every epoch (epoch:end), the producers
// (id:epoch:last sequence:start of the open transaction) and the aborted transactions (producer:first-last, and >last stable
// offset if that is above the offset after the marker).
func (m *modelLog) state() string {
	var s strings.Builder
	fmt.Fprintf(&s, "; start %d lso %d hw %d end %d; epochs", m.Start(), m.LastStable(), m.HighWatermark(), m.End())
	for _, e := range m.files.Epochs {
		fmt.Fprintf(&s, " %d:%d", e.Epoch, e.Start)
	}
	s.WriteString("; ends")
	for asked := range m.LatestEpoch() + 2 {
		if epoch, end, ok := m.EndOffsetFor(asked); ok {
			fmt.Fprintf(&s, " %d:%d", epoch, end)
		} else {
			s.WriteString(" -")
		}
	}
	s.WriteString("; producers")
	for _, p := range m.producers() {
		fmt.Fprintf(&s, " %d:%d:%d:%d", p.ProducerID, p.ProducerEpoch, p.LastSequence, p.TransactionStart)
	}
	s.WriteString("; aborted")
	for _, t := range m.files.Aborted {
		if t.Last < m.Start() {
			continue
		}
		fmt.Fprintf(&s, " %d:%d-%d", t.ProducerID, t.First, t.Last)
		if t.LastStable > t.Last+1 {
			fmt.Fprintf(&s, ">%d", t.LastStable)
		}
	}
	return s.String()
}
