package main

import (
	"os"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	_ "mirrorsim/cmd/dev/testenv"
)

const (
	header = `package a; import ("testing"; "mirrorsim/env"; other "mirrorsim/env"; "pgregory.net/rapid")` + "\n"
	long   = "func TestX(t *testing.T) { env.Long(t) }\n"
)

// pick returns the arguments for a suite of a module whose package a has TestQuick and the given declarations.
func pick(suite, declarations string) (string, error) {
	return goTestArguments(fstest.MapFS{
		"a/a_test.go":          {Data: []byte(header + declarations)},
		"a/quick_test.go":      {Data: []byte(header + "func TestQuick(t *testing.T) { _ = env.Plain(t).size }")},
		"env/env.go":           {Data: []byte(`package env; import "testing"; func Long() { testing.Short() }; func Plain() {}`)},
		"a/testdata/a_test.go": {Data: []byte(header + long)},
		"nested/go.mod":        {},
		"nested/a_test.go":     {Data: []byte(header + long)},
	}, []string{suite})
}

func TestSuites(t *testing.T) {
	for _, c := range []struct{ name, suite, declarations, want string }{
		{"direct", "long", "func TestX() { if testing.Short() {} }", "TestX"},
		{"other package", "long", long, "TestX"},
		{"renamed import", "long", "func TestX() { other.Long() }", "TestX"},
		{"dot import", "long", `import . "mirrorsim/env"; func TestX() { Long() }`, "TestX"},
		{"recursive helpers", "long", "func TestX() { f() }; func f() { size() }; func size() { f(); env.Long() }", "TestX"},
		{"variable", "long", "var cases, _ = []func(){env.Long}, 0; func TestX() { cases[0]() }", "TestX"},
		{"method", "long", "func (*lab[T]) run() { env.Long() }; func open() *lab[int]; func TestX() { open().run() }", "TestX"},
		{"rapid", "long", "func TestX() { rapid.Check() }; func TestY() { rapid.MakeCheck() }", "TestX|TestY"},
		{"fuzz target and example", "long", "func FuzzX() { rapid.MakeFuzz() }; func Example() { env.Long() }", "Example|FuzzX"},
		{"TestMain", "long", "func TestMain() { env.Long() }", "TestQuick"},
		{"init", "long", "func init() { env.Long() }", "TestQuick"},
		{"slow test", "long", long + "//test:slow\nfunc TestY() { env.Long() }", "TestX"},
		{"slow test with a race mark", "race", "//test:slow\n//test:race\n" + long, "TestX"},
		{"mark", "race", long + "// A comment.\n//\n//test:race\nfunc TestY() {}", "TestY"},
	} {
		t.Run(c.name, func(t *testing.T) {
			got, err := pick(c.suite, c.declarations)
			if want := "-run=^(" + c.want + ")$ mirrorsim/a"; err != nil || got != want {
				t.Errorf("got %q, %v; want %q", got, err, want)
			}
		})
	}
}

func TestMistakesAreRefused(t *testing.T) {
	const badMark = "a/a_test.go:2:1: want exactly //test:race"
	for _, c := range []struct{ name, suite, declarations, want string }{
		{"unknown suite", "quick", long, "long or race"},
		{"empty suite", "race", long, "has no test"},
		{"syntax error", "long", "func {", "a/a_test.go:2:"},
		{"misspelled mark", "race", "//test:rcae\n" + long, badMark},
		{"mark with a space", "race", "// test:race\n" + long, badMark},
		{"slow mark with a space", "long", "// test:slow\n" + long, badMark},
		{"detached mark", "race", "//test:race\n\n" + long, badMark},
		{"mark on a helper", "race", "//test:race\nfunc helper() {}", badMark},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got, err := pick(c.suite, c.declarations); err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("got %q, %v; want the error %q", got, err, c.want)
			}
		})
	}
}

// An internal package may rely on the tests of the package that owns it. The development tools in cmd need no race test.
func TestPackagesWithGoroutinesHaveARaceTest(t *testing.T) {
	root := os.DirFS("../../..")
	m, err := readModule(root)
	if err != nil {
		t.Fatal(err)
	}
	raced := map[string]bool{}
	for _, test := range raceTests(m) {
		raced[test.pkg] = true
	}
	goroutine := regexp.MustCompile(`(?m)^\s+go \w|\.Go\(func`)
	found := 0
	err = walkSources(root, func(name string, text []byte) error {
		isTool := strings.HasPrefix(name, "cmd/") && !strings.HasPrefix(name, "cmd/mirrorsim/")
		if isTool || strings.HasSuffix(name, "_test.go") || !goroutine.Match(text) {
			return nil
		}
		found++
		pkg := packageOf(name)
		if owner, _, _ := strings.Cut(pkg, "/internal/"); !raced[pkg] && !raced[owner] {
			t.Errorf("%s starts a goroutine; mark a test that runs it with %s", name, raceMark)
		}
		return nil
	})
	if err != nil || found == 0 {
		t.Errorf("found %d files that start a goroutine: %v", found, err)
	}
}
