package wording

import "testing"

func TestFold(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"", ""},
		{"one  two", "one two"},
		{"one two three", "one two\nthree"},
		{"one two thr", "one two\nthr"},
		{"longerthanthat a b", "longerthanthat\na b"},
		{"a longerthanthat andthenanother b c", "a\nlongerthanthat\nandthenanother\nb c"},
		{"use --seed-start", "use\n--seed-start"},
	} {
		if got := Fold(c.text, 8); got != c.want {
			t.Errorf("fold(%q) gives %q, want %q", c.text, got, c.want)
		}
	}
}
