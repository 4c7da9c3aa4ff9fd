package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sys/unix"
)

const (
	terminalColumns = 80
	// endOfOutput follows all that a test writes. Closing the terminal cannot mark the end: a read that races with the close can fail
	// while output is still buffered.
	endOfOutput = "\x00"
)

// writtenToATerminal returns what run writes to a pseudo-terminal. If interruptAt is not empty, run's context ends once that text appears.
func writtenToATerminal(t *testing.T, interruptAt string, run func(ctx context.Context, terminal io.Writer)) string {
	t.Helper()
	screen, err := os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	if err != nil {
		t.Skip("no pseudo-terminal:", err)
	}
	defer func() { noError(t, screen.Close()) }()
	noError(t, unix.IoctlSetPointerInt(int(screen.Fd()), unix.TIOCSPTLCK, 0))
	number, err := unix.IoctlGetUint32(int(screen.Fd()), unix.TIOCGPTN)
	noError(t, err)
	terminal, err := os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_WRONLY|unix.O_NOCTTY, 0)
	noError(t, err)
	defer func() { noError(t, terminal.Close()) }()
	noError(t, unix.IoctlSetWinsize(int(terminal.Fd()), unix.TIOCSWINSZ, &unix.Winsize{Row: 24, Col: terminalColumns}))

	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	var text strings.Builder
	var reading errgroup.Group
	reading.Go(func() error {
		for !strings.HasSuffix(text.String(), endOfOutput) {
			if _, err := io.CopyN(&text, screen, 1); err != nil {
				return fmt.Errorf("reading the terminal: %w", err)
			}
			if interruptAt != "" && strings.HasSuffix(text.String(), interruptAt) {
				interrupt()
			}
		}
		return nil
	})
	run(ctx, terminal)
	_, err = io.WriteString(terminal, endOfOutput)
	noError(t, err)
	noError(t, reading.Wait())
	return strings.TrimSuffix(text.String(), endOfOutput)
}

// shownOnATerminal runs a command line with a pseudo-terminal as its standard error, and returns what it has written there.
func shownOnATerminal(t *testing.T, line string) string {
	t.Helper()
	return writtenToATerminal(t, "", func(ctx context.Context, terminal io.Writer) {
		execute(ctx, strings.Fields(line), io.Discard, terminal)
	})
}

// leftOnScreen returns the rows that a terminal shows after it has received text.
func leftOnScreen(text string) string {
	var screen strings.Builder
	var row []rune
	column := 0
	for _, r := range text + "\n" {
		if r == '\r' {
			column = 0
			continue
		}
		if r == '\n' || column == terminalColumns {
			screen.WriteString(strings.TrimRight(string(row), " ") + "\n")
			row, column = nil, 0
		}
		if r != '\n' {
			row = slices.Replace(row, column, min(column+1, len(row)), r)
			column++
		}
	}
	return screen.String()
}

// This test must stay out of the race run: the progress bar library reads the start time of a spinner without its lock.
func TestNoProgressBarStaysOnTheScreen(t *testing.T) {
	sweeps(t)
	const failure = " abort-that-failed --protocol aligned"
	bar := regexp.MustCompile(`% \||\(\d+/[-\d]`) // its percentage or its count
	for name, c := range map[string]struct {
		line        string
		interruptAt string
		exit        int
	}{
		"explain":             {"explain --runs 3" + failure, "", 0},
		"doom":                {"doom --runs 2" + failure, "", 0},
		"shrink":              {"shrink --runs 3" + failure, "", exitUnknown},
		"explore":             {"explore F1 --departures 0", "", 0},
		"sweep":               {"sweep --count 2 --protocol hardened", "", 0},
		"interrupted sweep":   {"sweep --duration 1h --protocol hardened", "(1/", exitUnknown},
		"interrupted doom":    {"doom --runs 1000" + failure, "% |", exitUnknown},
		"interrupted compare": {"compare --count 10000 --protocols first,hardened --faults none", "% |", exitUnknown},
	} {
		t.Run(name, func(t *testing.T) {
			written := writtenToATerminal(t, c.interruptAt, func(ctx context.Context, terminal io.Writer) {
				if exit := execute(ctx, strings.Fields(c.line), terminal, terminal); exit != c.exit {
					t.Errorf("exit %d, want %d", exit, c.exit)
				}
			})
			if !bar.MatchString(written) {
				t.Errorf("no bar was drawn: %q", written)
			}
			if screen := leftOnScreen(written); bar.MatchString(screen) {
				t.Errorf("a bar stays on the screen:\n%s", screen)
			}
		})
	}
}

//test:race
func TestAnEndedBarLeavesOnlyTheOutput(t *testing.T) {
	written := writtenToATerminal(t, "", func(_ context.Context, terminal io.Writer) {
		write := func(text string) {
			_, err := io.WriteString(terminal, text)
			noError(t, err)
		}
		bar := newBar(terminal, 100, "a bar that fills its line")
		bar.Add(1)
		write("^C") // the terminal's echo
		bar.End()
		write("the ")
		bar.Add(1)
		bar.End()
		write("report")
	})
	if screen := leftOnScreen(written); screen != "the report\n" {
		t.Errorf("the screen shows %q, want only the report", screen)
	}
}

func TestTheProgressNamesTheSearchForTheCause(t *testing.T) {
	sweeps(t)
	for line, want := range map[string]string{
		"shrink --seed 3 --runs 5": `finding the cause.*\r +\rmirrorsim: note: .*\n` +
			`.*shrink, \d+ steps.*\r +\rmirrorsim: stopped early`,
		"sweep --seed-start 3 --count 1 --shrink-runs 5": `finding the cause of group 1 of 1.*\r +\r$`,
	} {
		if shown := shownOnATerminal(t, line+" --faults light --protocol aligned"); !regexp.MustCompile(want).MatchString(shown) {
			t.Errorf("%s: want %q in %q", line, want, shown)
		}
	}
}
