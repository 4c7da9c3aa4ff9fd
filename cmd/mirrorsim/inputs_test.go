package main

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"
	"unicode/utf16"

	"mirrorsim/scenarios/report"
)

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// inInputs changes to a temporary copy of testdata/inputs.
func inInputs(t *testing.T) {
	t.Helper()
	dir := t.TempDir()
	noError(t, os.CopyFS(dir, os.DirFS("testdata/inputs")))
	t.Chdir(dir)
}

func contentOf(t *testing.T, file string) string {
	t.Helper()
	data, err := os.ReadFile(file)
	noError(t, err)
	return string(data)
}

func saveAs(t *testing.T, file, content string) {
	t.Helper()
	noError(t, os.WriteFile(file, []byte(content), 0o644))
}

// wantExit runs a command line, checks its exit status and that its output has the text, and returns the output.
func wantExit(t *testing.T, want int, line, text string) string {
	t.Helper()
	code, out, diag := command(strings.Fields(line)...)
	if code != want || !strings.Contains(out+diag, text) {
		t.Errorf("%s: exit %d, want %d and %q in:\n%.2000s", line, code, want, text, out+diag)
	}
	return out + diag
}

func gzipped(t *testing.T, text string) string {
	t.Helper()
	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	_, err := z.Write([]byte(text))
	noError(t, err)
	noError(t, z.Close())
	return b.String()
}

func inUTF16(order binary.AppendByteOrder, text string) string {
	var data []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		data = order.AppendUint16(data, unit)
	}
	return string(data)
}

func TestSampleInputs(t *testing.T) {
	inInputs(t)
	wantExit(t, 0, "check blank-line.jsonl", "")
	wantExit(t, 0, "run utf16.scn", "")
	wantExit(t, 0, "run commit-with-old-epoch.scn", "")
	wantExit(t, 2, "run many-records.scn", "many-records.scn:12: ")

	foreign := contentOf(t, "one-line.json")
	wantExit(t, 2, "sweep --count 2 --resume one-line.json", "one-line.json:1")
	if contentOf(t, "one-line.json") != foreign {
		t.Error("--resume replaced a foreign file")
	}

	saveAs(t, "current.scn", strings.ReplaceAll(contentOf(t, "commit-with-old-epoch.scn"), "8@0", "8@1"))
	wantExit(t, 1, "run current.scn", "read 2")
}

func TestEncodingsGiveTheSameResult(t *testing.T) {
	inInputs(t)
	wantExit(t, 0, "run overwritten.scn --record run.rec --history run.jsonl", "")
	for _, c := range []struct{ file, line string }{
		{"overwritten.scn", "run ./copy --seeds 0"}, {"run.rec", "run --replay ./copy"}, {"run.rec", "run ./copy --seeds 0"},
		{"run.jsonl", "check copy"},
	} {
		text := contentOf(t, c.file)
		windows := "\ufeff" + strings.ReplaceAll(text, "\n", "\r\n")
		saveAs(t, "copy", text)
		want := wantExit(t, 0, c.line, "")
		for name, content := range map[string]string{
			"BOM and CRLF":     windows,
			"UTF-16LE":         inUTF16(binary.LittleEndian, windows),
			"UTF-16BE":         inUTF16(binary.BigEndian, windows),
			"gzip":             gzipped(t, text),
			"gzip of UTF-16":   gzipped(t, inUTF16(binary.LittleEndian, windows)),
			"blank lines":      "\n" + strings.ReplaceAll(text, "\n", "\n \t\n"),
			"no final newline": strings.TrimSpace(text),
		} {
			t.Run(c.file+"/"+name, func(t *testing.T) {
				saveAs(t, "copy", content)
				wantExit(t, 0, c.line, want)
			})
		}
		packed := gzipped(t, text)
		for content, cause := range map[string]string{
			packed[:len(packed)/2]:          "gzip data is damaged",
			packed[:len(packed)-1] + "x":    "gzip data is damaged",
			"\xff\xfe\x00\x00#\x00\x00\x00": "copy:1: the file is encoded in UTF-32",
			"PK\x03\x04":                    "zip archive",
			"\x00\x00\x00\x00":              "binary",
		} {
			saveAs(t, "copy", content)
			wantExit(t, 2, c.line, cause)
		}
	}
}

