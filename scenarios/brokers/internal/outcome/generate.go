package outcome

import (
	"fmt"
	"math/rand/v2"
	"strings"

	"mirrorsim/scenarios/format"
)

const generatedTopology = `scenario seed-%d
protocol ` + Revision + `
cluster A brokers=2
cluster B brokers=2
topic t on A partitions=1 replicas=2
client pA producer on A
client pB producer on B
client txA transactional on A
client txB transactional on B
client g group on A
mirror toB from A to B
mirror toA from B to A
`

// operator writes a sequence of steps. It tracks only what it asked for, so some of its requests are refused.
type operator struct {
	*rand.Rand
	text           strings.Builder
	source, mirror string          // clusters
	open           map[string]bool // by cluster: its transactional producer has begun a transaction
}

// Generate returns one to three failovers, with client traffic, changes on either cluster and operator mistakes in between.
// All generated scenarios can share their clusters.
func Generate(seed uint64) (*format.Scenario, error) {
	o := &operator{Rand: rand.New(rand.NewPCG(seed, 0)), source: "A", mirror: "B", open: map[string]bool{}}
	fmt.Fprintf(&o.text, generatedTopology, seed)
	o.use("A")
	for rounds := 1 + o.IntN(3); rounds > 0; rounds-- {
		o.request("start")
		o.use(o.source)
		if o.IntN(4) == 0 {
			o.request("pause")
			o.use(o.source)
			o.maybeMistake()
			o.request("resume")
		}
		o.maybeMistake()
		o.request("stop")
		o.use(o.mirror)
		o.use(o.source)
		o.maybeMistake()
		if o.IntN(5) > 0 { // otherwise the same mirror starts again
			o.source, o.mirror = o.mirror, o.source
		}
	}
	text := o.text.String()
	if strings.Count(text, "toA") == 1 { // an unused mirror still costs a JVM
		text = strings.Replace(text, "mirror toA from B to A\n", "", 1)
	}
	return format.Parse(fmt.Sprint("seed-", seed), []byte(text))
}

func (o *operator) step(line string, args ...any) { fmt.Fprintf(&o.text, line+"\n", args...) }

func (o *operator) request(verb string) { o.step("%s t in to%s", verb, o.mirror) }

// use does one or two ordinary things on a cluster.
func (o *operator) use(c string) {
	for range 1 + o.IntN(2) {
		switch n := o.IntN(20); {
		case n < 7:
			o.step("produce p%s %[1]s/t-0 %d batch=%d", c, 1+o.IntN(4), 1+o.IntN(2))
		case n < 12 && o.open[c]:
			o.step("%s tx%s", []string{"commit", "abort"}[n%2], c)
			o.open[c] = false
		case n < 11:
			o.step("produce tx%s %[1]s/t-0 %d", c, 1+o.IntN(2))
			o.open[c] = true
		case n < 14:
			o.step("elect %s/t-0", c)
		case n < 16:
			o.step("consume g %s/t-0\nleave g on %[1]s", c)
		case n < 17:
			o.step("reset-offset g %s/t-0 to=%d", c, o.IntN(4))
		case n < 18:
			o.step("delete-records %s/t-0", c)
		default:
			o.step("config t on %s retention.ms=%s", c, []string{"", "86400000", "172800000"}[o.IntN(3)])
		}
	}
}

// maybeMistake sometimes sends a request without regard to the mirror's state.
func (o *operator) maybeMistake() {
	switch n := o.IntN(32); n {
	case 0, 1, 2, 3:
		o.request([]string{"start", "stop", "pause", "resume"}[n])
	case 4, 5, 6:
		o.use(o.mirror)
	case 7:
		o.step("delete to%s", o.mirror)
	case 8:
		o.step("start t in to%s", o.source)
	case 9:
		o.step("create-partitions t on %s partitions=2", o.source)
	case 10:
		o.step("delete-topics t on %s", o.source)
	}
}
