package plan

import "testing"

func TestGroupMoves(t *testing.T) {
	const (
		group    = "groups: {g: {offsets: {t: {0: {east: 990, west: 900}}}}}\nsteps:"
		move     = "- move-groups: {to: west}\n"
		failback = "- start: {mirror: back}\n- wait-for-lag: {mirror: back}\n- move-groups: {to: east}\n"
	)
	synced := []string{"PAUSED", "MIRRORING", "steps:", "steps:\n- wait: 70s"}
	for name, c := range map[string]struct {
		changes []string
		want    counts
	}{
		"active":          {[]string{"{offsets", "{active: true, offsets"}, counts{"read-again": 100}},
		"synchronised":    {synced, nil},
		"excluded":        {append([]string{"name: dr,", "name: dr, exclude-groups: 'g.*',"}, synced...), counts{"read-again": 90}},
		"there and back":  {[]string{move, move + failback}, counts{"read-again": 90 + 80, "read-again at best": 10}},
		"below both logs": {[]string{"east: 990, west: 900", "east: 60, west: 60", "{offsets", "{reset: earliest, offsets"}, nil},
		"below the mirror's log": {[]string{"east: 990, west: 900", "east: 60, west: 60", "{offsets", "{reset: earliest, offsets",
			"log-start: 100, end: 1030", "log-start: 0, end: 1030"}, counts{"skipped": 40}},
		"before the mirror has caught up": {[]string{"east: 990", "east: 1020", "steps:\n",
			"steps:\n" + move + "- resume: {mirror: out}\n- wait-for-lag: {mirror: out}\n"}, counts{"read-again": 120}},
	} {
		t.Run(name, func(t *testing.T) {
			want := result{1, Certain, c.want, ""}
			if c.want == nil {
				want = result{answers: Never}
			}
			want.check(t, changed(t, append([]string{"steps:", group, "[Q1, Q5]", "Q3", "30s}\n", "30s}\n" + move}, c.changes...)...))
		})
	}
}

// checkIdleGroup asks Q3 of the idle group's plan, with a wait of a second and further changes.
func checkIdleGroup(t *testing.T, want result, changes ...string) {
	t.Helper()
	p, err := idlePlan(t, append(edit("wait: 192h", "wait: 1s", "protocol:", "ask: Q3\nprotocol:"), changes...)...)
	if err != nil {
		t.Fatal(err)
	}
	want.check(t, p)
}

var groupIsSafe = result{answers: Never}

func TestPartitionThatAnIdleGroupOmits(t *testing.T) {
	second := func(end string, more ...string) []string {
		side := "log-start: 0, end: " + end + "}"
		return append(more, "groups:\n",
			"      1: {east: {replicas: [1], "+side+", west: {replicas: [11], "+side+", state: MIRRORING}\ngroups:\n")
	}
	open := result{4, NotAnswered, nil, "only some partitions of orders"}
	writes := edit("producers: {}", "producers: {app: {cluster: east, topics: orders, rate: 1}}")
	for name, c := range map[string]struct {
		changes []string
		want    result
	}{
		"would skip":         {second("700"), open},
		"would stall":        {second("700", "latest,", "none,"), open},
		"empty":              {second("0"), groupIsSafe},
		"empty, would stall": {second("0", "latest,", "none,"), open},
		"empty, but written": {second("0", writes...), open},
		"read from the start": {second("700", "latest,", "earliest,", "west: 500}", "west: 500}, 1: {east: none, west: none}"),
			groupIsSafe},
	} {
		t.Run(name, func(t *testing.T) { checkIdleGroup(t, c.want, c.changes...) })
	}
}

func TestUnknownOffsetThatAStepOverwrites(t *testing.T) {
	set := func(cluster string) string {
		return "reset-offsets: {cluster: " + cluster + ", to: {orders: {0: 500}}}"
	}
	open := result{4, NotAnswered, nil, "a committed offset is unknown"}
	checkIdleGroup(t, groupIsSafe, "west: 500", "west: unknown", "wait: 1s", set("west"))
	checkIdleGroup(t, open, "west: 500", "west: unknown", "wait: 1s", set("east"))
	checkIdleGroup(t, open, "east: 500", "east: unknown", "wait: 1s", set("west"))
	checkIdleGroup(t, open, "west: 500", "west: unknown", "wait: 1s", "move-groups: {to: west}\n  - stop-groups: batch\n  - "+set("west"))
}

func TestAdviceFitsTheGroup(t *testing.T) {
	noOffset := edit("east: 500, west: 500", "east: none, west: none")
	checkIdleGroup(t, result{1, Certain, nil, "is none; add a reset-offsets step"}, append(noOffset, "latest,", "none,")...)
	checkIdleGroup(t, result{1, Certain, nil, "is none; have the offset synced, or add"},
		"west: 500", "west: none", "latest,", "none,", "from: east", "exclude-groups: batch, from: east")
	checkIdleGroup(t, result{1, Possible, atMost("skipped", 1000), "It depends on the timestamps by which by_duration"},
		append(noOffset, "latest,", "by_duration:PT1H,")...)
	checkIdleGroup(t, result{1, Certain, counts{"skipped": 300}, "another 500 records expired on west"},
		"[11], log-start: 0", "[11], log-start: 800", "latest,", "earliest,")
}
