package mirrortest

import (
	"context"
	"fmt"
	"io"
	"os"
	"strings"
	"sync"
	"time"

	"mirrorsim/scenarios/internal/fuzzrun"
)

// started precedes the moment from which go test counts its -timeout.
var started = time.Now()

// deadlineOf returns the time at which go test ends the binary. It is zero if there is none.
func deadlineOf(t TB) (deadline time.Time) {
	if t, ok := t.(interface{ Deadline() (time.Time, bool) }); ok {
		deadline, _ = t.Deadline()
		return deadline
	}
	// A *rapid.T hides its test's deadline.
	if timeout, _ := time.ParseDuration(flagValue("test.timeout")); timeout > 0 && timeoutApplies(t.Name()) {
		deadline = started.Add(timeout)
	}
	return deadline
}

// timeoutApplies reports whether go test enforces -timeout in the named test. It stops that timer before it runs benchmarks or fuzzes,
// and never starts it in a fuzzing worker.
func timeoutApplies(name string) bool {
	top, _, _ := strings.Cut(name, "/")
	fuzzed := strings.HasPrefix(top, "Fuzz") && fuzzrun.Selects(top)
	return !strings.HasPrefix(top, "Benchmark") && !fuzzed && !fuzzrun.InWorker()
}

// halfOfTimeLeft returns a context for one stage of a report. The other half is for the next stage, and for the remaining tests.
func halfOfTimeLeft(deadline time.Time) (context.Context, context.CancelFunc) {
	if deadline.IsZero() {
		return context.WithCancel(context.Background())
	}
	return context.WithTimeout(context.Background(), time.Until(deadline)/2)
}

var (
	// announcements bypasses the test's log. Without -v, go test discards the log of a test that is running at the timeout.
	announcements io.Writer = os.Stdout
	// announced has the names of the tests that have failed. rapid fails a test hundreds of times while it shrinks.
	announced sync.Map
)

// announce prints the first failure of a test at once, before any minimizing. Under rapid it omits the text: rapid stops shrinking
// before the deadline, and reports the failure of another scenario.
func announce(t TB, text string) {
	if _, repeated := announced.LoadOrStore(t.Name(), true); repeated {
		return
	}
	line := "fails in " + text
	if underRapid(t) {
		line = "fails, and rapid is shrinking the failure"
	}
	_, _ = fmt.Fprintf(announcements, "mirrortest: %s %s\n", t.Name(), line) // the log has the details
}
