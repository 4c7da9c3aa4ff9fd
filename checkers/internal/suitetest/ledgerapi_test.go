package suitetest_test

import (
	"go/token"
	"reflect"
	"slices"
	"strings"
	"testing"

	"mirrorsim/checkers/ledger"
)

// Whoever writes an invariant must be able to name every type that the documented accessors and fields show.
func TestLedgerShowsOnlyTypesThatUsersCanName(t *testing.T) {
	for _, value := range []any{ledger.Ledger{}, ledger.Topology{}, ledger.Previous{}, ledger.Part{}, ledger.Shadow{}, ledger.LossReport{}} {
		owner := reflect.TypeOf(value)
		for _, field := range reflect.VisibleFields(owner) {
			if field.IsExported() && !nameable(field.Type) {
				t.Errorf("%v.%s has the type %v", owner, field.Name, field.Type)
			}
		}
	}
	for _, owner := range []reflect.Type{reflect.TypeFor[*ledger.Ledger](), reflect.TypeFor[*ledger.Shadow]()} {
		for i := range owner.NumMethod() {
			if method := owner.Method(i); !nameable(method.Type) {
				t.Errorf("%v.%s has the type %v", owner, method.Name, method.Type)
			}
		}
	}
}

// nameable reports whether a program outside this module can write down the type.
func nameable(t reflect.Type) bool {
	var parts []reflect.Type
	switch {
	case t.PkgPath() != "":
		return token.IsExported(t.Name()) && !strings.Contains(t.PkgPath(), "/internal/")
	case t.Kind() == reflect.Func:
		for i := range t.NumIn() {
			parts = append(parts, t.In(i))
		}
		for i := range t.NumOut() {
			parts = append(parts, t.Out(i))
		}
	case slices.Contains([]reflect.Kind{reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map}, t.Kind()):
		parts = append(parts, t.Elem())
	}
	return !slices.ContainsFunc(parts, func(part reflect.Type) bool { return !nameable(part) })
}