func TestNULByteAsksForUTF8(t *testing.T) {
	inInputs(t)
	const cause = "the file has a NUL byte, so it is binary or in another encoding; save it as UTF-8"
	for _, line := range []string{
		"run ./copy", "run --replay copy", "scenarios fmt copy", "check copy", "plan copy", "merge copy", "sweep --count 1 --resume copy",
		"plan import --source copy --state MIRRORING --mirror copy",
	} {
		for _, order := range []binary.AppendByteOrder{binary.LittleEndian, binary.BigEndian} {
			saveAs(t, "copy", inUTF16(order, "scenario x\n"))
			wantExit(t, 2, line, "copy:1: "+cause)
		}
	}
	// Windows PowerShell's >> appends UTF-16 to a file in any encoding.
	for line, text := range map[string]string{"run ./copy": "scenario x\n", "plan copy": "plan: x\n"} {
		saveAs(t, "copy", text+inUTF16(binary.LittleEndian, "# appended\r\n"))
		wantExit(t, 2, line, "copy:2: "+cause)
	}
}

func TestBlankLinesCountInCitedLines(t *testing.T) {
	history := contentOf(t, "testdata/v1/violated.jsonl")
	inInputs(t)
	cited := func(text string) [2]uint64 {
		saveAs(t, "history", text)
		var r report.HistoryReport
		noError(t, json.Unmarshal([]byte(wantExit(t, 1, "check history --json", "")), &r))
		return r.Violations[0].Lines
	}
	dense := cited(history)
	if spaced := cited("\n" + strings.ReplaceAll(history, "\n", "\n\n")); dense[1] == 0 || spaced != [2]uint64{2 * dense[0], 2 * dense[1]} {
		t.Errorf("lines %v become %v with a blank line before each", dense, spaced)
	}
}

func TestUnusedChoicesOfACompressedFile(t *testing.T) {
	inInputs(t)
	text := "scenario x\ncluster A brokers=1\nwait 1s\n"
	for i := range 50 {
		text += fmt.Sprintf("choose net-delay 9999 #%d=1\n", i)
	}
	saveAs(t, "x.gz", gzipped(t, text))
	out := wantExit(t, exitUnknown, "run x.gz", "x.gz:4: warning")
	if strings.Count(out, "warning:") != 11 || !strings.Contains(out, "50 choose lines") {
		t.Errorf("want ten warnings and the total:\n%s", out)
	}
}

func TestChooseLinesGetNoWarningAboutASeedThatWasNotGiven(t *testing.T) {
	sweeps(t)
	file := runbookFile(t, contentOf(t, unluckyRunbook)+"choose net-delay 9999 #0=1\n")
	wantText(t, "run "+file, 1, "--seed replaces", "first under seed")
	wantText(t, "run --seed 1 "+file, 1, "", "--seed replaces the file's schedule")
}

func TestLongWordsGiveShortErrors(t *testing.T) {
	inInputs(t)
	word := strings.Repeat("a", 200_000)
	head := "scenario x\ncluster A brokers=1\nclient p producer on A\n"
	for _, content := range []string{
		word, head + word, head + "produce p " + word + "/t-0 1", head + "fault crash " + word, head + "set marker=" + word,
		head + "cluster B " + word + "=1", "mirrorsim.recording/1 " + word, `{"schema":"` + word + `"}`,
		`{"schema":"mirrorsim.history/1","` + word + `":1}`,
	} {
		saveAs(t, "long.txt", content)
		for _, line := range []string{"run", "run --json", "run --replay", "check --json"} {
			if out := wantExit(t, 2, line+" long.txt", "long.txt:"); len(out) > 2000 {
				t.Errorf("%s of %.80q printed %d bytes", line, content, len(out))
			}
		}
	}
}

func TestOversizedInputs(t *testing.T) {
	inInputs(t)
	saveAs(t, "huge.scn", "")
	noError(t, os.Truncate("huge.scn", 1<<30+1))
	wantExit(t, 2, "run huge.scn", "larger than 1 GiB")
	wantExit(t, 2, "scenarios verify F1 --seeds 2000000000", "too large")
	if !testing.Short() {
		saveAs(t, "bomb.gz", strings.Repeat(gzipped(t, strings.Repeat("#", 1<<20)), 4096))
		wantExit(t, 2, "run bomb.gz", "more than 64 MiB")
	}
}
