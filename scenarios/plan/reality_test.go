package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"pgregory.net/rapid"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// syncSeconds is the drill's metadata-refresh, short enough for several syncs in a run.
const syncSeconds = 20

// timedScript is a scenario whose lines all start at fixed times.
type timedScript struct {
	lines []timedLine
	open  map[string]bool // by cluster: its producer has an open transaction
}

type timedLine struct {
	ms   int
	text string
}

func (s *timedScript) at(ms int, form string, args ...any) {
	s.lines = append(s.lines, timedLine{ms, fmt.Sprintf(form, args...)})
}

// each adds a line for every partition. The first verb of the form takes the partition on that cluster.
func (s *timedScript) each(d *drill, ms int, cluster, form string) {
	for i := range d.partitions {
		s.at(ms, form, fmt.Sprintf("%s/t-%d", cluster, i))
	}
}

var drillLetters = map[string]string{"east": "A", "west": "B", "out": "B", "back": "A"}

// downBrokers are those of cluster A. Partition N is on broker N, and the internal topics are on broker 2.
func (d *drill) downBrokers() []int {
	return map[string][]int{"down": {0, 1, 2}, "partly down": {1}}[d.trouble]
}

// prelude mirrors some records, lets the group read, and has the trouble begin 35 s before the first step.
func (d *drill) prelude(s *timedScript) {
	s.at(1000, "start t in B/dr")
	s.each(d, 3000, "A", "produce pA %s 5")
	s.each(d, 1000, "A", "consume g %s reset="+d.reset)
	trouble := (d.firstStep - 35) * 1000
	s.open["A"] = d.commitEvery > 0
	if !d.active {
		s.at(12_000, "leave g on A")
	}
	for second := 4; second < d.firstStep; second++ {
		quiet := trouble - 3000 // a commit that meets the outage would block, and the client would buffer its writes
		if second*1000 == quiet && d.downBrokers() != nil {
			s.commit(quiet, "A")
		}
		d.produce(s, second, "A", second*1000 >= quiet)
	}
	if d.strayCommit > 0 {
		s.at(trouble-1900, "produce stray A/t-0 3")
		s.at((d.firstStep+d.strayCommit)*1000+100, "commit stray")
	}
	for _, b := range d.downBrokers() {
		s.at(trouble, "fault crash a%d", b)
	}
	switch d.trouble {
	case "paused":
		s.at(trouble, "pause t in B/dr")
	case "unreachable":
		s.at(trouble, "fault cut A>B")
		s.at(trouble, "fault cut B>A")
	}
}

// produce leaves out the partitions that are down: a plan does not count what a client buffers for them.
func (d *drill) produce(s *timedScript, second int, cluster string, outage bool) {
	for i := range d.partitions {
		for k := 0; k < d.rate && (cluster == "B" || !outage || !slices.Contains(d.downBrokers(), i)); k++ {
			s.at(second*1000+(2*k+1)*500/d.rate, "produce p%s %[1]s/t-%d 1", cluster, i)
			s.open[cluster] = d.commitEvery > 0
		}
	}
	if d.commitEvery > 0 && second%d.commitEvery == 0 {
		s.commit(second*1000+950, cluster)
	}
}

func (s *timedScript) commit(ms int, cluster string) {
	if s.open[cluster] {
		s.open[cluster] = false
		s.at(ms, "commit p%s", cluster)
	}
}

