package main

import (
	"cmp"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// kind is the declaration of one kind of event.
type kind struct {
	Name   string
	Doc    string // starts with Name
	Number int
	Group  string
	From   []string // the roles that report it
	Fields []field  // each in a slot of its own
}

// field is one field of a kind.
type field struct {
	Name    string
	Type    string
	Comment string
	Slot    string // a key of slotTypes
	tag     reflect.StructTag
}

// slotTypes has the type of each part of an event.Event that can hold a field.
var slotTypes = map[string]string{
	"Partition":   "id.Partition",
	"Topic":       "id.Topic",
	"Index":       "uint16",
	"Mirror":      "id.Mirror",
	"Peer":        "id.Node",
	"From":        "uint8",
	"To":          "uint8",
	"Cause":       "uint8",
	"LeaderEpoch": "int32",
	"BatchEpoch":  "int32",
	"Sequence":    "int32",
	"Offset":      "int64",
	"End":         "int64",
	"ProducerID":  "int64",
	"Op":          "uint32",
	"Digest":      "uint64",
	"Batch":       "*record.Batch",
}

var directive = regexp.MustCompile(`^//event:kind number=(\d+) group=(\w+) from=([a-z,-]+)$`)

// readKinds returns the kinds that the Go files in dir declare. They are in the order of their numbers, which count from 1.
func readKinds(dir string) ([]kind, error) {
	paths, err := filepath.Glob(filepath.Join(dir, "*.go"))
	if err != nil {
		return nil, err
	}
	var kinds []kind
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		declared, err := readFile(path)
		if err != nil {
			return nil, err
		}
		kinds = append(kinds, declared...)
	}
	if len(kinds) == 0 {
		return nil, fmt.Errorf("%s declares no kind", dir)
	}
	slices.SortStableFunc(kinds, func(a, b kind) int { return cmp.Compare(a.Number, b.Number) })
	for i, k := range kinds {
		if i > 0 && k.Number == kinds[i-1].Number {
			return nil, fmt.Errorf("%s: %s and %s both have number %d", dir, kinds[i-1].Name, k.Name, k.Number)
		}
		if k.Number != i+1 {
			return nil, fmt.Errorf("%s: %s has number %d, but the next free number is %d", dir, k.Name, k.Number, i+1)
		}
	}
	return kinds, nil
}

// readFile returns the kinds of one file. Every exported struct is a kind.
func readFile(path string) ([]kind, error) {
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, path, nil, parser.ParseComments)
	if err != nil {
		return nil, err
	}
	var kinds []kind
	for _, decl := range file.Decls {
		general, ok := decl.(*ast.GenDecl)
		if !ok || general.Tok != token.TYPE {
			continue
		}
		for _, spec := range general.Specs {
			name := spec.(*ast.TypeSpec).Name
			body, ok := spec.(*ast.TypeSpec).Type.(*ast.StructType)
			if !ok || !name.IsExported() {
				continue
			}
			k, err := readKind(name.Name, general.Doc, body)
			if err != nil {
				return nil, fmt.Errorf("%s:%d: %s: %w", path, positions.Position(name.Pos()).Line, name.Name, err)
			}
			kinds = append(kinds, k)
		}
	}
	return kinds, nil
}

func readKind(name string, doc *ast.CommentGroup, body *ast.StructType) (kind, error) {
	k := kind{Name: name, Doc: oneLine(doc)}
	if !strings.HasPrefix(k.Doc, name+" ") {
		return k, errors.New("the doc comment must start with the name")
	}
	match := directive.FindStringSubmatch(doc.List[len(doc.List)-1].Text)
	if match == nil {
		return k, errors.New("the doc comment must end with //event:kind number=N group=GROUP from=ROLES")
	}
	number, err := strconv.ParseUint(match[1], 10, 8)
	if err != nil {
		return k, fmt.Errorf("number %s does not fit an event.Kind", match[1])
	}
	k.Number = int(number)
	k.Group = match[2]
	k.From = strings.Split(match[3], ",")
	for _, declared := range body.Fields.List {
		f, err := readField(declared)
		if err != nil {
			return k, err
		}
		k.Fields = append(k.Fields, f)
	}
	return k, k.validate()
}

func readField(declared *ast.Field) (field, error) {
	if len(declared.Names) != 1 {
		return field{}, errors.New("declare one named field per line")
	}
	f := field{
		Name:    declared.Names[0].Name,
		Type:    types.ExprString(declared.Type),
		Comment: oneLine(declared.Comment),
	}
	if declared.Tag != nil {
		f.tag = reflect.StructTag(strings.Trim(declared.Tag.Value, "`"))
	}
	f.Slot = cmp.Or(f.tag.Get("slot"), f.Name)
	return f, nil
}

// eventField returns the field of event.Event that contains a slot.
func eventField(slot string) string {
	if slot == "Topic" || slot == "Index" {
		return "Partition"
	}
	return slot
}

func oneLine(comment *ast.CommentGroup) string {
	return strings.Join(strings.Fields(comment.Text()), " ")
}

var (
	lowerThenUpper  = regexp.MustCompile(`([a-z])([A-Z])`)
	initialismEnded = regexp.MustCompile(`([A-Z])([A-Z][a-z])`)
)

// words returns the words of a Go name in lower case, joined by separator.
func words(name, separator string) string {
	name = lowerThenUpper.ReplaceAllString(name, "${1}"+separator+"${2}")
	name = initialismEnded.ReplaceAllString(name, "${1}"+separator+"${2}")
	return strings.ToLower(name)
}
