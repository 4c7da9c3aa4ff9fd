package outcome

import (
	"cmp"
	"maps"
	"slices"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// Facts is what can be seen at a quiet point. A partition without a leader has none. Values are never changed in place.
type Facts map[Name]Value

// Name identifies a fact.
type Name struct {
	kind   kind
	tp     format.TP        // for a config, its Partition is wholeTopic
	client string           // of readsKind and groupKind
	config record.ConfigKey // of configKind
}

const wholeTopic = -1

// kind says what a fact describes, and so which type its value has.
type kind string

const (
	resultKind   kind = "result"   // word: the error of the step before the quiet point; absent after a success
	readsKind    kind = "reads"    // number: the records that a consumer has read; absent if none
	configKind   kind = "config"   // word
	logKind      kind = "log"      // log
	followerKind kind = "follower" // logs: those of the in-sync replicas that differ from the leader's; absent if none
	offsetsKind  kind = "offsets"  // offsets
	isrKind      kind = "isr"      // number: the size of the ISR
	stateKind    kind = "state"    // mirrorState: absent for UNKNOWN
	lmeKind      kind = "lme"      // epoch
	groupKind    kind = "group"    // number: a committed offset
)

// Value is the value of a fact.
type Value interface {
	// text formats the value, and leaves each leader epoch to formatEpoch.
	text(formatEpoch func(epoch) string) string
	epochs() []epoch
}

type (
	word        string
	number      int64
	mirrorState record.State
	epoch       int32
	offsets     struct{ start, lastStable, highWatermark int64 }
	log         []logRun
	logs        []log
)

// logRun is records at consecutive offsets that look alike. The key tells the records of different producers apart.
type logRun struct {
	first, last int64
	content     content
}

type content struct {
	control   record.Control
	key       uint64
	tombstone bool
	epoch     epoch
}

func (word) epochs() []epoch        { return nil }
func (number) epochs() []epoch      { return nil }
func (mirrorState) epochs() []epoch { return nil }
func (offsets) epochs() []epoch     { return nil }
func (e epoch) epochs() []epoch     { return []epoch{e} }

func (l log) epochs() (list []epoch) {
	for _, run := range l {
		list = append(list, run.content.epoch)
	}
	return list
}

func (ls logs) epochs() []epoch { return slices.Concat(ls...).epochs() }

// Partition is a partition that has a leader.
type Partition struct {
	Log      format.Log
	ISR      int
	Replicas [][]*record.Batch // the logs of the in-sync replicas
	State    record.State
	LME      int32            // negative if none is stored
	Groups   map[string]int64 // committed offsets
	Configs  map[record.ConfigKey]string
}

// set stores a fact if it is present, and otherwise removes it.
func (f Facts) set(name Name, value Value, present bool) {
	if present {
		f[name] = value
	} else {
		delete(f, name)
	}
}

// refused is the result of any request that the mirror tool reports as refused. The tool does not show the error code: its admin client
// turns every error that has a message into INVALID_REQUEST.
const refused = "refused"

// SetResult stores the name of the error code with which an action ended. It is empty for a success.
func (f Facts) SetResult(a format.Act, code string) {
	switch a.(type) {
	case *format.Operate, *format.CreateMirror, *format.DeleteMirror:
		if !slices.Contains([]string{"", "REQUEST_TIMED_OUT", "UNKNOWN_SERVER_ERROR"}, code) {
			code = refused
		}
	}
	f.set(Name{kind: resultKind}, word(code), code != "")
}

// AddReads stores how many records a consumer has read.
func (f Facts) AddReads(client string, n int64) {
	f.set(Name{kind: readsKind, client: client}, number(n), n > 0)
}

// AddPartition stores the facts of p. They name no broker, because Kafka places replicas at random.
func (f Facts) AddPartition(tp format.TP, p *Partition) {
	leader := logOf(p.Log.Batches, p.Log.Start)
	var diverged logs
	for _, batches := range p.Replicas {
		if other := logOf(batches, p.Log.Start); !slices.Equal(other, leader) {
			diverged = append(diverged, other)
		}
	}
	slices.SortFunc(diverged, func(a, b log) int { return cmp.Compare(textOf(a), textOf(b)) })
	f[logKind.of(tp)] = leader
	f[offsetsKind.of(tp)] = offsets{p.Log.Start, p.Log.LastStable, p.Log.HighWatermark}
	f[isrKind.of(tp)] = number(p.ISR)
	f.set(stateKind.of(tp), mirrorState(p.State), p.State != record.Unknown)
	f.set(lmeKind.of(tp), epoch(p.LME), p.LME >= 0)
	f.set(followerKind.of(tp), diverged, len(diverged) > 0)
	for group, offset := range p.Groups {
		f[Name{kind: groupKind, tp: tp, client: group}] = number(offset)
	}
	for key, value := range p.Configs {
		f.set(configName(tp.Cluster, tp.Topic, key), word(value), value != "")
	}
}

func (k kind) of(tp format.TP) Name { return Name{kind: k, tp: tp} }

func configName(cluster, topic string, key record.ConfigKey) Name {
	return Name{kind: configKind, tp: format.TP{Cluster: cluster, Topic: topic, Partition: wholeTopic}, config: key}
}

// logOf returns the records from start on.
func logOf(batches []*record.Batch, start int64) (l log) {
	add := func(offset int64, c content) {
		switch n := len(l) - 1; {
		case offset < start:
		case n >= 0 && l[n].content == c && l[n].last+1 == offset:
			l[n].last = offset
		default:
			l = append(l, logRun{offset, offset, c})
		}
	}
	for _, b := range batches {
		if !b.IsData() {
			add(b.Base, content{control: b.Control, epoch: epoch(b.LeaderEpoch)})
		}
		for i, r := range b.Records {
			add(b.OffsetOf(i), content{key: r.Key, tombstone: r.Tombstone(), epoch: epoch(b.LeaderEpoch)})
		}
	}
	return l
}

// result returns the name of the step's error, or "" after a success.
func (f Facts) result() string {
	code, _ := f[Name{kind: resultKind}].(word)
	return string(code)
}

// State returns the mirror state of tp. It is UNKNOWN if tp has none, or no leader.
func (f Facts) State(tp format.TP) record.State {
	if s, ok := f[stateKind.of(tp)].(mirrorState); ok {
		return record.State(s)
	}
	return record.Unknown
}

// hasLeader reports whether tp exists and has a leader.
func (f Facts) hasLeader(tp format.TP) bool { return f[logKind.of(tp)] != nil }

// isEmpty reports whether tp has a leader, and no records.
func (f Facts) isEmpty(tp format.TP) bool {
	l, ok := f[logKind.of(tp)].(log)
	return ok && len(l) == 0
}

// Led returns the partitions that exist and have a leader, sorted by name.
func (f Facts) Led() (partitions []string) {
	for name := range f {
		if name.kind == logKind {
			partitions = append(partitions, name.tp.String())
		}
	}
	slices.Sort(partitions)
	return partitions
}

// Lasting returns a copy of f without the step's result.
func (f Facts) Lasting() Facts {
	f = maps.Clone(f)
	delete(f, Name{kind: resultKind})
	return f
}
