package tree

import (
	"strings"
	"testing"
	"testing/fstest"
)

// TestCheck adds one file to a repository that follows every rule.
func TestCheck(t *testing.T) {
	const makefile = "run: ## r\nlint: ## l\ncompat: ## c\ntest: ## t\ntest-long: ## t\nrace: ## r\n"
	for _, c := range []struct{ file, text, want string }{
		{"docs/a.md", "[x](b.md) [x](../go.mod) [x](https://x.y/z#a) `[x](none.md)` `make test-long`", ""},
		{"docs/a.md", "[x](b.md#one-word--more) [y](b.md#one-word--more-1) [x](#here)\n\n# Here", ""},
		{"docs/a.md", "[x](none.md)", "link none.md: no such file"},
		{"docs/a.md", "[x](../../above.md)", "no such file"},
		{"docs/a.md", "[x](b.md#no-heading)", "no such heading"},
		{"docs/a.md", "[x](#there)", "no such heading"},
		{"docs/a.md", "    make test-all", "no target test-all"},
		{"docs/a.md", "\nTO" + "DO", "docs/a.md:2: marks unfinished work"},
		{"docs/a.md", "see /" + "home/x", "names a path"},
		{"sim/x.go", "package sim", "no doc.go"},
		{"sim/testdata/x.go", "package x", ""},
		{"notes.txt", "", "not an agreed top-level name"},
		{"Makefile", makefile + "more:\n", "target more has no ## description"},
		{"go.mod", "module m", "rapid"},
		{".ci/run", "make test\n", "make race"},
	} {
		root := fstest.MapFS{
			"Makefile":  {Data: []byte(makefile)},
			"docs/b.md": {Data: []byte("# B\n\n## One `word` & more\n\n## One `word` & more\n\n```\n# no heading\n```\n")},
		}
		for name, lines := range required {
			root[name] = &fstest.MapFile{Data: []byte(strings.Join(lines, "\n"))}
		}
		root[c.file] = &fstest.MapFile{Data: []byte(c.text)}
		problems, err := Check(root)
		if got := strings.Join(problems, "\n"); err != nil || (got == "") != (c.want == "") || !strings.Contains(got, c.want) {
			t.Errorf("%s with %q: got %q, %v; want %q", c.file, c.text, got, err, c.want)
		}
	}
}
