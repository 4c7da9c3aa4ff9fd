package format

import (
	"cmp"
	"errors"
	"iter"
	"slices"

	"mirrorsim/model/record"
)

// CaughtUp is the condition that a stop of some topics loses nothing. Each partition is MIRRORING and has committed all that its source
// has. The copy also has the source's configs, and the offsets of the groups that the mirror syncs.
//
//	until caught-up orders users in to-west
//	until caught-up * in to-west
type CaughtUp struct {
	Topics []string
	Mirror MirrorRef
	All    bool // the line has *; [Parse] and [Build] then set Topics to those that the mirror has been given
}

// syncView is the optional part of a View that CaughtUp needs.
type syncView interface {
	partitionsView
	mirrorView
	// MirrorEnds returns the cluster that a mirror copies from now, and the one that it copies to.
	MirrorEnds(m MirrorRef) (source, destination string)
	// HasLiveLeader reports whether tp has a leader whose process is running.
	HasLiveLeader(tp TP) bool
	// SyncedConfigs yields the topic configs that a mirror copies.
	SyncedConfigs(m MirrorRef) iter.Seq[record.ConfigKey]
	// SyncedGroups yields the groups and processors whose offsets a mirror copies now.
	SyncedGroups(m MirrorRef) iter.Seq[string]
	// EndingTransactions returns the clients whose transaction on a cluster is decided, and may still lack markers.
	EndingTransactions(cluster string) []string
	// Reading returns the position of a group's running member in tp, which is -1 until it is known.
	Reading(group string, tp TP) (position int64, running bool)
}

func parseCaughtUp(l *line) Condition {
	stop := &Operate{Request: StopTopics, Topics: l.topicNamesBefore("in", "MIRROR"), Mirror: l.mirror()}
	l.resolveTopics(stop)
	return CaughtUp{stop.Topics, stop.Mirror, stop.All}
}

// AppendText appends the condition.
func (c CaughtUp) AppendText(dst []byte) []byte {
	return append(dst, "caught-up "+topicList(c.Topics, c.All)+" in "+c.Mirror.String()...)
}

// Met names the first thing that is behind.
func (c CaughtUp) Met(v View) (string, bool) {
	if err := c.check(v); err != nil {
		return err.Error(), false
	}
	return "", true
}

func (c CaughtUp) check(v View) error {
	view, ok := v.(syncView)
	if !ok {
		return errors.New("this view does not show what a mirror has synced")
	}
	for _, test := range c.tests(view) {
		if err := test.part.Check(v); err != nil {
			return err
		}
	}
	return nil
}

// tests returns a test for each partition that either cluster has, and at least one for each topic.
func (c CaughtUp) tests(v syncView) (tests []partitionTest) {
	source, destination := v.MirrorEnds(c.Mirror)
	for _, topic := range c.Topics {
		for n := range max(v.Partitions(source, topic), v.Partitions(destination, topic), 1) {
			on := func(cluster string) TP { return TP{Cluster: cluster, Topic: topic, Partition: n} }
			tests = append(tests, partitionTest{part: partitionCaughtUp{c.Mirror, on(source), on(destination)}, readsLogs: true})
		}
	}
	return tests
}

// partitionCaughtUp is CaughtUp for one partition.
type partitionCaughtUp struct {
	mirror       MirrorRef
	source, copy TP
}

func (e partitionCaughtUp) AppendText(dst []byte) []byte {
	return CaughtUp{Topics: []string{e.copy.Topic}, Mirror: e.mirror}.AppendText(dst)
}

// Check needs a syncView.
func (e partitionCaughtUp) Check(v View) error {
	for _, check := range []func(View) error{e.checkMirroring, e.checkRecords, e.checkConfigs, e.checkOffsets} {
		if err := check(v); err != nil {
			return err
		}
	}
	return nil
}

