package main

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"text/template"
)

// historyFile is the body of scenarios/history/kinds.go.
var historyFile = template.Must(template.New("history").Parse(`
// rows has the format of each kind's lines.
var rows = [event.Kinds]row{
{{- range .}}
	event.{{.Name}}: {
		doc: {{printf "%q" .Doc}},
		from: []Role{ {{.Roles}} },
		fields: []field{
		{{- range .Fields}}{{if .Stored}}
			{ {{.Row}} },
		{{- end}}{{end}}
		},
	},
{{- end}}
}
`))

// Roles returns the history.Role constants of the nodes that report the kind.
func (k kind) Roles() (string, error) {
	constants := map[string]string{
		"broker":       "Broker",
		"metadata-log": "MetadataLog",
		"controller":   "Controller",
		"client":       "Client",
		"admin":        "Admin",
		"any":          "Broker, MetadataLog, Controller, Client, Admin",
	}
	var roles []string
	for _, role := range k.From {
		if constants[role] == "" {
			return "", fmt.Errorf("%s: unknown role %q", k.Name, role)
		}
		roles = append(roles, constants[role])
	}
	return strings.Join(roles, ", "), nil
}

// Stored reports whether history files have the field.
func (f field) Stored() bool { return f.tag.Get("file") != "-" }

// Row returns the elements of the field's history.field literal.
func (f field) Row() (string, error) {
	name, option, _ := strings.Cut(f.tag.Get("file"), ",")
	form, err := f.form()
	if err != nil {
		return "", fmt.Errorf("field %s: %w", f.Name, err)
	}
	row := fmt.Sprintf("name: %q, slot: slot%s, form: %s", cmp.Or(name, words(f.Name, "_")), f.Slot, form)
	switch {
	case option == "":
	case option != "optional":
		return "", fmt.Errorf("field %s: unknown option %q in the file tag", f.Name, option)
	case f.Type == "id.Node":
		row += ", optional: true, none: int64(id.None)"
	default:
		row += ", optional: true"
	}
	if f.Comment != "" {
		row += ", means: " + strconv.Quote(f.Comment)
	}
	return row, nil
}

// typeForms has the variables of scenarios/history that read and write the types with a form of their own.
var typeForms = map[string]string{
	"bool":               "flag",
	"uint64":             "digest",
	"id.Partition":       "partition",
	"id.Topic":           "topic",
	"id.Mirror":          "mirror",
	"id.Cluster":         "cluster",
	"id.Set":             "brokers",
	"id.Duration":        "duration",
	"*record.Batch":      "wholeBatch",
	"event.TopicFlags":   "flags",
	"event.AdminRequest": "adminWords",
	"point.Point":        "pointWords",
	"record.ConfigKey":   "configWords",
	"record.Reason":      "reasonWords",
	"wire.API":           "apiWords",
	"wire.Code":          "codeWords",
}

// form returns the expression for the field's history.form.
func (f field) form() (string, error) {
	if form := cmp.Or(f.tag.Get("form"), typeForms[f.Type]); form != "" {
		return form, nil
	}
	switch {
	case f.Type == "id.Node" && f.tag.Get("role") == "any":
		return "anyNode", nil
	case f.Type == "id.Node":
		return cmp.Or(f.tag.Get("role"), "broker"), nil
	case strings.Contains(f.Type, "."):
		return "enumeration[" + f.Type + "]()", nil
	}
	return f.numberForm()
}

// numberForm returns the form of an integer field. An open end of its range is the limit of its slot or of JSON numbers.
func (f field) numberForm() (string, error) {
	least, most, ok := strings.Cut(cmp.Or(f.tag.Get("range"), "0.."), "..")
	if !ok {
		return "", fmt.Errorf("range %q is not LEAST..MOST", f.tag.Get("range"))
	}
	limits := map[string]string{"uint8": "1<<8 - 1", "uint16": "1<<16 - 1", "int32": "1<<31 - 1", "uint32": "1<<32 - 1"}
	limit := cmp.Or(limits[slotTypes[f.Slot]], "maxOffset")
	return fmt.Sprintf("number(%s, %s)", cmp.Or(least, "-("+limit+")"), cmp.Or(most, limit)), nil
}
