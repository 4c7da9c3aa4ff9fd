package typed

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// filled returns the struct of kind k with a different value in each field. Signed fields get sign times that value.
func filled(t *testing.T, k event.Kind, sign int64) Event {
	t.Helper()
	blank := event.Event{Kind: k, Peer: id.None}
	x := reflect.New(reflect.TypeOf(Unpack(&blank))).Elem()
	for i := range x.NumField() {
		field := x.Field(i)
		n := i + 2
		switch field.Interface().(type) {
		case bool:
			field.SetBool(true)
		case id.Partition:
			field.Set(reflect.ValueOf(id.Partition{Topic: id.Topic(n), Index: 40}))
		case *record.Batch:
			field.Set(reflect.ValueOf(&record.Batch{Base: 3, Last: 4}))
		default:
			if field.CanInt() {
				field.SetInt(sign * int64(n))
			} else {
				field.SetUint(uint64(n))
			}
		}
	}
	return x.Interface().(Event)
}

func TestEveryKindSurvivesPacking(t *testing.T) {
	for k := event.Kind(1); int(k) < event.Kinds; k++ {
		for _, sign := range []int64{1, -1} {
			want := filled(t, k, sign)
			packed := want.Pack()
			if packed.Kind != k {
				t.Errorf("%T packs as %v", want, packed.Kind)
			}
			if slot := packed.Undeclared(); slot != "" {
				t.Errorf("%T fills %s, which its schema lacks", want, slot)
			}
			if got := Unpack(&packed); got != want {
				t.Errorf("%#v came back as %#v", want, got)
			}
		}
		if k.Group() == 0 {
			t.Errorf("%v is in no group", k)
		}
	}
}

func TestAccessorsReadTheFieldOfTheirName(t *testing.T) {
	accessors := map[string]func(*event.Event) (any, bool){
		"Op":          func(e *event.Event) (any, bool) { return Op(e) },
		"Cluster":     func(e *event.Event) (any, bool) { return Cluster(e) },
		"Code":        func(e *event.Event) (any, bool) { return Code(e) },
		"LeaderEpoch": func(e *event.Event) (any, bool) { return LeaderEpoch(e) },
		"Batch":       func(e *event.Event) (any, bool) { return Batch(e) },
	}
	for k := event.Kind(1); int(k) < event.Kinds; k++ {
		x := filled(t, k, 1)
		packed := x.Pack()
		for name, read := range accessors {
			field := reflect.ValueOf(x).FieldByName(name)
			got, ok := read(&packed)
			if ok != field.IsValid() || ok && got != field.Interface() {
				t.Errorf("%s of %#v is %v, %t", name, x, got, ok)
			}
		}
	}
}

func TestUnknownKind(t *testing.T) {
	for _, k := range []event.Kind{0, event.Kind(event.Kinds)} {
		if x := Unpack(&event.Event{Kind: k}); x != nil || k.Group() != 0 {
			t.Errorf("kind %d unpacks as %v, in group %d", k, x, k.Group())
		}
	}
}

func TestReadingAnotherKindPanics(t *testing.T) {
	defer func() {
		if got := fmt.Sprint(recover()); !strings.Contains(got, "kind started was read as truncated") {
			t.Errorf("the panic is %q", got)
		}
	}()
	started := Started{}.Pack()
	AsTruncated(&started)
}

func ExampleUnpack() {
	e := Truncated{Partition: id.Partition{Topic: 1}, LeaderEpoch: 3, LogEnd: 4, LogEndBefore: 9, Cause: event.AlignedToLME}.Pack()
	switch x := Unpack(&e).(type) {
	case Appended:
		fmt.Println("the log grew to", x.LogEnd)
	case Truncated:
		fmt.Println(x.LogEndBefore-x.LogEnd, "offsets removed by", x)
	}
	// Output: 5 offsets removed by truncated: topic 1 partition 0, leader epoch 3, log end 4, log end before 9, cause aligned
}
