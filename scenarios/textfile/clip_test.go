package textfile

import "testing"

func TestEscape(t *testing.T) {
	for name, want := range map[string]string{
		`plain "name" \ größe 請求`: `plain "name" \ größe 請求`,
		"a\x1b[2J\nGO\r":          `a\x1b[2J\nGO\r`,
		"a\u202eb\u009b\u2028":    `a\u202eb\u009b\u2028`,
		"a\xffb":                  `a\xffb`,
	} {
		if got := Escape(name); got != want {
			t.Errorf("Escape(%q) = %s, want %s", name, got, want)
		}
	}
}
