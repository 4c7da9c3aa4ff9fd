package testdefaults

import (
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"regexp"
	"strings"
	"testing"
)

func TestDefaultsAndOverrides(t *testing.T) {
	if os.Getenv("MIRRORSIM_PRINT_DEFAULTS") != "" {
		fmt.Printf("short=%t seed=%s\n", testing.Short(), flag.Lookup("rapid.seed").Value)
		return
	}
	t.Setenv("RAPID_SEED", "") // restores the variable after the test
	if err := os.Unsetenv("RAPID_SEED"); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ env, args, want string }{
		{"", "", "short=true seed=1"},
		{"", "-test.short", "short=true seed=1"},
		{"", "-test.short=false", "short=false seed=1"},
		{"RAPID_SEED=0", "", "short=true seed=0"},
		{"RAPID_SEED=5", "-rapid.seed=7", "short=true seed=7"},
	} {
		child := exec.CommandContext(t.Context(), os.Args[0], strings.Fields("-test.run=^TestDefaultsAndOverrides$ "+c.args)...)
		child.Env = append(os.Environ(), strings.Fields("MIRRORSIM_PRINT_DEFAULTS=1 "+c.env)...)
		if out, err := child.CombinedOutput(); err != nil || !strings.HasPrefix(string(out), c.want+"\n") {
			t.Errorf("%s %s: %v, want %q:\n%s", c.env, c.args, err, c.want, out)
		}
	}
}

// Without the import, a package's long tests or fresh seeds would run in a plain go test.
func TestPackagesImportTheDefaults(t *testing.T) {
	needs := regexp.MustCompile(`testing\.Short\(\)|(?m)^(import|\t) ?"pgregory\.net/rapid"`)
	imports := regexp.MustCompile(`"mirrorsim/(cmd/testdefaults|scenarios/internal/testenv)"`)
	root, needed, imported := os.DirFS("../.."), map[string]bool{}, map[string]bool{"cmd/testdefaults": true}
	err := fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() && name != "." && (name == "bin" || entry.Name() == "testdata" || entry.Name()[0] == '.') {
			return fs.SkipDir
		}
		if err != nil || !strings.HasSuffix(name, "_test.go") {
			return err
		}
		text, err := fs.ReadFile(root, name)
		if needs.Match(text) {
			needed[path.Dir(name)] = true
		}
		if imports.Match(text) {
			imported[path.Dir(name)] = true
		}
		return err
	})
	if err != nil || len(needed) < 2 {
		t.Fatalf("found %d packages: %v", len(needed), err)
	}
	for dir := range needed {
		if !imported[dir] {
			t.Errorf(`%s uses rapid or testing.Short; add to one of its test files: import _ "mirrorsim/cmd/testdefaults"`, dir)
		}
	}
}
