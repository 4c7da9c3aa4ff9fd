package tree

import (
	"path"
	"regexp"
	"strings"
)

// methodLimits caps the types that have attracted too many methods. Lower a limit when methods move out.
var methodLimits = []struct {
	dir, name string
	limit     int
}{
	{"checkers/ledger", "Ledger", 250},
}

// methodCounts checks methodLimits. It does not count the methods of test files.
func (c *checker) methodCounts() {
	for _, t := range methodLimits {
		method, n := regexp.MustCompile(`(?m)^func \((\w+ )?\*?`+t.name+`\) `), 0
		for name, text := range c.texts {
			if path.Dir(name) == t.dir && path.Ext(name) == ".go" && !strings.HasSuffix(name, "_test.go") {
				n += len(method.FindAllStringIndex(text, -1))
			}
		}
		if n > t.limit {
			c.report(t.dir, "%s has %d methods, and may have %d: give the new concept a type of its own", t.name, n, t.limit)
		}
	}
}
