package about_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

func TestASubjectGivesItsFactsToTheViolation(t *testing.T) {
	p := id.Partition{Topic: id.NewTopic(0, 1), Index: 2}
	names := &id.Names{Clusters: []string{"A", "B"}, Nodes: []string{"a0", "b0", "b1"}, Topics: map[id.Topic]string{p.Topic: "t"}}
	b := &record.Batch{Base: 7, Last: 8, LeaderEpoch: 3, Records: []record.Record{{Key: 5}, {Key: 6}}}
	subject := about.Partition(names, symptom.MissingRecord, 1, p).On(2, id.None, 1).Batch(b)
	want := symptom.Detail{Symptom: symptom.MissingRecord, Cluster: 1, Peer: 1, Topic: p.Topic, Partition: p, Brokers: id.SetOf(1, 2),
		Client: id.None, Offset: 7, Epoch: 3, Key: 5, Transaction: -1}
	if diff := cmp.Diff(want, subject.Violation("", [2]string{}, [2]uint64{}).Detail); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if got := subject.Replica(); got != "B/t-2 on b1" {
		t.Errorf("the replica is %q", got)
	}
}

// A subject cannot be made without a symptom, so a check can only lack one by making its violation in another way.
func TestEveryCheckGivesItsSymptom(t *testing.T) {
	const root = "../.."
	files := token.NewFileSet()
	err := filepath.WalkDir(root, func(path string, _ fs.DirEntry, err error) error {
		name := strings.TrimPrefix(filepath.ToSlash(path), root+"/")
		if err != nil || filepath.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") || name == "internal/about/subject.go" {
			return err
		}
		file, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		for n := range ast.Preorder(file) {
			if bypassesSubject(n) {
				t.Errorf("%v: make this violation from an about.Subject", files.Position(n.Pos()))
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

// bypassesSubject reports whether n is a literal or a variable of type Violation.
func bypassesSubject(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.CompositeLit:
		return isNamed(n.Type, "property", "Violation")
	case *ast.ValueSpec:
		return isNamed(n.Type, "property", "Violation")
	}
	return false
}

// isNamed reports whether e is a name, with or without its package.
func isNamed(e ast.Expr, pkg, name string) bool {
	if selector, ok := e.(*ast.SelectorExpr); ok {
		return isNamed(selector.X, "", pkg) && selector.Sel.Name == name
	}
	ident, ok := e.(*ast.Ident)
	return ok && ident.Name == name
}
