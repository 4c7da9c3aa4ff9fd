package pages

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/scenarios/format"
)

// modelFunction matches a name such as `model/controller.Controller.revise`, as its directory and its function or method.
var modelFunction = regexp.MustCompile("`(model/[a-z0-9/]+)\\.([\\w.]+)`")

// functionsIn returns the names of a package's functions, and those of its methods as Type.name.
func functionsIn(dir string) map[string]bool {
	names := map[string]bool{}
	for _, path := range must(filepath.Glob(root + dir + "/*.go")) {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		for _, decl := range must(parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)).Decls {
			if f, ok := decl.(*ast.FuncDecl); ok && f.Recv == nil {
				names[f.Name.Name] = true
			} else if ok {
				names[strings.TrimPrefix(types.ExprString(f.Recv.List[0].Type), "*")+"."+f.Name.Name] = true
			}
		}
	}
	return names
}

// A reader checks a fix against the code, so each rule names a function, and a rename must not leave the page behind.
func TestEveryRuleOfAFixNamesAFunctionOfTheModel(t *testing.T) {
	functions, item := map[string]map[string]bool{}, regexp.MustCompile(`(?m)^\d+\. `)
	for _, e := range must(rank()).Modelled() {
		rules := item.Split(e.Rules(), -1)
		if len(rules) > 1 {
			rules = rules[1:] // the words before the list
		}
		for _, rule := range rules {
			if !modelFunction.MatchString(rule) {
				t.Errorf("%s: this rule names no function: %q", e.Name, rule)
			}
		}
		for _, match := range modelFunction.FindAllStringSubmatch(e.Story+e.Fix.Text+e.Cost.Text, -1) {
			dir, name := match[1], match[2]
			if functions[dir] == nil {
				functions[dir] = functionsIn(dir)
			}
			if !functions[dir][name] {
				t.Errorf("%s: %s has no function %s", e.Name, dir, name)
			}
		}
	}
}

func TestEveryKafkaBugSaysHowItsFixWasTested(t *testing.T) {
	for _, e := range must(rank()).Modelled() {
		if e.Finding.Class == "kafka" && e.Tested() == "" {
			t.Errorf(`%s has no "Tested:" paragraph`, e.Name)
		}
	}
}

func TestAParagraphEndsAtTheNextLabel(t *testing.T) {
	e := &entry{Scenario: &format.Scenario{Story: "Steps.\nFinding: A flaw.\nRules:\n1. One.\n2. Two.\nTested: Once,\n\nand not again."}}
	want := []string{"Steps.", "A flaw.", "", "1. One.\n2. Two.", "Once,\n\nand not again."}
	if d := cmp.Diff(want, []string{e.Outline(), e.Explanation(), e.Note(), e.Rules(), e.Tested()}); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
}
