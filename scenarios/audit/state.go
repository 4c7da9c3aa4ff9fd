package audit

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/internal/kafka/logdir"
)

// mirrorState is what one side's __mirror_state holds.
type mirrorState struct {
	states        map[partitionID]logdir.StoredState
	stored        map[partitionID]logdir.LastMirrored
	mirrored      map[string]bool // the topic ids in states
	stateLost     []string        // the partitions of __mirror_state that must exist and are absent
	stateFound    bool            // the inputs have a partition of __mirror_state
	stateComplete bool            // it was read without errors, and nothing shows that a part is lost
}

// stateReplica is one replica of a __mirror_state partition.
type stateReplica struct {
	logdir.MirrorState
	index int32
	epoch int32
	end   int64
	err   error // why a part of it is not known
}

// readState loads the newest replica of each __mirror_state partition in the log directories. If one cannot be read or has an
// unknown layout, the audit is inconclusive, because it may hide a failure.
func (in *input) readState(logDirs []string, r *Report) {
	newest, readable := map[int32]*stateReplica{}, true
	for _, dir := range logDirs {
		for _, x := range readStateReplicas(dir) {
			if old := newest[x.index]; old == nil || x.supersedes(old) {
				newest[x.index] = x
			}
			if x.err != nil {
				r.Warnings = append(r.Warnings, fmt.Sprintf("part of the %s's %s is ignored: %v", in.side, mirrorStateTopic, x.err))
				readable = false
			}
		}
	}
	in.mirrorState = mirrorState{
		states:     map[partitionID]logdir.StoredState{},
		stored:     map[partitionID]logdir.LastMirrored{},
		mirrored:   map[string]bool{},
		stateFound: len(newest) > 0,
	}
	indexes := slices.Sorted(maps.Keys(newest))
	in.stateLost = in.lostState(newest)
	in.stateComplete = readable && in.stateFound && in.stateLost == nil
	var unreadable []string
	for _, index := range indexes {
		in.add(newest[index])
		if newest[index].err != nil {
			unreadable = append(unreadable, fmt.Sprint(mirrorStateTopic, "-", index))
		}
	}
	if unreadable != nil {
		r.Inconclusive = append(r.Inconclusive,
			fmt.Sprintf("a FAILED partition could go unnoticed: cannot read the %s's %s", in.side, listNames(unreadable)))
	}
}

// lostState names the partitions of __mirror_state that the numbering skips, or that a checkpoint lists with an offset that no
// replica reaches.
func (in *input) lostState(newest map[int32]*stateReplica) (names []string) {
	indexes := slices.Collect(maps.Keys(newest))
	for _, x := range in.missing {
		topic, index, _ := logdir.SplitName(x.Name)
		if topic == mirrorStateTopic && (newest[index] == nil || newest[index].end < x.HighWatermark) {
			names = append(names, x.Name)
			indexes = append(indexes, index)
		}
	}
	slices.Sort(names)
	return append(slices.Compact(names), skippedPartitions(mirrorStateTopic, indexes)...)
}

// supersedes ranks the replicas of a partition by leader epoch, then by log end, then by being readable.
func (x *stateReplica) supersedes(old *stateReplica) bool {
	order := cmp.Or(cmp.Compare(x.epoch, old.epoch), cmp.Compare(x.end, old.end))
	return order > 0 || order == 0 && x.err == nil
}

// readStateReplicas reads the __mirror_state partitions in one log directory.
func readStateReplicas(logDir string) (replicas []*stateReplica) {
	var checkpoints func(name string) logdir.Checkpoints
	entries, _ := os.ReadDir(logDir) // the parent of a partition directory need not be readable
	for _, e := range entries {
		topic, index, _ := logdir.SplitName(e.Name())
		if topic != mirrorStateTopic {
			continue
		}
		if checkpoints == nil {
			checkpoints, _ = logdir.ReadCheckpoints(logDir) // the search for replicas has reported the errors
		}
		replicas = append(replicas, readStateReplica(filepath.Join(logDir, e.Name()), index, checkpoints(e.Name())))
	}
	return replicas
}

func readStateReplica(dir string, index int32, c logdir.Checkpoints) *stateReplica {
	x := &stateReplica{index: index}
	files, _ := logdir.Open(dir) // the replay reports a bad segment, and needs no other file
	x.epoch, x.end = files.Tail()
	x.MirrorState, x.err = logdir.ReadMirrorState(dir)
	if e := crashTail(x.err, files, c, x.end); e != nil && e.Damage == logdir.Torn && c.HighWatermark != logdir.Unknown {
		x.err = nil
	}
	if x.err != nil { // a later record may have replaced any of them
		x.LMEs = nil
	}
	switch {
	case x.UnknownLayout:
		x.err = errors.New(dir + " has a state record in an unknown layout")
	case x.err == nil && x.end < c.HighWatermark:
		x.err = fmt.Errorf("%s ends at offset %d, below its high watermark of %d", dir, x.end, c.HighWatermark)
	}
	return x
}

// add merges one partition of __mirror_state. If several mirrors have had a partition, the newest entry wins.
func (m *mirrorState) add(x *stateReplica) {
	for key, v := range x.States {
		p := partitionID{key.TopicID, key.Partition}
		if old, ok := m.states[p]; !ok || cmp.Or(cmp.Compare(v.Timestamp, old.Timestamp), cmp.Compare(v.State, old.State)) > 0 {
			m.states[p] = v
		}
		m.mirrored[key.TopicID] = true
	}
	for key, v := range x.LMEs {
		p := partitionID{key.TopicID, key.Partition}
		if old, ok := m.stored[p]; !ok || cmp.Or(cmp.Compare(v.Timestamp, old.Timestamp), cmp.Compare(v.Epoch, old.Epoch)) > 0 {
			m.stored[p] = v
		}
	}
}

// noteStates records the partition's state on each side.
func (a *partitionAudit) noteStates(source, mirror *input) {
	p := a.result
	p.SourceState = a.noteState(source)
	p.MirrorState = a.noteState(mirror)
	onBothSides := a.replicas[0].in != a.replicas[len(a.replicas)-1].in
	if p.MirrorState == "" && mirror.stateFound && onBothSides {
		p.MirrorState = record.Unknown.String()
	}
}

// noteState returns the name of the state that a side stores, or "". FAILED is a defect whatever the logs hold.
func (a *partitionAudit) noteState(in *input) string {
	stored, ok := in.states[a.id()]
	if !ok {
		return ""
	}
	if stored.State == record.Failed {
		a.result.add(Problem{Kind: MirrorFailed, Side: in.side},
			"the %s's %s has the partition as FAILED: %.300s", in.side, mirrorStateTopic, cmp.Or(stored.Error, "no reason is stored"))
	}
	return stored.State.Name(&id.Names{LogAlignment: true})
}
