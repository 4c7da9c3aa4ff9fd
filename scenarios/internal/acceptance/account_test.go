package acceptance

import (
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"

	"mirrorsim/checkers/ledger"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/internal/readback"
	"mirrorsim/scenarios/runner"
)

var (
	accountSeeds = flag.Uint64("account-seeds", 40, "seeds for each revision in TestAccountAgreesWithAConsumer")
	accountStart = flag.Uint64("account-seed-start", 0, "the first of those seeds")
)

// The account of records must agree with what a new read_committed consumer gets when the run ends. The test takes the promised records
// from the producers' events and the reads from Fetch responses, so it shares nothing with the ledger.
func TestAccountAgreesWithAConsumer(t *testing.T) {
	testenv.Long(t)
	seeds := *accountSeeds
	for _, revision := range []string{"hardened", "aligned"} {
		t.Run(revision, func(t *testing.T) {
			config, err := protocol.Revision(revision)
			if err != nil {
				t.Fatal(err)
			}
			compared := map[string]int{}
			for seed := *accountStart; seed < *accountStart+seeds; seed++ {
				for _, difference := range compareAccount(t, seed, config, compared) {
					t.Errorf("mirrorsim run --seed %d --faults swarm --protocol %s: %s", seed, revision, difference)
				}
			}
			t.Logf("entries of %d seeds, by fate: %v", seeds, compared)
			if compared["readable"] == 0 || compared["lost"]+compared["after"] == 0 {
				t.Error("the seeds have no readable record or no lost one, so they test little")
			}
			if compared[unreadRuns] > int(seeds/50) {
				t.Errorf("%d runs have reached the bound on work, and were not compared", compared[unreadRuns])
			}
		})
	}
}

// unreadRuns is the key under which compareAccount counts the runs that it cannot compare.
const unreadRuns = "(runs that were not read)"

// compareAccount runs a seed and returns the first disagreement in each partition. It adds the entries that it compared to counts.
func compareAccount(t *testing.T, seed uint64, config protocol.Config, counts map[string]int) (differences []string) {
	t.Helper()
	clients := &clientView{sent: map[uint32]*record.Batch{}, acks: map[uint32]int8{}}
	options := runner.Options{Protocol: config}.With(runner.Listener(clients.observe))
	r, err := runner.Prepare(generate.Generate(seed, faults.Swarm), options.WithLevel(seed, faults.Swarm))
	if err != nil {
		t.Fatal(err)
	}
	clients.run = r
	if err := r.Boot(); err != nil {
		t.Fatal(err)
	}
	for r.Begin(); r.Turn(); {
	}
	if r.World.Halted() { // at the bound on work, after which no consumer can read
		counts[unreadRuns]++
		return nil
	}
	clients.readWhenQuiet()
	for _, p := range r.Ledger().Partitions() {
		if difference := clients.compare(p, r.Ledger().Accounting.Of(p), counts); difference != "" {
			differences = append(differences, r.Names.Partition(p)+": "+difference)
		}
	}
	return differences
}

// readWhenQuiet reads every log once open transactions have timed out. It repeats that if a client wrote meanwhile, as one that was
// blocked may.
func (v *clientView) readWhenQuiet() {
	r := v.run
	r.World.SetMeter(nil) // the reads must finish even beside a busy loop, and simulated time limits them
	for v.written = true; v.written; {
		v.written, v.reads = false, nil
		for end := r.World.Now() + r.Settings.TxnTimeout + 15*id.Second; r.World.NextUntil(end); {
		}
		v.reads = map[clusterLog]*finalRead{}
		readback.New(r.World, runningClusters(r.Ledger(), r.Brokers), nil, 0, 10*id.Second).ReadLeaders()
	}
}

// runningClusters returns the clusters that have a running broker. The first nodes are the brokers.
func runningClusters(l *ledger.Ledger, brokers int) []readback.Cluster {
	clusters := make([]readback.Cluster, l.Clusters)
	for n := range id.Node(len(l.Metadata.Nodes)) {
		c := &clusters[l.Cluster(n)]
		c.ID = l.Cluster(n)
		switch name := l.Name(n); {
		case strings.HasSuffix(name, "-admin"):
			c.Admin = n
		case int(n) < brokers && !l.Metadata.Nodes[n].Down:
			c.Brokers = append(c.Brokers, n)
		}
	}
	return slices.DeleteFunc(clusters, func(c readback.Cluster) bool { return len(c.Brokers) == 0 })
}

type clusterLog struct {
	cluster   id.Cluster
	partition id.Partition
}

// placed is a record at an offset of a partition.
type placed struct {
	partition id.Partition
	offset    int64
	record.Record
}

// finalRead is the last read of a whole log with read_committed.
type finalRead struct {
	earliest, latest int64
	records          []placed
}

// pendingWrite is an acknowledged record of a transaction that has not ended.
type pendingWrite struct {
	placed
	cluster  id.Cluster
	producer int64
	epoch    int32
}

// clientView is what the clients of a run were told.
type clientView struct {
	run      *runner.Execution
	sent     map[uint32]*record.Batch
	acks     map[uint32]int8
	pending  []pendingWrite
	promised []placed
	cleaned  []typed.LogCleaned
	written  bool // a producer has got a successful response

	reads  map[clusterLog]*finalRead // nil until the final read begins
	polled []*record.Batch           // by the read in progress
}

