package plan

import (
	"slices"
	"testing"

	"mirrorsim/cmd/dev/testenv"
)

func TestUnreadRecordsExpire(t *testing.T) {
	testenv.Long(t)
	const move = "  - move-groups: {groups: batch, to: west}\n"
	const compacted = "retention.ms: 86400000, cleanup.policy: compact"
	keeps := func(cluster, configs string) []string {
		return edit(cluster+": {retention.ms: -1}", cluster+": {"+configs+"}")
	}
	var (
		day       = keeps("west", "retention.ms: 86400000")
		bothDay   = edit("retention.ms: -1", "retention.ms: 86400000", "retention.ms: -1", "retention.ms: 86400000")
		wait      = edit("wait: 1s", "wait: 48h")
		waitFirst = edit("steps:\n", "steps:\n  - wait: 48h\n")
		caughtUp  = edit("east: 500, west: 500", "east: 1000, west: 1000")
		active    = slices.Concat(caughtUp, edit("active: false", "active: true"))
		drained   = edit("producers: {}", "producers: {app: {cluster: east, topics: orders, rate: 1}}",
			"steps:\n", "steps:\n  - stop-producers: app\n  - wait: 1m\n  - stop-groups: batch\n  - wait: 3m\n")
		writes      = edit("  - wait: 1s", "  - move-producers: {to: west}\n  - wait: 1s")
		onlyDiffers = result{4, NotAnswered, nil, "Open for orders: retention.ms differs"} // an expiry would come first
		expires     = func(config string) result { return result{4, NotAnswered, nil, ", and " + config} }
	)
	for name, c := range map[string]struct {
		changes [][]string
		want    result
	}{
		"longer than retention":   {[][]string{day, wait}, expires("retention.ms on west is 86400000")},
		"most of retention":       {[][]string{day, edit("wait: 1s", "wait: 20h")}, expires("retention.ms on west")},
		"a short wait":            {[][]string{bothDay, edit("wait: 1s", "wait: 2h")}, groupIsSafe},
		"the default":             {[][]string{keeps("west", ""), edit("wait: 1s", "wait: 100h")}, expires("retention.ms on west is not given")},
		"nothing unread":          {[][]string{bothDay, wait, caughtUp}, groupIsSafe},
		"compacted":               {[][]string{keeps("east", compacted), keeps("west", compacted), wait}, groupIsSafe},
		"after the move":          {[][]string{bothDay, edit(move, move+"  - wait: 48h\n")}, groupIsSafe},
		"on the old source":       {[][]string{keeps("east", "retention.ms: 86400000"), wait}, onlyDiffers},
		"on a mirrored source":    {[][]string{keeps("east", "retention.ms: 86400000"), waitFirst}, expires("retention.ms on east")},
		"drained":                 {[][]string{bothDay, active, drained, wait}, groupIsSafe},
		"written during the wait": {[][]string{day, active, drained, writes, wait}, expires("retention.ms on west")},
		"written before the wait": {[][]string{day, active, edit("producers: {}", "producers: {app: {cluster: east, topics: orders, rate: 1}}",
			"steps:\n", "steps:\n  - stop-producers: app\n  - wait: 3m\n"), writes, edit("  - wait: 1s", "  - stop-producers: app\n  - wait: 48h")},
			expires("retention.ms on west")},
		"by size": {[][]string{keeps("west", "retention.ms: -1, retention.bytes: 1024"), active, drained, writes, wait},
			expires("retention.bytes on west is 1024")},
	} {
		t.Run(name, func(t *testing.T) { checkIdleGroup(t, c.want, slices.Concat(c.changes...)...) })
	}
}

func TestInvalidLimitIsUnknown(t *testing.T) {
	for _, config := range []string{"retention.ms: banana", "retention.ms: 7d", "retention.ms: -5", "retention.bytes: [1]",
		"delete.retention.ms: ''", "max.compaction.lag.ms: 1.5"} {
		checkIdleGroup(t, result{4, NotAnswered, nil, "Kafka does not accept"}, "ask: Q3", "ask: Q1", "retention.ms: -1", config)
	}
	const defaults = "local.retention.ms: -2, max.compaction.lag.ms: '9223372036854775807'"
	checkIdleGroup(t, groupIsSafe, "retention.ms: -1", "retention.ms: -1, "+defaults)
}
