package textfile

import (
	"io"
	"slices"
	"strings"
	"testing"
)

func TestLineEnds(t *testing.T) {
	for text, want := range map[string][]string{
		"":           nil,
		"a\n\nb":     {"a\n", "\n", "b"},
		"a\r\nb\r\n": {"a\r\n", "b\r\n"},
		"a\r\rb":     {"a\n", "\n", "b"},
		"a\rb\nc":    {"a\rb\n", "c"},
	} {
		lines := NewLines(strings.NewReader(text), int64(len(text)))
		if got := slices.Collect(lines.All()); !slices.Equal(got, want) || lines.Err() != nil || lines.Number() != len(want) {
			t.Errorf("%q: got %q in %d lines and %v, want %q", text, got, lines.Number(), lines.Err(), want)
		}
	}
}

func TestLongLineComesInPieces(t *testing.T) {
	text := strings.Repeat("x", MaxLine) + "rest\nnext\n"
	lines := NewLines(strings.NewReader(text), int64(len(text)))
	var numbers []int
	for piece := range lines.All() {
		if Partial(piece) != (numbers == nil) {
			t.Errorf("piece %d of %d bytes: Partial is %t", len(numbers), len(piece), Partial(piece))
		}
		numbers = append(numbers, lines.Number())
	}
	if !slices.Equal(numbers, []int{1, 1, 2}) {
		t.Errorf("got the line numbers %v", numbers)
	}
}

func TestLimit(t *testing.T) {
	for _, c := range []struct {
		text string
		size int64
		want error
	}{{"abc", 3, nil}, {"abcd", 0, TooLarge(3)}, {"", 4, TooLarge(3)}} {
		if got, err := io.ReadAll(Limit(strings.NewReader(c.text), c.size, 3)); err != c.want || len(got) != min(len(c.text), 3) {
			t.Errorf("%q of size %d: got %q and %v, want %v", c.text, c.size, got, err, c.want)
		}
	}
}
