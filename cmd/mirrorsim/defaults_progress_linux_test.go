package main

import (
	"context"
	"io"
	"regexp"
	"strings"
	"testing"
)

// Each command is interrupted once it shows a seed, long before it could have made all its runs.
//
//test:race
func TestTheSeedsOfARunbookShowTheirProgress(t *testing.T) {
	sweeps(t)
	for name, c := range map[string]struct {
		line string
		exit int
		last string // what follows the erased status line
	}{
		"passing": {"run " + safeRunbook, exitUnknown, `interrupted at .*seed \d+.* there is no verdict$`},
		"failing": {"run " + lossyRunbook, exitUnknown, `a run had already failed: .* Reproduce: mirrorsim run \S+ --protocol aligned --seeds 0`},
		"verify":  {"scenarios verify " + safeRunbook, exitUnknown, `interrupted at .* unknown: stopped early`},
	} {
		t.Run(name, func(t *testing.T) {
			written := writtenToATerminal(t, "of simulated time, seed ", func(ctx context.Context, terminal io.Writer) {
				if exit := execute(ctx, strings.Fields(c.line+" --seeds 20000"), terminal, terminal); exit != c.exit {
					t.Errorf("exit %d, want %d", exit, c.exit)
				}
			})
			parts := strings.Split(written, eraseLine)
			if len(parts) < 3 || !regexp.MustCompile(c.last).MatchString(oneLine(parts[len(parts)-1])) {
				t.Errorf("want a status line, and then %q in %q", c.last, written)
			}
		})
	}
}
