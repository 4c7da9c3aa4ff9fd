package main

import (
	"cmp"
	"fmt"
	"math"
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

// roleConstants has the history.Role constants of each role in a directive.
var roleConstants = map[string]string{
	"broker":       "Broker",
	"metadata-log": "MetadataLog",
	"controller":   "Controller",
	"client":       "Client",
	"admin":        "Admin",
	"any":          "Broker, MetadataLog, Controller, Client, Admin",
}

// Roles returns the history.Role constants of the nodes that report the kind.
func (k kind) Roles() string {
	var roles []string
	for _, role := range k.From {
		roles = append(roles, roleConstants[role])
	}
	return strings.Join(roles, ", ")
}

// Stored reports whether history files have the field.
func (f field) Stored() bool { return f.tag.Get("file") != "-" }

// fileName returns the field's name in history files.
func (f field) fileName() string {
	name, _, _ := strings.Cut(f.tag.Get("file"), ",")
	return cmp.Or(name, words(f.Name, "_"))
}

// Row returns the elements of the field's history.field literal.
func (f field) Row() string {
	row := fmt.Sprintf("name: %q, slot: slot%s, form: %s", f.fileName(), f.Slot, f.form())
	if strings.HasSuffix(f.tag.Get("file"), ",optional") {
		row += ", optional: true"
		if f.Type == "id.Node" {
			row += ", none: int64(id.None)"
		}
	}
	if f.Comment != "" {
		row += ", means: " + strconv.Quote(f.Comment)
	}
	return row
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
func (f field) form() string {
	if form := cmp.Or(f.tag.Get("form"), typeForms[f.Type]); form != "" {
		return form
	}
	switch {
	case f.Type == "id.Node" && f.tag.Get("role") == "any":
		return "anyNode"
	case f.Type == "id.Node":
		return cmp.Or(f.tag.Get("role"), "broker")
	case strings.Contains(f.Type, "."):
		return "enumeration[" + f.Type + "]()"
	}
	least, most := f.bounds()
	return fmt.Sprintf("number(%d, %d)", least, most)
}

// slotLimit returns the greatest number that the field's slot holds.
func (f field) slotLimit() int64 {
	limits := map[string]int64{"uint8": math.MaxUint8, "uint16": math.MaxUint16, "int32": math.MaxInt32, "uint32": math.MaxUint32}
	return cmp.Or(limits[slotTypes[f.Slot]], math.MaxInt64)
}

// bounds returns the range of an integer field. An open end is the limit of its slot.
func (f field) bounds() (least, most int64) {
	from, to, _ := strings.Cut(cmp.Or(f.tag.Get("range"), "0.."), "..")
	least, err := strconv.ParseInt(from, 10, 64)
	if err != nil {
		least = -f.slotLimit()
	}
	most, err = strconv.ParseInt(to, 10, 64)
	if err != nil {
		most = f.slotLimit()
	}
	return least, most
}
