package main

import "testing"

// effectInputs is the directory of resultInputs with the runbooks in which an accepted step has another effect than it asks for, or one
// that the model cannot judge.
const effectInputs = "effects/"

var effectResults = map[string]rightResult{
	"exclude-with-name-taken":          {exit: 4, want: "does not fail over orders, .*: west has its own topic of that name"},
	"mirror-that-never-began":          {exit: 1, want: "ends UNKNOWN.* orders east 0 0s not started on west, 10 behind"},
	"repeated-start-undoes-stop":       {exit: 1, want: `"start orders in to-west" .* makes west/orders a read-only copy again`},
	"stray-stop-moves-production":      {exit: 1, want: "promotes nothing, because west/orders is stopped already"},
	"production-line-names-a-namesake": {exit: 1, want: "6 records of east/payments, missing from west"},
	"include-added-later":              {exit: 4, want: "selected by the filters of another: west/shop-stock"},
	"last-tombstone-never-expires":     {exit: 4, want: `"a/t-0 key=2" got its tombstone after delete.retention.ms`},
}

func TestAStepWithAnotherEffectDoesNotPass(t *testing.T) {
	checkEachRunbook(t, effectInputs, effectResults)
}

func TestVariantsOfStepsWithAnotherEffect(t *testing.T) {
	const (
		exclusion = "config to-west on west exclude=__.*,orders\n"
		strayStop = "until writable east/orders\nstop orders in to-west\n"
		tombstone = "produce q b/t-0 1 key=2 tombstone\n"
		passes    = 0
	)
	checkEachVariant(t, effectInputs, map[string]runbookVariant{
		"an exclusion by pattern, before the first sync": {"exclude-with-name-taken",
			[]string{"wait 2m\n" + exclusion, "config to-west on west exclude=ord.*\n"}, rightResult{exit: 4, want: "does not fail over orders"}},
		"an exclusion that fails over": {"exclude-with-name-taken",
			[]string{"topic orders on west partitions=2 replicas=3\n", ""}, rightResult{exit: passes, want: "orders west 0"}},
		"a start that never began, with other numbers": {"mirror-that-never-began",
			[]string{"orders on east partitions=1", "orders on east partitions=3", "orders-0 10", "orders-2 4", "wait 15m", "wait 1s"},
			rightResult{exit: 1, want: "not started on west, 4 behind"}},
		"a start that began once the broker was back": {"mirror-that-never-began",
			[]string{"wait 15m", "fault heal west3\nwait 15m"},
			rightResult{exit: passes, accepts: acceptISRChange, want: "running on west, 0 behind"}},
		"a repeated stop undoes a start": {"repeated-start-undoes-stop",
			[]string{"fault repeat-request west nth=2",
				"start orders in to-west\nuntil state west/orders=MIRRORING\nfault repeat-request west nth=2"},
			rightResult{exit: 1, want: "promotes west/orders after a later start"}},
		"a start that a step asks for": {"repeated-start-undoes-stop",
			[]string{"fault repeat-request west nth=2", "start orders in to-west"}, rightResult{exit: passes}},
		"a second stop where production is": {"stray-stop-moves-production",
			[]string{strayStop, "until writable east/orders\nstop orders in to-east\n"}, rightResult{exit: passes, want: "orders east 0"}},
		"a production line in place of the stray stop": {"stray-stop-moves-production",
			[]string{strayStop, "until writable east/orders\nproduction orders on west\n"}, rightResult{exit: passes, want: "orders west 0"}},
		"the namesake has records, and the mirror includes the topic": {"production-line-names-a-namesake",
			[]string{"wait 10m", "produce pw west/payments-0 2\nwait 3m"}, rightResult{exit: 1, want: "6 records of east/payments"}},
		"the namesake is empty, and the mirror has no pattern": {"production-line-names-a-namesake",
			[]string{" include=.*", "", "payments-0 6", "payments-0 9"}, rightResult{exit: 1, want: "9 records of east/payments"}},
		"the loss to a namesake is no lag": {"production-line-names-a-namesake",
			[]string{"expect no-loss", "expect no-loss except lost east/payments<=6"}, rightResult{exit: 1, want: "that no mirror was copying"}},
		"nor is it when the topic moves with another one": {"production-line-names-a-namesake",
			[]string{"client pe", "topic other on east partitions=1 replicas=3\nclient pe", "production payments on west",
				"stop other in dr\nuntil writable west/other", "expect no-loss", "expect no-loss except lost east/payments<=6"},
			rightResult{exit: 1, want: "that no mirror was copying"}},
		"each topic serves its own clients": {"production-line-names-a-namesake",
			[]string{" include=.*", "", "wait 10m", "produce pw west/payments-0 2"}, rightResult{exit: passes}},
		"a mirror with a pattern is created later": {"include-added-later",
			[]string{"to-west from east to west", "to-west from east to west include=.* absent", "config to-west on west include=shop-.*",
				"create to-west"},
			rightResult{exit: 4, want: "selected by the filters of another: west/shop-stock"}},
		"the new pattern covers no promoted topic": {"include-added-later",
			[]string{"include=shop-.*", "include=shop-o.*"}, rightResult{exit: passes}},
		"the next write comes just before the failback": {"last-tombstone-never-expires",
			[]string{"key=2 tombstone", "key=3 tombstone", "wait 30h", "wait 3d\nproduce q b/t-0 1 key=9"},
			rightResult{exit: 4, want: "key=3. got"}},
		"the next write comes at once": {"last-tombstone-never-expires",
			[]string{tombstone, tombstone + "produce q b/t-0 1 key=9\n"}, rightResult{exit: 1, want: "tombstone expired"}},
		"the failback is in time": {"last-tombstone-never-expires", []string{"wait 30h", "wait 20h"}, rightResult{exit: passes}},
		"the old source lacks the key": {"last-tombstone-never-expires", []string{"key=2 tombstone", "key=8 tombstone"},
			rightResult{exit: passes}},
	})
}
