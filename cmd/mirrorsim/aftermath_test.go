package main

import "testing"

// aftermathInputs is the directory of resultInputs with the runbooks in which data expires or is wiped long after it was written.
const aftermathInputs = "aftermath/"

func TestAnInitialOffsetExpires(t *testing.T) {
	const name = "initial-offset-expires"
	checkEachVariant(t, aftermathInputs, map[string]runbookVariant{
		"after its retention":  {name, nil, rightResult{exit: 1, want: `Skipped by group g: 3 records .* expired .* was not met`}},
		"within its retention": {name, []string{"wait 20d", "wait 6d"}, rightResult{want: " g 0 0 "}},
	})
}

func TestAWipeChangesNoFateThatAFailoverHasDecided(t *testing.T) {
	const (
		name  = "old-source-wiped"
		crash = "fault crash east\n"
		wipe  = "fault empty-disk east0 for 5s\nfault empty-disk east1 for 5s\n"
	)
	faulted := func(records string) rightResult {
		return rightResult{exit: 1, want: "`expect no-loss[^`]*` is not met: " + records + ` \([^)]*\) removed by an unclean election`,
			command: "run --seeds 0 --verbose"}
	}
	onSource := faulted("3 records of east/orders-0")
	checkEachVariant(t, aftermathInputs, map[string]runbookVariant{
		"the old source": {name, nil, rightResult{want: "Not mirrored before the failover: 3 records"}},
		"beyond the allowance": {name, []string{"<=3", "<=2"},
			rightResult{command: withAllAdvice, exit: 1, want: "3 records are more than"}},

		"the promoted cluster": {name, []string{"east0", "west0", "east1", "west1"}, faulted("8 records of west/orders-0")},
		"both clusters": {name, []string{wipe, wipe + "wait 2m\nfault empty-disk west0 for 5s\nfault empty-disk west1 for 5s\n"},
			rightResult{exit: 1, want: "8 records of west/orders Caused by line [0-9]+ .`fault empty-disk west"}},
		"before the failover": {name, []string{wipe, "", crash, wipe + "wait 1m\n" + crash}, onSource},
		"before the failover, and restarted after it": {name,
			[]string{wipe, "fault heal east0\nfault heal east1\n", crash, crash + "fault empty-disk east0\nfault empty-disk east1\n"},
			onSource},
	})
}
