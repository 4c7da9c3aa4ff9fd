package child

import (
	"bytes"
	"fmt"
	"strings"
	"sync"
	"time"
	"unicode"
)

// Bounds on the text that is kept and quoted.
const (
	quotedLine        = 2000 // bytes of an input or an answer
	quotedStderrLine  = 200  // bytes
	quotedStderrLines = 20
	storedStderr      = 8 << 10 // bytes
)

// settleTime lets the reader of stderr catch up with a process that is still running.
const settleTime = 10 * time.Millisecond

func transcript(request, answer []byte) string {
	text := "input: " + printable(request, quotedLine)
	if len(answer) == 0 {
		return text + "\nanswer: none"
	}
	return text + "\nanswer: " + printable(answer, quotedLine)
}

// printable returns at most limit bytes of a line, without anything that a terminal would interpret.
func printable(line []byte, limit int) string {
	line = bytes.TrimRight(line, "\r\n")
	if len(line) == 0 {
		return "(an empty line)"
	}
	text := strings.Map(func(c rune) rune {
		if c == '\t' || unicode.IsPrint(c) {
			return c
		}
		return unicode.ReplacementChar
	}, string(line[:min(len(line), limit)]))
	if len(line) > limit {
		text += fmt.Sprintf("... (%d more bytes)", len(line)-limit)
	}
	return text
}

// tail keeps the end of a process's stderr.
type tail struct {
	mu   sync.Mutex
	text []byte
}

func (t *tail) Write(p []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.text = append(t.text, p...)
	if extra := len(t.text) - storedStderr; extra > 0 {
		t.text = t.text[:copy(t.text, t.text[extra:])]
	}
	return len(p), nil
}

// quote returns the last lines, each after a newline. It is empty if there are none.
func (t *tail) quote() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	lines := bytes.FieldsFunc(t.text, func(c rune) bool { return c == '\n' || c == '\r' })
	var b strings.Builder
	for _, line := range lines[max(0, len(lines)-quotedStderrLines):] {
		b.WriteString("\nstderr: " + printable(line, quotedStderrLine))
	}
	return b.String()
}

// settled is quote for a process that is still running.
func (t *tail) settled() string {
	time.Sleep(settleTime)
	return t.quote()
}