func (d *drill) script() string {
	s := &timedScript{open: map[string]bool{}}
	d.prelude(s)
	now, producer, group, reading, outage := d.firstStep, "A", "A", d.active, true
	write := func(until int) {
		for ; now < until; now++ {
			if producer != "" {
				d.produce(s, now, producer, outage)
			}
		}
	}
	for _, step := range append(slices.Clone(d.steps), drillStep{seconds: 1}) {
		end := now + step.seconds
		write(now + step.moment)
		ms, cluster := now*1000, drillLetters[step.target]
		switch step.act {
		case "stop-producers", "move-producers":
			s.commit(ms-10, producer)
			producer = cluster
		case "stop-groups":
			if reading {
				s.at(ms, "leave g on %s", group)
			}
			reading = false
		case "move-groups":
			if cluster != group && reading {
				s.at(ms, "leave g on %s", group)
			}
			if cluster != group || !reading {
				s.each(d, ms+200, cluster, "consume g %s reset="+d.reset)
			}
			group, reading = cluster, true
		case "restore":
			outage = false
			for _, b := range d.downBrokers() {
				s.at(ms, "fault heal a%d", b)
			}
			s.at(ms, "fault heal A>B")
			s.at(ms, "fault heal B>A")
		case "start", "stop", "resume":
			s.at(ms, "%s t in %s/dr", step.act, cluster)
		}
		write(end)
	}
	slices.SortStableFunc(s.lines, func(a, b timedLine) int { return cmp.Compare(a.ms, b.ms) })
	text := fmt.Sprintf("scenario drill\nprotocol %s\nsetting metadata-refresh=%ds\nsetting failure-attempts=20\n%scluster A brokers=3\n"+
		"cluster B brokers=2\ntopic t on A partitions=%d replicas=1\ntopic t on B partitions=%[4]d replicas=1 id-of=A\n"+
		"topic __mirror_state on A partitions=1 replicas=1 assign=a2\ntopic __consumer_offsets on A partitions=1 replicas=1 assign=a2\n"+
		"topic __transaction_state on A partitions=1 replicas=1 assign=a2\nclient stray transactional on A\n"+
		"client pA %s on A\nclient pB %[5]s on B\nclient g group on A\nmirror dr from A to B\nmirror dr from B to A\n",
		d.revision, syncSeconds, when(d.throttled, "setting fetch-max-batches=1\nsetting latency-between=200ms\n"), d.partitions,
		cmp.Or(when(d.commitEvery > 0, "transactional"), "producer"))
	s.lines = slices.DeleteFunc(s.lines, func(l timedLine) bool { return l.ms > (now+2)*1000 })
	for _, l := range s.lines {
		text += fmt.Sprintf("at %dms %s\n", l.ms, l.text)
	}
	return text + fmt.Sprintf("at %ds describe B/t-0 in B/dr\n", now+2)
}

// reality is what happens in the full simulation of a drill, counted record by record.
type reality struct {
	*drill
	measured   string       // the plan without its steps
	readings   [2][]reading // by cluster and partition
	counts     map[string]int64
	failedStep bool
	moves      int
	violated   []string

	ledger     *ledger.Ledger
	topic      id.Topic
	commits    map[[2]int]typed.OffsetCommitted // by cluster and partition
	fenced     map[[2]int]bool
	read, lost map[record.Record]bool
	position   map[int]groupPosition // by partition
	polled     []record.Record       // since the last ConsumerRead
	readsOn    id.Cluster
	step       int // the next one to begin
	stepEnds   int
}

// groupPosition is the next offset that the group reads, and the cluster on which it does.
type groupPosition struct {
	cluster id.Cluster
	offset  int64
}

func (d *drill) simulate(t *rapid.T, seed uint64) *reality {
	text := d.script()
	s, err := format.Parse("drill.scn", []byte(text))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	design, err := runner.Choose(s, "", nil)
	if err != nil {
		t.Fatal(err)
	}
	real := &reality{drill: d, counts: map[string]int64{}, commits: map[[2]int]typed.OffsetCommitted{}, fenced: map[[2]int]bool{},
		read: map[record.Record]bool{}, lost: map[record.Record]bool{}, position: map[int]groupPosition{}, stepEnds: d.firstStep}
	look := func(v runner.View, e *event.Event) {
		if v.Booted() {
			real.look(v.Ledger(), e)
		}
	}
	r, err := runner.Run(s, runner.Options{Protocol: design.Config, Deliver: real.deliver}.With(runner.Hooks{OnEvent: look}).WithSeed(seed))
	if err != nil {
		t.Fatal(err)
	}
	real.ledger, real.violated = r.Ledger, r.ViolatedProperties()
	for _, x := range r.Refused {
		real.failedStep = real.failedStep || strings.Contains(x.Text, " t in ")
	}
	for i := range d.partitions {
		real.countAtEnd(i)
	}
	return real
}

func (real *reality) partition(i int) id.Partition {
	return id.Partition{Topic: real.topic, Index: uint16(i)}
}

func (real *reality) log(cluster, i int) *ledger.Shadow {
	return real.ledger.Logs.OfCluster(real.ledger.Seek(real.partition(i)), id.Cluster(cluster))
}

// deliver measures the clusters just before the first step, and checks each wait at its end.
func (real *reality) deliver(at id.Duration, _, _ id.Node, _ wire.Body) {
	for c, age := range real.ages {
		if real.readings[c] == nil && at >= id.Duration(real.firstStep-age)*id.Second {
			real.takeReadings(c)
		}
	}
	if at < id.Duration(real.stepEnds)*id.Second || real.step > len(real.steps) {
		return
	}
	if real.step == 0 {
		real.measure()
	} else if s := real.steps[real.step-1]; s.act == "move-groups" {
		real.moves++
	} else if s.state != "" {
		for i := range real.partitions {
			real.failedStep = real.failedStep || real.ledger.State(1, real.partition(i)) != record.Stopped
		}
	}
	if real.step < len(real.steps) {
		real.stepEnds += real.steps[real.step].seconds
	}
	real.step++
}

