package testenv

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"
)

var (
	markedTest  = regexp.MustCompile(`(?ms)^//test:race\n.*?^func (\w+)\(.*?^}`)
	skipsItself = regexp.MustCompile(`(?m)^\tif testing\.Short\(\)( \|\| .*)? \{.*\n\t\t\w+\.Skip`)
)

// `make race` leaves -short on, so a marked test must not skip itself on that flag alone.
func TestMarkedTestsDoNotSkipTheRaceDetector(t *testing.T) {
	root := os.DirFS("../../..")
	marked := 0
	walkGoFiles(t, root, func(file string) {
		for _, match := range markedTest.FindAllStringSubmatch(read(t, root, file), -1) {
			marked++
			if source, name := match[0], match[1]; skipsItself.MatchString(source) {
				t.Errorf("%s: %s skips `make race` too; call testenv.Long or sweeps", file, name)
			}
		}
	})
	if marked == 0 {
		t.Error("no test is marked")
	}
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
