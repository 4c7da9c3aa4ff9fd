package main

import (
	"slices"
	"strings"
	"text/template"
)

// kindsFile is the body of model/event/kinds.go.
var kindsFile = template.Must(template.New("kinds").Parse(`
// The kinds. Package typed has a struct of the same name for each, which documents its fields.
const (
{{- range .}}
	// {{.Doc}}
	{{.Name}} Kind = {{.Number}}
{{- end}}

	// Kinds is one more than the highest kind.
	Kinds int = {{len .}} + 1
)

var groups = [Kinds]Group{
{{- range .}}
	{{.Name}}: {{.Group}}Events,
{{- end}}
}

var schemas = [Kinds]Schema{
{{- range .}}
	{{.Name}}: { {{printf "%q" .FileName}}, {{printf "%#v" .Schema}} },
{{- end}}
}

// values returns the fields of e with the types that package typed gives them.
func (e *Event) values() []value {
	switch e.Kind {
	{{- range .}}
	case {{.Name}}:
		return []value{
		{{- range .Fields}}
			{ {{printf "%q" .Label}}, {{.UnpackedInEvent}} },
		{{- end}}
		}
	{{- end}}
	}
	return nil
}
`))

// FileName returns the kind's name in history files.
func (k kind) FileName() string { return words(k.Name, "-") }

// Schema returns the Fields of the kind's event.Schema.
func (k kind) Schema() []string {
	var entries, seen []string
	for _, f := range k.Fields {
		name := eventField(f.Slot)
		switch {
		case slices.Contains(seen, name): // the second half of Partition
		case name == f.Name:
			entries = append(entries, name)
		default:
			entries = append(entries, name+":"+f.Label())
		}
		seen = append(seen, name)
	}
	return entries
}

// Label returns the field's name in words.
func (f field) Label() string { return words(f.Name, " ") }

// UnpackedInEvent is Unpacked for code in package event.
func (f field) UnpackedInEvent() string { return strings.TrimPrefix(f.Unpacked(), "event.") }
