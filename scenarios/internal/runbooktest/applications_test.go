package runbooktest

import (
	"fmt"
	"slices"
	"strings"

	"pgregory.net/rapid"
)

// An application plan is a runbook for exactly-once processors on two clusters. Its phases begin and end with every client caught up and
// the mirror running, so that each harm has a known size, and the sizes add up. The builder needs no offsets.

// A pipeline is the topics and processors of a plan.
type pipeline struct {
	repartitioned bool // app writes to repart, which agg reads; otherwise app writes to invoices itself
	partitions    int
	retention     [3]limit // of orders, repart and invoices
	compacted     bool     // invoices is a changelog
}

type applicationPlan struct {
	pipeline
	phases []applicationPhase
}

type applicationPhase struct {
	kind    *applicationKind
	records int   // that it writes
	length  hours // of its stay, if it has one
	choice  int
}

type applicationKind struct {
	name  string
	write func(*applicationBuilder, applicationPhase)
}

// GoString keeps rapid's log of the draws short.
func (ph applicationPhase) GoString() string { return ph.kind.name }

var applicationKinds = []*applicationKind{
	{"work", func(b *applicationBuilder, ph applicationPhase) { b.work(ph.records) }},
	{"stay", (*applicationBuilder).stay},
	{"purge", (*applicationBuilder).purge},
	{"planned-switch", (*applicationBuilder).plannedSwitch},
	{"drill", (*applicationBuilder).drill},
	{"results-overtaken", (*applicationBuilder).overtakeResults},
	{"clean-disaster", func(b *applicationBuilder, ph applicationPhase) { b.disaster(ph) }},
	{"both-lag", (*applicationBuilder).loseInputsAndResults},
	{"output-lags", (*applicationBuilder).loseResults},
	{"input-lags", (*applicationBuilder).loseInputs},
	{"offsets-lag", (*applicationBuilder).loseOffsets},
	{"inputs-purged-unread", (*applicationBuilder).purgeUnread},
}

var applicationPlans = rapid.Custom(func(t *rapid.T) applicationPlan {
	p := applicationPlan{pipeline: pipeline{
		repartitioned: rapid.Bool().Draw(t, "repartitioned"),
		partitions:    1 + uniform(3).Draw(t, "partitions")/2,
		compacted:     uniform(3).Draw(t, "compacted") == 2,
	}}
	for i := range p.retention {
		p.retention[i] = oneOf(defaultLimit, short, unlimited).Draw(t, "retention.ms")
	}
	phases := rapid.Custom(func(t *rapid.T) applicationPhase {
		return applicationPhase{
			kind:    oneOf(applicationKinds...).Draw(t, "kind"),
			records: 1 + uniform(4).Draw(t, "records"),
			length:  oneOf(0, 0, overnight, nineDays).Draw(t, "stay"),
			choice:  uniform(4).Draw(t, "choice"),
		}
	})
	p.phases = rapid.SliceOfN(phases, 1, 4).Draw(t, "phases")
	return p
})

// faultCounts are the columns of a processor's row in the result table.
type faultCounts struct{ NoResult, Several, NoInput int }

// An applicationRunbook is a scenario and the result that it must have.
type applicationRunbook struct {
	lines    []string
	faults   map[string]*faultCounts // by processor
	lost     map[string]int          // records, by topic
	features []string
}

func (r *applicationRunbook) text() string { return strings.Join(r.lines, "\n") + "\n" }

type applicationBuilder struct {
	applicationRunbook
	pipeline
	active, standby string
	failovers       int
	lastKey         int
}

func buildApplication(p applicationPlan) *applicationRunbook {
	b := &applicationBuilder{pipeline: p.pipeline, active: "east", standby: "west"}
	b.faults, b.lost = map[string]*faultCounts{}, map[string]int{}
	b.declare()
	b.mirror()
	b.process(b.active)
	b.work(2)
	for _, ph := range p.phases {
		b.features = append(b.features, ph.kind.name)
		b.do("# %s", ph.kind.name)
		ph.kind.write(b, ph)
	}
	return &b.applicationRunbook
}

