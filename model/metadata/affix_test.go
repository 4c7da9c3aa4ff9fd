package metadata

import (
	"regexp"
	"testing"
)

func TestAffixPatternsMatchAsRegularExpressionsDo(t *testing.T) {
	entries := []string{`.*`, `a.*`, `.*b`, `a\..*`, `.*\.b`, `a..*`, `a\.*`, `.*a.*`, `a|b.*`, `.*?`, `a\\..*`, `a-.*`, `(?i)a.*`}
	for _, entry := range entries {
		pattern := regexp.MustCompile(`^(?:` + entry + `)$`)
		for _, name := range []string{"", "a", "A", "b", "ab", "a.b", "a..", "a-b", "bab", "a\nb", `a\b`} {
			if got, want := Matches(entry, name), pattern.MatchString(name); got != want {
				t.Errorf("Matches(%q, %q) = %v, want %v", entry, name, got, want)
			}
		}
	}
}
