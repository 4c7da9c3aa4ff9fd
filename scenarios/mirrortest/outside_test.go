package mirrortest

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
)

// TestOutsideModule runs usage_test.go and the README's code in new modules. It needs no network: dependencies come from the module
// cache, and git rewrites the URL to a local repository and allows no other protocol.
func TestOutsideModule(t *testing.T) {
	testenv.Long(t)
	root, err := filepath.Abs("../..")
	must(t, err)
	t.Setenv("GOPROXY", "file://"+filepath.ToSlash(command(t, root, "go", "env", "GOMODCACHE"))+"/cache/download")
	t.Setenv("GOMODCACHE", t.TempDir())
	t.Setenv("GOFLAGS", os.Getenv("GOFLAGS")+" -mod=mod -modcacherw -trimpath") // other compiler flags would miss the build cache
	t.Setenv("GOSUMDB", "off")
	t.Setenv("GOWORK", "off")
	t.Setenv("RAPID_SEED", flag.Lookup("rapid.seed").Value.String()) // another module draws fresh seeds by default

	t.Run("README", func(t *testing.T) { testReadme(t, root) })
	t.Run("directory", func(t *testing.T) { testReplacement(t, root) })
	t.Run("git", func(t *testing.T) {
		if _, err := exec.LookPath("git"); err != nil {
			t.Skip(err)
		}
		host := t.TempDir()
		config := filepath.Join(host, "gitconfig")
		must(t, os.WriteFile(config, []byte(`[url "file://`+filepath.ToSlash(host)+`/"]
	insteadOf = https://git.invalid/
[protocol]
	allow = never
[protocol "file"]
	allow = always
[user]
	name = test
	email = test@git.invalid
`), 0o600))
		t.Setenv("GIT_CONFIG_GLOBAL", config)
		t.Setenv("GONOPROXY", "git.invalid")
		repo := filepath.Join(host, "mirrorsim.git")
		command(t, host, "git", "init", "--bare", repo)
		command(t, root, "git", "--git-dir", repo, "--work-tree", root, "add", "--all")
		command(t, root, "git", "--git-dir", repo, "--work-tree", root, "commit", "-m", "snapshot")
		testReplacement(t, "git.invalid/mirrorsim.git@"+command(t, root, "git", "--git-dir", repo, "rev-parse", "HEAD"))
	})
}

// testReadme runs the README's Go listing as the only Go file of a module.
func testReadme(t *testing.T, root string) {
	readme, err := os.ReadFile(filepath.Join(root, "README.md"))
	must(t, err)
	listings := regexp.MustCompile("(?s)```go\n(.*?)```").FindAllSubmatch(readme, -1)
	if len(listings) != 1 {
		t.Fatalf("the README has %d Go listings, want 1", len(listings))
	}
	dir := t.TempDir()
	must(t, os.WriteFile(filepath.Join(dir, "readme_test.go"), listings[0][1], 0o600))
	runbook, err := os.ReadFile(filepath.Join(root, "docs/examples/early-stop-fixed.scn"))
	must(t, err)
	must(t, os.Mkdir(filepath.Join(dir, "testdata"), 0o700))
	must(t, os.WriteFile(filepath.Join(dir, "testdata/early-stop-fixed.scn"), runbook, 0o600))
	out := testInNewModule(t, dir, root)
	for _, want := range []string{"--- PASS: TestFailover/seed=19", "--- PASS: TestRandomScenarios", "[rapid] OK, passed 100 tests"} {
		if !strings.Contains(out, want) {
			t.Errorf("the output lacks %q:\n%s", want, out)
		}
	}
}

// testInNewModule makes dir a module that depends on mirrorsim, and returns the output of its tests.
func testInNewModule(t *testing.T, dir, replacement string, flags ...string) string {
	t.Helper()
	command(t, dir, "go", "mod", "init", "outside")
	command(t, dir, "go", "mod", "edit", "-require=mirrorsim@v0.0.0", "-replace=mirrorsim="+replacement)
	return command(t, dir, "go", append([]string{"test", "-vet=off", "-v"}, flags...)...)
}

func testReplacement(t *testing.T, replacement string) {
	dir := t.TempDir()
	must(t, os.Mkdir(filepath.Join(dir, "testdata"), 0o700))
	for _, name := range []string{"usage_test.go", failback} {
		text, err := os.ReadFile(name)
		must(t, err)
		must(t, os.WriteFile(filepath.Join(dir, name), text, 0o600))
	}
	out := testInNewModule(t, dir, replacement, "-short")
	for _, name := range []string{"TestFailback/seed=19", "TestHardenedIsSafe", "FuzzHardened", "FuzzKIPTruncation",
		"TestTruncationIsExercised", "TestReplicationIsSound", "TestOffByOneIsCaught"} {
		if !strings.Contains(out, "--- PASS: "+name) {
			t.Errorf("%s did not pass:\n%s", name, out)
		}
	}
}

func command(t *testing.T, dir, name string, args ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), name, args...)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %v\n%s", cmd, err, out)
	}
	return strings.TrimSpace(string(out))
}
