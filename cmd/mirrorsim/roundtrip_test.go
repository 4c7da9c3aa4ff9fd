package main

import "testing"

// Steps of there-and-back.
const (
	stopOut   = "stop trips riders in out\n"
	startHome = "start trips riders in home\n"
	stopHome  = "stop trips riders in home\n"
	readHome  = "consume fares oslo/trips reset=latest\n"
	failBack  = "create home\n" + startHome + "wait 140s\nleave fares on riga\nwait 150s\n" + stopHome + "wait 15s\n" + readHome
)

// mistakenTrip returns a variant of there-and-back that fails, and whose report matches want.
func mistakenTrip(want string, edits ...string) runbookVariant {
	return runbookVariant{"there-and-back", edits, rightResult{exit: 1, want: want}}
}

func TestTheReportOfARoundTripNamesTheMistake(t *testing.T) {
	const (
		exclude   = "stop trips in out\nconfig out on riga exclude=__.*,riders\n"
		lateWrite = "produce po oslo/trips-0 4\nwait 3m\n"
		namesake  = "topic riders on riga partitions=1 replicas=2\nclient po "
	)
	checkEachVariant(t, "roundtrip/", map[string]runbookVariant{
		"no mistake": {"there-and-back", nil, rightResult{}},
		"a start in the wrong mirror precedes the rereading that it causes": mistakenTrip(
			`Truncated when the cluster became a mirror.* Caused by line \d+ .`+"`start trips riders in out`.* "+
				`makes fares read 7 records .* in between, line \d+ .`+"`start trips riders in out`. had truncated that log to offset 0",
			startHome, "start trips riders in out\n"),
		"a group stays behind at the failback": mistakenTrip(
			`if line \d+ .`+"`stop trips riders in home`. was no drill, move the group with a `consume` on oslo,",
			"leave fares on riga\n", "", readHome, ""),
		"a write precedes the effect of an exclusion": mistakenTrip(
			"and excluded by line .*`config out on riga exclude=.* only at a metadata sync; .* add `until writable riga/riders` before",
			stopOut, exclude),
		"the write waits for the exclusion": {"there-and-back", []string{stopOut, exclude + "until writable riga/riders\n"}, rightResult{}},
		"a production line stays on the old source": mistakenTrip(
			`Production ends on oslo because of line \d+ .`+"`production \\* on oslo`",
			stopOut, stopOut+"production * on oslo\n", failBack, ""),
		"two topics have one name": mistakenTrip("riders of oslo .* riders of riga ", "client po ", namesake),
		"a stop names the wrong mirror": mistakenTrip(
			"are already STOPPED in mirror out on riga, since [^;]*; the copy is MIRRORING in mirror home on oslo", stopHome, stopOut),
		"a late write has the wrong allowance": mistakenTrip(
			"which count as `after`.* expect no-loss except lost oslo/trips-.<=9 after oslo/trips-.<=4 ",
			"wait 3m\n", lateWrite, "expect no-loss", "expect no-loss except lost oslo/trips<=9"),
		"a late write has the advised allowance": {"there-and-back",
			[]string{"wait 3m\n", lateWrite, "expect no-loss", "expect no-loss except after oslo/trips-*<=4"}, rightResult{}},
		"a late write exceeds an allowance for discarded records": mistakenTrip("expect no-loss except discarded oslo/trips-.<=4 ",
			"wait 3m\n", lateWrite, "expect no-loss", "expect no-loss except discarded oslo/trips<=1"),
	})
}

func TestAMirrorThatCannotStoreItsStateSaysSo(t *testing.T) {
	const runbook = `scenario never-began
protocol aligned
cluster oslo brokers=1
cluster riga brokers=2
topic trips on oslo partitions=1 replicas=1
topic __mirror_state on riga partitions=1 replicas=1 assign=riga1
topic trips on riga partitions=1 replicas=1 id-of=oslo assign=riga0
mirror out from oslo to riga
fault crash riga1
wait 1m
start trips in out
wait 1m
`
	rightResult{exit: 1, want: "__mirror_state on riga is below its minimum ISR of 1; bring back", unwanted: "add `until"}.check(t, runbook)
	rightResult{}.check(t, runbook+"fault heal riga1\nwait 1m\n")
}
