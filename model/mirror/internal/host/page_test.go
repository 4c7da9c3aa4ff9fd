package host

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
)

var update = flag.Bool("update", false, "rewrite the tables of docs/leader-protocol.md")

// object is a JSON object of the protocol, with the title of its section.
type object struct {
	reflect.Type
	title string
}

var objects = []object{
	{reflect.TypeFor[leader.Input](), "input"},
	{reflect.TypeFor[leader.Output](), "answer"},
	{reflect.TypeFor[leader.Command](), "command"},
	{reflect.TypeFor[leader.Access](), "access"},
	{reflect.TypeFor[leader.View](), "view"},
	{reflect.TypeFor[leader.Replication](), "replication"},
	{reflect.TypeFor[leader.Config](), "config"},
	{reflect.TypeFor[leader.Record](), "record"},
	{reflect.TypeFor[kip1279.LME](), "LME"},
	{reflect.TypeFor[leader.Fetched](), "fetched"},
	{reflect.TypeFor[kip1279.Log](), "log"},
	{reflect.TypeFor[kip1279.EpochEntry](), "epoch entry"},
	{reflect.TypeFor[kip1279.EpochEnd](), "epoch end"},
	{reflect.TypeFor[kip1279.Batch](), "batch"},
	{reflect.TypeFor[kip1279.OpenTransaction](), "open transaction"},
}

// enumerations are the string types that have a table of their values.
var enumerations = []object{
	{reflect.TypeFor[kip1279.State](), "state"},
	{reflect.TypeFor[kip1279.Desired](), "desired"},
	{reflect.TypeFor[leader.Reason](), "reason"},
	{reflect.TypeFor[kip1279.BatchType](), "batch type"},
	{reflect.TypeFor[leader.MarkerAccess](), "marker access"},
}

var kindType = reflect.TypeFor[leader.Kind]()

