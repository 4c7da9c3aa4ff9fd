package suitetest_test

import (
	"reflect"
	"slices"
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// Forks share a ledger, so a reader that added an entry for what it was asked about would change the other fork too.
func TestLookupsCreateNothing(t *testing.T) {
	unknown := id.Partition{Topic: T0.Topic + 9, Index: 9}
	l, untouched := Judge(t, Mirrored().Events).Ledger(), Judge(t, Mirrored().Events).Ledger()
	pt := l.Seek(T0)
	var arguments []reflect.Value
	for _, x := range []any{unknown, unknown.Topic, ClusterB, B0, MirrorM + 1, pt, pt.In[ClusterB]} {
		arguments = append(arguments, reflect.ValueOf(x))
	}
	readers := []reflect.Value{reflect.ValueOf(l), reflect.ValueOf(pt), reflect.ValueOf(pt.In[ClusterB])}
	for field, part := range reflect.ValueOf(l).Elem().Fields() {
		if field.IsExported() {
			readers = append(readers, part.Addr())
		}
	}
	called := 0
	for _, reader := range readers {
		for method, call := range reader.Methods() {
			in, ok := argumentsOf(call.Type(), arguments)
			if !ok || method.Name == "Clone" || method.Name == "Share" {
				continue
			}
			call.Call(in)
			called++
			if !reflect.DeepEqual(l, untouched) {
				t.Fatalf("%v.%s has changed the ledger", reader.Type(), method.Name)
			}
		}
	}
	const fewest = 50
	if called < fewest {
		t.Errorf("only %d methods were called", called)
	}
}

// argumentsOf returns a value for each parameter of a function. A parameter that is a number and has none gets zero.
func argumentsOf(function reflect.Type, values []reflect.Value) (in []reflect.Value, ok bool) {
	for parameter := range function.Ins() {
		zero := reflect.Zero(parameter)
		switch i := slices.IndexFunc(values, func(v reflect.Value) bool { return v.Type() == parameter }); {
		case i >= 0:
			in = append(in, values[i])
		case zero.CanInt() || zero.CanUint():
			in = append(in, zero)
		default:
			return nil, false
		}
	}
	return in, true
}

func TestAClientsEventIsInTheClusterThatItAddresses(t *testing.T) {
	l := Judge(t, Mirrored().Events).Ledger()
	for _, c := range []id.Cluster{ClusterA, ClusterB} {
		e := EventOn(R1, typed.TransactionCalled{Cluster: c})
		if got := l.ClusterOfEvent(&e); got != c {
			t.Errorf("a call to cluster %d is in cluster %d", c, got)
		}
	}
}

func TestAnUnknownPartitionOrClusterIsNotWritable(t *testing.T) {
	l := Judge(t, Mirrored().Events).Ledger()
	if l.PartWritable(l.Seek(id.Partition{}), ClusterA) || l.PartWritable(l.Seek(T0), ledger.NoCluster) {
		t.Error("it is writable")
	}
}
