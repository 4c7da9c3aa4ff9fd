package plan

import (
	"strings"
	"testing"
)

// groupCase is a change to a plan of testdata/groups, with its verdict and a part of its report.
type groupCase struct {
	changes       []string
	verdict, text string
}

func checkGroupCases(t *testing.T, file string, cases map[string]groupCase) {
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			r := answered(t, edited(t, "groups/"+file, c.changes...), Options{Count: 1})
			if r.Verdict != c.verdict || !strings.Contains(flatText(r), c.text) {
				t.Errorf("want %s with %q:\n%s", c.verdict, c.text, r.AppendText(nil))
			}
		})
	}
}

func TestActiveGroupThatNeverCommitted(t *testing.T) {
	const (
		never     = "has a member on east and has never committed there"
		noCommit  = "0: {east: none, west: none}"
		committed = "0: {east: 5659185, west: 5659185}"
	)
	secondPartition := func(start, end string) []string {
		log := "log-start: " + start + ", end: " + end + "}"
		return edit(noCommit, committed+", 1: {east: none, west: none}", "state: MIRRORING\n",
			"state: MIRRORING\n      1: {east: {replicas: [1], "+log+", west: {replicas: [11], "+log+", state: MIRRORING}\n")
	}
	checkGroupCases(t, "never-committed", map[string]groupCase{
		"latest":                {nil, Unknown, never + ". Without a commit, it skips what it has not read"},
		"earliest":              {edit("latest", "earliest"), Unknown, "it reads the log again"},
		"without a rate":        {edit("rate: 1000000, ", ""), Unknown, never},
		"with a position":       {edit("east: none", "east: {offset: none, position: 5659185}"), Unknown, never},
		"only on the mirror":    {edit("west: none", "west: 5659185"), Unknown, never},
		"may be active":         {edit("active: true, ", "", "latest", "earliest"), Unknown, "add active: false"},
		"new topic":             {edit("5659185", "0"), Unknown, never},
		"one partition":         {secondPartition("0", "70"), Unknown, "load-test of orders-1: it " + never},
		"one emptied partition": {secondPartition("70", "70"), Go, ""},
		"committed":             {edit(noCommit, committed), Go, ""},
		"never started":         {edit("active: true", "active: false", "latest", "earliest"), Go, ""},
	})
}
