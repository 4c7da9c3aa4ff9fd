package operands

import (
	"reflect"

	"mirrorsim/scenarios/format"
)

// Operands are the things that a statement names, in the order of its fields.
type Operands struct {
	Partitions []format.TP // including whole topics, and without their brokers
	Topics     []string    // the topics that are named without a cluster; a * names none
	Clients    []string
}

// Of returns the operands of an action, a condition or an expectation. Package format gives a field the same name in every
// statement, so a new statement needs no case here. The targets of a fault are left out, since a fault step cannot fail.
func Of(statement any) (o Operands) {
	walk("", reflect.ValueOf(statement), func(field string, value any) {
		switch x := value.(type) {
		case format.TP:
			if x.Node = ""; x != (format.TP{}) {
				o.Partitions = append(o.Partitions, x)
			}
		case string:
			switch {
			case x == "":
			case field == "Client", field == "Group":
				o.Clients = append(o.Clients, x)
			case field == "Topic", field == "Topics":
				o.Topics = append(o.Topics, x)
			case field == "Patterns": // a pattern may be the name of a topic or of a group
				o.Topics, o.Clients = append(o.Topics, x), append(o.Clients, x)
			}
		case bool:
			if field == "All" && x {
				o.Topics = nil
			}
		}
	})
	return o
}

// Parts returns a statement and every value in it. They include the condition that an until, a format.Becomes or a whole topic wraps.
func Parts(statement any) (parts []any) {
	walk("", reflect.ValueOf(statement), func(_ string, value any) { parts = append(parts, value) })
	return parts
}

// walk visits v and the values in its exported fields, each with the name of its field. It does not look into a format.TP.
func walk(field string, v reflect.Value, visit func(field string, value any)) {
	switch {
	case !v.IsValid() || !v.CanInterface():
	case v.Kind() == reflect.Pointer, v.Kind() == reflect.Interface:
		walk(field, v.Elem(), visit)
	case v.Kind() == reflect.Slice:
		for i := range v.Len() {
			walk(field, v.Index(i), visit)
		}
	default:
		visit(field, v.Interface())
		if v.Kind() == reflect.Struct && v.Type() != reflect.TypeFor[format.TP]() {
			for f, inner := range v.Fields() {
				walk(f.Name, inner, visit)
			}
		}
	}
}

// Writable is the condition of `until writable`, whose type package format does not export.
type Writable interface{ AwaitsWritable() }
