package main

import (
	"encoding/json"
	"os"
	"strings"
	"testing"
)

const hostile = "\x1b[2J\a\x7f\u009b\u202e"

func TestInputNeverReachesTheTerminalRaw(t *testing.T) {
	const file = "a" + hostile + ".scn"
	t.Chdir(t.TempDir())
	text := "scenario idle\ntitle Idle " + hostile + "\n# about " + hostile + "\ncluster A brokers=1\nwait 1s\n"
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Skip("this file system refuses the name:", err)
	}
	for _, args := range [][]string{
		{"run", file}, {"run", file, "--json"}, {"run", file, "--print"}, {"run", file, "--report", hostile + ".html"},
		{"scenarios", "verify", file}, {"run", "missing" + file}, {"merge", file}, {"check", file}, {hostile}, {"run", "--" + hostile},
	} {
		_, out, diag := command(args...)
		if all := out + diag; strings.ContainsAny(all, "\x1b\a\x7f\u009b\u202e") || !strings.Contains(all, "2J") {
			t.Errorf("%q prints %q", args, all)
		}
	}
	_, out, _ := command("run", file, "--json")
	var report struct{ Scenario string }
	if err := json.Unmarshal([]byte(out), &report); err != nil || report.Scenario != file {
		t.Errorf("the JSON names %q, %v", report.Scenario, err)
	}
}

func TestEscapingWriterJoinsSplitCharacters(t *testing.T) {
	var b strings.Builder
	w := &escapingWriter{w: &b}
	for _, c := range []byte("ü…\t\u009b\xff\r\n") {
		if _, err := w.Write([]byte{c}); err != nil {
			t.Fatal(err)
		}
	}
	if want := "ü…\t" + `\u009b\xff\r` + "\n"; b.String() != want {
		t.Errorf("got %q, want %q", b.String(), want)
	}
}
