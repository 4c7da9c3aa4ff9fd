package child

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"mirrorsim/model/assert"
	"mirrorsim/model/leader"
)

const (
	version = 1
	hello   = `{"protocol":1}`
	maxLine = 1 << 20 // bytes in an answer

	// The host has the same limits. Here they apply before decoding, in which an entry of two bytes becomes a large struct.
	maxCommands = 100
	maxMarkers  = 1000 // of a command
)

var (
	errSilent   = errors.New("no answer in time")
	errTooLong  = errors.New("a line of more than 1 MiB")
	errCommands = fmt.Errorf("it returned more than %d commands at once", maxCommands)
	errMarkers  = fmt.Errorf("it returned more than %d markers in one command", maxMarkers)
	errEnded    = errors.New("the process has ended")
)

// conn speaks the protocol with one process. The caller's goroutine does all reading and writing.
type conn struct {
	*process
	lines    *bufio.Reader
	watchdog *time.Timer // stops the process, which unblocks a read or a write
	limit    time.Duration
	seq      uint64 // of the last request
	request  []byte // the last line sent
}

// header is the part of a request that differs in a replay.
type header struct {
	seq  uint64
	slot int
}

func (h header) appendLine(dst, input []byte) []byte {
	dst = strconv.AppendUint(append(dst, `{"seq":`...), h.seq, 10)
	dst = strconv.AppendInt(append(dst, `,"slot":`...), int64(h.slot), 10)
	return append(append(append(dst, `,"input":`...), input...), "}\n"...)
}

// handshake stops the process if it fails.
func handshake(p *process, limits patience) (*conn, error) {
	c := &conn{process: p, lines: bufio.NewReaderSize(p.stdout, maxLine), limit: limits.handshake, request: []byte(hello + "\n")}
	c.watchdog = time.AfterFunc(c.limit, p.stop)
	line, err := c.roundTrip()
	var got struct {
		Protocol int `json:"protocol"`
	}
	var problem string
	switch {
	case errors.Is(err, errSilent):
		problem = fmt.Sprintf("did not answer %s within %v; it must flush stdout after each line", hello, c.limit)
	case errors.Is(err, errEnded):
		problem = fmt.Sprintf("ended before it answered %s (%s)", hello, p.status())
	case err != nil || json.Unmarshal(line, &got) != nil || got.Protocol != version:
		problem = fmt.Sprintf("must answer %s with the same line, but wrote: %s", hello, printable(line, quotedStderrLine))
	default:
		c.limit = limits.answer
		return c, nil
	}
	p.stop()
	return nil, errors.New("the process " + problem + p.stderr.quote())
}

// roundTrip sends c.request and reads one line, which is valid until the next call.
func (c *conn) roundTrip() ([]byte, error) {
	c.watchdog.Reset(c.limit)
	var line []byte
	_, err := c.stdin.Write(c.request)
	if err == nil {
		line, err = c.lines.ReadSlice('\n')
	}
	switch inTime := c.watchdog.Stop(); {
	case !inTime:
		return line, errSilent
	case errors.Is(err, bufio.ErrBufferFull):
		return line, errTooLong
	case err != nil:
		return line, errEnded
	}
	return line, nil
}

// leftover closes stdin, and quotes the next line if the process writes one before it ends.
func (c *conn) leftover() string {
	_ = c.stdin.Close()
	c.watchdog.Reset(grace)
	defer c.watchdog.Stop()
	if line, _ := c.lines.ReadSlice('\n'); len(bytes.TrimSpace(line)) > 0 { // the error is the end of the process
		return printable(line, quotedStderrLine)
	}
	return ""
}

// ask sends an input to a slot. It returns the answer and its line, which is valid until the next call.
func (c *conn) ask(slot int, input []byte) (leader.Output, []byte, *assert.Breach) {
	c.seq++
	c.request = header{c.seq, slot}.appendLine(c.request[:0], input)
	line, err := c.roundTrip()
	var a answer
	if err == nil {
		a, err = decode(line)
	}
	if err == nil && a.Seq == c.seq {
		return a.Output, line, nil
	}
	text, cause := c.diagnose(line, err)
	breach := &assert.Breach{Text: text, Detail: cause + "\n" + transcript(c.request, line), Hang: errors.Is(err, errSilent)}
	return leader.Output{}, nil, breach
}

// diagnose names the mistake behind a failed exchange. text has nothing that differs between runs.
func (c *conn) diagnose(line []byte, err error) (text, cause string) {
	const oneLine = "Write exactly one line to stdout for each input, and log to stderr."
	switch {
	case err == nil:
		return "the leader wrote a line with the wrong seq", fmt.Sprintf("Expected seq %d. %s", c.seq, oneLine)
	case errors.Is(err, errSilent):
		return fmt.Sprintf("the leader did not answer within %v", c.limit), "End each answer with a newline, and flush stdout."
	case errors.Is(err, errEnded):
		return "the leader's process ended without answering", "Process: " + c.status()
	case errors.Is(err, errTooLong):
		return "the leader wrote " + err.Error(), oneLine
	case errors.Is(err, errCommands), errors.Is(err, errMarkers):
		return err.Error(), "Send the rest in a later answer."
	case !json.Valid(line):
		return "the leader wrote a line that is not JSON", oneLine
	}
	cause = printable([]byte(strings.TrimPrefix(err.Error(), "json: ")), quotedStderrLine)
	if strings.HasPrefix(cause, "unknown field") {
		return "the leader's answer has an unknown field", cmp.Or(describeUnknownField(line), cause)
	}
	return "the leader's answer has a value of the wrong type", cause
}

type answer struct {
	Seq uint64 `json:"seq"`
	leader.Output
}

// decode accepts exactly one JSON object with known fields.
func decode(line []byte) (answer, error) {
	var a answer
	if err := checkCounts(line); err != nil {
		return a, err
	}
	d := json.NewDecoder(bytes.NewReader(line))
	d.DisallowUnknownFields()
	if err := d.Decode(&a); err != nil {
		return a, err
	}
	if len(bytes.TrimSpace(line[d.InputOffset():])) > 0 {
		return a, errors.New("text after the object")
	}
	return a, nil
}

// checkCounts counts the commands and markers of a line as empty structs, which take no memory. It leaves other errors to decode.
func checkCounts(line []byte) error {
	if bytes.Count(line, []byte(",")) < maxCommands {
		return nil
	}
	var outer struct{ Commands []struct{} }
	if _ = json.Unmarshal(line, &outer); len(outer.Commands) > maxCommands {
		return errCommands
	}
	var inner struct {
		Commands [maxCommands]struct{ Markers []struct{} }
	}
	_ = json.Unmarshal(line, &inner)
	for _, c := range inner.Commands {
		if len(c.Markers) > maxMarkers {
			return errMarkers
		}
	}
	return nil
}
