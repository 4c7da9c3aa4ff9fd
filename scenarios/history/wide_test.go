package history

import (
	"bytes"
	"errors"
	"io"
	"math"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/event"
	"mirrorsim/scenarios/format"
)

func TestEveryWideFieldKeepsItsValue(t *testing.T) {
	texts := map[int64]string{
		7:             `7`,
		1 << 53:       `9007199254740992`,
		1<<53 + 1:     `"9007199254740993"`,
		math.MaxInt64: `"9223372036854775807"`,
	}
	fields := 0
	for k := range rows {
		for _, f := range rows[k].fields {
			if !strings.Contains(f.form.accepts, "to 9223372036854775807") {
				if strings.Contains(f.form.accepts, "to 9007199254740992") {
					t.Errorf("%s of %s ends at 2^53", f.name, event.Kind(k))
				}
				continue
			}
			fields++
			for v, want := range texts {
				text, ok := f.form.put(nil, nil, v)
				got, bad := f.form.take(text, nil)
				if !ok || string(text) != want || bad != nil || got != v {
					t.Errorf("%s of %s: %d is written as %s (%v), and read as %d (%v)", f.name, event.Kind(k), v, text, ok, got, bad)
				}
			}
		}
	}
	if fields == 0 {
		t.Error("no field takes 64 bits")
	}
}

func TestNegativeWideNumbers(t *testing.T) {
	for v, want := range map[int64]string{-1 << 53: `-9007199254740992`, -1<<53 - 1: `"-9007199254740993"`} {
		text := appendWide(nil, v)
		if got, ok := parseWide(text); string(text) != want || !ok || got != v {
			t.Errorf("%d is written as %s, and read as %d (%v)", v, text, got, ok)
		}
	}
}

func fetched(offset string) string {
	return `{"us":2,"kind":"offset-fetched","node":"p","partition":"t-0","cluster":"A","offset":` + offset + `,"epoch":-1}`
}

const firstBatch = `"base_offset":0,"last_offset":0,"leader_epoch":0,"crc":1,`

func groupRecord(fields string) string {
	return appended(firstBatch + `"groups":1,"group_records":[{` + fields + `}]`)
}

func commit(offset string) string {
	return groupRecord(`"group":"p","generation":-1,"partition":"t-0","origin":"admin","offset":` + offset)
}

func TestWideNumbersAreRewritten(t *testing.T) {
	const big = `"9007199254740993"`
	oneTopic := strings.Replace(header, `,{"id":"t-2","on":"B","name":"t"}`, "", 1) // the writer renames topics that share a name
	for name, c := range map[string]struct {
		line string
		want string // the line itself if empty
	}{
		"an event's offset": {line: fetched(`"9223372036854775807"`)},
		"a life":            {line: strings.Replace(fetched("1"), "}", `,"life":`+big+"}", 1)},
		"a time":            {line: strings.Replace(fetched("1"), `"us":2`, `"us":`+big, 1)},
		"the last line":     {line: `{"us":` + big + `,"kind":"end","events":1}`},
		"the liveness line": {line: `{"us":` + big + `,"kind":"second-phase-over","core":["a0"],"bound_us":` + big + `,"waits":[]}`},
		"a batch": {line: appended(`"base_offset":` + big + `,"last_offset":` + big + `,"leader_epoch":0,"crc":1,` +
			`"producer_id":"-9007199254740995","producer_epoch":0,"base_sequence":0,"records":[[1,1]]`)},
		"a group record": {line: commit(`"9223372036854775807","life":` + big + `,"synced":{"cluster":"A","epoch":0,"offset":` + big + `}`)},
		"a state record": {line: appended(firstBatch + `"states":[{"entry":"last-mirrored-position","mirror":"m","partition":"t-0",` +
			`"life":` + big + `,"offset":` + big + `}]`)},
		"a transaction record": {line: appended(firstBatch + `"transactions":1,"transaction_records":[{"client":"p","producer_id":` + big +
			`,"producer_epoch":0,"state":"Ongoing"}]`)},
		"a fencing token stays a number": {line: groupRecord(`"fence":"t-0","generation":0,"offset":9007199254740993`)},
		"a fencing token of 0":           {line: groupRecord(`"fence":"t-0","generation":0`)},
		"a tombstone stays a number":     {line: appended(firstBatch + `"records":[[1,9223372036854775809]]`)},
		"a small string":                 {fetched(`"5"`), fetched("5")},
		"a bare offset in a record":      {commit("9007199254740993"), commit(big)},
		"a null offset in a record":      {commit("null"), groupRecord(`"group":"p","generation":-1,"partition":"t-0","origin":"admin"`)},
		"a record of strings": {appended(firstBatch + `"records":[["1","18446744073709551615"]]`),
			appended(firstBatch + `"records":[[1,18446744073709551615]]`)},
	} {
		t.Run(name, func(t *testing.T) {
			out, err := rewrite([]byte(oneTopic + "\n" + created + "\n" + c.line))
			if err != nil {
				t.Fatal(err)
			}
			if c.want == "" {
				c.want = c.line
			}
			if diff := cmp.Diff(c.want, strings.Split(string(out), "\n")[2]); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestBadWideNumbersAreRefused(t *testing.T) {
	span := func(base, last string) string {
		return appended(`"base_offset":` + base + `,"last_offset":` + last + `,"leader_epoch":0,"crc":1`)
	}
	const largest = `"9223372036854775807"`
	cases := map[string]string{
		commit(`"x"`): "/group_records/0/offset",
		appended(firstBatch + `"records":[[1,"-1"]]`):               "/records/0/1",
		span("9007199254740993", "0"):                               "as a string beyond 2^53",
		span(largest, largest):                                      "invalid batch offsets",
		strings.Replace(fetched("1"), `"us":2`, `"us":`+largest, 1): "field us",
	}
	for _, offset := range []string{`9007199254740993`, `"9223372036854775808"`, `"-2"`, `""`, `"+1"`, `"01"`, `" 1"`, `"1e3"`, `"0x1"`} {
		cases[fetched(offset)] = "field offset of offset-fetched: invalid number; " +
			"accepted: a whole number from -1 to 9223372036854775807, as a string beyond 2^53"
	}
	for line, want := range cases {
		_, _, err := read(header, created, line)
		var syntax *format.SyntaxError
		if !errors.As(err, &syntax) || !strings.HasPrefix(err.Error(), "h.jsonl:3: ") || !strings.Contains(err.Error(), want) {
			t.Errorf("%s\ngot %v\nwant an error in line 3 with %q", line, err, want)
		}
	}
}

func TestATimeThatCannotBeReadIsNotWritten(t *testing.T) {
	events, r, err := read(header, created)
	if err != io.EOF {
		t.Fatal(err)
	}
	w := NewWriter(&bytes.Buffer{}, "")
	w.Begin(r.topology, r.names.role)
	events[0].At = maxTime + 1
	w.Event(&events[0])
	if err := w.Close(); err == nil || !strings.Contains(err.Error(), "2^60") {
		t.Errorf("got %v, want an error that names the limit", err)
	}
}
