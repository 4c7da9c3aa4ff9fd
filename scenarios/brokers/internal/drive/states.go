package drive

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"time"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/kafka/cluster"
	"mirrorsim/scenarios/internal/kafka/logdir"
)

// description is a partition in the mirror tool's output.
type description struct {
	Mirror, Topic, State string
	Partition            int32
	Lag                  int64
}

func (d description) state() record.State {
	state, _ := record.ParseState(d.State)
	return state
}

func (s *site) describe(ctx context.Context) (list []description, err error) {
	out, err := s.Mirrors(ctx, "--describe", "--json")
	if err == nil {
		err = json.Unmarshal(out, &list)
	}
	if err != nil {
		return nil, fmt.Errorf("%s --describe: %w", cluster.MirrorTool, err)
	}
	return list, nil
}

type partitionID struct {
	topic string // its id
	index int32
}

func (p *partition) id() partitionID {
	return partitionID{base64.RawURLEncoding.EncodeToString(p.topicID[:]), p.Partition}
}

// stored is the newest state and LME of a partition, in whichever mirror.
type stored struct {
	state logdir.StoredState
	lme   *logdir.LastMirrored
}

// mirrorState returns what __mirror_state holds of p. Runs share each reading for a moment.
func (s *site) mirrorState(ctx context.Context, p *partition) (_ stored, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if time.Since(s.storedAt) > pollInterval/2 {
		if s.stored, err = s.readStored(ctx); err == nil {
			s.storedAt = time.Now()
		}
	}
	return s.stored[p.id()], err
}

// readStored reads the coordinators' files, because polling the tool costs a JVM each time.
func (s *site) readStored(ctx context.Context) (map[partitionID]stored, error) {
	partitions, err := s.partitions(ctx, format.StateTopic)
	if err != nil {
		return nil, err
	}
	states, newest := map[logdir.MirrorKey]logdir.StoredState{}, map[partitionID]stored{}
	for _, p := range partitions {
		if p.Leader < 0 {
			p.Leader = p.Replicas[0]
		}
		held, err := logdir.ReadMirrorState(p.dir(p.Leader))
		if err != nil {
			return nil, err
		}
		if held.UnknownLayout {
			return nil, fmt.Errorf("the records of %s on %s have an unknown layout", format.StateTopic, s.Name)
		}
		maps.Copy(states, held.States)
		for key, lme := range held.LMEs {
			if id := (partitionID{key.TopicID, key.Partition}); newest[id].lme == nil || newest[id].lme.Timestamp < lme.Timestamp {
				newest[id] = stored{lme: &lme}
			}
		}
	}
	for key, state := range states {
		if id := (partitionID{key.TopicID, key.Partition}); newest[id].state.Timestamp < state.Timestamp {
			newest[id] = stored{state, newest[id].lme}
		}
	}
	return newest, nil
}
