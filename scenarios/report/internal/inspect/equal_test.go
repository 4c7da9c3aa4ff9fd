package inspect

import (
	"reflect"
	"testing"
)

func TestEqualComparesEveryField(t *testing.T) {
	wantEveryFieldCompared(t, Partition.Equal)
	wantEveryFieldCompared(t, func(r, s Replica) bool { return r.Equal(&s) })
}

func wantEveryFieldCompared[T any](t *testing.T, equal func(a, b T) bool) {
	t.Helper()
	for _, field := range reflect.VisibleFields(reflect.TypeFor[T]()) {
		var zero, changed T
		switch v := reflect.ValueOf(&changed).Elem().FieldByIndex(field.Index); {
		case field.Anonymous: // its fields follow
			continue
		case v.Kind() == reflect.String:
			v.SetString("x")
		case v.Kind() == reflect.Slice:
			v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		case v.Kind() == reflect.Pointer:
			v.Set(reflect.New(v.Type().Elem()))
		default:
			v.SetInt(1)
		}
		if equal(zero, changed) || !equal(changed, changed) {
			t.Errorf("%T.Equal does not compare %s", zero, field.Name)
		}
	}
}
