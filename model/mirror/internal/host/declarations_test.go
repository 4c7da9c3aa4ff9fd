package host

import (
	"cmp"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"mirrorsim/model/leader"
)

// declarations has the documented types and string constants of the packages leader and kip1279, for docs/leader-protocol.md.
type declarations struct {
	t         *testing.T
	comments  map[string]string // by the name of a struct type, or by Type.Field
	constants []constant        // in source order
}

type constant struct{ typeName, name, value, comment string }

func readDeclarations(t *testing.T) *declarations {
	t.Helper()
	d := &declarations{t: t, comments: map[string]string{}}
	for _, dir := range []string{"leader", "kip1279"} {
		paths, err := filepath.Glob("../../../" + dir + "/*.go")
		if err != nil {
			t.Fatal(err)
		}
		for _, path := range slices.DeleteFunc(paths, func(path string) bool { return strings.HasSuffix(path, "_test.go") }) {
			file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ParseComments)
			if err != nil {
				t.Fatal(err)
			}
			for _, decl := range file.Decls {
				if decl, ok := decl.(*ast.GenDecl); ok {
					d.add(decl)
				}
			}
		}
	}
	return d
}

func (d *declarations) add(decl *ast.GenDecl) {
	for _, spec := range decl.Specs {
		switch spec := spec.(type) {
		case *ast.TypeSpec:
			if s, ok := spec.Type.(*ast.StructType); ok {
				d.comments[spec.Name.Name] = decl.Doc.Text()
				for _, f := range s.Fields.List {
					for _, name := range f.Names {
						d.comments[spec.Name.Name+"."+name.Name] = cmp.Or(f.Doc, f.Comment).Text()
					}
				}
			}
		case *ast.ValueSpec:
			if typeName, ok := spec.Type.(*ast.Ident); ok && decl.Tok == token.CONST && len(spec.Values) == 1 {
				if literal, ok := spec.Values[0].(*ast.BasicLit); ok && literal.Kind == token.STRING {
					value, _ := strconv.Unquote(literal.Value) // the parser has checked it
					d.constants = append(d.constants, constant{typeName.Name, spec.Names[0].Name, value, cmp.Or(spec.Doc, spec.Comment).Text()})
				}
			}
		}
	}
}

func (d *declarations) constantsOf(t reflect.Type) []constant {
	return slices.DeleteFunc(slices.Clone(d.constants), func(c constant) bool { return c.typeName != t.Name() })
}

// field is a field of a JSON object.
type field struct {
	reflect.StructField
	key     string
	comment string
}

// fields returns the JSON fields of a struct, including those of embedded structs.
func (d *declarations) fields(t reflect.Type) (fields []field) {
	for f := range t.Fields() {
		if f.Anonymous {
			fields = append(fields, d.fields(f.Type)...)
			continue
		}
		key, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		fields = append(fields, field{f, key, d.comments[t.Name()+"."+f.Name]})
	}
	return fields
}

var (
	// goName matches what may be a Go name, with its qualifiers.
	goName = regexp.MustCompile(`\b(kip1279\.)?[A-Z]\w*(\.[A-Z]\w*)*`)
	// mixedCase matches a name that is no English word.
	mixedCase = regexp.MustCompile(`[a-z][A-Z]|[A-Z]{2}[a-z]{2}|\.`)
	// article precedes the term LME, as opposed to the field.
	article = regexp.MustCompile(`\b([Aa]n|[Tt]he) $`)
	// subject is the start of a doc comment, after the name, that a table does without.
	subject = regexp.MustCompile(`^(is|says that) `)
	// configName matches the names of Kafka's configs and internal topics.
	configName = regexp.MustCompile(`\b[a-z]+(\.[a-z]+){2,}\b|__\w+`)
)

// otherNames are the Go names that are neither JSON fields nor strings of the protocol, with the page's words for them.
var otherNames = map[string]string{
	"Machine":                    "machine",
	"Step":                       "step",
	"Input":                      "input",
	"Output":                     "answer",
	"TimedOut":                   code(string(leader.TimedOut)),
	"None":                       "-1",
	"kip1279.Machine.Legal":      "[Legal](rules.md#legal)",
	"kip1279.FetchRules.OnFetch": "[OnFetch](rules.md#onfetch)",
	"kip1279.Markers":            "[Markers](rules.md#markers)",
}

// kafkaNames are Kafka's own, and stay as they are.
var kafkaNames = []string{"RecoverMirrorTopics", "LeaderEpochFileCache"}

// prose rewrites the comment on a Go name for a reader of JSON. Where a name is ambiguous, a field of scope wins over a constant, and a
// constant over a field of another object.
func (d *declarations) prose(name, comment string, scope ...field) string {
	text := strings.Join(strings.Fields(comment), " ")
	if text == "" {
		d.t.Errorf("%s has no comment", name)
		return ""
	}
	if rest, ok := strings.CutPrefix(text, name+" "); ok {
		text = subject.ReplaceAllString(rest, "")
	}
	text = strings.NewReplacer("[", "", "]", "", " nil", " absent").Replace(text)
	text = configName.ReplaceAllString(text, "`$0`")
	var b strings.Builder
	end := 0
	for _, at := range goName.FindAllStringIndex(text, -1) {
		b.WriteString(text[end:at[0]])
		if word := text[at[0]:at[1]]; word == "LME" && article.MatchString(text[:at[0]]) {
			b.WriteString(word)
		} else {
			b.WriteString(d.jsonName(word, scope))
		}
		end = at[1]
	}
	text = b.String() + text[end:]
	return strings.ToUpper(text[:1]) + strings.TrimSuffix(text[1:], ".") + "."
}

func (d *declarations) jsonName(word string, scope []field) string {
	if other, ok := otherNames[word]; ok {
		return other
	}
	if i := slices.IndexFunc(scope, func(f field) bool { return f.Name == word }); i >= 0 {
		return code(scope[i].key)
	}
	for _, e := range append([]object{{Type: kindType}}, enumerations...) {
		for _, c := range d.constantsOf(e.Type) {
			if c.name == strings.TrimPrefix(word, "kip1279.") {
				return code(c.value)
			}
		}
	}
	for _, o := range objects {
		for _, f := range d.fields(o.Type) {
			switch word {
			case f.Name:
				return code(f.key)
			case o.Name() + "." + f.Name:
				return code(o.title + "." + f.key)
			}
		}
	}
	if mixedCase.MatchString(word) && !slices.Contains(kafkaNames, word) {
		d.t.Errorf("a comment has the Go name %s, which means nothing to a reader of JSON", word)
	}
	return word
}

func code(word string) string { return "`" + word + "`" }