func (b *applicationBuilder) do(format string, args ...any) {
	b.lines = append(b.lines, fmt.Sprintf(format, args...))
}

func (b *applicationBuilder) processors() []string {
	if b.repartitioned {
		return []string{"app", "agg"}
	}
	return []string{"app"}
}

// topics returns the input of each processor, and then the last output.
func (b *applicationBuilder) topics() []string {
	if b.repartitioned {
		return []string{"orders", "repart", "invoices"}
	}
	return []string{"orders", "invoices"}
}

func (b *applicationBuilder) declare() {
	b.do("scenario application\nprotocol hardened")
	b.do("setting metadata-refresh=2s\nsetting request-timeout=3s\nsetting failure-retry-max=1s\nsetting failure-attempts=30")
	b.do("setting state-partitions=1\nsetting group-partitions=1\nsetting transaction-partitions=1")
	for _, c := range []string{b.active, b.standby} {
		b.do("cluster %s brokers=1\nclient shop-%[1]s producer on %[1]s", c)
	}
	for i, topic := range b.topics() {
		configs := ""
		if ms := b.retention[i].value("-1"); ms != "" {
			configs = " retention.ms=" + ms
		}
		if topic == "invoices" && b.compacted {
			configs += " cleanup.policy=compact delete.retention.ms=" + topicConfig{deleteRetention: unlimited}.deleteRetentionMs()
		}
		b.do("topic %s on east partitions=%d replicas=1%s", topic, b.partitions, configs)
	}
	for _, app := range b.processors() {
		b.do("client %s processor on east", app)
		b.faults[app] = &faultCounts{}
	}
	b.do("mirror to-west from east to west\nmirror to-east from west to east")
}

func (b *applicationBuilder) process(on string) {
	for i, app := range b.processors() {
		b.do("process %s %s/%s to %s", app, on, b.topics()[i], b.topics()[i+1])
	}
	b.do("wait 3s")
}

func (b *applicationBuilder) leave(on string) {
	for _, app := range b.processors() {
		b.do("leave %s on %s", app, on)
	}
}

// mirror starts the mirror to the standby, and lets it catch up.
func (b *applicationBuilder) mirror() {
	b.do("start * in to-%s", b.standby)
	b.do("until state %s/*=MIRRORING within 1m", b.standby)
	b.settle()
}

// settle waits for the processors, the mirror and an offset sync.
func (b *applicationBuilder) settle() { b.do("wait 6s") }

// produce writes inputs. Their keys repeat only among those of harmless phases, so that compaction hides no loss.
func (b *applicationBuilder) produce(n int, sharedKeys bool) {
	key := 1
	if !sharedKeys {
		key, b.lastKey = 10+b.lastKey, b.lastKey+n
	}
	b.do("produce shop-%s %[1]s/orders-%d %d key=%d", b.active, len(b.lines)%b.partitions, n, key)
}

func (b *applicationBuilder) work(n int) {
	b.produce(n, true)
	b.settle()
}

func (b *applicationBuilder) wait(length hours) {
	if length > 0 {
		b.do("wait %v", length)
	}
	if length == nineDays {
		b.features = append(b.features, "stay beyond every retention")
	}
}

func (b *applicationBuilder) stay(ph applicationPhase) {
	b.wait(max(ph.length, overnight))
	b.work(ph.records)
}

// purge deletes what a processor has read, as Kafka Streams does for a repartition topic.
func (b *applicationBuilder) purge(ph applicationPhase) {
	b.work(ph.records)
	b.deleteRecords(b.topics()[ph.choice%len(b.processors())])
	b.settle()
}

func (b *applicationBuilder) deleteRecords(topic string) {
	for i := range b.partitions {
		b.do("delete-records %s/%s-%d", b.active, topic, i)
	}
}

func (b *applicationBuilder) promote() {
	b.do("stop * in to-%s\nuntil writable %[1]s/* within 1m", b.standby)
}

