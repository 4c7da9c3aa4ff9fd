package main

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

var violatedLine = regexp.MustCompile(`(?m)^(?:\S+:\s+|line \d+: )?VIOLATED\s+(\S+\s+\([a-z\s]+\)):`)

// printedViolations returns the property and harm of each violation that a command prints in full.
func printedViolations(args ...string) (list []string) {
	_, out, _ := command(args...)
	for _, m := range violatedLine.FindAllStringSubmatch(out, -1) {
		list = append(list, strings.Join(strings.Fields(m[1]), " "))
	}
	return list
}

func TestRankedIsTheOrderThatRunPrints(t *testing.T) {
	sweeps(t)
	t.Setenv("TMPDIR", t.TempDir()) // for the pictures of linearizability violations
	config, err := protocol.Revision("start-stop")
	if err != nil {
		t.Fatal(err)
	}
	several := 0
	for seed := range 25 {
		args := []string{"run", "--seed", strconv.Itoa(seed), "--faults", "light", "--protocol", "start-stop"}
		_, text, _ := command(append(args, "--print")...)
		s, err := format.Parse("seed", []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		r, err := runner.Run(s, runner.Options{Protocol: config, CrossCheck: true})
		if err != nil {
			t.Fatal(err)
		}
		var want []string
		for _, p := range r.Ranked() {
			if p.Property != runner.Expectation {
				want = append(want, p.Property+" ("+p.Harm.String()+")")
			}
		}
		if got := printedViolations(append(args, "--verbose")...); !slices.Equal(got, want) {
			t.Errorf("seed %d: run prints %q, and Ranked has %q", seed, got, want)
		}
		several += min(max(len(r.ViolatedProperties())-1, 0), 1)
	}
	if several < 5 {
		t.Errorf("only %d runs violate several properties", several)
	}
}

// In 770002 and 770008 a lesser violation precedes the lead. A smaller form of 770004 loses data, which the run itself does not.
func TestMinimizedFilesLeadWithTheRunsViolation(t *testing.T) {
	sweeps(t)
	for _, c := range []struct {
		command, seed string
		steps         []string // the keywords of the minimized scenario's steps

	}{
		{"shrink", "770000", []string{"acl", "wait"}},
		{"explain", "770002", []string{"start", "delete-topics", "live"}},
		{"shrink", "770008", []string{"start", "stop", "create-partitions", "live"}},
		{"explain", "770004", nil},
	} {
		t.Run(c.seed, func(t *testing.T) {
			file, small := "../../scenarios/explain/testdata/seed-"+c.seed+".scn", filepath.Join(t.TempDir(), "small.scn")
			lead := printedViolations("run", file)[0]
			if _, out, diag := command(c.command, file, "-o", small); !strings.HasPrefix(strings.TrimPrefix(out, "VIOLATED "), lead) {
				t.Errorf("%s does not lead with %s:\n%s%s", c.command, lead, out, diag)
			}
			text, err := os.ReadFile(small)
			if err != nil {
				t.Fatal(err)
			}
			if got := printedViolations("run", small); got[0] != lead || !strings.HasPrefix(string(text), "# This minimized run: "+lead) {
				t.Errorf("want %s first in the file and its run, which prints %q:\n%s", lead, got, text)
			}
			s, err := format.Parse(small, text)
			if err != nil {
				t.Fatal(err)
			}
			var steps []string
			for _, step := range s.Steps {
				steps = append(steps, step.Do.Keyword())
			}
			if c.steps != nil && !slices.Equal(steps, c.steps) || len(s.Mirrors) != 1 {
				t.Errorf("want the steps %q and one mirror:\n%s", c.steps, text)
			}
		})
	}
}
