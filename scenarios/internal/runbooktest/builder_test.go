package runbooktest

import (
	"fmt"
	"slices"
	"strings"
)

// A step is a line of a runbook, with the operator's intent from the moment when it begins.
type step struct {
	text string
	// current has the clusters whose logs are production's history or a prefix of it.
	current []string
	// production is the one of them that is in production.
	production string
	// dropsCopy is the cluster whose copy the step deletes, or "".
	dropsCopy string
	// deletes has the records that the step deletes or compacts away on purpose, in production.
	deletes []serial
	// mayDelete has the records that it can delete too, if production has more than the model's log. That happens under aligned, where
	// a restarted mirror may copy everything again.
	mayDelete []serial
	// waives has the records that the step tells waivedFor to skip.
	waives    []serial
	waivedFor string
}

// A runbook is a scenario and its intent.
type runbook struct {
	declarations []string
	steps        []step
	production   string   // the cluster in production at the end
	failedOver   bool     // production has moved at least once
	harm         string   // the harmful phase; "" if there is none
	longestStay  hours    // 0 if it has no stay
	allowable    string   // the category of an allowance that covers the harm; "" if it has no single cause
	clusterNames []string // of those that have had a topic
	except       string   // the allowances of each no-loss line
	features     []string // the phases and variations that it has
}

// text returns the runbook as a .scn file. Its last line is "expect no-loss".
func (r *runbook) text(revision string) string {
	intent := "Nothing is lost."
	if r.harm != "" {
		intent = "The phase " + r.harm + " loses records."
	}
	lines := []string{"# Production ends on " + r.production + ". " + intent, "scenario runbook", "protocol " + revision}
	lines = append(lines, r.declarations...)
	for _, s := range r.steps {
		lines = append(lines, strings.Replace(s.text, noLoss, noLoss+r.except, 1))
	}
	return strings.Join(append(lines, noLoss+r.except+"\n"), "\n")
}

const noLoss = "expect no-loss"

// stepAt returns the step on a line of the text, counting from 1.
func (r *runbook) stepAt(line int) step {
	const headerLines = 3
	return r.steps[line-1-headerLines-len(r.declarations)]
}

// A builder writes a runbook, and keeps the model in the state that the steps so far lead to.
type builder struct {
	runbook
	layout
	required     layout // the layout that the steps so far need
	clusters     []*cluster
	groups       []*group
	transactions []*transaction // those that are open in production
	unended      []*transaction // those that their coordinator still has open, on any cluster

	phase   phase // being written
	picked  int   // choices of that phase that are used up
	comment string

	now        hours
	names      map[string]int // the last number given out, by prefix
	lastSerial serial
	lastKey    int
	disturbed  bool // an outage has ended, and members may still wait for a request to time out
}

// build writes the runbook of a plan. A phase can find that the layout does not suit it, and the runbook then starts again.
func build(p plan) *runbook {
	for {
		b := buildAsPlanned(p)
		if b.required == p.layout {
			b.declarations = slices.Concat(b.settings(), b.declarations)
			return &b.runbook
		}
		p.layout = b.required
	}
}

// settings shorten the waits. Only during a stay does a transaction time out, a mirror give up or a clock change a log.
func (b *builder) settings() []string {
	attempts, timeout := "1000", "1h"
	if b.longestStay > 0 {
		attempts = "150" // time is not skipped while a mirror retries
	}
	if b.endlessTransactions {
		timeout = "365d"
	}
	return []string{
		"setting metadata-refresh=5s",
		"setting request-timeout=3s",
		"setting failure-retry-max=1s",
		"setting failure-attempts=" + attempts,
		"setting transaction-timeout=" + timeout,
		"setting state-partitions=1",
		"setting group-partitions=1",
		"setting transaction-partitions=1",
	}
}

func buildAsPlanned(p plan) *builder {
	b := &builder{layout: p.layout, required: p.layout, names: map[string]int{}, lastKey: sharedKeys}
	for _, name := range []string{"A", "B", "C"}[:p.clusterCount] {
		c := &cluster{name: name, logs: map[partition]*partitionLog{}}
		b.clusters = append(b.clusters, c)
		b.declare("cluster %s brokers=%d", name, p.brokers)
		b.declare("client %s producer on %s", c.producer(), name)
	}
	b.clusters[0].role = inProduction
	b.run(phase{kind: &phaseKind{name: "set-up", write: (*builder).setUp}, batch: 1})
	for _, ph := range p.phases {
		b.run(ph)
	}
	b.run(phase{kind: &phaseKind{name: "finish", write: (*builder).finish}})
	switch {
	case p.last != nil:
		b.runLast(*p.last)
	case p.groupMovesLast:
		b.runLast(phase{kind: &phaseKind{name: "group moves last", write: func(b *builder) { b.resume(b.pickGroup(), b.active()) }}})
	}
	b.production = b.active().name
	return b
}

