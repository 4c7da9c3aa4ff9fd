package child

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// describeUnknownField names an unknown field of an answer, the object that has it, and that object's valid fields. It returns "" if it
// finds none.
func describeUnknownField(line []byte) string {
	return unknownField(line, reflect.TypeFor[answer](), "")
}

// unknownField searches a JSON value that is to be decoded into t. path leads from the answer to the value.
func unknownField(value json.RawMessage, t reflect.Type, path string) string {
	switch t.Kind() {
	case reflect.Pointer:
		return unknownField(value, t.Elem(), path)
	case reflect.Slice:
		var elements []json.RawMessage
		_ = json.Unmarshal(value, &elements) // a value of another type has no elements
		for i, element := range elements {
			if found := unknownField(element, t.Elem(), fmt.Sprintf("%s[%d]", path, i)); found != "" {
				return found
			}
		}
	case reflect.Struct:
		return unknownMember(value, t, path)
	default:
	}
	return ""
}

func unknownMember(object json.RawMessage, t reflect.Type, path string) string {
	var members map[string]json.RawMessage
	_ = json.Unmarshal(object, &members) // a value of another type has no members
	names, types := jsonFields(t)
	for _, key := range slices.Sorted(maps.Keys(members)) {
		i := slices.IndexFunc(names, func(name string) bool { return strings.EqualFold(name, key) }) // as encoding/json matches keys
		if i < 0 {
			return fmt.Sprintf("unknown field %s in %s; the valid fields are %s",
				printable(fmt.Appendf(nil, "%q", key), quotedStderrLine), cmp.Or(path, "the answer"), strings.Join(names, ", "))
		}
		if found := unknownField(members[key], types[i], strings.TrimPrefix(path+"."+names[i], ".")); found != "" {
			return found
		}
	}
	return ""
}

// jsonFields returns the JSON names and the types of a struct's fields, including those of embedded structs.
func jsonFields(t reflect.Type) (names []string, types []reflect.Type) {
	for _, f := range reflect.VisibleFields(t) {
		if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); name != "" {
			names, types = append(names, name), append(types, f.Type)
		}
	}
	return names, types
}
