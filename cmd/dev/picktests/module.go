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

// mark is a line in the doc comment of a test.
type mark string

const (
	raceMark mark = "//test:race"
	slowMark mark = "//test:slow"
)

var (
	testName = regexp.MustCompile(`^(Test|Fuzz|Example)`)
	// likeAMark also matches a misspelled mark, which would otherwise be ignored.
	likeAMark = regexp.MustCompile(`^//test:|^// +test: *(race|slow)`)
)

// symbol is a package-level name. A package shares its symbols with its external tests, and a method is a part of its type.
type symbol struct {
	pkg  string // the import path
	name string
}

// module is what the suites need to know about the source. It ignores build constraints.
type module struct {
	tests  []symbol
	marked map[mark][]symbol   // the tests that have each mark
	users  map[symbol][]symbol // the declarations that mention each symbol
}

func readModule(root fs.FS) (*module, error) {
	m := &module{marked: map[mark][]symbol{}, users: map[symbol][]symbol{}}
	return m, walkSources(root, m.addFile)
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

func (m *module) addFile(name string, text []byte) error {
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, name, text, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	pkg := packageOf(name)
	names := newScope(pkg, file)
	testOfDoc := map[*ast.CommentGroup]symbol{}
	for _, decl := range file.Decls {
		for _, used := range names.mentionedIn(decl) {
			for _, user := range declaredBy(decl) {
				m.users[used] = append(m.users[used], symbol{pkg, user})
			}
		}
		if f, ok := decl.(*ast.FuncDecl); ok && isTest(name, f) {
			test := symbol{pkg, f.Name.Name}
			m.tests = append(m.tests, test)
			testOfDoc[f.Doc] = test
		}
	}
	for _, group := range file.Comments {
		for _, comment := range group.List {
			line := mark(comment.Text)
			if test, ok := testOfDoc[group]; ok && (line == raceMark || line == slowMark) {
				m.marked[line] = append(m.marked[line], test)
			} else if likeAMark.MatchString(comment.Text) {
				return fmt.Errorf("%s: want exactly %s or %s, in the doc comment of a test", positions.Position(comment.Pos()), raceMark, slowMark)
			}
		}
	}
	return nil
}

func isTest(file string, f *ast.FuncDecl) bool {
	return strings.HasSuffix(file, "_test.go") && f.Recv == nil && testName.MatchString(f.Name.Name) && f.Name.Name != "TestMain"
}