func (b *builder) setUp() {
	topic := b.newName("t")
	b.declare("topic %s on A partitions=%d replicas=%d", topic, b.partitionCount, b.brokers)
	b.configure(topic, "")
	for i := range b.partitionCount {
		b.addPartition(partition{topic, i})
	}
	b.follow(b.clusters[1], b.active())
}

// finish commits the open transactions if one of them would hide later records from a read_committed consumer.
func (b *builder) finish() {
	if slices.ContainsFunc(b.transactions, func(tx *transaction) bool { return tx.end < b.active().logs[tx.partition].end() }) {
		b.endTransactions()
	}
	b.awaitMembers()
}

// runLast writes a phase that ends by starting a group, and does not wait for that group.
func (b *builder) runLast(ph phase) {
	b.run(ph)
	for strings.HasPrefix(b.steps[len(b.steps)-1].text, "wait ") {
		b.steps = b.steps[:len(b.steps)-1]
	}
}

// run writes a phase, which may be nested in another.
func (b *builder) run(ph phase) {
	outer, picked := b.phase, b.picked
	b.phase, b.picked, b.comment = ph, 0, ph.kind.name
	b.note(ph.kind.name)
	ph.kind.write(b)
	if ph.kind.harmful {
		b.harm = ph.kind.name
	}
	b.phase, b.picked = outer, picked
}

// pick returns the phase's next choice, from 0 to n-1. Choices shrink towards 0, so 0 should be the simplest.
func (b *builder) pick(n int) int {
	choice := b.phase.choices[b.picked%len(b.phase.choices)]
	b.picked++
	return int(choice) % n
}

func pickOne[T any](b *builder, options ...T) T { return options[b.pick(len(options))] }

// maybe makes a choice, and notes the feature if the result is true.
func (b *builder) maybe(feature string) bool {
	chosen := b.pick(2) == 1
	if chosen {
		b.note(feature)
	}
	return chosen
}

func (b *builder) note(feature string) { b.features = append(b.features, feature) }

func (b *builder) newName(prefix string) string {
	b.names[prefix]++
	return fmt.Sprint(prefix, b.names[prefix])
}

// declare adds a declaration unless the runbook has it.
func (b *builder) declare(format string, args ...any) {
	if line := fmt.Sprintf(format, args...); !slices.Contains(b.declarations, line) {
		b.declarations = append(b.declarations, line)
	}
}

// do adds a step. The result is valid until the next one is added.
func (b *builder) do(format string, args ...any) *step {
	s := step{text: fmt.Sprintf(format, args...), production: b.active().name}
	if b.comment != "" {
		s.text, b.comment = s.text+" # "+b.comment, ""
	}
	for _, c := range b.clusters {
		if len(c.logs) > 0 && !slices.Contains(b.clusterNames, c.name) {
			b.clusterNames = append(b.clusterNames, c.name)
		}
		if b.isCurrent(c) {
			s.current = append(s.current, c.name)
		}
	}
	b.steps = append(b.steps, s)
	return &b.steps[len(b.steps)-1]
}

func (b *builder) until(format string, args ...any) { b.do("until "+format+" within 1m", args...) }

// active returns the cluster in production.
func (b *builder) active() *cluster {
	return b.clustersWhere(func(c *cluster) bool { return c.role == inProduction })[0]
}

// isCurrent reports whether c is in production, or follows production and has nothing to truncate.
func (b *builder) isCurrent(c *cluster) bool {
	return c.role == inProduction || c.role == follower && !c.unsettled && b.isCurrent(c.source)
}

func (b *builder) clustersWhere(keep func(*cluster) bool) []*cluster {
	return slices.DeleteFunc(slices.Clone(b.clusters), func(c *cluster) bool { return !keep(c) })
}

func (b *builder) pickStandby() *cluster {
	return pickOne(b, b.clustersWhere(func(c *cluster) bool { return c.role != inProduction })...)
}

func (b *builder) pickPartition() partition { return pickOne(b, b.active().partitions()...) }