func (real *reality) look(l *ledger.Ledger, e *event.Event) {
	real.ledger = l
	if e.Kind == event.IntentChanged {
		real.topic = e.Partition.Topic
	}
	if e.Kind == event.BatchPolled {
		if batch := typed.AsBatchPolled(e).Batch; batch.IsData() {
			real.polled = append(real.polled, batch.Records...)
		}
	}
	if e.Partition.Topic != real.topic {
		return
	}
	cluster, i := int(l.Cluster(e.Node)), int(e.Partition.Index)
	switch e.Kind {
	case event.OffsetCommitted:
		real.commits[[2]int{cluster, i}] = typed.AsOffsetCommitted(e)
	case event.ConsumerAssigned:
		real.readsOn = typed.AsConsumerAssigned(e).Cluster
	case event.ConsumerMoved:
		moved := typed.AsConsumerMoved(e)
		real.consumed(i, groupPosition{moved.Cluster, moved.Position})
	case event.ConsumerRead:
		read := typed.AsConsumerRead(e)
		real.consumed(i, groupPosition{read.Cluster, read.To})
	case event.ProduceReturned:
		refused := typed.AsProduceReturned(e).Code == wire.ReadOnlyTopic
		if refused && !l.Writable(l.Cluster(e.Node), e.Partition) { // not the rest of a failed transaction
			real.counts["refused"]++
		}
	case event.Appended:
		if appended := typed.AsAppended(e); appended.Origin == event.FromClient && real.fenced[[2]int{cluster, i}] {
			real.counts["written"] += int64(len(appended.Batch.Records))
		}
	case event.StateEntered:
		real.entered(cluster, i, typed.AsStateEntered(e).State)
	}
}

// consumed ignores what the simulated member still reads on a cluster that it is trying to leave. An operator would kill it.
func (real *reality) consumed(i int, position groupPosition) {
	polled := real.polled
	real.polled = nil
	if position.cluster != real.readsOn {
		return
	}
	real.position[i] = position
	for _, r := range polled {
		if real.read[r] && real.step > 0 {
			real.counts["read-again"]++
		}
		real.read[r] = true
	}
}

func (real *reality) entered(cluster, i int, state record.State) {
	switch here, there := [2]int{cluster, i}, [2]int{1 - cluster, i}; {
	case state == record.Preparing:
		real.fenced[there] = false
	case state == record.Stopping && !real.fenced[there]:
		real.fenced[here], real.fenced[there] = false, true
		mirrored := dataOf(real.log(cluster, i), 1<<62)
		_, open := openTransactions(real.log(cluster, i))
		for _, r := range dataOf(real.log(1-cluster, i), 1<<62) {
			if !slices.Contains(mirrored, r) || slices.Contains(open, r) {
				real.lost[r] = true // a second stop can abort the same transaction
			}
		}
		real.counts["lost"] = int64(len(real.lost))
	}
}

func dataOf(log *ledger.Shadow, below int64) (records []record.Record) {
	for _, b := range log.Batches() {
		if b.IsData() && b.Last < below {
			records = append(records, b.Records...)
		}
	}
	return records
}

// countAbandoned counts the records that only a promoted cluster has, if the producers have gone back to its old source.
func (real *reality) countAbandoned(i int) {
	producersOn := 0
	for _, s := range real.steps {
		if s.act == "move-producers" {
			producersOn = slices.Index([]string{"east", "west"}, s.target)
		}
	}
	if !real.fenced[[2]int{producersOn, i}] {
		return
	}
	kept := dataOf(real.log(producersOn, i), 1<<62)
	for _, r := range dataOf(real.log(1-producersOn, i), 1<<62) {
		if !slices.Contains(kept, r) {
			real.lost[r] = true
		}
	}
	real.counts["lost"] = int64(len(real.lost))
}

func (real *reality) countAtEnd(i int) {
	real.countAbandoned(i)
	loss := real.ledger.LossReport(real.partition(i))
	real.counts["discarded"] += int64(len(loss.Discarded) + len(loss.Trimmed))
	if position, ok := real.position[i]; ok && (real.active || real.moves > 0) && !real.groupEndsStopped() {
		log := real.log(int(position.cluster), i)
		passed := len(dataOf(log, position.offset))
		for k, r := range dataOf(log, 1<<62) {
			if k < passed && !real.read[r] {
				real.counts["skipped"]++
			} else if k >= passed && real.read[r] { // a slow group has yet to get there
				real.counts["read-again"]++
			}
		}
	}
}

