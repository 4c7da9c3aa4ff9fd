package main

import (
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
)

func TestModelGivesKafkasRecordedAnswers(t *testing.T) {
	verbs := map[verb]bool{}
	for _, file := range []string{casesFile, randomFile} {
		all, err := readTranscripts(filepath.Join("testdata", file))
		if err != nil || len(all) == 0 {
			t.Fatalf("%s: %d sequences, error %v", file, len(all), err)
		}
		for _, recorded := range all {
			if c := firstDifference(recorded.ops, recorded.answers); c.outcome != identical {
				t.Errorf("%s: %s:\n%v", file, recorded.name, c)
			}
			for _, o := range recorded.ops {
				verbs[o.verb] = true
			}
		}
	}
	if len(verbs) != len(arity) {
		t.Errorf("the recorded sequences use only %v", verbs)
	}
}

func sameAsModel(ops []op) ([]string, error) { return modelAnswers(ops), nil }

// truncatesTooLittle is the model with an off-by-one error.
func truncatesTooLittle(ops []op) ([]string, error) {
	ops = slices.Clone(ops)
	for i := range ops {
		if ops[i].verb == truncate {
			ops[i].args[0]++
		}
	}
	return modelAnswers(ops), nil
}

func TestSweepFailsOnlyOnADifference(t *testing.T) {
	var out strings.Builder
	if err := sweep(&out, sameAsModel, 0, 300, false); err != nil || !strings.Contains(out.String(), " 5  identical") {
		t.Errorf("equal logs: error %v, output:\n%s", err, &out)
	}
	if err := sweep(&out, truncatesTooLittle, 0, 300, false); !errors.Is(err, errDiffers) {
		t.Errorf("different logs: error %v, output:\n%s", err, &out)
	}
}

func TestMinimize(t *testing.T) {
	c, err := compare(truncatesTooLittle, append(generate(1), op{verb: truncate}))
	if err != nil || len(c.ops) <= 2 {
		t.Fatalf("nothing to minimize: error %v\n%v", err, c)
	}
	if c, err = minimize(truncatesTooLittle, c); err != nil || c.outcome != unexplained || len(c.ops) != 2 {
		t.Errorf("want one append and the truncation: error %v\n%v", err, c)
	}
}

func TestTranscriptRoundTrip(t *testing.T) {
	ops := generate(2)
	want := []transcript{{"two", ops, modelAnswers(ops)}}
	path := filepath.Join(t.TempDir(), randomFile)
	if err := writeTranscripts(sameAsModel, path, want); err != nil {
		t.Fatal(err)
	}
	if got, err := readTranscripts(path); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("read %v, error %v; want %v", got, err, want)
	}
}

func TestBadTranscript(t *testing.T) {
	path := filepath.Join(t.TempDir(), casesFile)
	for text, want := range map[string]string{
		"roll":             ":1: a sequence starts",
		"# a\nflush":       `:2: unknown operation "flush"`,
		"# a\nproduce":     ":2: produce needs a batch kind",
		"# a\ntruncate":    ":2: truncate has 0 numbers, want 1",
		"# a\ntruncate -1": `:2: "-1" is not a number from 0`,
	} {
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := readTranscripts(path); err == nil || !strings.Contains(err.Error(), path+want) {
			t.Errorf("%q: error %v, want %s", text, err, want)
		}
	}
}
