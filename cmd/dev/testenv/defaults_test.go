package testenv

import (
	"flag"
	"fmt"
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
	imports := regexp.MustCompile(`"mirrorsim/cmd/dev/testenv"`)
	root, needed, imported := os.DirFS("../../.."), map[string]bool{}, map[string]bool{"cmd/dev/testenv": true}
	walkGoFiles(t, root, func(name string) {
		if !strings.HasSuffix(name, "_test.go") {
			return
		}
		text := read(t, root, name)
		if needs.MatchString(text) {
			needed[path.Dir(name)] = true
		}
		if imports.MatchString(text) {
			imported[path.Dir(name)] = true
		}
	})
	if len(needed) < 2 {
		t.Fatalf("found %d packages", len(needed))
	}
	for dir := range needed {
		if !imported[dir] {
			t.Errorf(`%s uses rapid or testing.Short; add to one of its test files: import _ "mirrorsim/cmd/dev/testenv"`, dir)
		}
	}
}
