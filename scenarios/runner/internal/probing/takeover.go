package probing

import (
	"fmt"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
)

// syncOffsets waits until each running group has committed the record at its partition's offset, and the copy has that commit. The timer
// of the sync is brought forward, because any phase of it can occur.
func syncOffsets(run Run, originals, copies []format.TP, offsets []int64) error {
	var committed, synced []test
	for i, copied := range copies {
		for _, group := range syncedGroups(run, originals[i], copied) {
			committed = append(committed, commitsIn(run, group, originals[i], offsets[i]))
			synced = append(synced, offsetArrives(run, group, copied, offsets[i]))
		}
	}
	if err := pass(run, func() []test { return committed }); err != nil || synced == nil {
		return err
	}
	run.SyncNow()
	return pass(run, func() []test { return synced })
}

// syncedGroups returns the groups that are reading a partition in production. That leaves out a group which a mirror's filters exclude, and
// one that reads the copy itself.
func syncedGroups(run Run, original, copied format.TP) (groups []id.Node) {
	production, p := run.Partition(original)
	standby, _ := run.Partition(copied)
	l := run.Ledger()
	l.Clients.Readers(l.Seek(p), production, func(group id.Node, _ int64, _ bool) {
		_, readsCopy := l.Clients.Position(group, standby, p)
		if run.Layout().Scenario.IsGroup(run.Layout().Names.Node(group)) && !readsCopy && isSynced(run, group, p, production, standby) {
			groups = append(groups, group)
		}
	})
	return groups
}

// offsetArrives returns the test that a copy has a group's offset beyond a record.
func offsetArrives(run Run, group id.Node, copied format.TP, offset int64) test {
	c, p := run.Partition(copied)
	return func() *shortfall {
		if hasCommitted(run, group, c, p, offset) {
			return nil
		}
		name := run.Layout().Names.Node(group)
		return &shortfall{tp: copied, kind: "offset " + name, client: name,
			part: format.CommittedIs{Client: name, TP: copied, Offset: offset + 1},
			text: func() string { return fmt.Sprintf("a new offset of %s does not reach %v", name, copied) }}
	}
}

// isSynced reports whether each mirror between production and a standby includes a group. The standby must mirror p from production.
func isSynced(run Run, group id.Node, p id.Partition, production, standby id.Cluster) bool {
	l := run.Ledger()
	mirrors := l.Topic(l.Seek(p)).Mirror
	for c := standby; c != production; c = l.Metadata.SourceCluster(c, mirrors[c]) {
		if !run.SyncsGroup(c, mirrors[c], group) {
			return false
		}
	}
	return true
}

// takeOver stops the mirrors of some copies, which are on one cluster, and writes to those.
func takeOver(run Run, copies []format.TP) error {
	var promoted []test
	for _, ofMirror := range lists.Group(copies, func(a, b format.TP) bool { return mirrorOf(run, a) == mirrorOf(run, b) }) {
		if err := stop(run, ofMirror); err != nil {
			return err
		}
	}
	for _, tp := range copies {
		c, p := run.Partition(tp)
		promoted = append(promoted, func() *shortfall {
			if run.Ledger().Writable(c, p) {
				return nil
			}
			return &shortfall{tp: tp, kind: "read-only", text: func() string { return fmt.Sprintf("a stop would not make %v writable", tp) }}
		})
	}
	if err := pass(run, func() []test { return promoted }); err != nil {
		return err
	}
	if _, err := write(run, copies); err != nil {
		return fmt.Errorf("after a stop, %w", err)
	}
	return nil
}

func mirrorOf(run Run, tp format.TP) id.Mirror {
	c, p := run.Partition(tp)
	return run.Ledger().Topic(run.Ledger().Seek(p)).Mirror[c]
}

// stop asks for the promotion of some copies of one mirror until that is accepted, as an operator would.
func stop(run Run, copies []format.TP) error {
	c, _ := run.Partition(copies[0])
	isMirrored := func(tp format.TP) bool { return run.Ledger().Desired(run.Partition(tp)) != record.WantStopped }
	topicOf := func(tp format.TP) id.Topic {
		_, p := run.Partition(tp)
		return p.Topic
	}
	for code := wire.RequestTimedOut; ; {
		ticket := run.Stop(c, mirrorOf(run, copies[0]), lists.Distinct(copies, topicOf))
		if run.Await(func() bool { return !run.Calls().Busy(run.Layout().Admin[c]) }) {
			code = run.Calls().Code(ticket)
		}
		if copies = lists.Filter(copies, isMirrored); len(copies) == 0 {
			return nil
		}
		if tp := copies[0]; !run.Sleep(retryPause) {
			return format.UnmetPart(tp, nil, format.Mismatch{Name: "stop " + code.String()}.Errorf(
				"a stop of %s on %s would fail with %v", tp.Topic, tp.Cluster, code))
		}
	}
}

// takesTransactions returns the tests that a cluster's transaction coordinators can store a state, if any client uses transactions.
func takesTransactions(run Run, cluster string) (tests []test) {
	if !run.Layout().Scenario.Transactional() {
		return nil
	}
	c := run.Layout().ClusterOf(cluster)
	for _, pt := range run.Ledger().Parts {
		if p := pt.ID; pt.In[c].Registered && run.Layout().TopicName(p.Topic) == format.TransactionTopic {
			tests = append(tests, func() *shortfall { return checkCoordinator(run, c, p) })
		}
	}
	return tests
}

func checkCoordinator(run Run, c id.Cluster, p id.Partition) *shortfall {
	l, tp := run.Ledger(), run.Layout().NameOf(c, p)
	if pt := l.Seek(p); l.Logs.OfLeader(pt, c) != nil && pt.In[c].ISR.Len() >= int(l.Topic(pt).MinISR[c]) {
		return nil
	}
	return &shortfall{tp: tp, kind: "transactions", text: func() string {
		return fmt.Sprintf("%v has no leader or is below its minimum ISR, so transactions would fail after a stop", tp)
	}}
}
