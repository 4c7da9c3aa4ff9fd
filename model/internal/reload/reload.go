package reload

import (
	"fmt"
	"reflect"
	"slices"

	"mirrorsim/model/assert"
)

// Same asserts that live equals loaded apart from the volatile fields ("type.field"), and names the first field that differs.
func Same[T any](what string, live, loaded *T, volatile ...string) {
	if diff := compare(reflect.ValueOf(live).Elem(), reflect.ValueOf(loaded).Elem(), volatile); diff != nil {
		assert.That(false, what+": "+reflect.TypeFor[T]().Name()+diff().Error())
	}
}

// difference describes where two values differ. It is a function so that a difference in a volatile field formats no message.
type difference func() error

// compare returns the first difference between two values of one type, or nil.
func compare(live, loaded reflect.Value, volatile []string) difference {
	switch {
	case live.Kind() == reflect.Struct:
		return compareFields(live, loaded, volatile)
	case live.Kind() == reflect.Slice:
		return compareElements(live, loaded, volatile)
	case live.Equal(loaded):
		return nil
	}
	return func() error { return fmt.Errorf(" is %v, but %v after the reload", live, loaded) }
}

// compareFields compares two structs. It looks up a field's name only if the field differs, because the lookup is slow.
func compareFields(live, loaded reflect.Value, volatile []string) difference {
	for i := range live.NumField() {
		a, b := live.Field(i), loaded.Field(i)
		if equalScalars(a, b) {
			continue
		}
		diff := compare(a, b, volatile)
		if diff == nil {
			continue
		}
		name := live.Type().Field(i).Name
		if !slices.Contains(volatile, live.Type().Name()+"."+name) {
			return func() error { return fmt.Errorf(".%s%w", name, diff()) }
		}
	}
	return nil
}

// compareElements compares two slices. A nil slice equals an empty one.
func compareElements(live, loaded reflect.Value, volatile []string) difference {
	if live.Len() != loaded.Len() {
		return func() error { return fmt.Errorf(" has length %d, but %d after the reload", live.Len(), loaded.Len()) }
	}
	for i := range live.Len() {
		if diff := compare(live.Index(i), loaded.Index(i), volatile); diff != nil {
			return func() error { return fmt.Errorf("[%d]%w", i, diff()) }
		}
	}
	return nil
}

// equalScalars reports whether a and b are equal integers or booleans, as most fields are. It is a shortcut: true implies that compare
// finds no difference, and false decides nothing.
func equalScalars(a, b reflect.Value) bool {
	switch {
	case a.CanInt():
		return a.Int() == b.Int()
	case a.CanUint():
		return a.Uint() == b.Uint()
	case a.Kind() == reflect.Bool:
		return a.Bool() == b.Bool()
	}
	return false
}