// takeOver moves production, and works and stays there before the old source follows it.
func (b *applicationBuilder) takeOver(ph applicationPhase) {
	b.promote()
	b.active, b.standby = b.standby, b.active
	if b.failovers++; b.failovers == 2 {
		b.features = append(b.features, "second failover")
	}
	b.process(b.active)
	b.work(ph.records)
	if ph.choice == 3 {
		b.features = append(b.features, "purge before the failback")
		b.deleteRecords(b.topics()[len(b.processors())-1])
	}
	b.wait(ph.length)
}

func (b *applicationBuilder) plannedSwitch(ph applicationPhase) {
	b.leave(b.active)
	b.settle()
	b.takeOver(ph)
	b.mirror()
}

func (b *applicationBuilder) drill(ph applicationPhase) {
	b.promote()
	b.process(b.standby)
	b.work(ph.records)
	b.wait(ph.length)
	b.leave(b.standby)
	b.mirror()
}

// disaster kills production together with its processors. The repairs end whatever has kept the standby from copying.
func (b *applicationBuilder) disaster(ph applicationPhase, repairs ...string) {
	b.do("fault crash %s", b.active)
	for _, app := range b.processors() {
		b.do("fault crash %s for 1s", app)
	}
	b.do("wait 2s")
	b.takeOver(ph)
	b.do("fault heal %s", b.standby)
	b.lines = append(b.lines, repairs...)
	b.do("wait 1m") // for the sessions of the dead members
	b.mirror()
}

// harm writes inputs while something keeps a part of their effects from the standby.
func (b *applicationBuilder) harm(ph applicationPhase, obstacle string, lost ...string) {
	b.do("%s\nwait 3s", obstacle)
	b.produce(ph.records, false)
	b.settle()
	for _, topic := range lost {
		b.lost[topic] += ph.records
	}
}

func (b *applicationBuilder) loseInputsAndResults(ph applicationPhase) {
	link := b.active + ">" + b.standby
	b.harm(ph, "fault cut "+link, b.topics()...)
	b.disaster(ph, "fault heal "+link)
}

func (b *applicationBuilder) loseResults(ph applicationPhase) {
	b.harm(ph, "pause invoices in to-"+b.standby, "invoices")
	b.faults[b.processors()[len(b.processors())-1]].NoResult += ph.records
	b.disaster(ph)
}

func (b *applicationBuilder) loseInputs(ph applicationPhase) {
	b.harm(ph, "pause orders in to-"+b.standby, "orders")
	b.faults["app"].NoInput += ph.records
	b.disaster(ph)
}

func (b *applicationBuilder) loseOffsets(ph applicationPhase) {
	filter := fmt.Sprintf("config to-%s on %[1]s exclude-groups=", b.standby)
	b.harm(ph, filter+"app")
	b.faults["app"].Several += ph.records
	b.disaster(ph, filter)
}

// overtakeResults lets production delete results that a paused mirror has not copied. That is a loss, but each input had its result.
func (b *applicationBuilder) overtakeResults(ph applicationPhase) {
	topic := b.topics()[1]
	if topic == "invoices" && b.compacted { // which takes no DeleteRecords
		b.work(ph.records)
		return
	}
	b.harm(ph, fmt.Sprintf("pause %s in to-%s", topic, b.standby), topic)
	b.deleteRecords(topic)
	b.do("resume %s in to-%s", topic, b.standby)
	b.settle()
}

// purgeUnread deletes inputs while the processors are away. Production may do that, so nothing is lost.
func (b *applicationBuilder) purgeUnread(ph applicationPhase) {
	b.leave(b.active)
	b.produce(ph.records, false)
	b.settle()
	b.deleteRecords("orders")
	b.faults["app"].NoResult += ph.records
	b.process(b.active)
	b.work(1)
}

// withIdleStay returns the runbook with a last stay that is longer than every limit.
func (r *applicationRunbook) withIdleStay() *applicationRunbook {
	longer := *r
	longer.lines = append(slices.Clip(r.lines), "wait "+nineDays.String())
	return &longer
}
