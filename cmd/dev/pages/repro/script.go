package repro

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/wording"
)

// script is a scenario reduced to actions that run one at a time. It has no until, no delay and no fault that heals by itself.
type script struct {
	*format.Scenario
	steps      []format.Step
	partitions []format.TP // all that can exist
}

// shortestWait is about the time that a Kafka tool takes to start. Shorter waits are left out.
const shortestWait = 5 * id.Second

// openTransaction is how many records kafka-producer-perf-test.sh sends before --throughput 0 blocks it.
const openTransaction = 2

var (
	// A cluster's name is also a shell variable, and part of its cluster id.
	clusterName = regexp.MustCompile(`^[A-Z]$`)
	shellWord   = regexp.MustCompile(`^[\w.,=-]+$`)
)

// maxBrokers leaves node id 9 to the controller.
const maxBrokers = 9

func newScript(s *format.Scenario) (*script, error) {
	if err := checkDeclarations(s); err != nil {
		return nil, err
	}
	x := &script{Scenario: s}
	var open []faults.Fault
	for _, due := range s.Unroll()[1:] {
		step := *due.Step
		if step.When.Kind == format.At {
			return nil, refuse(step, "commands do not overlap")
		}
		if step.When.Time >= shortestWait {
			x.add(&format.Wait{For: step.When.Time})
		}
		step.When = format.When{}
		switch a := step.Do.(type) {
		case *format.Until, *format.Describe, *format.Leave: // the waits come from the model, and every consumer exits
			continue
		case *format.Wait:
			if a.For < shortestWait {
				continue
			}
		case *format.Live:
			x.heal(open)
			open = nil
			continue
		case *format.Fault:
			f := a.Plan.Fault
			open = slices.DeleteFunc(open, func(g faults.Fault) bool { return g.Target == f.Target })
			if f.Kind != faults.Heal {
				open = append(open, f)
			}
			untimed := *a
			untimed.Plan.Fault.For = 0
			step.Do = &untimed
		}
		x.steps = append(x.steps, step)
	}
	open = slices.DeleteFunc(open, func(f faults.Fault) bool { return f.For == 0 })
	slices.SortStableFunc(open, func(f, g faults.Fault) int { return cmp.Compare(f.For, g.For) })
	x.heal(open)
	x.lengthenOpenTransactions()
	x.listPartitions()
	for i, step := range x.steps { // the model would reject some faults without their duration, with a less helpful message
		if _, ok := step.Do.(*format.Fault); ok {
			if _, err := x.fault(i); err != nil {
				return nil, err
			}
		}
	}
	return x, nil
}

// lengthenOpenTransactions gives each transaction the records that kafka-producer-perf-test.sh writes, if the script uses that tool.
func (x *script) lengthenOpenTransactions() {
	for i, step := range x.steps {
		if a, ok := step.Do.(*format.Produce); ok && x.client(a.Client).Kind == format.Transactional && !x.usesProgram() {
			longer := *a
			longer.Count = max(a.Count, openTransaction)
			x.steps[i].Do = &longer
		}
	}
}

func checkDeclarations(s *format.Scenario) error {
	if len(s.Schedule) > 0 || len(s.Initial.AppendText(nil)) > 0 {
		return errors.New("no tool can express a choose or initial line")
	}
	for _, c := range s.Clusters {
		if !clusterName.MatchString(c.Name) || c.Brokers > maxBrokers || c.Controllers > 1 || c.Unmodified {
			return fmt.Errorf("line %d: want a cluster with a one-letter name, one controller and at most %d brokers", c.Line, maxBrokers)
		}
	}
	for _, t := range s.Topics {
		if t.Absent || t.IDOf != "" || t.RemoteStorage || t.Unclean || t.MirrorUnclean {
			return fmt.Errorf("line %d: a topic can have only partitions=, replicas=, min-isr=, assign= and configs", t.Line)
		}
	}
	for _, m := range s.Mirrors {
		if m.Absent || len(slices.Concat(m.Exclude, m.Groups, m.NoGroups, m.ExcludeConfigs, m.Acls)) > 0 {
			return fmt.Errorf("line %d: a mirror can have only include=", m.Line)
		}
	}
	return nil
}

func refuse(step format.Step, why string) error {
	return fmt.Errorf("line %d: %s: %s", step.Line, step.Do.AppendText(nil), why)
}

func (x *script) add(a format.Act) { x.steps = append(x.steps, format.Step{Do: a}) }

func (x *script) heal(open []faults.Fault) {
	for _, f := range open {
		x.add(&format.Fault{Plan: faults.Planned{Fault: faults.Fault{Kind: faults.Heal, Target: f.Target}}})
	}
}

func (x *script) listPartitions() {
	for _, t := range x.Topics {
		for _, a := range actions[*format.CreatePartitions](x.steps) {
			if slices.Contains(a.Topics, t.Name) {
				t.Partitions = max(t.Partitions, a.Partitions)
			}
		}
		for _, c := range x.Clusters {
			for i := 0; i < t.Partitions && !format.Internal(t.Name); i++ {
				x.partitions = append(x.partitions, format.TP{Cluster: c.Name, Topic: t.Name, Partition: i})
			}
		}
	}
}

// withWrite returns a copy of x in which a new producer finally writes one record to tp.
func (x *script) withWrite(tp format.TP) *script {
	const name = "writer"
	s, longer := *x.Scenario, *x
	s.Clients = append(slices.Clone(s.Clients), format.Client{Name: name, Kind: format.Producer, On: tp.Cluster})
	longer.Scenario, longer.steps = &s, slices.Clone(x.steps)
	longer.add(&format.Produce{Client: name, To: tp, Count: 1, Acks: -1, PID: -1, Batch: 1})
	return &longer
}

// actions returns the actions of type A.
func actions[A format.Act](steps []format.Step) (list []A) {
	for _, step := range steps {
		if a, ok := step.Do.(A); ok {
			list = append(list, a)
		}
	}
	return list
}

func (x *script) client(name string) *format.Client {
	return &x.Clients[slices.IndexFunc(x.Clients, func(c format.Client) bool { return c.Name == name })]
}

// cluster returns nil if there is no such cluster.
func (x *script) cluster(name string) *format.Cluster {
	if i := slices.IndexFunc(x.Clusters, func(c format.Cluster) bool { return c.Name == name }); i >= 0 {
		return &x.Clusters[i]
	}
	return nil
}

// broker returns a broker's cluster and node id. The cluster is "" if there is no such broker.
func (x *script) broker(name string) (cluster string, node int) {
	for _, c := range x.Clusters {
		for i := range c.Brokers {
			if c.Node(i) == name {
				return c.Name, i
			}
		}
	}
	return "", 0
}

func (x *script) compacts() bool { return len(actions[*format.Compact](x.steps)) > 0 }

func (x *script) hasCompactedTopic() bool {
	return slices.ContainsFunc(x.Topics, func(t format.Topic) bool {
		return strings.Contains(t.Configs[record.CleanupPolicy.String()], "compact")
	})
}

// values returns the values of the records of step i. They are numbered through the script: r1, r2 and so on.
func (x *script) values(i int) (list []string) {
	before := 0
	for _, a := range actions[*format.Produce](x.steps[:i]) {
		before += a.Count
	}
	for n := range x.steps[i].Do.(*format.Produce).Count {
		list = append(list, fmt.Sprint("r", before+n+1))
	}
	return list
}

// quote makes text one shell word.
func quote(text string) string {
	if shellWord.MatchString(text) {
		return text
	}
	return wording.SingleQuoted(text)
}
