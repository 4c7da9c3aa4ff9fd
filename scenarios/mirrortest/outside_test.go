package mirrortest

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"mirrorsim/scenarios/internal/testenv"
)

// TestOutsideModule runs usage_test.go in a new module. It needs no network: dependencies come from the module cache, and
// git rewrites the URL to a local repository and allows no other protocol.
func TestOutsideModule(t *testing.T) {
	testenv.Long(t)
	root, err := filepath.Abs("../..")
	must(t, err)
	t.Setenv("GOPROXY", "file://"+filepath.ToSlash(command(t, root, "go", "env", "GOMODCACHE"))+"/cache/download")
	t.Setenv("GOMODCACHE", t.TempDir())
	t.Setenv("GOFLAGS", "-mod=mod -modcacherw -trimpath")
	t.Setenv("GOSUMDB", "off")
	t.Setenv("GOWORK", "off")
	t.Setenv("RAPID_SEED", flag.Lookup("rapid.seed").Value.String()) // another module draws fresh seeds by default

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

func testReplacement(t *testing.T, replacement string) {
	dir := t.TempDir()
	must(t, os.Mkdir(filepath.Join(dir, "testdata"), 0o700))
	for _, name := range []string{"usage_test.go", failback} {
		text, err := os.ReadFile(name)
		must(t, err)
		must(t, os.WriteFile(filepath.Join(dir, name), text, 0o600))
	}
	command(t, dir, "go", "mod", "init", "outside")
	command(t, dir, "go", "mod", "edit", "-require=mirrorsim@v0.0.0", "-replace=mirrorsim="+replacement)
	out := command(t, dir, "go", "test", "-vet=off", "-short", "-v")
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
