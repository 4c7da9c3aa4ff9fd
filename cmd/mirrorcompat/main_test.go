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
