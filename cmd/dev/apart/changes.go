package apart

import (
	"reflect"
	"slices"
)

// Changes changes each field of *x alone, calls visit while the change is in force, and undoes it. The path has an element "Type.field"
// for each struct on the way to the field.
//
// Bools and integers change as in [Collisions], a string grows, and a nil pointer gets a zero value. Changes follows every pointer and
// interface, so x must have no cycle. It takes the first entry of an array or slice, but every entry if they are interfaces, and the
// keys and values of a map. A field that it cannot change, such as an empty slice or a function, is visited once, unchanged.
func Changes[T any](x *T, visit func(path []string)) {
	changeEach(reflect.ValueOf(x).Elem(), nil, visit)
}

func changeEach(v reflect.Value, path []string, visit func([]string)) {
	v = settable(v)
	switch kind := v.Kind(); {
	case kind == reflect.Struct:
		for i := range v.NumField() {
			changeEach(v.Field(i), append(slices.Clip(path), v.Type().Name()+"."+v.Type().Field(i).Name), visit)
		}
	case kind == reflect.Pointer && v.IsNil():
		v.Set(reflect.New(v.Type().Elem()))
		visit(path)
		v.SetZero()
	case kind == reflect.Pointer:
		changeEach(v.Elem(), path, visit)
	case kind == reflect.Interface && !v.IsNil():
		original := v.Elem()
		value := copyOf(original)
		changeEach(value, path, func(path []string) {
			v.Set(value)
			visit(path)
			v.Set(original)
		})
	case (kind == reflect.Slice || kind == reflect.Array) && v.Len() > 0:
		changeEach(v.Index(0), path, visit)
		for i := 1; i < v.Len() && v.Type().Elem().Kind() == reflect.Interface; i++ {
			changeEach(v.Index(i), path, visit)
		}
	case kind == reflect.Map && v.Len() > 0:
		for _, key := range v.MapKeys() {
			changeEntry(v, key, path, visit)
		}
	case kind == reflect.String:
		original := v.String()
		v.SetString(original + "x")
		visit(path)
		v.SetString(original)
	default:
		changes := flips(v, "")
		for _, c := range changes {
			c.do()
			visit(path)
			c.do()
		}
		if len(changes) == 0 {
			visit(path)
		}
	}
}

// changeEntry changes the key, and then the value, of one entry of the map m. Their paths go on with "map.key" and "map.value".
func changeEntry(m, key reflect.Value, path []string, visit func([]string)) {
	value := m.MapIndex(key)
	newKey, newValue := copyOf(key), copyOf(value)
	replaced := func(path []string) {
		displaced := m.MapIndex(newKey)
		m.SetMapIndex(key, reflect.Value{})
		m.SetMapIndex(newKey, newValue)
		visit(path)
		m.SetMapIndex(newKey, displaced)
		m.SetMapIndex(key, value)
	}
	changeEach(newKey, append(slices.Clip(path), "map.key"), replaced)
	changeEach(newValue, append(slices.Clip(path), "map.value"), replaced)
}

func copyOf(v reflect.Value) reflect.Value {
	c := reflect.New(v.Type()).Elem()
	c.Set(v)
	return c
}
