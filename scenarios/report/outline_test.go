package report

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/internal/narrate"
)

// TestOutlineRows: what is alike is told once, and what happens to one partition in its order.
func TestOutlineRows(t *testing.T) {
	names := &id.Names{Clusters: []string{"A"}, Nodes: []string{"a0", "a1", "p"}, Topics: map[id.Topic]string{1: "t"}}
	appended := func(p uint16, base int64, origin event.Origin) event.Event {
		batch := record.NewData(1, 0, 0, []record.Record{{Key: 1}}).At(base, 0)
		return typed.Appended{Partition: id.Partition{Topic: 1, Index: p}, Origin: origin, Batch: batch}.Pack()
	}
	data := func(p uint16, base int64) event.Event { return appended(p, base, event.FromClient) }
	copied := appended(0, 0, event.FromLeader)
	ack := func(base int64) event.Event {
		e := typed.ProduceReturned{Partition: id.Partition{Topic: 1}, Broker: 1, BaseOffset: base}.Pack()
		e.Node = 2
		return e
	}
	writable := func(p uint16) event.Event {
		return typed.WritableChanged{Partition: id.Partition{Topic: 1, Index: p}, Writable: true}.Pack()
	}
	readOnly := typed.WritableChanged{Partition: id.Partition{Topic: 1}}.Pack()
	link := func(to id.Node, up bool) event.Event { return typed.LinkSet{To: to, Up: up}.Pack() }
	for _, c := range []struct {
		name   string
		events []event.Event
		want   []string
	}{
		{"offsets that follow", []event.Event{data(0, 0), ack(0), data(0, 1), ack(1), data(0, 2)},
			[]string{"a0 t-0 appends 0-2@0 from a producer", "p t-0 acknowledged at 0-1 by a1"}},
		{"offsets that do not", []event.Event{data(0, 0), data(0, 5)},
			[]string{"a0 t-0 appends 0@0 from a producer", "a0 t-0 appends 5@0 from a producer"}},
		{"base offsets", []event.Event{ack(0), ack(10)}, []string{"p t-0 acknowledged at 0-10 by a1"}},
		{"what followers copy", []event.Event{copied}, nil},
		{"several partitions", []event.Event{writable(0), writable(1), writable(2)}, []string{"a0 t-0, t-1, t-2 is writable"}},
		{"many partitions", []event.Event{writable(10), writable(1), writable(2), writable(3)},
			[]string{"a0 t-1 … t-10 (4) is writable"}},
		{"the order of a partition", []event.Event{writable(0), writable(1), readOnly, writable(0)},
			[]string{"a0 t-0, t-1 is writable", "a0 t-0 is read-only", "a0 t-0 is writable"}},
		{"again", []event.Event{writable(0), writable(0)}, []string{"a0 t-0 is writable (2 times)"}},
		{"links", []event.Event{link(1, false), link(2, false), link(1, true)},
			[]string{"network partition from a0 to all other nodes", "network is restored from a0 to a1"}},
		{"links that were well", []event.Event{link(1, true)}, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := &Outline{tell: &narrate.Teller{Names: names}, said: "0.0s"}
			feed := narrate.NewFeed(make([]id.Cluster, len(names.Nodes)), o.take)
			for i := range c.events {
				feed.Add(nil, &c.events[i])
			}
			feed.Flush()
			for i := range o.rows {
				o.write(&o.rows[i])
			}
			var got []string
			for line := range strings.Lines(o.b.String()) {
				got = append(got, strings.Join(strings.Fields(line), " "))
			}
			if d := cmp.Diff(c.want, got); d != "" {
				t.Errorf("(-want +got)\n%s", d)
			}
		})
	}
}
