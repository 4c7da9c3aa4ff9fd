package plan

import (
	"encoding/binary"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const samples = "../testdata/kafka/"

func sampleOptions(state string) ImportOptions {
	return ImportOptions{
		Source: []string{samples + "tools/a", samples + "a"},
		Mirror: []string{samples + "tools/b", samples + "b"},
		State:  state,
	}
}

func imported(t *testing.T, o ImportOptions) *ImportReport {
	t.Helper()
	r, err := Import(o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// The brokers that wrote the samples parted at offset 24 of new-epoch-0, and the source has five records from there on.
func TestImportFailback(t *testing.T) {
	r := imported(t, sampleOptions("stopped"))
	golden(t, "testdata/imported.yaml", []byte(r.Plan))
	report := answered(t, parsed(t, "imported.yaml", r.Plan), faultFree)
	x := find(t, report, counted{question: "Q2", subject: "new-epoch-0", what: "discarded"})
	if x.Answer != Certain || x.Most != 5 || x.Cut.Least != 24 {
		t.Errorf("%+v", x)
	}
}

func TestImportSaysWhatIsMissing(t *testing.T) {
	r := imported(t, ImportOptions{Source: []string{samples + "tools/a"}, Mirror: []string{samples + "tools/b"}})
	wants := []string{
		"the mirror state",
		"leader epochs",
		"producers",
		"auto.offset.reset",
		"new-epoch-0: the mirror has records",
	}
	for _, want := range wants {
		if !strings.Contains(strings.Join(r.Missing, "\n"), want) {
			t.Errorf("%q is not among %q", want, r.Missing)
		}
	}
	report := answered(t, parsed(t, "imported.yaml", r.Plan), faultFree)
	for _, a := range report.Answers {
		if a.Answer == Never {
			t.Errorf("%s is an all-clear", a.Question)
		}
	}
	if x := find(t, report, counted{question: "Q1", subject: "compacted-0", what: "lost"}); x.Most != 128-68 || !x.About {
		t.Errorf("%+v", x)
	}
}

// rewritten returns options whose source is the sample output after a change to every file.
func rewritten(t *testing.T, change func(string) string) ImportOptions {
	t.Helper()
	o := sampleOptions("PAUSED")
	o.Source[0] = t.TempDir()
	for _, name := range []string{"topics-describe", "get-offsets-earliest", "get-offsets-latest", "consumer-groups-describe"} {
		text, err := os.ReadFile(samples + "tools/a/" + name + ".txt")
		if err == nil {
			err = os.WriteFile(filepath.Join(o.Source[0], name+".txt"), []byte(change(string(text))), 0o644)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return o
}

func replacing(pairs ...string) func(string) string { return strings.NewReplacer(pairs...).Replace }

func TestImportReadsOtherForms(t *testing.T) {
	want := imported(t, rewritten(t, replacing())).Plan
	for name, change := range map[string]func(string) string{
		"CRLF":        replacing("\n", "\r\n"),
		"spaces":      replacing("\t", "    "),
		"pasted":      replacing(" ", "\u00a0", "GROUP", "\x1b[32mGROUP\x1b[0m"),
		"without ELR": replacing("\tElr: \tLastKnownElr: ", ""),
		"reassigning": replacing("\tElr:", "\tAdding Replicas: 1\tRemoving Replicas: \tElr:"),
		"terminal":    func(s string) string { return "\ufeff$ kafka.sh\n" + s },
		"UTF-16": func(s string) string {
			var b []byte
			for _, r := range "\ufeff" + s {
				b = binary.LittleEndian.AppendUint16(b, uint16(r))
			}
			return string(b)
		},
	} {
		if got := imported(t, rewritten(t, change)).Plan; got != want {
			t.Errorf("%s:\n%s", name, got)
		}
	}
}

func TestImportOfUnusualOutput(t *testing.T) {
	for want, change := range map[string]func(string) string{
		"log-start: 0, end: unknown":       replacing("mixed:0:67\n", ""),
		"log-start: unknown, end: 67":      replacing("mixed:0:0\n", ""),
		"mixed: the topic ids differ":      replacing("G3fH8", "AAAAA"),
		`"my billing"`:                     replacing("billing", "my billing"),
		"isr: []":                          replacing("Leader: 1", "Leader: none"),
		`cleanup.policy: "delete,compact"`: replacing("=compact", "=delete,compact"),
		"{source: none, mirror: 20}":       replacing(" 27 ", " - "),
	} {
		if got := imported(t, rewritten(t, change)).Plan; !strings.Contains(got, want) {
			t.Errorf("the plan lacks %q:\n%s", want, got)
		}
	}
}

func TestImportErrors(t *testing.T) {
	for want, change := range map[string]func(string) string{
		`get-offsets-latest.txt:2: "mixed:0:6,7"`: replacing(":67", ":6,7"),
		"an earlier line or file gives offset 67": replacing(":67", ":67\nmixed:0:68"),
		"topics-describe.txt:2: ":                 replacing("Leader: 1", "Leader: x"),
		"consumer-groups-describe.txt:3: ":        replacing("audit ", "audit trimmed 0\naudit "),
		"lines end in CR alone":                   replacing("\n", "\r"),
		"found no output of kafka-topics":         replacing("Topic:", ""),
	} {
		if _, err := Import(rewritten(t, change)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
