package generate

import (
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// The subjects of the choices that shape a dense scenario.
const (
	denseOf work = iota + 192
	ingredientOf
	gapOf
	durationOf
	sideOf
	variantOf
	restartOf
	minISROf
	lagOf
	stateWriteOf
	shortRetentionOf
	drillOf
	hindranceOf
	lmeWriteOf
	migrationOf
	briefStateOf
	impatienceOf
	isrTrialOf
)

// densePercent is the share of swarm seeds that get a dense scenario, including drills.
const densePercent = 72

// syncPass is the shortest interval of the metadata and offset sync.
const syncPass = 3 * id.Second

// recovery is how long a cluster may need after a fault to notice a lost fetch and restore the ISR.
const recovery = 12 * id.Second

// dense builds a scenario in which almost everything happens to one partition: several failovers, with client activity and faults
// packed around each operator request. Every step has a fixed time, so the operator does not wait for the previous request.
type dense struct {
	*generator
	from, to       string            // the source and destination of the latest start
	spare          string            // a third cluster that mirrors one of them; empty if there is none
	source         map[string]string // by cluster: the source of its mirror
	stopped        bool              // the destination was asked to stop since then
	leader         map[string]int    // by cluster: the replica last elected. Faults may have moved the leadership since
	absent         []faults.Target   // crashed brokers that stay down until a later phase
	partition      int               // of t: the one that the faults aim at
	shortRetention bool              // the source deletes its records before every operator request
	drilled        bool              // the scenario consists of drills
	migrates       bool              // A runs unmodified Kafka, and stays the source
	deposes        bool              // each failover deposes the writer of the LME
	trial          isrTrial          // nil in most scenarios
	menu           []ingredient
}

// denseScenario fills in the topology and all steps before the liveness phase.
func (g *generator) denseScenario() {
	d := &dense{generator: g, from: "A", to: "B", source: map[string]string{}, leader: map[string]int{}}
	d.drilled = d.chance(drillOf, 42)
	d.migrates = d.drilled && d.chance(migrationOf, migrationPercent)
	d.trial = d.chooseISRTrial()
	d.world()
	// Nothing touches a destination before its first start: in Kafka, that start is what creates the topic.
	d.then(request(format.StartTopics, "B"))
	if d.spare != "" {
		d.then(request(format.StartTopics, d.spare))
	}
	if !d.chance(startOf, 12) { // otherwise the log begins empty
		d.then(d.smallWrite("A"))
	}
	for range d.ask(syncsOf, 4) {
		d.then(d.change("A"))
	}
	d.consume()
	d.setup = len(d.s.Steps)
	d.now = 500 * id.Millisecond
	if d.drilled {
		d.drills()
	} else {
		d.phases()
	}
	d.now += id.Second
	d.flush()
	if d.migrates {
		d.keepWithinPromises()
	}
	if d.drilled && d.chance(otherOf, 25) {
		d.addCompanion()
	}
	if !d.drilled && d.chance(denseOf, 35) {
		d.hit()
	}
	if d.x.discovers {
		d.bystanders()
		d.flush()
	}
}

// phases alternates between stopping and starting the mirror, amid overlapping ingredients.
func (d *dense) phases() {
	d.chooseIngredients()
	d.chooseEpisodes()
	d.shortRetention = d.chance(shortRetentionOf, 10)
	d.deposes = d.chance(lmeWriteOf, deposesPercent)
	trialPhase := d.ask(isrTrialOf, 3)
	for phase := range 3 + d.ask(roundsOf, 4) {
		if d.trial != nil && phase == trialPhase {
			d.tryISR()
		}
		d.mix(d.ask(burstsOf, 4), d.anyGap)
		if d.chance(episodeOf, 40) {
			d.play(d.target(d.writable()))
		}
		if !d.stopped {
			d.failOver()
			continue
		}
		if d.chance(hastyOf, hastyFailbackPercent) { // in addition to the restart, so that it costs the scenario no ordinary failover
			d.hastyFailback()
		}
		d.restart(phase == 1)
	}
	d.mix(d.ask(burstsOf, 3), d.anyGap)
}

// world draws two or three small clusters that share a topic of one or two partitions.
func (d *dense) world() {
	d.partition = pick(d, partitionsOf, 0, 0, 0, 0, 1)
	d.x.unclean = d.chance(uncleanOf, 25)
	d.s.Mirrors = []format.Mirror{{Name: "m", From: "A", To: "B"}, {Name: "m", From: "B", To: "A"}}
	d.cluster("A")
	d.cluster("B")
	if d.chance(thirdOf, 25) {
		d.spare = "C"
		d.cluster(d.spare)
		d.s.Mirrors = append(d.s.Mirrors, format.Mirror{Name: "m", From: pick(d, sideOf, "A", "B"), To: d.spare})
	}
	if d.migrates {
		d.leaveSourceUnmodified()
	}
	for _, m := range d.s.Mirrors {
		d.source[m.To] = m.From
	}
	d.filterMirrors()
	d.addClients()
	d.tune(pick(d, settingOf, 1, 1, 1, 1, 1, 1, 1, 2))
	d.x.discovers = !d.drilled && d.chance(discoversOf, 50)
	if d.drilled {
		d.set("metadata-refresh", syncPass.String())
	} else if d.x.discovers || len(d.groups()) > 0 {
		d.set("metadata-refresh", pick(d, syncsOf, "3s", "10s", "10s"))
	}
	if len(d.groups()) > 0 {
		d.set("group-commit", "2s")
		for _, c := range d.s.Clusters {
			d.s.Topics = append(d.s.Topics, format.Topic{Name: format.GroupTopic, On: c.Name, Partitions: d.internalPartitions, Replicas: c.Brokers,
				Assign: d.assign(c, c.Brokers)})
		}
	}
	if d.x.unclean {
		d.set("replica-lag", uncleanLag.String())
	}
	d.polling()
}

// cluster adds a cluster with its copy of t. The first broker hosts the mirror coordinator and may or may not be a replica.
func (d *dense) cluster(name string) {
	c := format.Cluster{Name: name, Brokers: 2 + d.ask(brokersOf, 2), Controllers: pick(d, controllersOf, 1, 1, 2)}
	t := format.Topic{Name: "t", On: name, Partitions: d.partition + 1, Replicas: 2, Unclean: d.x.unclean, MirrorUnclean: d.x.unclean}
	if name != "A" {
		t.IDOf = "A"
	}
	if d.chance(replicasOf, 20) {
		t.Replicas = c.Brokers
	}
	if d.trial != nil {
		c.Brokers, t.Replicas = 3, 3
	}
	if d.chance(minISROf, 25) {
		t.MinISR = pick(d, minISROf, t.Replicas, 2)
	}
	t.Assign = d.assign(c, t.Replicas)
	d.s.Clusters, d.s.Topics = append(d.s.Clusters, c), append(d.s.Topics, t)
}

// assign returns consecutive brokers of a cluster, starting at a random one.
func (g *generator) assign(c format.Cluster, replicas int) (brokers []string) {
	first := g.ask(whichBroker, c.Brokers)
	for i := range replicas {
		brokers = append(brokers, c.Node((first+i)%c.Brokers))
	}
	return brokers
}

// failOver stops the mirror. Groups may follow to the destination, and the old source may keep taking writes.
func (d *dense) failOver() {
	if d.chance(plannedOf, 30) { // a planned failover: the mirror catches up with an idle source first
		d.now = max(d.now, d.healedAt+recovery) + 3*id.Second
		d.moment()
		d.deposeDuringLMEWrite()
		d.doAndWait(request(format.StopTopics, d.to))
	} else {
		d.operate(format.StopTopics)
	}
	d.stopped = true
	if d.chance(variantOf, 15) {
		d.moveProducer()
	}
	for _, group := range d.groups() {
		if d.chance(groupMoveOf, 50) {
			d.visit(group, d.to)
		}
	}
	d.settle()
	d.feedSource()
}

// restart ends a stopped phase: with a failback, by mirroring in the same direction again, by mirroring from scratch, or
// by promoting the spare cluster to be the source.
func (d *dense) restart(first bool) {
	switch n := d.ask(restartOf, 10); {
	case n < 5 || first && n < 9:
		d.from, d.to = d.to, d.from
	case n == 9:
		d.do(&format.DeleteTopics{Topics: []string{"t"}, On: d.to})
		d.now += id.Second
	case n < 8 && d.spare != "":
		d.do(request(format.StopTopics, d.spare))
		d.from, d.spare = d.spare, d.from
		d.now += id.Second
	}
	if d.source[d.to] != d.from || d.chance(deletesOf, 6) {
		d.replaceMirror(d.to, d.from)
	}
	if d.chance(reloadOf, 12) { // the start looks up the last mirrored epoch there
		d.reload(d.internal(d.from, format.StateTopic))
	}
	if d.chance(lostOf, 6) {
		d.startAndLoseSource()
	} else {
		d.operate(format.StartTopics)
	}
	d.stopped = false
	if d.chance(reloadOf, 12) { // the log has just been truncated
		d.now += roundTrips
		d.reload(d.target(d.to))
		d.reread(d.target(d.to))
	}
	d.settle()
}

// replaceMirror deletes a cluster's stopped mirror and creates it with the given source.
func (d *dense) replaceMirror(cluster, source string) {
	d.source[cluster] = source
	mirror := format.MirrorRef{Cluster: cluster, Name: "m"}
	d.do(&format.DeleteMirror{Mirror: mirror})
	d.now += id.Second
	create := &format.CreateMirror{Mirror: mirror}
	if d.s.FindMirror(mirror).From != source {
		create.From = source
	}
	d.do(create)
	d.now += id.Second
}

// operate sends a request to the destination, with ingredients immediately before and after it.
func (d *dense) operate(what format.Request) {
	if d.chance(transactionsOf, 45) {
		d.transaction()
	}
	d.moment()
	d.mix(d.ask(burstsOf, 4), d.shortGap)
	if d.shortRetention {
		d.expireRecords()
	}
	if d.chance(lagOf, 25) {
		d.laggingFollower()
	}
	d.feedSource()
	if d.chance(variantOf, 35) {
		d.injectAt(d.failpoint(what), d.interruption())
	}
	if d.chance(variantOf, 15) {
		d.injectAt(d.failpoint(what), d.sideFault())
	}
	if d.chance(stateWriteOf, 10) {
		d.delayStateWrite()
	}
	if what == format.StartTopics && d.chance(transactionsOf, 15) {
		d.delayVerification()
	}
	if what == format.StopTopics {
		d.deposeDuringLMEWrite()
	}
	d.do(request(what, d.to))
	d.now += d.shortGap()
	if d.chance(burstsOf, 60) {
		d.do(d.smallWrite(d.from))
	}
	d.mix(d.ask(burstsOf, 2), d.shortGap)
}

// feedSource usually writes to the source, sometimes in a new leader epoch.
func (d *dense) feedSource() {
	if !d.chance(burstsOf, 70) {
		return
	}
	newEpoch := d.chance(electsOf, 40)
	if newEpoch {
		d.elect(d.from, false)
		d.now += 10 * id.Millisecond
	}
	d.do(d.smallWrite(d.from))
	if newEpoch {
		d.now += 400 * id.Millisecond // the producer and the mirror find the new leader
	}
	d.now += d.shortGap()
}

// settle usually gives the last request time to complete. Then clients write, and absent replicas may return.
func (d *dense) settle() {
	switch d.ask(windowOf, 8) {
	case 7:
		d.now += d.anyGap()
	case 6:
		d.now = max(d.now, d.healedAt) + 3*id.Second
	default:
		d.now = max(d.now, d.healedAt+recovery) + 3*id.Second
	}
	if d.chance(describesOf, 30) {
		d.do(describe(d.target(d.to)))
	}
	if d.chance(burstsOf, 75) {
		d.do(d.smallWrite(d.writable()))
		d.now += d.shortGap()
	}
	d.absent = slices.DeleteFunc(d.absent, func(broker faults.Target) bool {
		returns := d.chance(durationOf, 60)
		if returns {
			d.inject(faults.Fault{Kind: faults.Heal, Target: broker})
		}
		return returns
	})
}

// anyGap is a short gap or up to a few seconds.
func (d *dense) anyGap() id.Duration {
	return d.shortGap() + id.Second*pick[id.Duration](d, gapOf, 0, 0, 0, 1, 1, 5)
}

// duration is the length of a fault, below or above a broker's session timeout.
func (d *dense) duration() id.Duration {
	return id.Second * pick[id.Duration](d, durationOf, 1, 3, 7, 12, 16)
}

// pick returns one of the values, each equally likely.
func pick[T any](g interface{ ask(work, int) int }, of work, values ...T) T {
	return values[g.ask(of, len(values))]
}

// side is the source or, more often, the destination.
func (d *dense) side() string { return pick(d, sideOf, d.to, d.to, d.from) }

// writable is the cluster that the operator expects clients to use.
func (d *dense) writable() string {
	if d.stopped {
		return d.to
	}
	return d.from
}

// replica is the broker n places after the presumed leader in the cluster's assignment.
func (d *dense) replica(cluster string, n int) string {
	assigned := d.s.TopicOf(cluster, "t").Assign
	return assigned[(d.leader[cluster]+n)%len(assigned)]
}

// target is the partition that the scenario concentrates on.
func (d *dense) target(cluster string) format.TP {
	return format.TP{Cluster: cluster, Topic: "t", Partition: d.partition}
}

// smallWrite produces a few records to a cluster.
func (d *dense) smallWrite(cluster string) *format.Produce {
	return d.writeAs(d.producer(cluster), d.target(cluster), 4)
}