func (v *clientView) observe(e *event.Event) {
	switch x := typed.Unpack(e).(type) {
	case typed.BatchSent:
		v.sent[x.Op] = x.Batch
	case typed.ProduceCalled:
		v.acks[x.Op] = x.Acks
	case typed.ProduceReturned:
		v.written = v.written || x.Code == wire.OK
		v.acknowledged(x)
	case typed.TransactionReturned:
		v.ended(x)
	case typed.LogCleaned:
		v.cleaned = append(v.cleaned, x)
	case typed.BatchPolled:
		if v.reads != nil && strings.HasSuffix(v.run.Names.Node(e.Node), "-admin") {
			v.polled = append(v.polled, x.Batch)
		}
	case typed.LogRead:
		if v.reads != nil {
			v.read(v.run.Cluster[x.Broker], x)
		}
	}
}

func (v *clientView) acknowledged(result typed.ProduceReturned) {
	b := v.sent[result.Op]
	if result.Code != wire.OK || v.acks[result.Op] == 0 || result.BaseOffset < 0 {
		return
	}
	for i, r := range b.Records {
		x := placed{result.Partition, result.BaseOffset + int64(i), r}
		if b.Transactional {
			v.pending = append(v.pending, pendingWrite{x, result.Cluster, b.ProducerID, int32(b.ProducerEpoch)})
		} else {
			v.promised = append(v.promised, x)
		}
	}
}

func (v *clientView) ended(result typed.TransactionReturned) {
	v.pending = slices.DeleteFunc(v.pending, func(x pendingWrite) bool {
		ends := result.Code == wire.OK && x.cluster == result.Cluster && x.producer == result.ProducerID && x.epoch == result.ProducerEpoch
		if ends && result.Commit {
			v.promised = append(v.promised, x.placed)
		}
		return ends
	})
}

func (v *clientView) read(c id.Cluster, log typed.LogRead) {
	batches := v.polled
	if v.polled = nil; !log.ReadCommitted {
		return
	}
	read := &finalRead{earliest: log.Earliest, latest: log.Latest}
	for _, b := range batches {
		for i, r := range b.Records {
			if b.OffsetOf(i) >= log.Earliest {
				read.records = append(read.records, placed{log.Partition, b.OffsetOf(i), r})
			}
		}
	}
	v.reads[clusterLog{c, log.Partition}] = read
}

// compare returns the first disagreement between the account of p and the clients, or "".
func (v *clientView) compare(p id.Partition, entries []ledger.AccountEntry, counts map[string]int) string {
	fates := map[placed][]id.Cluster{}
	for _, x := range entries {
		at := placed{p, x.Offset, record.Record{Key: x.Key, Value: x.Value}}
		if slices.Contains(fates[at], x.On) {
			return fmt.Sprintf("%+v is a second fate on that cluster", x)
		}
		fates[at] = append(fates[at], x.On)
		read := v.reads[clusterLog{x.On, p}]
		if read == nil { // the consumer could read nothing
			read = &finalRead{}
		}
		counts[x.Fate.String()]++
		if why := v.contradicts(read, at, x.Fate); why != "" {
			return fmt.Sprintf("%+v, but %s; it read offsets %d to %d", x, why, read.earliest, read.latest)
		}
	}
	for _, x := range v.promised {
		if x.partition == p && fates[x] == nil && !v.asked(x, event.DeleteBefore) {
			return fmt.Sprintf("%+v was promised, and has no fate", x)
		}
	}
	return ""
}

// contradicts says why a read contradicts the fate of x, or returns "".
func (v *clientView) contradicts(read *finalRead, x placed, fate ledger.Fate) string {
	got := slices.Contains(read.records, x)
	switch readable := fate.String() == "readable"; {
	case got && !readable:
		return "the consumer got it"
	case !got && readable:
		return "the consumer did not get it"
	case got || fate.Lost():
		return ""
	case v.asked(x, event.CompactByOffset): // which may keep any value of a key
		return ""
	case !v.asked(x, event.DeleteBefore) && !v.asked(x, event.CompactByKey):
		return "nobody has deleted or compacted it"
	case v.leavesOlderValue(read, x):
		return "the consumer is left with an older value of its key"
	}
	return ""
}

// leavesOlderValue reports whether the last record of the key of x that a consumer reads is a value that was written before x.
func (v *clientView) leavesOlderValue(read *finalRead, x placed) bool {
	for _, y := range slices.Backward(read.records) {
		if y.Key == x.Key {
			earlier := slices.Index(v.promised, y) < slices.Index(v.promised, x) // an emptied log uses its offsets again
			return y.offset < x.offset && earlier && !y.Tombstone()
		}
	}
	return false
}

// asked reports whether an operator has cleaned the partition of x in the given way, which can have removed x.
func (v *clientView) asked(x placed, how event.Cleaning) bool {
	return slices.ContainsFunc(v.cleaned, func(c typed.LogCleaned) bool {
		return c.Partition == x.partition && c.Cleaning == how && (how != event.DeleteBefore || c.Before < 0 || c.Before > x.offset)
	})
}
