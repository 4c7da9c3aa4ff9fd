package tree

import (
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
)

// checker holds the repository's text files, by path, and the problems found so far.
type checker struct {
	root     fs.FS
	texts    map[string]string
	problems []string
}

// Check returns one line for each broken rule in the repository at root, sorted by file.
func Check(root fs.FS) ([]string, error) {
	c := &checker{root: root, texts: map[string]string{}}
	if err := fs.WalkDir(root, ".", c.visit); err != nil {
		return nil, err
	}
	for name, text := range c.texts {
		c.packageDoc(name)
		c.words(name, text)
		if path.Ext(name) == ".md" {
			c.links(name, text)
		}
	}
	c.makeTargets()
	c.requiredContents()
	slices.Sort(c.problems)
	return c.problems, nil
}

func (c *checker) report(where, format string, args ...any) {
	c.problems = append(c.problems, where+": "+fmt.Sprintf(format, args...))
}

var topLevel = []string{
	"bin", "checkers", "cmd", "coverage.out", "docs", "faults", "model", "scenarios", "sim",
	"CHANGELOG.md", "FINDINGS.md", "LICENSE", "Makefile", "README.md", "SCENARIOS.md", "go.mod", "go.sum", "mutants.jsonl", "soak.jsonl",
}

// visit checks top-level names and reads text files. It skips hidden directories, build results and fixtures.
func (c *checker) visit(name string, entry fs.DirEntry, err error) error {
	if err != nil || name == "." || name == ".ci" {
		return err
	}
	hidden := strings.HasPrefix(entry.Name(), ".")
	if path.Dir(name) == "." && !hidden && !slices.Contains(topLevel, name) {
		c.report(name, "not an agreed top-level name (%s)", strings.Join(topLevel, ", "))
	}
	switch {
	case entry.IsDir() && (hidden || name == "bin" || entry.Name() == "testdata"):
		return fs.SkipDir
	case slices.Contains([]string{".go", ".md", ".mod", ".scn"}, path.Ext(name)), name == "Makefile", name == ".ci/run":
		text, err := fs.ReadFile(c.root, name)
		c.texts[name] = string(text)
		return err
	}
	return nil
}

// packageDoc also covers packages that build tags hide from the analyzers.
func (c *checker) packageDoc(name string) {
	if path.Ext(name) == ".go" && !strings.HasSuffix(name, "_test.go") && c.texts[path.Join(path.Dir(name), "doc.go")] == "" {
		c.report(name, "the package has no doc.go")
	}
}

var (
	// The brackets keep this line from matching itself.
	unfinished  = regexp.MustCompile(`\b(TOD[O]|FIXM[E]|XX[X])\b`)
	outsidePath = regexp.MustCompile(`\.\./shared\b|(^|[\s"(])/(work|tmp|root|home)/`)
)

func (c *checker) words(name, text string) {
	for i, line := range strings.Split(text, "\n") {
		if unfinished.MatchString(line) {
			c.report(fmt.Sprintf("%s:%d", name, i+1), "marks unfinished work")
		}
		if outsidePath.MatchString(line) {
			c.report(fmt.Sprintf("%s:%d", name, i+1), "names a path that a fresh clone does not have")
		}
	}
}

var (
	makeRule    = regexp.MustCompile(`(?m)^([a-z-]+):(.*)`)
	makeCommand = regexp.MustCompile("(?m)(?:`|^\\s*\\$?\\s*)make ([a-z][a-z-]*)")
)

// makeTargets checks that `make help` describes every target and that the docs and CI name only targets that exist.
func (c *checker) makeTargets() {
	targets := map[string]bool{}
	for _, m := range makeRule.FindAllStringSubmatch(c.texts["Makefile"], -1) {
		targets[m[1]] = true
		if !strings.Contains(m[2], "## ") {
			c.report("Makefile", "target %s has no ## description", m[1])
		}
	}
	for name, text := range c.texts {
		if path.Ext(name) != ".md" && name != ".ci/run" {
			continue
		}
		for _, m := range makeCommand.FindAllStringSubmatch(text, -1) {
			if !targets[m[1]] {
				c.report(name, "the Makefile has no target %s", m[1])
			}
		}
	}
}

var required = map[string][]string{
	"README.md": {"make run", "make test"},
	".ci/run":   {"make lint\n", "make test\n", "make test-long\n", "make race\n"},
	"go.mod":    {"pgregory.net/rapid v", "github.com/google/go-cmp v", "github.com/anishathalye/porcupine v", "go.uber.org/goleak v"},
}

func (c *checker) requiredContents() {
	for name, wanted := range required {
		for _, text := range wanted {
			if !strings.Contains(c.texts[name], text) {
				c.report(name, "must contain %q", text)
			}
		}
	}
}
