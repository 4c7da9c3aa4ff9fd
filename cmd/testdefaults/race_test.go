package testdefaults

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	function    = regexp.MustCompile(`(?ms)^func (\w+)\([^\n]*\{\n.*?^}`)
	skipsItself = regexp.MustCompile(`(?m)^\tif testing\.Short\(\)( \|\| .*)? \{.*\n\t\t\w+\.Skip`)
)

// A test of a package that starts goroutines leaves the race detector only by a line in .ci/race-skip.
func TestOnlyListedTestsSkipTheRaceDetector(t *testing.T) {
	root := os.DirFS("../..")
	listed := map[string]bool{}
	for line := range strings.Lines(read(t, root, ".ci/race-skip")) {
		if name, _, _ := strings.Cut(strings.TrimSpace(line), "/"); name != "" && name[0] != '#' {
			listed[name] = true
		}
	}
	filesOf := map[string][]string{}
	for _, file := range raceTestFiles(t, root) {
		for _, match := range function.FindAllStringSubmatch(read(t, root, file), -1) {
			source, name := match[0], match[1]
			filesOf[name] = append(filesOf[name], file)
			if skipsItself.MatchString(source) && !listed[name] {
				t.Errorf("%s: %s skips `make race` too; call testenv.Long or sweeps, or list it in .ci/race-skip", file, name)
			}
		}
	}
	for name := range listed {
		if files := filesOf[name]; len(files) == 0 {
			t.Errorf(".ci/race-skip lists %s, which no package of `make race` has", name)
		} else if len(files) > 1 && strings.HasPrefix(name, "Test") {
			t.Errorf(".ci/race-skip lists %s, which skips a test in each of %v; rename one", name, files)
		}
	}
}

// raceTestFiles returns the test files of the packages that the Makefile selects for the race detector.
func raceTestFiles(t *testing.T, root fs.FS) []string {
	t.Helper()
	_, rest, found := strings.Cut(read(t, root, "Makefile"), "GOROUTINE := ")
	if !found {
		t.Fatal("the Makefile does not define GOROUTINE")
	}
	pattern, _, _ := strings.Cut(rest, "\n")
	goroutine := regexp.MustCompile("(?m)" + pattern)
	concurrent := map[string]bool{}
	var tests []string
	walkGoFiles(t, root, func(name string) {
		dir := path.Dir(name)
		concurrent[dir] = concurrent[dir] || goroutine.MatchString(read(t, root, name))
		if strings.HasSuffix(name, "_test.go") {
			tests = append(tests, name)
		}
	})
	return slices.DeleteFunc(tests, func(name string) bool { return !concurrent[path.Dir(name)] })
}

func walkGoFiles(t *testing.T, root fs.FS, visit func(name string)) {
	t.Helper()
	err := fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() && name != "." && (name == "bin" || entry.Name() == "testdata" || entry.Name()[0] == '.') {
			return fs.SkipDir
		}
		if err == nil && strings.HasSuffix(name, ".go") {
			visit(name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func read(t *testing.T, root fs.FS, name string) string {
	t.Helper()
	text, err := fs.ReadFile(root, name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