// openTransactions returns the last stable offset of a log, and the records in its open transactions.
func openTransactions(log *ledger.Shadow) (stable int64, records []record.Record) {
	stable, ended := log.End, map[int64]bool{}
	for _, b := range slices.Backward(log.Batches()) {
		if ended[b.ProducerID] = ended[b.ProducerID] || !b.IsData(); b.Transactional && !ended[b.ProducerID] {
			stable, records = b.Base, append(records, b.Records...)
		}
	}
	return stable, records
}

// reading is what Kafka's tools show of a partition on one cluster.
type reading struct{ side, commit string }

func (real *reality) takeReadings(c int) {
	for i := range real.partitions {
		log, epochs, commit := real.log(c, i), "", "none"
		for _, e := range log.Epochs() {
			epochs += fmt.Sprintf("%d: %d, ", e.Epoch, e.Start)
		}
		if committed, ok := real.commits[[2]int{c, i}]; ok {
			commit = fmt.Sprintf("{offset: %d%s}", committed.Offset, when(real.facts, fmt.Sprint(", epoch: ", committed.Epoch)))
		}
		_, epoch := real.ledger.Leader(id.Cluster(c), real.partition(i))
		stable, _ := openTransactions(log)
		side := fmt.Sprintf("{replicas: [%d], log-start: 0, end: %d, leader-epoch: %d, epochs: {%s}, last-stable-offset: %d, age: %ds}",
			i, log.End, epoch, epochs, stable, real.ages[c])
		real.readings[c] = append(real.readings[c], reading{side, commit})
	}
}

// measure writes the plan from the readings and from the mirror's state just before the first step.
func (real *reality) measure() {
	var partitions, offsets string
	for i := range real.partitions {
		east, west := real.readings[0][i], real.readings[1][i]
		state := real.ledger.State(1, real.partition(i)).String()
		if state == "PREPARING" || state == "FAILED" { // the former between two retries
			state = "FAILED, reason: source-unreachable"
		}
		partitions += fmt.Sprintf("      %d: {east: %s, west: %s, state: %s%s}\n", i, east.side, west.side, state,
			when(real.freshLag, fmt.Sprintf(", lag: %d, lag-age: 0s", real.log(0, i).End-real.log(1, i).End)))
		offsets += fmt.Sprintf("%d: {east: %s, west: %s}, ", i, east.commit, west.commit)
	}
	next := syncSeconds - real.firstStep%syncSeconds // timers run late, never early
	// A round trip takes 400 ms. Every other batch can be a marker, and partitions do not lend each other their throughput.
	slowest := 2.4 / float64(1+min(real.commitEvery, 1))
	throughput := when(real.throttled, fmt.Sprintf(", throughput: [%g, %g]", slowest, 2.6*float64(real.partitions)))
	group := when(real.throttled, fmt.Sprintf("rate: [%g, 1e9], ", slowest)) + // it reads from west over the same link
		when(real.facts || real.rate == 0, fmt.Sprintf("active: %t, ", real.active)) + when(real.facts, "reset: "+real.reset+", ")
	nextSync := when(real.facts && next <= 12, fmt.Sprintf(", next-sync: [%ds, %ds]", next, next+8))
	producer := fmt.Sprintf("app: {cluster: east, topics: t, rate: %d, transactional: %t}", real.rate*real.partitions, real.commitEvery > 0)
	real.measured = fmt.Sprintf("plan: drill\nprotocol: %s\nsettings: {metadata-refresh: %ds, failure-attempts: 20%s}\n"+
		"clusters: {east: {%s}, west: {}}\nmirrors:\n  out: {name: dr, from: east, to: west%s}\n  back: {name: dr, from: west, to: east%s}\n"+
		"topics:\n  t:\n    mirror: out\n    transactional: %t\n    partitions:\n%sgroups: {g: {%soffsets: {t: {%s}}}}\nproducers: {%s}\n",
		real.revision, syncSeconds, when(real.throttled, ", latency-between: 200ms"),
		map[string]string{"down": "down: all", "partly down": "down: [1]", "unreachable": "reachable: false"}[real.trouble],
		throughput+nextSync, throughput, real.strayCommit > 0, partitions, group, offsets, when(real.rate > 0, producer))
}
