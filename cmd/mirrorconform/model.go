package main

import (
	"fmt"
	"math"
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
	disk  disk.Disk
	files *disk.Partition
	out   node.Effects
}

// noResets is the log's configuration. It is never consulted: Kafka 4.4.0 has no MIRROR_PID_RESET.
type noResets struct{}

// ResetClearsTransactions implements plog.Rules.
func (noResets) ResetClearsTransactions() bool { return false }

func newModelLog() *modelLog {
	m := &modelLog{}
	m.files = m.disk.Create(id.Partition{Topic: 1})
	m.Log = plog.Open(m.files, noResets{}, &m.out)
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
		b := batchOf(o).At(m.End()+o.args[argGap], int32(n))
		if m.AppendAsIs(b, b.LeaderEpoch, event.FromLeader, &m.out); m.End() <= b.Base {
			return wire.InvalidTxnState.String()
		}
		return fmt.Sprint("at ", b.Base)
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
	m.Log = plog.Open(f, noResets{}, &m.out)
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
// (id:epoch:last sequence:start of the open transaction) and the aborted transactions (producer:first-last).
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
	for _, t := range m.Aborted(m.Start(), math.MaxInt64) {
		fmt.Fprintf(&s, " %d:%d-%d", t.ProducerID, t.First, t.Last)
	}
	return s.String()
}
