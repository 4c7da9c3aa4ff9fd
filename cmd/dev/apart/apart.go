package apart

import (
	"fmt"
	"reflect"
	"slices"
	"testing"
	"unsafe"
)

// Found answers a function that takes what Collisions answers: each collision fails the test, and so do fewer changes than least.
func Found(t testing.TB, least int) func(list []string, tried int) {
	return func(list []string, tried int) {
		t.Helper()
		for _, what := range list {
			t.Error(what)
		}
		if tried < least {
			t.Errorf("only %d changes", tried)
		}
	}
}

// Collisions are the changes that a state does not tell apart, each in a sentence, and how many changes were tried. make answers
// a pointer to a value, always the same, and state its state. Every field of the value is changed alone: a bool is turned round,
// a number is changed in its bits 1, 2 and 64, a list gets one entry more; and so are the fields of structs, of what pointers to
// types of the value's own package point at, and of the first entry of a list. Maps, functions and interfaces are left alone,
// and so are the fields of those paths, as ".readers.asking".
func Collisions[T any](make func() *T, state func(*T) []byte, leftOut ...string) (list []string, tried int) {
	changesOf := func(x *T) []change {
		f := finder{home: reflect.TypeFor[T]().PkgPath(), leftOut: leftOut}
		f.find(reflect.ValueOf(x).Elem(), "")
		return f.changes
	}
	by := map[string]string{string(state(make())): "no change"}
	tried = len(changesOf(make()))
	for i := range tried {
		x := make()
		c := changesOf(x)[i]
		c.do()
		s := string(state(x))
		if other, taken := by[s]; taken {
			list = append(list, fmt.Sprintf("a change of %s and %s make the same state", c.what, other))
		}
		by[s] = "one of " + c.what
	}
	return list, tried
}

// change is a change of one field.
type change struct {
	what string
	do   func()
}

// finder goes through a value and notes the changes of its fields.
type finder struct {
	home    string // the package whose pointers are followed
	leftOut []string
	changes []change
}

func (f *finder) find(v reflect.Value, path string) {
	if slices.Contains(f.leftOut, path) {
		return
	}
	v = settable(v)
	add := func(what string, do func()) { f.changes = append(f.changes, change{path + what, do}) }
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			f.find(v.Field(i), path+"."+v.Type().Field(i).Name)
		}
	case reflect.Pointer:
		if !v.IsNil() && v.Elem().Type().PkgPath() == f.home {
			f.find(v.Elem(), path)
		}
	case reflect.Slice:
		// A list of pointers or interfaces gets no entry more: it would be nil.
		entry := v.Type().Elem()
		if entry.Kind() != reflect.Pointer && entry.Kind() != reflect.Interface && !slices.Contains(f.leftOut, path+" in length") {
			add(" in length", func() { v.Set(reflect.Append(v, reflect.Zero(entry))) })
		}
		if v.Len() > 0 {
			f.find(v.Index(0), path)
		}
	default:
		f.changes = append(f.changes, flips(v, path)...)
	}
}

// settable returns v in a form that can be set even if its name is not exported.
func settable(v reflect.Value) reflect.Value {
	return reflect.NewAt(v.Type(), unsafe.Pointer(v.UnsafeAddr())).Elem()
}

// flips returns the changes of a bool or an integer, and none for any other kind. Each change is its own inverse.
func flips(v reflect.Value, path string) (changes []change) {
	add := func(what string, do func()) { changes = append(changes, change{path + what, do}) }
	switch v.Kind() {
	case reflect.Bool:
		add("", func() { v.SetBool(!v.Bool()) })
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		for _, bit := range []int64{1, 2, 64} {
			add(fmt.Sprint(" by ", bit), func() { v.SetInt(v.Int() ^ bit) })
		}
	case reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		for _, bit := range []uint64{1, 2, 64} {
			add(fmt.Sprint(" by ", bit), func() { v.SetUint(v.Uint() ^ bit) })
		}
	}
	return changes
}
