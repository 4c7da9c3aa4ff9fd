package main

import (
	"fmt"
	"testing"
)

// hintInputs is the directory of resultInputs with the runbooks whose advice must name the right partition or offset.
const hintInputs = "hints/"

const (
	anyLossHint = "has lost records, which may be why"
	lossHint    = "orders-eu-0 " + anyLossHint
	deleteAgain = "delete-records west/orders-0 before=6"
)

func TestHintsNameTheRightPartitionAndOffset(t *testing.T) {
	sweeps(t)
	checkEachRunbook(t, hintInputs, map[string]rightResult{
		"deletion-above-the-failover-offset": {exit: 1, want: "offsets 0-5\" came back .* again with `" + deleteAgain + "`"},
		"hint-names-another-topic": {command: withAllAdvice, exit: 1, want: "`until read shipping=25` timed out",
			unwanted: anyLossHint},
		"loss-in-one-partition": {exit: 1, want: lossHint},
	})
}

// No-loss does not count deleted records, so a consumer does. West has 6 old records, a marker, and then the new records.
func TestTheAdvisedDeletionKeepsNewRecords(t *testing.T) {
	sweeps(t)
	const (
		mirror   = "mirror dr from east to west\n"
		promoted = "until writable west/*\n"
		write    = "produce pw west/orders-0 5\n"
		advised  = deleteAgain + "\nexpect error last=NONE\n"
		original = "delete-records west/orders-0 before=10\n"
	)
	for name, c := range map[string]struct {
		steps string
		reads int
		harms bool // the old records are still there
	}{
		"before the new records":               {advised + write, 5, false},
		"after the new records":                {write + advised, 5, false},
		"the original offset is refused":       {original + "expect error last=OFFSET_OUT_OF_RANGE\n" + write, 11, true},
		"the original offset deletes new ones": {write + original, 2, false},
	} {
		t.Run(name, func(t *testing.T) {
			count := fmt.Sprintf("consume c west/orders-0\nwait 5s\nexpect reads c=%d\n", c.reads)
			runbook := variantOf(t, hintInputs+"deletion-above-the-failover-offset",
				mirror, mirror+"client c consumer on west\n", promoted, promoted+c.steps+count)
			right := rightResult{unwanted: "again with `" + deleteAgain + "`"}
			if c.harms {
				right = rightResult{exit: 1, want: right.unwanted}
			}
			right.check(t, runbook)
		})
	}
}

func TestTheLossHintNamesOnlyAnAwaitedPartition(t *testing.T) {
	sweeps(t)
	const steps = "consume g west/orders-eu\nuntil read g=5 within 1m"
	hinted := rightResult{exit: 1, want: lossHint}
	silent := rightResult{exit: 1, want: "timed out", unwanted: anyLossHint}
	for name, c := range map[string]struct {
		steps string
		right rightResult
	}{
		"a group reads all topics":            {"consume g west/*\nuntil read g=9", hinted},
		"a group reads a prefix of the name":  {"consume g west/orders\nuntil read g=9", silent},
		"a consumer reads the partition":      {"consume c west/orders-eu-0\nuntil read c=9", hinted},
		"a consumer reads another partition":  {"consume c west/orders-eu-1\nuntil read c=9", silent},
		"another client reads it":             {"consume g west/orders-eu\nuntil read c=9", silent},
		"the client reads it after the wait":  {"until read c=9\nconsume c west/orders-eu", silent},
		"the client reads it in other scopes": {"under hardened: consume c west/orders-eu\nuntil read c=9", silent},
		"the wait is in a repeat":             {"repeat 2\nconsume c west/orders-eu\nuntil read c=9\nend", hinted},
		"a processor reads it":                {"process app west/orders-eu to orders\nuntil read app=9", hinted},
		"a processor writes it":               {"process app west/orders to orders-eu\nuntil read app=9", silent},
		"a wait names the partition":          {"until hw west/orders-eu-0>=9", hinted},
		"a wait names the topic":              {"until committed g west/orders-eu=9", hinted},
		"a wait names another partition":      {"until hw west/orders-eu-1>=9", silent},
		"a wait names a prefix of the name":   {"until committed g west/orders=9", silent},
		"a wait for a state names it":         {"until state west/orders-eu-0=PAUSED", silent},
		"a wait for the ISR names it":         {"until isr west/orders-eu-0=2", silent},
		"a wait is not about records":         {"until config orders on west retention.ms=5", silent},
	} {
		t.Run(name, func(t *testing.T) {
			c.right.check(t, variantOf(t, hintInputs+"loss-in-one-partition", steps, c.steps))
		})
	}
}