func (e partitionCaughtUp) checkMirroring(v View) error {
	view, state := v.(syncView), v.State(e.copy)
	mirroring := Now{StateIs{TP: e.copy, State: record.Mirroring}}
	switch _, attempts := v.Failure(e.copy); {
	case view.Partitions(e.copy.Cluster, e.copy.Topic) == 0:
		return UnmetPart(e.copy, mirroring, absent.Errorf("%s has no topic %s", e.copy.Cluster, e.copy.Topic))
	case state != record.Mirroring:
		return UnmetPart(e.copy, mirroring, mirroring.Check(v))
	case !view.Mirrors(e.copy, e.source.Cluster):
		return UnmetPart(e.copy, mirroring, Mismatch{Name: "elsewhere"}.Errorf("%v is not to be mirrored from %s", e.copy, e.source.Cluster))
	case attempts != 0:
		return UnmetPart(e.copy, AttemptsAre{TP: e.copy}, Mismatch{Name: "retrying"}.Errorf("%v is retrying after a failure", e.copy))
	}
	for _, tp := range []TP{e.source, e.copy} {
		if !view.HasLiveLeader(tp) {
			return UnmetPart(e.copy, mirroring, absent.Errorf("%v has no running leader", tp))
		}
	}
	return nil
}

func (e partitionCaughtUp) checkRecords(v View) error {
	source, _ := logOffsets(v, e.source)
	copied, _ := logOffsets(v, e.copy)
	if copied.HighWatermark < source.End {
		committed := OffsetIs{Which: HighWatermark, TP: e.copy, AtLeast: true, N: source.End}
		return UnmetPart(e.copy, committed, Mismatch{Kind: FoundOtherEnd}.Errorf(
			"%v has committed up to offset %d, and %v ends at %d", e.copy, copied.HighWatermark, e.source, source.End))
	}
	if ending := v.(syncView).EndingTransactions(e.source.Cluster); source.LastStable < source.End && ending != nil {
		return e.stillEnding(ending[0])
	}
	same := SameLog{A: e.source, B: e.copy}
	if err := equivalentLogs(same).Check(v); err != nil && !errors.Is(err, errEmptyLogs) {
		return UnmetPart(e.copy, same, err)
	}
	return nil
}

// stillEnding is the error for a transaction whose commit or abort has returned before its markers are written.
func (e partitionCaughtUp) stillEnding(client string) error {
	return UnmetPart(e.copy, nil, Mismatch{Name: client}.Errorf("the transaction of %s on %s has not finished", client, e.source.Cluster))
}

// checkConfigs looks only at the configs that the source sets, because a mirror does not copy the removal of one.
func (e partitionCaughtUp) checkConfigs(v View) error {
	for key := range v.(syncView).SyncedConfigs(e.mirror) {
		want, set := v.Config(e.source.Cluster, e.source.Topic, key)
		if got, _ := v.Config(e.copy.Cluster, e.copy.Topic, key); set && got != want {
			return UnmetPart(e.copy, nil, Mismatch{Name: key.String()}.Errorf(
				"%v of %s is %s on %s, and %s on %s", key, e.copy.Topic, want, e.source.Cluster, cmp.Or(got, "not set"), e.copy.Cluster))
		}
	}
	return nil
}

// checkOffsets leaves out a group that reads the copy already, whose offset there is its own.
func (e partitionCaughtUp) checkOffsets(v View) error {
	view := v.(syncView)
	log, _ := logOffsets(v, e.copy)
	ending := view.EndingTransactions(e.source.Cluster)
	for group := range view.SyncedGroups(e.mirror) {
		if _, moved := view.Reading(group, e.copy); moved {
			continue
		}
		if slices.Contains(ending, group) { // a processor commits its offsets in its transaction
			return e.stillEnding(group)
		}
		want, _, committed := v.Committed(group, e.source)
		if position, running := view.Reading(group, e.source); running && position > log.Start && (!committed || want < position) {
			return UnmetPart(e.copy, nil, Mismatch{Name: group}.Errorf("%s has not committed what it has read of %v", group, e.source))
		}
		got, _, copied := v.Committed(group, e.copy)
		if !committed || copied && (got == want || got == min(max(want, log.Start), log.End)) { // a sync can clamp an offset to the log
			continue
		}
		found := "none"
		if copied {
			found = itoa(int(got))
		}
		return UnmetPart(e.copy, CommittedIs{Client: group, TP: e.copy, Offset: want}, Mismatch{Name: group}.Errorf(
			"%s has committed offset %d in %v, and %s in %v", group, want, e.source, found, e.copy))
	}
	return nil
}
