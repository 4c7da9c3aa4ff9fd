package main

import (
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/sys/unix"
)

// shownOnATerminal runs a command line with a pseudo-terminal as its standard error, and returns what it has written there.
func shownOnATerminal(t *testing.T, line string) string {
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

	shown := make(chan []byte, 1)
	go func() {
		text, _ := io.ReadAll(screen) // it ends with EIO once the terminal is closed
		shown <- text
	}()
	execute(t.Context(), strings.Fields(line), io.Discard, terminal)
	noError(t, terminal.Close())
	return string(<-shown)
}

func TestTheProgressNamesTheSearchForTheCause(t *testing.T) {
	sweeps(t)
	for line, want := range map[string]string{
		"shrink --seed 3 --runs 5":                       `finding the cause.*shrink, \d+ steps.*\r +\rmirrorsim: stopped early`,
		"sweep --seed-start 3 --count 1 --shrink-runs 5": `finding the cause of group 1 of 1.*\r +\r$`,
	} {
		if shown := shownOnATerminal(t, line+" --faults light --protocol aligned"); !regexp.MustCompile(want).MatchString(shown) {
			t.Errorf("%s: want %q in %q", line, want, shown)
		}
	}
}
