package format

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	"mirrorsim/model/record"
)

// Initial is what the brokers have on disk when the run starts. The zero value is empty clusters.
type Initial struct {
	Logs    []InitialLog
	States  []InitialState
	Offsets []InitialOffset
}

// InitialLog is the log of a partition on all its replicas. The first assigned replica in the ISR leads.
//
//	initial log B/orders-0 start=900 leader-epoch=8 batches=900-999@5,1000-1000@8:reset,1001-1200@8:own
//	initial log A/orders-0 start=0 leader-epoch=5 uncommitted=1 isr=a0,a1 leaderless batches=0-999@5,1000-1029@5
type InitialLog struct {
	Pos
	TP          TP
	Start       int64
	LeaderEpoch int32
	Batches     []InitialBatch // contiguous from Start
	Uncommitted int            // how many of the last batches are above the high watermark, and on the leader only
	ISR         []string       // nil: all replicas
	Leaderless  bool           // implied by an empty ISR
	ELR         []string       // the eligible leader replicas (KIP-966); with an empty ISR, the first is also the last known leader
}

// InitialBatch is a batch of any width. Two clusters hold the same bytes where their batches have the same offsets, unless one
// of them is Own.
type InitialBatch struct {
	First, Last int64
	Epoch       int32
	Own         bool // its records exist on this cluster only
	Reset       bool // it is a MIRROR_PID_RESET control batch
}

// InitialState is the stored mirror state of a partition. It also puts the topic into the mirror.
//
//	initial state B/orders-0=STOPPED in m failover=1000 epoch=5
//	initial state B/orders-0=FAILED in m reason=source-unreachable exhausted
type InitialState struct {
	Pos
	TP        TP
	State     record.State
	Mirror    MirrorRef
	Failover  int64         // STOPPED: the offset at which the destination's own records begin
	Epoch     int32         // STOPPED: the last mirrored epoch, or -1
	Reason    record.Reason // FAILED
	Exhausted bool          // FAILED: no retries are left
}

// InitialOffset is a committed offset without a leader epoch.
//
//	initial committed g A/orders-0=990
type InitialOffset struct {
	Pos
	Group  string
	TP     TP
	Offset int64
}

const (
	maxInitialOffset = 1 << 53
	maxInitialEpoch  = math.MaxInt32
)

func parseInitial(l *line) {
	kinds := []func(*line){parseInitialLog, parseInitialState, parseInitialOffset}
	kinds[l.oneOf("unknown kind of initial statement", "log", "state", "committed")](l)
}

// initialTopic returns the topic of tp, which must exist on that cluster when the run starts. It returns nil after an error.
func (l *line) initialTopic(tp TP) *Topic {
	t := l.p.s.topic(tp.Cluster, tp.Topic)
	if t == nil || t.Absent || Internal(t.Name) || tp.Partition >= t.Partitions || tp.Node != "" {
		l.fail(tp.String(), "not a partition of a user topic that exists on this cluster at the start")
	}
	if l.err != nil {
		return nil
	}
	return t
}

func parseInitialLog(l *line) {
	x := InitialLog{TP: l.tp()}
	t := l.initialTopic(x.TP)
	l.options("initial log",
		numberOption(l, "start", &x.Start, 0, maxInitialOffset),
		numberOption(l, "leader-epoch", &x.LeaderEpoch, 0, maxInitialEpoch),
		numberOption(l, "uncommitted", &x.Uncommitted, 0, math.MaxInt32),
		option{"isr=BROKER,BROKER", func(_, value string) {
			if x.ISR = strings.Split(value, ","); value == "none" {
				x.ISR, x.Leaderless = []string{}, true
			}
		}},
		flagOption("leaderless", &x.Leaderless),
		option{"elr=BROKER,BROKER", func(_, value string) { x.ELR = strings.Split(value, ",") }},
		option{"batches=FIRST-LAST@EPOCH,...", func(_, value string) { x.Batches = mapped(strings.Split(value, ","), l.initialBatch) }})
	if l.err == nil {
		l.checkInitialLog(&x, t)
	}
	x.Pos = l.p.pos()
	l.p.s.Initial.Logs = append(l.p.s.Initial.Logs, x)
}

var batchForm = regexp.MustCompile(`^(\d+)-(\d+)@(\d+)(:own|:reset)?$`)

func (l *line) initialBatch(text string) InitialBatch {
	m := batchForm.FindStringSubmatch(text)
	if m == nil {
		l.fail(text, "not a batch", "FIRST-LAST@EPOCH, optionally followed by :own or :reset")
		return InitialBatch{}
	}
	b := InitialBatch{First: l.number(text, m[1], 0, maxInitialOffset), Own: m[4] == ":own", Reset: m[4] == ":reset"}
	b.Last, b.Epoch = l.number(text, m[2], b.First, maxInitialOffset), int32(l.number(text, m[3], 0, maxInitialEpoch))
	if b.Reset && b.Last != b.First {
		l.fail(text, "a reset takes one offset")
	}
	return b
}

