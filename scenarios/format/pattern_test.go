package format

import "testing"

func TestMatchesAny(t *testing.T) {
	for _, c := range []struct {
		entry, name string
		want        bool
	}{
		{"orders", "orders", true},
		{"orders", "orders-eu", false},
		{"a.b", "axb", false}, // a name with a dot is a literal
		{"orders-.*", "orders-eu", true},
		{"a|b", "ab", false},
		{"(", "(", false},
	} {
		if got := MatchesAny([]string{c.entry}, c.name); got != c.want {
			t.Errorf("%q matches %q: %t", c.entry, c.name, got)
		}
	}
}
