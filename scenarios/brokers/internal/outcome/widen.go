package outcome

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/scenarios/format"
)

// A finding's scenario is minimal: it has one partition, one topic and one client of each kind. A fix that handles only the first of
// several, or that confuses a topic with its mirror, would pass it. A widening adds the second.

// A Widening is one way to widen a scenario.
type Widening struct {
	Adds  string // in words
	apply func(*draft) (changed bool)
}

// Widenings are all that there are.
var Widenings = []Widening{
	{"a second partition", (*draft).doublePartitions},
	{"a second topic that stays mirrored", (*draft).addBystanders},
	{"a second transaction or group", (*draft).doubleClients},
}

// draft is a scenario whose steps are lines of text. It has no `until` steps, which scripts ignore.
type draft struct {
	format.Scenario
	lines []string
	last  string // a final `live` step, which has to stay last
}

// Widen returns s after the widening, or nil if s has nothing that it applies to. The result has no timing or expectations of its own.
func (w Widening) Widen(s *format.Scenario) (*format.Scenario, error) {
	d := &draft{Scenario: *s}
	for _, due := range s.Unroll()[1:] {
		switch due.Step.Do.(type) {
		case *format.Until, *format.Describe:
		case *format.Live:
			d.last = due.Step.String()
		default:
			d.lines = append(d.lines, due.Step.String())
		}
	}
	d.Topics, d.Clients = slices.Clone(s.Topics), slices.Clone(s.Clients)
	if !w.apply(d) {
		return nil, nil
	}
	d.Steps, d.Expect, d.Wrong = nil, nil, nil
	text := string(d.AppendText(nil)) + strings.Join(append(d.lines, d.last), "\n") + "\n"
	wide, err := format.Parse(s.Name, []byte(text))
	if err != nil {
		return nil, err
	}
	wide.Wrong = s.Wrong
	return wide, nil
}

// repeat follows each line that has a word for which twin returns another, by a copy with those words replaced.
func (d *draft) repeat(twin func(word string) string) {
	var lines []string
	for _, line := range d.lines {
		words := strings.Fields(line)
		twins := make([]string, len(words))
		for i, word := range words {
			twins[i] = twin(word)
		}
		lines = append(lines, line)
		if !slices.Equal(twins, words) {
			lines = append(lines, strings.Join(twins, " "))
		}
	}
	d.lines = lines
}

// doublePartitions gives each topic of one partition another, on which every step is repeated. Topics that grow are left alone.
func (d *draft) doublePartitions() bool {
	var doubled []string
	for i, t := range d.Topics {
		grows := Has(d.Steps, func(a *format.CreatePartitions) bool { return slices.Contains(a.Topics, t.Name) })
		if t.Partitions == 1 && !grows && !format.Internal(t.Name) {
			d.Topics[i].Partitions = 2
			doubled = append(doubled, t.Name)
		}
	}
	d.repeat(func(word string) string {
		for _, topic := range doubled {
			if cluster, first := strings.CutSuffix(word, "/"+topic+"-0"); first {
				return cluster + "/" + topic + "-1"
			}
		}
		return word
	})
	return len(doubled) > 0
}

// doubleClients repeats the steps of each client for which brokers keep state.
func (d *draft) doubleClients() bool {
	twins := map[string]string{}
	for _, c := range d.Clients {
		if c.Kind == format.Transactional || c.Kind == format.Group {
			twin := c
			twin.Name += "-twin"
			twins[c.Name] = twin.Name
			d.Clients = append(d.Clients, twin)
		}
	}
	d.repeat(func(word string) string {
		if twin, ok := twins[word]; ok {
			return twin
		}
		return word
	})
	return len(twins) > 0
}

// addBystanders gives each mirror that the steps start a topic of its own. It is started first, and takes a record last.
func (d *draft) addBystanders() bool {
	var starts, writes []string
	for i, m := range d.Mirrors {
		started := Has(d.Steps, func(a *format.Operate) bool {
			return a.Request == format.StartTopics && a.Mirror.Name == m.Name && d.FindMirror(a.Mirror).To == m.To
		})
		if !started || m.Absent {
			continue
		}
		topic := format.Topic{Name: fmt.Sprint("bystander", i), On: m.From, Partitions: 1, Replicas: 1}
		writer := format.Client{Name: fmt.Sprint("writer", i), Kind: format.Producer, On: m.From}
		d.Topics = append(d.Topics, topic)
		d.Clients = append(d.Clients, writer)
		starts = append(starts, fmt.Sprintf("start %s in %s/%s", topic.Name, m.To, m.Name))
		writes = append(writes, fmt.Sprintf("produce %s %s/%s-0 1", writer.Name, m.From, topic.Name))
	}
	d.lines = slices.Concat(starts, d.lines, writes)
	return len(starts) > 0
}