func (l *line) checkInitialLog(x *InitialLog, t *Topic) {
	if l.p.s.Initial.Log(x.TP) != nil {
		l.fail(x.TP.String(), "this partition already has an initial log")
	}
	next := x.Start
	for _, b := range x.Batches {
		if b.First != next {
			l.fail(b.String(), fmt.Sprintf("this batch must begin at offset %d", next))
		}
		next = b.Last + 1
	}
	if x.Uncommitted > len(x.Batches) {
		l.fail("uncommitted="+itoa(x.Uncommitted), "the log has fewer batches")
	}
	c := l.p.s.cluster(t.On)
	for _, name := range slices.Concat(x.ISR, x.ELR) {
		if !slices.Contains(t.Brokers(c, x.TP.Partition), c.broker(name)) {
			l.fail(name, "not a replica of "+x.TP.String())
		} else if slices.Contains(x.ELR, name) && (x.ISR == nil || slices.Contains(x.ISR, name)) {
			l.fail(name, "an eligible replica must be outside the ISR")
		}
	}
}

func parseInitialState(l *line) {
	tp, word, value := l.partitionIs("TP=STATE")
	x := InitialState{TP: tp, Epoch: record.NoPosition}
	var known bool
	if x.State, known = record.ParseState(value); !known {
		l.fail(word, "unknown state", "a mirror state, such as MIRRORING, PAUSED, STOPPED or FAILED")
	}
	l.keyword("in")
	x.Mirror = l.mirror()
	l.options("initial state",
		numberOption(l, "failover", &x.Failover, 0, maxInitialOffset),
		numberOption(l, "epoch", &x.Epoch, 0, maxInitialEpoch),
		option{"reason=REASON", func(word, value string) {
			if x.Reason, known = record.ParseReason(value); !known {
				l.fail(word, "unknown reason", "a reason for FAILED, such as source-unreachable")
			}
		}},
		flagOption("exhausted", &x.Exhausted))
	if l.err == nil {
		l.checkInitialState(&x)
	}
	x.Pos = l.p.pos()
	l.p.s.Initial.States = append(l.p.s.Initial.States, x)
}

func (l *line) checkInitialState(x *InitialState) {
	in, m := &l.p.s.Initial, l.p.s.FindMirror(x.Mirror)
	switch {
	case m.To != x.TP.Cluster || m.Absent:
		l.fail(x.Mirror.String(), "not a mirror that exists on cluster "+x.TP.Cluster+" at the start")
	case in.Log(x.TP) == nil || in.Log(TP{Cluster: m.From, Topic: x.TP.Topic, Partition: x.TP.Partition}) == nil:
		l.fail(x.TP.String(), "an initial state needs the partition's initial log on both clusters above it")
	case slices.ContainsFunc(in.States, func(o InitialState) bool { return o.TP == x.TP }):
		l.fail(x.TP.String(), "this partition already has an initial state")
	}
}

func parseInitialOffset(l *line) {
	x := InitialOffset{Group: l.client("have a committed offset", Group, Processor)}
	tp, word, value := l.partitionIs("TP=N")
	l.initialTopic(tp)
	x.TP, x.Offset, x.Pos = tp, l.number(word, value, 0, maxInitialOffset), l.p.pos()
	l.p.s.Initial.Offsets = append(l.p.s.Initial.Offsets, x)
}

// Log returns the initial log of tp, or nil.
func (in *Initial) Log(tp TP) *InitialLog {
	return find(in.Logs, func(x *InitialLog) bool { return x.TP == tp })
}

// AppendText appends the statements, one per line.
func (in *Initial) AppendText(dst []byte) []byte {
	dst = appendStatements(dst, in.Logs)
	dst = appendStatements(dst, in.States)
	return appendStatements(dst, in.Offsets)
}

// String returns the batch as a scenario file writes it.
func (b InitialBatch) String() string {
	text := fmt.Sprintf("%d-%d@%d", b.First, b.Last, b.Epoch)
	switch {
	case b.Reset:
		text += ":reset"
	case b.Own:
		text += ":own"
	}
	return text
}

func (x *InitialLog) appendText(dst []byte) []byte {
	dst = fmt.Appendf(dst, "initial log %v start=%d leader-epoch=%d", x.TP, x.Start, x.LeaderEpoch)
	if x.Uncommitted > 0 {
		dst = appendOption(dst, "uncommitted", x.Uncommitted)
	}
	if x.ISR != nil {
		dst = append(dst, " isr="+cmp.Or(strings.Join(x.ISR, ","), "none")...)
	}
	dst = appendList(dst, "elr", x.ELR)
	dst = appendFlag(dst, " leaderless", x.Leaderless)
	return appendList(dst, "batches", mapped(x.Batches, InitialBatch.String))
}

func (x *InitialState) appendText(dst []byte) []byte {
	dst = fmt.Appendf(dst, "initial state %v=%v in %v", x.TP, x.State, x.Mirror)
	dst = appendUnless(dst, "failover", max(x.Failover, 0), 0)
	dst = appendUnless(dst, "epoch", max(int(x.Epoch), -1), -1)
	dst = appendFlag(dst, " reason="+x.Reason.Token(), x.Reason != record.NoReason)
	return appendFlag(dst, " exhausted", x.Exhausted)
}

func (x *InitialOffset) appendText(dst []byte) []byte {
	return fmt.Appendf(dst, "initial committed %s %v=%d", x.Group, x.TP, x.Offset)
}
