package protocol

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// outsideLeader are the decisions that package mirror or Reference reads, and that take full effect with any leader.
var outsideLeader = []string{
	// The host follows them.
	"lookup-over", "source-lacks", "recreated-topic", "coordinator-read", "offset-after-stop", "fetch-bound", "source-leader",
	// The broker's manager follows them when it answers a request.
	"offset-clamp", "offset-floor", "lag-sign", "state-check", "repeat-request", "start-topic",
	// The source's answer to a fetch, the log's producer state and the coordinator follow them.
	"fetch-above", "reset-scope", "illegal-edge",
}

// selectors returns the names after a dot in n.
func selectors(n ast.Node) (names []string) {
	ast.Inspect(n, func(n ast.Node) bool {
		if s, ok := n.(*ast.SelectorExpr); ok {
			names = append(names, s.Sel.Name)
		}
		return true
	})
	return names
}

// methodsOfConfig returns the selectors in each method of Config.
func methodsOfConfig(t *testing.T) map[string][]string {
	methods := map[string][]string{}
	for _, file := range sources(t) {
		for _, decl := range file.Decls {
			f, ok := decl.(*ast.FuncDecl)
			if !ok || f.Recv == nil || f.Name.Name == "fields" {
				continue
			}
			receiver := f.Recv.List[0].Type
			if star, ok := receiver.(*ast.StarExpr); ok {
				receiver = star.X
			}
			if name, ok := receiver.(*ast.Ident); ok && name.Name == "Config" {
				methods[f.Name.Name] = selectors(f.Body)
			}
		}
	}
	return methods
}

// methodsCalledByMirror returns the methods of Config that package mirror calls, directly or through one another.
func methodsCalledByMirror(t *testing.T) map[string]bool {
	methods, called := methodsOfConfig(t), map[string]bool{}
	var visit func(names []string)
	visit = func(names []string) {
		for _, name := range names {
			if body, ok := methods[name]; ok && !called[name] {
				called[name] = true
				visit(body)
			}
		}
	}
	files, err := filepath.Glob("../mirror/*.go")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range slices.DeleteFunc(files, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		visit(selectors(file))
	}
	return called
}

// A decision that is in neither list would be ignored silently under another leader.
func TestEveryDecisionOfTheBuiltInLeaderIsClassified(t *testing.T) {
	called := methodsCalledByMirror(t)
	known := 0
	for i, d := range Decisions() {
		read := called[readers[reflect.TypeFor[Config]().Field(i).Name]]
		inside, outside := slices.Contains(leaderSide, d.Name), slices.Contains(outsideLeader, d.Name)
		if inside || outside {
			known++
		}
		if read != (inside || outside) || inside && outside {
			t.Errorf("%s: read by package mirror: %t; in leaderSide: %t; in outsideLeader: %t", d.Name, read, inside, outside)
		}
	}
	if listed := len(leaderSide) + len(outsideLeader); known != listed {
		t.Errorf("the lists have %d names, of which %d are distinct decisions", listed, known)
	}
}

func TestLeaderSideNamesOnlyChangedDecisionsOfTheLeader(t *testing.T) {
	base, err := Revision("hardened")
	if err != nil {
		t.Fatal(err)
	}
	c := base
	for _, x := range [][2]string{{"D1", "none"}, {"offset-clamp", "none"}, {"stop-bump", base.Get("stop-bump")}} {
		if err := c.Set(x[0], x[1]); err != nil {
			t.Fatal(err)
		}
	}
	if got := c.LeaderSide(&base); !slices.Equal(got, []string{"marker"}) {
		t.Errorf("LeaderSide = %v, want marker", got)
	}
}
