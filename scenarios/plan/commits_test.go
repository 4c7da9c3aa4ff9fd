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

func TestResetPolicies(t *testing.T) {
	const stalls = "stalls on west: its committed offset is missing, out of range or truncated, and auto.offset.reset is none"
	unsynced := func(pairs ...string) []string {
		return append(pairs, "to: west}\ntopics", "to: west, groups: other}\ntopics")
	}
	checkGroupCases(t, "reset-policies", map[string]groupCase{
		"neither applies":    {nil, Go, ""},
		"days and fractions": {edit("PT1H", "P1DT2.5S"), Go, ""},
		"none, no commit":    {unsynced("west: 4900", "west: none"), NoGo, stalls},
		"none, out of range": {unsynced("west: 4900", "west: 6000"), NoGo, stalls},
		"none, expired":      {edit("reset: none", "reset: none, idle: 200h"), Unknown, "it then stops with an error"},
		"by_duration": {unsynced("east: 5000, west: 5000", "east: 3000, west: none"), NoGo,
			"2,000 records skipped (at best 0) and 3,000 records read again (at best 0)"},
	})
}

func TestOffsetsSetByHand(t *testing.T) {
	const (
		target  = "to: {orders: {0: 99000}}"
		reset   = "  - reset-offsets: {groups: billing, cluster: west, " + target + "}\n"
		move    = "  - move-groups: {to: west}\n"
		refused = "reset-offsets can fail"
	)
	synced := func(pairs ...string) []string { return append(pairs, ", exclude-groups: billing", "") }
	checkGroupCases(t, "offsets-set-by-hand", map[string]groupCase{
		"where it stopped":    {nil, Go, ""},
		"reset: none":         {edit("reset: latest", "reset: none"), Go, ""},
		"all groups":          {edit("groups: billing, cluster", "cluster"), Go, ""},
		"without the step":    {edit(reset, ""), NoGo, "1,000 records skipped"},
		"too low":             {edit("0: 99000}", "0: 98990}"), NoGo, "10 records read again"},
		"too high":            {edit("0: 99000}", "0: 99020}"), NoGo, "20 records skipped"},
		"beyond the end":      {edit("0: 99000}", "0: 500000}", "reset: latest", "reset: earliest"), NoGo, "1,000 records skipped"},
		"earliest":            {edit(target, "to: earliest"), NoGo, "99,000 records read again"},
		"latest":              {edit(target, "to: latest"), NoGo, "1,000 records skipped"},
		"latest, caught up":   {edit(target, "to: latest", "east: 99000", "east: 100000", "reset: latest", "reset: earliest"), Go, ""},
		"on the old cluster":  {edit("cluster: west", "cluster: east"), NoGo, "1,000 records skipped"},
		"after the move":      {edit(reset+move, move+reset), NoGo, refused},
		"still reading":       {edit("active: false", "active: true"), NoGo, "read again"},
		"expires":             {edit(move, "  - wait: 200h\n"+move), Unknown, "can expire"},
		"replaces a bad sync": {synced(), Go, ""},
		"before a bad sync":   {synced(reset, "", "steps:\n", "steps:\n"+reset), Unknown, "check that the sync works"},
		"overwritten by a sync": {synced(reset, "", "steps:\n", "steps:\n"+reset, "east: 99000, west: none",
			"east: {offset: 98000, position: 99000}, west: 98000"), NoGo, "1,000 records read again"},
	})
}

func TestBadResets(t *testing.T) {
	const step = "{reset-offsets: {groups: g, cluster: west, to: latest}}, {move-groups:"
	withStep := func(pairs ...string) []string { return append(edit("{move-groups:", step), pairs...) }
	for _, c := range []struct {
		changes []string
		want    string
	}{
		{edit("<group>", "reset: by_duration"), "by_duration:PT1H"},
		{edit("<group>", `reset: "by_duration:1h"`), "by_duration:PT1H"},
		{edit("<group>", `reset: "by_duration:PT"`), "by_duration:PT1H"},
		{edit("<group>", `reset: "by_duration:-PT1H"`), "by_duration:PT1H"},
		{withStep(", to: latest", ""), "to: earliest, latest or {TOPIC"},
		{withStep("cluster: west, to: latest", "to: latest"), "cluster: CLUSTER"},
		{withStep("latest", "5"), "not a target of reset-offsets"},
		{withStep("latest", "{}"), "not a target of reset-offsets"},
		{withStep("latest", "{t: {0: -1}}"), "an offset must be a whole number"},
		{withStep("latest", "{u: {0: 0}}"), "no group of the step lists the partition"},
		{withStep("groups: g,", "groups: h,"), "no such group"},
		{withStep("<cluster>", "down: all", "cluster: west, to", "cluster: east, to"), "every broker of this cluster is down"},
	} {
		if _, err := parseEdited(t, c.changes); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: got %v, want %q", c.changes, err, c.want)
		}
	}
}
