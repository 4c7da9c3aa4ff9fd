package main

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"
)

// module writes a module with the packages a and b and returns its directory.
func module(t *testing.T, a, b string) string {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(dir, fstest.MapFS{
		"go.mod": {Data: []byte("module m\ngo 1.26\n")},
		"a/a.go": {Data: []byte("package a;" + a)},
		"b/b.go": {Data: []byte("package b;" + b)},
	}); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestChanges(t *testing.T) {
	const (
		typeT = "type T struct{ X int }; func (T) M() {};"
		alias = `import "m/b"; type T = b.T;`
		rest  = "func F(T) {}; const C = 1"
	)
	released := module(t, typeT+rest, "")
	for _, c := range []struct {
		name, a, b string
		exit       int
		want       string
	}{
		{"moved behind an alias", alias + rest, typeT, 0, "3 released names, 0 incompatible"},
		{"moved and lost a field", alias + rest, "type T struct{}; func (T) M() {}", 1, "T(m/a).X: removed"},
		{"moved and lost a method", alias + rest, "type T struct{ X int }", 1, "M: removed"},
		{"moved without an alias", "", typeT + rest, 1, "F(m/a): removed"},
		{"renumbered", typeT + "func F(T) {}; const C = 2", "", 1, "value changed from 1 to 2"},
		{"does not compile", rest, "", 2, "undefined: T"},
	} {
		t.Run(c.name, func(t *testing.T) {
			var out strings.Builder
			if exit := run([]string{released, module(t, c.a, c.b)}, &out); exit != c.exit || !strings.Contains(out.String(), c.want) {
				t.Errorf("exit %d, want %d and %q:\n%s", exit, c.exit, c.want, &out)
			}
		})
	}
}

func TestNewNamesMustBeListed(t *testing.T) {
	const (
		releasedA = "type T struct{ X int }; type I interface{ M(); sealed() }; " +
			"type hidden struct{ next *hidden }; func F() *hidden { return nil }"
		currentA = `import "m/internal/c"
			type T struct{ X, Y, z int; base; Nested [1]struct{ N int } }; func (*T) M() {}; func (T) m() {}
			type base struct{ Promoted int }
			type I interface{ M(); N(); sealed() }
			type hidden struct{ next *hidden; Next *hidden }; func F() *hidden { return nil }
			type Alias = c.C; const C, d = 1, 2; var V T`
		added = `m/a.Alias
m/a.Alias.Field
m/a.C
m/a.F.Next
m/a.I.N
m/a.T.M
m/a.T.Nested
m/a.T.Nested.N
m/a.T.Promoted
m/a.T.Y
m/a.V
m/b.G
m/b.G.Value
`
	)
	released, current := module(t, releasedA, ""), module(t, currentA, "type G[E any] struct{ Value E }")
	if err := os.CopyFS(current, fstest.MapFS{
		"internal/c/c.go": {Data: []byte("package c; type C struct{ Field int }; func Internal() {}")},
		"cmd/main.go":     {Data: []byte("package main; func main() {}; func Command() {}")},
		"empty":           {},
		"complete":        {Data: []byte("# comment\n\n" + added)},
		"stale":           {Data: []byte(added + "m/a.Missing\nm/a.T.X\nm/a.V\n")},
	}); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		list, suffix string
		exit         int
	}{
		{"empty", "add these lines to " + current + "/empty:\n" + added, 1},
		{"complete", "0 incompatible changes\n", 0},
		{"stale", "Remove these lines from " + current + "/stale:\nm/a.Missing\nm/a.T.X\nm/a.V\n", 1},
		{"absent", "", 2},
	} {
		var out strings.Builder
		if exit := run([]string{released, current, current + "/" + c.list}, &out); exit != c.exit || !strings.HasSuffix(out.String(), c.suffix) {
			t.Errorf("%s: exit %d, want %d and %q:\n%s", c.list, exit, c.exit, c.suffix, &out)
		}
	}
}

func TestExposedInternalType(t *testing.T) {
	exposing := func(fields string) string {
		dir := module(t, `import "m/internal/c"; var V c.C`, "")
		if err := os.CopyFS(dir, fstest.MapFS{"internal/c/c.go": {Data: []byte("package c; type C struct{" + fields + "}")}}); err != nil {
			t.Fatal(err)
		}
		return dir
	}
	released := exposing("X int")
	for fields, want := range map[string]string{"X int": " 0 incompatible", "": ".X: removed"} {
		var out strings.Builder
		if run([]string{released, exposing(fields)}, &out); !strings.Contains(out.String(), want) {
			t.Errorf("struct{%s}: want %q:\n%s", fields, want, &out)
		}
	}
}
