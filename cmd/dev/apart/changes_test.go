package apart

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

type flag struct{ on bool }

type everyKind struct {
	number int8
	text   string
	array  [2]flag
	empty  []flag
	mixed  []any
	byKey  map[bool]bool
	absent *flag
}

func (x *everyKind) String() string {
	return fmt.Sprintf("%d %q %v %v %v %v %v", x.number, x.text, x.array[0], x.mixed[0], x.mixed[1], x.byKey, x.absent)
}

func TestChangesReachEveryKindAndAreUndone(t *testing.T) {
	x := &everyKind{empty: []flag{}, mixed: []any{flag{on: false}, &flag{}}, byKey: map[bool]bool{false: false}}
	var got []string
	Changes(x, func(path []string) {
		got = append(got, strings.TrimPrefix(strings.Join(path, " "), "everyKind.")+": "+x.String())
	})
	want := []string{
		`number: 1 "" {false} {false} &{false} map[false:false] <nil>`,
		`number: 2 "" {false} {false} &{false} map[false:false] <nil>`,
		`number: 64 "" {false} {false} &{false} map[false:false] <nil>`,
		`text: 0 "x" {false} {false} &{false} map[false:false] <nil>`,
		`array flag.on: 0 "" {true} {false} &{false} map[false:false] <nil>`,
		`empty: 0 "" {false} {false} &{false} map[false:false] <nil>`,
		`mixed flag.on: 0 "" {false} {true} &{false} map[false:false] <nil>`,
		`mixed flag.on: 0 "" {false} {false} &{true} map[false:false] <nil>`,
		`byKey map.key: 0 "" {false} {false} &{false} map[true:false] <nil>`,
		`byKey map.value: 0 "" {false} {false} &{false} map[false:true] <nil>`,
		`absent: 0 "" {false} {false} &{false} map[false:false] &{false}`,
	}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("(-want +got)\n%s", d)
	}
	if x.absent != nil {
		t.Error("the last change is not undone")
	}
}
