package main

import (
	"crypto/sha256"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"mirrorsim/scenarios/runner"
)

// The binary in an archive of `make dist` runs anywhere, and the archive has every file that its links and help examples name.
func TestDist(t *testing.T) {
	if testing.Short() || runtime.GOOS == "windows" {
		t.Skip("builds an archive with make and tar")
	}
	run := func(dir string, exit int, want, program string, args ...string) {
		t.Helper()
		cmd := exec.Command(program, args...)
		cmd.Dir = dir
		out, err := cmd.CombinedOutput()
		if cmd.ProcessState.ExitCode() != exit || !strings.Contains(string(out), want) {
			t.Fatalf("%v: %v; want exit %d and %q\n%s", cmd, err, exit, want, out)
		}
	}
	dist := t.TempDir()
	name := fmt.Sprintf("mirrorsim_%s_%s_%s", runner.Version, runtime.GOOS, runtime.GOARCH)
	run("../..", 0, name, "make", "dist", "DIST="+dist, "PLATFORMS="+runtime.GOOS+"/"+runtime.GOARCH)
	archive, err := os.ReadFile(filepath.Join(dist, name+".tar.gz"))
	if err != nil {
		t.Fatal(err)
	}
	run(dist, 0, fmt.Sprintf("%x  %s.tar.gz", sha256.Sum256(archive), name), "cat", "SHA256SUMS")
	run(dist, 0, "README.md", "tar", "-xvzf", name+".tar.gz")

	binary, empty := filepath.Join(dist, name, "mirrorsim"), t.TempDir()
	run(empty, 0, "mirrorsim version "+runner.Version, binary, "--version")
	run(empty, 0, `"verdict":"holds"`, binary, "run", "F1", "--json")
	run(empty, 1, "no-open-transaction", binary, "run", "abort-that-failed", "--protocol", "aligned")
	run(empty, 0, `"verdict":"holds"`, binary, "sweep", "--count", "100", "--faults", "light", "--protocol", "hardened", "--json")

	root := filepath.Join(dist, name)
	run(root, 1, "2 diverged", binary, "audit", "--source", "scenarios/testdata/kafka/a", "--mirror", "scenarios/testdata/kafka/b")
	exists := func(where, path string) {
		if _, err := os.Stat(path); err != nil {
			t.Errorf("%s: %v", where, err)
		}
	}
	for _, c := range leaves(rootCommand(new(bool))) {
		for _, path := range regexp.MustCompile(`\b(scenarios|docs)/[\w/.-]*\w`).FindAllString(c.Long+" "+c.Example, -1) {
			exists(c.CommandPath(), filepath.Join(root, path))
		}
	}
	for _, pattern := range []string{"*.md", "docs/*.md"} {
		pages, err := filepath.Glob(filepath.Join(root, pattern))
		noError(t, err)
		for _, page := range pages {
			for _, link := range regexp.MustCompile(`]\(([^):#]+)[)#]`).FindAllStringSubmatch(contentOf(t, page), -1) {
				exists(page, filepath.Join(filepath.Dir(page), link[1]))
			}
		}
	}
}
