package main

import (
	"io"
	"os"
	"time"

	"github.com/schollz/progressbar/v3"
	"golang.org/x/term"
)

// newBar is a progress bar with rate and time to go, which is drawn if w is a terminal and not at all otherwise.
func newBar(w io.Writer, most int, what string) *progressbar.ProgressBar {
	return progressbar.NewOptions(most,
		progressbar.OptionSetWriter(unescaped(w)),
		progressbar.OptionSetVisibility(isTerminal(w)),
		progressbar.OptionSetDescription(what),
		progressbar.OptionShowCount(),
		progressbar.OptionShowIts(),
		progressbar.OptionSetItsString("runs"),
		progressbar.OptionSetPredictTime(true),
		progressbar.OptionThrottle(100*time.Millisecond),
		progressbar.OptionClearOnFinish(),
	)
}

// startSpinner names a phase whose runs are not counted, and shows its time, if w is a terminal. Finish erases it.
func startSpinner(w io.Writer, phase string) *progressbar.ProgressBar {
	return progressbar.NewOptions(-1,
		progressbar.OptionSetWriter(unescaped(w)),
		progressbar.OptionSetVisibility(isTerminal(w)),
		progressbar.OptionSetDescription(phase),
		progressbar.OptionSetRenderBlankState(true),
		progressbar.OptionClearOnFinish(),
	)
}

func isTerminal(w io.Writer) bool {
	f, ok := unescaped(w).(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

// advance returns a function that moves a bar whose total changes. A bar that cannot be drawn does not affect the work.
func advance(bar *progressbar.ProgressBar) func(done, total int) {
	return func(done, total int) {
		bar.ChangeMax(total)
		_ = bar.Set(done)
	}
}
