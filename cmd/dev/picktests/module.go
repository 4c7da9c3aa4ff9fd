package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"regexp"
	"strings"
)

const modulePath = "mirrorsim"

// raceMark is a line in the doc comment of a test.
const raceMark = "//test:race"

var (
	testName = regexp.MustCompile(`^(Test|Fuzz|Example)`)
	// likeAMark also matches a misspelled mark, which would otherwise be ignored.
	likeAMark = regexp.MustCompile(`^//test:|^// +test: *race`)
)

// markedTest is a test function that has raceMark.
type markedTest struct {
	pkg  string // the import path
	name string
}

// markedTests returns the marked tests of a module. It ignores build constraints.
func markedTests(root fs.FS) ([]markedTest, error) {
	var tests []markedTest
	err := walkSources(root, func(name string, text []byte) error {
		inFile, err := markedTestsOfFile(name, text)
		tests = append(tests, inFile...)
		return err
	})
	return tests, err
}

// walkSources calls visit for each Go file that the pattern ./... covers.
func walkSources(root fs.FS, visit func(name string, text []byte) error) error {
	return fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		ignored := entry.Name() == "testdata" || strings.ContainsAny(entry.Name()[:1], "._")
		if entry.IsDir() {
			if _, err := fs.Stat(root, path.Join(name, "go.mod")); ignored || err == nil {
				return fs.SkipDir
			}
			return nil
		}
		if ignored || path.Ext(name) != ".go" {
			return nil
		}
		text, err := fs.ReadFile(root, name)
		if err != nil {
			return err
		}
		return visit(name, text)
	})
}

func packageOf(file string) string { return path.Join(modulePath, path.Dir(file)) }

func markedTestsOfFile(name string, text []byte) ([]markedTest, error) {
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, name, text, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	testOfDoc := map[*ast.CommentGroup]markedTest{}
	for _, decl := range file.Decls {
		if f, ok := decl.(*ast.FuncDecl); ok && isTest(name, f) {
			testOfDoc[f.Doc] = markedTest{packageOf(name), f.Name.Name}
		}
	}
	var marked []markedTest
	for _, group := range file.Comments {
		for _, comment := range group.List {
			if test, ok := testOfDoc[group]; ok && comment.Text == raceMark {
				marked = append(marked, test)
			} else if likeAMark.MatchString(comment.Text) {
				return nil, fmt.Errorf("%s: want exactly %s, in the doc comment of a test", positions.Position(comment.Pos()), raceMark)
			}
		}
	}
	return marked, nil
}

func isTest(file string, f *ast.FuncDecl) bool {
	return strings.HasSuffix(file, "_test.go") && f.Recv == nil && testName.MatchString(f.Name.Name) && f.Name.Name != "TestMain"
}
