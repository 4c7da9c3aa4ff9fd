package shrink

import (
	"reflect"
	"slices"

	"mirrorsim/scenarios/format"
)

// cut is a part of a topology that goes together with the steps that name it.
type cut struct {
	partitions int // every topic keeps at most this many; 0 keeps all
	topics     []string
	clients    []string
}

// from returns s without the cut, or nil if an expectation is about a step that is gone. A step with the text failing keeps its count.
// The result may not parse.
func (x cut) from(s *format.Scenario, failing string) *format.Scenario {
	c := *s
	c.Clients = slices.DeleteFunc(slices.Clone(s.Clients), func(c format.Client) bool { return slices.Contains(x.clients, c.Name) })
	c.Topics = slices.DeleteFunc(slices.Clone(s.Topics), func(t format.Topic) bool { return x.hasTopic(t.Name) })
	for i := range c.Topics {
		if t := &c.Topics[i]; x.partitions > 0 {
			t.Partitions = min(t.Partitions, x.partitions)
		}
	}
	e := stepCutter{cut: x, failing: failing, consumed: map[string][]format.TP{}, unwritten: map[format.TP]int64{}}
	c.Steps = slices.Clone(s.Steps)
	var keep []int
	for i := range c.Steps {
		if e.keeps(&c.Steps[i], 1) {
			keep = append(keep, i)
		}
	}
	return withSteps(&c, keep)
}

func (x cut) hasTopic(name string) bool { return slices.Contains(x.topics, name) }

// isNamedIn reports whether v, an act or a part of one, has a TP or a Client field that the cut removes.
func (x cut) isNamedIn(v reflect.Value) bool {
	if v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
		return x.isNamedIn(v.Elem())
	}
	if v.Kind() != reflect.Struct {
		return false
	}
	if v.Type() == reflect.TypeFor[format.TP]() {
		return x.hasTopic(v.FieldByName("Topic").String()) || x.partitions > 0 && v.FieldByName("Partition").Int() >= int64(x.partitions)
	}
	for i := range v.NumField() {
		if v.Type().Field(i).Name == "Client" && slices.Contains(x.clients, v.Field(i).String()) || x.isNamedIn(v.Field(i)) {
			return true
		}
	}
	return false
}

// stepCutter applies a cut to steps, in their order.
type stepCutter struct {
	cut
	failing   string
	consumed  map[string][]format.TP // by client, so far
	unwritten map[format.TP]int64    // the records of the produce steps that are gone, by partition, on whichever cluster
}

// keeps reports whether a step that runs the given number of times stays. It replaces an act that must change, because candidates
// share them.
func (e *stepCutter) keeps(step *format.Step, times int) bool {
	named := e.isNamedIn(reflect.ValueOf(step.Do))
	switch a := step.Do.(type) {
	case *format.Repeat:
		repeat := format.Repeat{Count: a.Count}
		for _, inner := range a.Body {
			if e.keeps(&inner, times*a.Count) {
				repeat.Body = append(repeat.Body, inner)
			}
		}
		step.Do = &repeat
		return len(repeat.Body) > 0
	case *format.Operate:
		request := *a
		request.Topics = slices.DeleteFunc(slices.Clone(a.Topics), e.hasTopic)
		step.Do = &request
		return len(request.Topics) > 0 || len(a.Topics) == 0
	case *format.Consume:
		e.consumed[a.Client] = append(e.consumed[a.Client], a.From)
	case *format.Produce:
		if named {
			e.unwritten[format.TP{Topic: a.To.Topic, Partition: a.To.Partition}] += int64(times * a.Count)
		}
	case *format.Until:
		if read, counts := a.Cond.(format.ReadIs); counts && !named && string(a.AppendText(nil)) != e.failing {
			wait := *a
			read.N -= e.unreadable(read.Client)
			wait.Cond, step.Do = read, &wait
			return read.N > 0
		}
	}
	return !named && !slices.ContainsFunc(format.TopicsIn(step.Do), e.hasTopic)
}

// unreadable counts the records that the cut has taken from a client. A wait for them would end the run before its failure.
func (e *stepCutter) unreadable(client string) (n int64) {
	for tp, records := range e.unwritten {
		covers := func(from format.TP) bool {
			return (from.Topic == tp.Topic || from.Topic == format.AllTopics) &&
				(from.Partition == tp.Partition || from.Partition == format.AllPartitions)
		}
		if slices.ContainsFunc(e.consumed[client], covers) {
			n += records
		}
	}
	return n
}
