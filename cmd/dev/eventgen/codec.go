package main

import (
	"fmt"
	"slices"
	"text/template"
)

// codecFile is the body of model/event/typed/codec.go.
var codecFile = template.Must(template.New("codec").Funcs(template.FuncMap{"accessors": accessors}).Parse(`
// Unpack returns the struct of e's kind, for a type switch. It returns nil if the kind is unknown.
func Unpack(e *event.Event) Event {
	switch e.Kind {
	{{- range .}}
	case event.{{.Name}}:
		return As{{.Name}}(e)
	{{- end}}
	}
	return nil
}
{{range accessors .}}
// {{.Name}} returns the {{.Name}} field of e, and whether its kind has one.
func {{.Name}}(e *event.Event) ({{.Type}}, bool) {
	switch e.Kind {
	{{- range .Cases}}
	case event.{{.Kind}}:
		return {{.Value}}, true
	{{- end}}
	}
	return {{.Zero}}, false
}
{{end}}
{{- range .}}
// As{{.Name}} unpacks e. It panics if e is of another kind.
func As{{.Name}}(e *event.Event) {{.Name}} {
	if e.Kind != event.{{.Name}} {
		panic(wrongKind{e.Kind, event.{{.Name}}})
	}
	return {{.Name}}{
	{{- range .Fields}}
		{{.Name}}: {{.Unpacked}},
	{{- end}}
	}
}

// Pack returns the packed form of x.
func (x {{.Name}}) Pack() event.Event {
	return event.Event{
		Kind: event.{{.Name}},
	{{- range .Packed}}
		{{.}},
	{{- end}}
	}
}

// String describes x on one line.
func (x {{.Name}}) String() string { return x.Pack().Description() }
{{end}}`))

// Unpacked returns the expression for the field's value in the event.Event e.
func (f field) Unpacked() string {
	slot := "e." + f.Slot
	if eventField(f.Slot) != f.Slot {
		slot = "e.Partition." + f.Slot
	}
	switch f.Type {
	case slotTypes[f.Slot]:
		return slot
	case "bool":
		return slot + " != 0"
	case "id.Partition":
		return fmt.Sprintf("id.Partition{Topic: id.Topic(%[1]s >> 16), Index: uint16(%[1]s)}", slot)
	}
	return f.Type + "(" + slot + ")"
}

// packed returns the expression for the slot's value, given the struct x.
func (f field) packed() string {
	value := "x." + f.Name
	valueType := f.Type
	switch f.Type {
	case slotTypes[f.Slot]:
	case "bool":
		value, valueType = "id.Bit("+value+")", "uint8"
	case "id.Partition":
		value, valueType = value+".Word()", "uint32"
	}
	if valueType == slotTypes[f.Slot] {
		return value
	}
	return slotTypes[f.Slot] + "(" + value + ")"
}

// Packed returns the elements of the event.Event literal for the struct x.
func (k kind) Packed() []string {
	var elements []string
	var halves string
	for _, f := range k.Fields {
		element := f.Slot + ": " + f.packed()
		if eventField(f.Slot) != f.Slot {
			halves += element + ", "
			continue
		}
		elements = append(elements, element)
	}
	if halves != "" {
		elements = append(elements, "Partition: id.Partition{"+halves+"}")
	}
	if !slices.ContainsFunc(k.Fields, func(f field) bool { return f.Slot == "Peer" }) {
		elements = append(elements, "Peer: id.None") // zero is a node
	}
	return elements
}

// accessor is a function that reads the field of one name from any kind that has it.
type accessor struct {
	Name  string
	Type  string
	Zero  string
	Cases []accessorCase
}

type accessorCase struct {
	Kind  string
	Value string
}

// accessors returns the accessors of the fields that readers need without knowing the kind.
func accessors(kinds []kind) []accessor {
	list := []accessor{
		{Name: "Op", Type: "uint32", Zero: "0"},
		{Name: "Cluster", Type: "id.Cluster", Zero: "0"},
		{Name: "Code", Type: "wire.Code", Zero: "0"},
		{Name: "LeaderEpoch", Type: "int32", Zero: "0"},
		{Name: "Batch", Type: "*record.Batch", Zero: "nil"},
	}
	for i := range list {
		a := &list[i]
		for _, k := range kinds {
			for _, f := range k.Fields {
				if f.Name == a.Name {
					a.Cases = append(a.Cases, accessorCase{k.Name, f.Unpacked()})
				}
			}
		}
	}
	return list
}
