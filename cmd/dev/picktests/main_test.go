package main

import (
	"os"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
)

const (
	header = "package a\n"
	test   = "func TestX(t *testing.T) {}\n"
	marked = raceMark + "\n" + test
)

// pick returns the arguments for a module whose package a has TestUnmarked and the given declarations.
func pick(declarations string) (string, error) {
	return goTestArguments(fstest.MapFS{
		"a/a_test.go":          {Data: []byte(header + declarations)},
		"a/unmarked_test.go":   {Data: []byte(header + "func TestUnmarked(t *testing.T) {}")},
		"a/testdata/a_test.go": {Data: []byte(header + marked)},
		"nested/go.mod":        {},
		"nested/a_test.go":     {Data: []byte(header + marked)},
	})
}

func TestOnlyMarkedTestsArePicked(t *testing.T) {
	got, err := pick(test + "// A comment.\n//\n//test:race\nfunc TestY() {}\n//test:race\nfunc FuzzZ() {}")
	if want := "-run=^(FuzzZ|TestY)$ mirrorsim/a"; err != nil || got != want {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
}

func TestMistakesAreRefused(t *testing.T) {
	const badMark = "a/a_test.go:2:1: want exactly //test:race"
	for _, c := range []struct{ name, declarations, want string }{
		{"no mark", test, "no test is marked"},
		{"syntax error", "func {", "a/a_test.go:2:"},
		{"misspelled mark", "//test:rcae\n" + test, badMark},
		{"mark with a space", "// test:race\n" + test, badMark},
		{"detached mark", "//test:race\n\n" + test, badMark},
		{"mark on a helper", "//test:race\nfunc helper() {}", badMark},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got, err := pick(c.declarations); err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("got %q, %v; want the error %q", got, err, c.want)
			}
		})
	}
}

// An internal package may rely on the tests of the package that owns it. The development tools in cmd need no race test.
func TestPackagesWithGoroutinesHaveARaceTest(t *testing.T) {
	root := os.DirFS("../../..")
	tests, err := markedTests(root)
	if err != nil {
		t.Fatal(err)
	}
	raced := map[string]bool{}
	for _, test := range tests {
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
