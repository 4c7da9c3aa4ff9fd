package main

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestUnreadCountsWhatProductionHasTaken(t *testing.T) {
	type report struct {
		Result struct{ Groups []struct{ Unread int } }
	}
	forgotten := uncommented(t, "unread-after-leave")
	forgotten = strings.Replace(forgotten, "client g ", "client tx transactional on west\nclient g ", 1)
	for name, c := range map[string]struct {
		steps  string
		unread int
	}{
		"the group is forgotten":   {"", 5},
		"it moves":                 {"consume g west/orders\nuntil read g=15", 0},
		"the records expire":       {"wait 8d", 5},
		"a write has no ack":       {"produce pw west/orders-0 2 acks=0\nwait 1s", 5},
		"a write goes to east":     {"produce pe east/orders-0 2", 5},
		"a transaction commits":    {"produce tx west/orders-0 2\ncommit tx", 7},
		"a transaction is aborted": {"produce tx west/orders-0 2\nabort tx", 5},
		"a transaction stays open": {"produce tx west/orders-0 2", 5},
		"the topic grows":          {"create-partitions orders on west partitions=2\nwait 1m\nproduce pw west/orders-1 3", 8},
	} {
		t.Run(name, func(t *testing.T) {
			file := runbookFile(t, strings.Replace(forgotten, "expect no-loss", c.steps, 1))
			groups := commandJSON[report](t, "run", "--seeds", "0", file, "--set", "unknown-stop=stopping").Result.Groups
			if len(groups) != 1 || groups[0].Unread != c.unread {
				t.Errorf("got %+v, want %d unread", groups, c.unread)
			}
		})
	}
}

func TestThePageShowsUnreadRecords(t *testing.T) {
	page := filepath.Join(t.TempDir(), "run.html")
	command("run", runbookFile(t, uncommented(t, "unread-after-leave")), "--report", page)
	text := regexp.MustCompile(`(<[^>]*>|\s)+`).ReplaceAllString(contentOf(t, page), " ")
	if want := "Group Skipped Read again Unread g 0 0 5 "; !strings.Contains(text, want) {
		t.Errorf("the page lacks %q", want)
	}
}
