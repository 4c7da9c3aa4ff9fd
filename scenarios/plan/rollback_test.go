package plan

import (
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
)

const deployment = "groups/deploy-and-roll-back"

func TestDeployAndRollBack(t *testing.T) {
	want := result{1, "certain never", counts{"read-again": 7750, "read-again at best": 7600}, "1,500 to 1,600 read again"}
	want.check(t, load(t, deployment))
}

// backlog returns the deployment with other steps and without writes. The group is idle, 1,000 records behind, and reads 10 a second.
func backlog(t *testing.T, steps []string, changes ...string) *Plan {
	t.Helper()
	return edited(t, deployment, slices.Concat(edit(
		"[Q3, Q5]", "Q3",
		"active: true", "active: false",
		"rate: 2000", "rate: 10",
		"east: 1000000, west", "east: 999000, west",
		"\n  shop: {cluster: east, topics: [orders], rate: 50}", " {}",
		"\n  - ", "\n  # ",
		"steps:", "steps: ["+strings.Join(steps, ", ")+"]",
	), changes)...)
}

func TestRollbacks(t *testing.T) {
	testenv.Long(t)
	const (
		west = "move-groups: {to: west}"
		east = "move-groups: {to: east}"
		stay = "wait: 30s" // with the steps around it, the group reads 300 to 320 records
		stop = "stop-groups: billing"
	)
	certain := func(what string, least, most int64, text string) result {
		return result{1, Certain, counts{what: most, what + " at best": least}, text}
	}
	earliest := edit("latest", "earliest")
	for name, c := range map[string]struct {
		steps, changes []string
		want           result
	}{
		"no rollback": {steps: []string{west}, want: result{1, Certain, counts{"skipped": 1000}, ""}},
		"rollback":    {steps: []string{west, east}, want: groupIsSafe},
		"catches up":  {steps: []string{west, east, "wait: 2m", west}, want: groupIsSafe},
		"catches up in part": {
			steps: []string{west, east, stay, stop, west},
			want:  certain("skipped", 680, 700, "west 999,000 1,000,000 680 to 700 skipped"),
		},
		"moves while it reads": {steps: []string{west, east, stay, west}, want: certain("skipped", 680, 700, "")},
		"two rollbacks": {
			steps: []string{west, east, stay, stop, west, east, stay, stop, west},
			want:  certain("skipped", 360, 400, ""),
		},
		"unknown rate": {
			[]string{west, east, stay, stop, west}, edit(" rate: 10,", ""),
			result{1, Possible, atMost("skipped", 1000), "the group's rate"},
		},
		"started before it moves": {
			[]string{east, stay, west}, edit(" rate: 10,", "", "west: none", "west: 999000"),
			result{1, Possible, atMost("read-again", 1000), "the group's rate"},
		},
		"earliest":            {[]string{west, stay, stop, east}, earliest, certain("read-again", 300, 320, "")},
		"earliest, restarted": {[]string{west, stay, stop, west}, earliest, result{1, Certain, counts{"read-again": 999_000}, ""}},
		"deleted on the copy": {[]string{west, east}, edit("13], log-start: 0", "13], log-start: 999500"), groupIsSafe},
		"stalled on the copy": {[]string{west, stay, east}, edit("latest", "none"), result{1, Certain, nil, "stalls on west"}},
		"expired before the rollback": {
			[]string{west, "wait: 2h", east}, edit("mirror: dr", "mirror: dr\n    configs: {east: {retention.ms: 3600000}}"),
			result{4, NotAnswered, nil, "can expire before it returns to them"},
		},
	} {
		t.Run(name, func(t *testing.T) { c.want.check(t, backlog(t, c.steps, c.changes...)) })
	}
}

// Above offset 1,000, east has 300 records of its own. West has a producer reset and 200 other records.
const divergedLogs = `plan: diverged
ask: Q3
protocol: hardened
clusters: {east: {}, west: {}}
mirrors:
  out: {name: dr, from: east, to: west, exclude-groups: g}
  back: {name: dr, from: west, to: east, exclude-groups: g}
topics:
  t:
    mirror: out
    partitions:
      0:
        east: {replicas: [1], log-start: 0, end: 1300, epochs: {0: 0}}
        west: {replicas: [11], log-start: 0, end: 1201, epochs: {0: 0, 5: 1000}}
        state: STOPPED
        mirrored-end: 1000
        last-mirrored-epoch: 0
producers: {}
`

func TestRollbacksBetweenDivergedLogs(t *testing.T) {
	const (
		west     = "- move-groups: {to: west}\n- wait: 10s\n"
		east     = "- move-groups: {to: east}\n- wait: 10s\n"
		failback = "- start: {mirror: back}\n- wait-for-lag: {mirror: back}\n"
	)
	skips := func(n int64) result { return result{1, Certain, counts{"skipped": n}, ""} }
	for name, c := range map[string]struct {
		cluster, offsets, steps string
		want                    result
	}{
		"other records at the same offsets": {"east", "east: 900, west: none", west + east + west, skips(200)},
		"copied back by the failback":       {"east", "east: 900, west: none", west + failback + east, groupIsSafe},
		"discarded by the failback":         {"west", "east: none, west: 900", east + west + failback, skips(300)},
		"read only the discarded records":   {"east", "east: 1300, west: none", failback + west, skips(200)},
		"resumes where the logs part":       {"east", "east: 1300, west: 1000", failback + west, groupIsSafe},
	} {
		t.Run(name, func(t *testing.T) {
			group := "groups: {g: {reset: latest, rate: 1000, cluster: " + c.cluster + ", offsets: {t: {0: {" + c.offsets + "}}}}}\n"
			c.want.check(t, parsed(t, "diverged.yaml", divergedLogs+group+"steps:\n"+c.steps))
		})
	}
}