func TestLeaderProtocolPage(t *testing.T) {
	const path = "../../../../docs/leader-protocol.md"
	const begin, end = "<!-- generated: go test ./model/mirror/internal/host -run Page -update -->\n", "\n<!-- end of generated -->"
	page, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	d := readDeclarations(t)
	want := d.kindTables() + d.objectTables() + d.stringTables()
	head, rest, _ := strings.Cut(string(page), begin)
	got, tail, ok := strings.Cut(rest, end)
	if *update && ok {
		if err := os.WriteFile(path, []byte(head+begin+want+end+tail), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s is out of date; run make generate (-generated +page):\n%s", path, diff)
	}
}

// The page takes the fields of each kind of input from the kind's comment, so the comment must name all that a host has sent.
func TestEachKindDocumentsItsInputFields(t *testing.T) {
	d := readDeclarations(t)
	kinds := d.constantsOf(kindType)
	for _, line := range storedLines[struct{ Input map[string]json.RawMessage }](t, ">") {
		kind := kinds[slices.IndexFunc(kinds, func(c constant) bool { return `"`+c.value+`"` == string(line.Input["kind"]) })]
		documented := d.inputKeys(kind)
		for _, f := range d.fields(reflect.TypeFor[leader.Input]()) {
			if line.Input[f.key] != nil && f.key != "kind" && f.key != "view" && !slices.Contains(documented, f.key) {
				t.Errorf("the comment on %s does not say that its input has %s", kind.name, f.Name)
			}
		}
	}
}

// inputSentence is how the comment on a kind lists the fields of its input.
var inputSentence = regexp.MustCompile(`(The reply|It) (comes at once, and )?has [^.]*`)

// inputKeys returns the fields that an input of a kind may have besides kind and view.
func (d *declarations) inputKeys(kind constant) (keys []string) {
	sentences := inputSentence.FindAllString(strings.Join(strings.Fields(kind.comment), " "), -1)
	names := goName.FindAllString(strings.Join(sentences, " "), -1)
	for _, f := range d.fields(reflect.TypeFor[leader.Input]()) {
		if slices.Contains(names, f.Name) {
			keys = append(keys, f.key)
		}
	}
	return keys
}

func (d *declarations) kindTables() string {
	inputs := "\n## Inputs that are not replies\n\n" + header("Kind", "Fields", "Meaning")
	requests := "\n## Requests\n\n" + header("Kind", "Fields", "Meaning")
	others := "\n## Commands without a reply\n\n" + header("Kind", "Fields", "Meaning")
	for _, c := range d.constantsOf(kindType) {
		keys, isCommand := fieldsOf[leader.Kind(c.value)]
		commandFields := d.typedKeys(reflect.TypeFor[leader.Command](), keys)
		inputFields := d.typedKeys(reflect.TypeFor[leader.Input](), d.inputKeys(c))
		meaning := d.prose(c.name, c.comment)
		switch {
		case slices.Contains(requestKinds[:], leader.Kind(c.value)):
			requests += row(code(c.value), commandFields, meaning)
		case isCommand:
			others += row(code(c.value), commandFields, meaning)
		default:
			inputs += row(code(c.value), inputFields, meaning)
		}
	}
	return inputs + requests + others
}

// typedKeys lists some fields of an object with their JSON types.
func (d *declarations) typedKeys(t reflect.Type, keys []string) string {
	var list []string
	for _, f := range d.fields(t) {
		if slices.Contains(keys, f.key) {
			list = append(list, code(f.key)+": "+d.jsonType(f.Type))
		}
	}
	if len(list) == 0 {
		return "None"
	}
	return strings.Join(list, "<br>")
}

func (d *declarations) objectTables() string {
	text := "\n## Objects\n"
	for _, o := range objects {
		fields := d.fields(o.Type)
		summary, _, _ := strings.Cut(d.comments[o.Name()], "\n\n") // later paragraphs are for callers in Go
		text += heading(o) + d.prose(o.Name(), summary, fields...) + "\n\n" + header("Field", "Type", "Meaning")
		for _, f := range fields {
			text += row(code(f.key), d.jsonType(f.Type), d.prose(f.Name, f.comment, fields...))
		}
	}
	return text
}

func (d *declarations) stringTables() string {
	text := "\n## Strings\n"
	for _, e := range enumerations {
		columns, isReason := []string{"Value", "Meaning"}, e.Type == reflect.TypeFor[leader.Reason]()
		if isReason {
			columns = append(columns, "Retried without the operator")
		}
		text += heading(e) + header(columns...)
		for _, c := range d.constantsOf(e.Type) {
			cells := []string{code(fmt.Sprintf("%q", c.value)), d.prose(c.name, c.comment)}
			if isReason {
				cells = append(cells, map[bool]string{true: "Yes", false: "No"}[leader.Reason(c.value).Retryable()])
			}
			text += row(cells...)
		}
	}
	return text
}

func (d *declarations) jsonType(t reflect.Type) string {
	for _, o := range slices.Concat(objects, enumerations) {
		if o.Type == t {
			return fmt.Sprintf("[%s](#%s)", o.title, strings.ReplaceAll(strings.ToLower(o.title), " ", "-"))
		}
	}
	switch t.Kind() {
	case reflect.Pointer:
		return d.jsonType(t.Elem())
	case reflect.Slice:
		return "list of " + d.jsonType(t.Elem())
	case reflect.Bool:
		return "boolean"
	case reflect.String:
		return "string"
	case reflect.Int:
		return "int64"
	case reflect.Uint8, reflect.Int16, reflect.Int32, reflect.Int64:
		return t.Kind().String()
	default:
		d.t.Errorf("the page has no section for %v", t)
		return ""
	}
}

func heading(o object) string { return "\n### " + strings.ToUpper(o.title[:1]) + o.title[1:] + "\n\n" }

func header(columns ...string) string {
	return row(columns...) + "|" + strings.Repeat("---|", len(columns)) + "\n"
}

func row(cells ...string) string { return "| " + strings.Join(cells, " | ") + " |\n" }
