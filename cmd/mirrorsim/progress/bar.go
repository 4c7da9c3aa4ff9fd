package progress

import (
	"io"
	"os"
	"sync"
	"time"

	"github.com/schollz/progressbar/v3"
	"golang.org/x/term"
)

// Unknown is the total of a bar that counts without a known end.
const Unknown = -1

// Bar shows progress on one line of a terminal. It is safe for concurrent use, and its zero value draws nothing.
// Write errors are ignored: a bar that cannot be drawn does not affect the work.
type Bar struct {
	mu       sync.Mutex
	terminal io.Writer
	drawing  *progressbar.ProgressBar // nil without a terminal, and after End
}

// New returns a bar that shows a count of units, their rate and the remaining time. It appears at its first update.
func New(w io.Writer, total int, description, units string) *Bar {
	return newBar(w, total,
		progressbar.OptionSetDescription(description),
		progressbar.OptionShowCount(),
		progressbar.OptionShowIts(),
		progressbar.OptionSetItsString(units),
		progressbar.OptionSetPredictTime(true),
		progressbar.OptionThrottle(100*time.Millisecond),
	)
}

// StartSpinner returns a bar that shows the name and elapsed time of a phase whose work is not counted. It appears at once.
func StartSpinner(w io.Writer, phase string) *Bar {
	return newBar(w, Unknown, progressbar.OptionSetDescription(phase), progressbar.OptionSetRenderBlankState(true))
}

func newBar(w io.Writer, total int, options ...progressbar.Option) *Bar {
	if !IsTerminal(w) {
		return &Bar{}
	}
	options = append(options, progressbar.OptionSetWriter(w), progressbar.OptionClearOnFinish())
	return &Bar{terminal: w, drawing: progressbar.NewOptions(total, options...)}
}

// IsTerminal reports whether w is a terminal.
func IsTerminal(w io.Writer) bool {
	f, ok := w.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

// Add raises the count by n.
func (b *Bar) Add(n int) {
	b.update(func() { _ = b.drawing.Add(n) })
}

// Set sets the count.
func (b *Bar) Set(done int) {
	b.update(func() { _ = b.drawing.Set(done) })
}

// Advance sets the count and the total.
func (b *Bar) Advance(done, total int) {
	b.update(func() {
		b.drawing.ChangeMax(total)
		_ = b.drawing.Set(done)
	})
}

// Describe replaces the description.
func (b *Bar) Describe(description string) {
	b.update(func() { b.drawing.Describe(description) })
}

// Clear erases a bar with a known total until its next update, so that a message can be printed.
func (b *Bar) Clear() {
	b.update(func() { _ = b.drawing.Clear() })
}

// End erases the bar and leaves the cursor at the start of its line. Later calls of any method write nothing.
func (b *Bar) End() {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.drawing == nil {
		return
	}
	_ = b.drawing.Finish() // Exit would neither erase the bar nor stop a spinner's redrawing
	b.drawing = nil
}

// update applies a change, unless the bar is hidden or has ended.
func (b *Bar) update(change func()) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.drawing == nil {
		return
	}
	change()
	if b.drawing.IsFinished() { // a complete bar has erased itself
		return
	}
	// A bar can fill its line. An echoed ^C after it would wrap, and End would erase the wrong line.
	_, _ = io.WriteString(b.terminal, "\r")
}
