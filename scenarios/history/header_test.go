package history

import (
	"reflect"
	"testing"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
)

// Whatever the checkers are told of the system beforehand comes back from a header.
func TestHeaderHasTheWholeTopology(t *testing.T) {
	want := ledger.Topology{Cluster: []id.Cluster{0, 0}, Names: &id.Names{Nodes: []string{"b0", "b-c0"}, Clusters: []string{"B"},
		Topics: map[id.Topic]string{}, Mirrors: []string{"", "m"}}, Sync: []ledger.SyncLists{{Mirror: 1}}, Controllers: []id.Node{1}}
	want.Options, want.ClusterNumbers = allOptions(t), []int{9}
	v := reflect.ValueOf(&want).Elem()
	for i := range v.NumField() {
		switch f := v.Field(i); f.Kind() {
		case reflect.Bool:
			f.SetBool(true)
		case reflect.Int64, reflect.Int16:
			f.SetInt(7)
		}
		if v.Field(i).IsZero() {
			t.Fatalf("this test sets no %s", v.Type().Field(i).Name)
		}
	}
	got, _, err := headerOf(&want, []Role{Broker, Controller}, "").topology()
	if err != nil {
		t.Fatal(err)
	}
	g := reflect.ValueOf(*got)
	for i := range v.NumField() {
		if name := v.Type().Field(i).Name; name != "Names" && name != "Sync" && !reflect.DeepEqual(v.Field(i).Interface(), g.Field(i).Interface()) {
			t.Errorf("%s is %v, want %v", name, g.Field(i), v.Field(i))
		}
	}
}

// A header has only display names, from which the checkers must learn that two topics had one name in Kafka.
func TestHeaderTellsTheBaseNameOfARecreatedTopic(t *testing.T) {
	first, second := id.NewTopic(0, 1), id.NewTopic(0, 2)
	written := ledger.Topology{Cluster: []id.Cluster{0}, Names: &id.Names{Nodes: []string{"b0"}, Clusters: []string{"B"},
		Topics: map[id.Topic]string{first: "orders", second: "orders#2"}}}
	got, _, err := headerOf(&written, []Role{Broker}, "").topology()
	if err != nil {
		t.Fatal(err)
	}
	if name := got.Names.BaseName(second); name != "orders" {
		t.Errorf("the base name is %s, want orders", name)
	}
}
